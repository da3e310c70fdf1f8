package org.gridspace.admin.session;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.gridspace.access.Right;
import org.gridspace.client.SpaceClient;
import org.gridspace.entry.EntryType;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.job.JobIds;
import org.gridspace.keys.Member;
import org.jspecify.annotations.Nullable;

/**
 * The rights of a console user in a space. The console must check them itself, because the space sees only the
 * console's identity, not the user's. Immutable.
 *
 * @param member the user's member, or null for a user who has all rights of the console's member
 */
public record ConsolePermissions(@Nullable Member member, Set<Right> rights, String space) {
    /** Performs no checks in the console and leaves them to the space. */
    public static final ConsolePermissions AS_THIS_PROCESS = new ConsolePermissions(null, Set.of(), "");

    /** Returns the rights for which {@link #require} succeeds. */
    public List<Right> granted() {
        return Stream.of(Right.values())
                .filter(right -> member == null || rights.contains(right))
                .toList();
    }

    /**
     * Checks that the user has a right.
     *
     * @throws PolicyDenied if the user lacks it
     */
    public void require(Right right) {
        if (member != null && !rights.contains(right)) {
            throw new PolicyDenied(right.denialMessage(member, space));
        }
    }

    private boolean readsAllJobs() {
        return rights.contains(Right.READ_JOBS) || rights.contains(Right.ADMINISTER);
    }

    /** Returns whether the user may read the contents of a job, given the right to read its space. */
    public boolean reads(UUID job) {
        return member == null || readsAllJobs() || JobIds.belongsTo(job, member.owner());
    }

    /** Checks that the user may read the contents of a job. */
    public void requireToRead(UUID job) {
        if (!reads(job)) {
            require(Right.READ_JOBS);
        }
    }

    /** Sends a query whose answer hides the contents of the jobs that the user may not read. */
    public <A extends Answer> CompletableFuture<A> look(SpaceClient client, Question.OfValues question, Class<A> type) {
        boolean showsAll = member == null || readsAllJobs();
        if (!showsAll && client.version() < Question.AsOwner.SINCE_VERSION) {
            require(Right.ADMINISTER); // the hosts cannot hide anything yet
        }
        return client.queries()
                .look(
                        showsAll
                                ? question
                                : new Question.AsOwner(
                                        Objects.requireNonNull(member).owner(), question),
                        type);
    }

    /**
     * Checks that the user may write, take or renew entries of a type, given the ordinary right to do so. The space
     * would attribute a change of a job to the console's member, so only administrators may change job entries.
     */
    public void requireToChange(EntryType type) {
        if (type.isJobEntry()) {
            require(Right.ADMINISTER);
        }
    }
}
