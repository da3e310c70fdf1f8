package org.gridspace.admin.space;

import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gridspace.access.AccessRules;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.session.Answers;
import org.gridspace.admin.session.ConsolePermissions;
import org.gridspace.keys.Member;
import org.jspecify.annotations.Nullable;

/**
 * Looks up a member's rights in a space, fetching the current access rules for each call. Thread-safe; methods block.
 */
public final class SpaceRightsLookup {
    private static final long REFRESH_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final SpacePoller poller;
    private final boolean fetches;
    private volatile @Nullable AccessRules known;
    private volatile long fetchedNanos = System.nanoTime() - REFRESH_NANOS;

    /** Creates a lookup for the given space. */
    public SpaceRightsLookup(SpacePoller poller) {
        this(poller, true);
    }

    private SpaceRightsLookup(SpacePoller poller, boolean fetches) {
        this.poller = poller;
        this.fetches = fetches;
    }

    /** Returns a lookup that never blocks, because it uses the rules that this one has fetched last. */
    public SpaceRightsLookup lastKnown() {
        var copy = new SpaceRightsLookup(poller, false);
        copy.known = known;
        return copy;
    }

    /** Uses the rules of an earlier console until the space answers. */
    public void assume(String text) {
        known = AccessRules.parse(text);
    }

    /** Returns the text of rules that are at most a minute old. Call it while the space answers, to have them when it does not. */
    public String recentText() throws IOException {
        AccessRules rules = known;
        return (rules == null || System.nanoTime() - fetchedNanos >= REFRESH_NANOS ? fetchRules(rules) : rules).text();
    }

    /**
     * Returns a member's permissions. While the space is unreachable, the last known rules apply, as the data shown is
     * also from that time.
     *
     * @param isOwn whether this is the console's own member, which may have more than the default rights until access
     *     rules are set
     * @throws IOException if the space does not return its access rules
     */
    public ConsolePermissions of(Member member, boolean isOwn) throws IOException {
        SpaceOverview last = poller.overview();
        AccessRules rules = known;
        if (rules == null && !fetches) {
            throw new IOException("the access rules of the space are not known");
        } else if (rules == null || fetches && (last == null || answers(last))) {
            rules = fetchRules(rules);
        }
        return isOwn && rules.equals(AccessRules.DEFAULT)
                ? ConsolePermissions.AS_THIS_PROCESS
                : new ConsolePermissions(member, rules.of(member, poller.name()), poller.name());
    }

    /** A space tells its rules even to a member who may not read it. */
    private static boolean answers(SpaceOverview last) {
        return last.awayMillis() == 0 || last.alerts().stream().anyMatch(Finding::refusesInspection);
    }

    private AccessRules fetchRules(@Nullable AccessRules before) throws IOException {
        try {
            String text = Answers.get(poller.space().queries().access(""));
            AccessRules rules = before != null && before.text().equals(text) ? before : AccessRules.parse(text);
            known = rules;
            fetchedNanos = System.nanoTime();
            return rules;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while reading the access rules of the space", e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("cannot get the access rules from the space", e);
        }
    }
}
