package org.gridspace.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jini.core.entry.Entry;
import net.jini.core.lease.Lease;
import net.jini.space.MatchSet;
import org.gridspace.grid.Grid;
import stranger.Goods.Call;
import stranger.Goods.Scan;

/** Creates and checks the values on disk, the turns and the job entries in the data of {@link StoredSpacesTest}. */
final class StoredBacklog {
    private static final Query<Call> BY_CUSTOMER = Query.of(Call.class).oneAtATime("customer");

    /** These are names, because the stored entries must stay when a later release changes or deletes their classes. */
    private static final List<String> JOB_CLASSES = Stream.of(
                    "JobSpecEntry", "CodeEntry", "QueuedTaskEntry", "TaskResultEntry", "StatusEntry")
            .map("org.gridspace.job."::concat)
            .toList();

    /** The release 82ec8ff6e has also stored an entry of this class, which no longer exists. */
    private static final String REMOVED_CLASS = "org.gridspace.job.TaskEntry";

    private StoredBacklog() {}

    /** Returns 6 MiB of entries. A host with a heap of 64 MiB keeps only 4 MiB of them there. */
    private static Stream<Scan> scans() {
        return IntStream.range(0, 96)
                .mapToObj(i -> new Scan(i, "%04d".formatted(i).repeat(16 << 10)));
    }

    /** Leaves large entries, a group that has had its turn, and one entry of each class that jobs mostly use. */
    static void create(Grid grid) throws Exception {
        TypedSpace space = grid.typedSpace();
        for (Call call : List.of(new Call("ada", 1), new Call("ada", 2), new Call("bob", 1))) {
            space.write(call, TypedSpace.FOREVER);
        }
        claimAndCommit(space);
        for (String name : JOB_CLASSES) {
            Object entry = Class.forName(name).getConstructor().newInstance();
            entry.getClass().getField("job").set(entry, new UUID(1, 2));
            grid.space().write((Entry) entry, null, Lease.FOREVER);
        }
        scans().forEach(scan -> space.write(scan, TypedSpace.FOREVER));
    }

    /** Checks what {@link #create} has left. */
    static void require(RemoteSpace remote) throws Exception {
        TypedSpace space = remote.typed();
        try (Stream<Scan> found = space.contents(Query.of(Scan.class))) {
            assertThat(found.toList().equals(scans().toList()))
                    .as("the large entries are unchanged")
                    .isTrue();
        }
        assertThat(claimAndCommit(space)).isEqualTo(new Call("bob", 1));
        assertThat(claimAndCommit(space)).isEqualTo(new Call("ada", 2));
    }

    /** Checks that the job entries of {@link #create} are there, and that one whose class no longer exists does not end a listing. */
    static void requireJobEntries(RemoteSpace remote) throws Exception {
        assertThat(remote.client().census().get(30, SECONDS))
                .filteredOn(count -> count.type().isJobEntry() && count.entries() == 1)
                .extracting(count -> count.type().className())
                .containsAll(JOB_CLASSES)
                .contains(REMOVED_CLASS);
        MatchSet all = remote.contents(Collections.singletonList(null), null, Lease.FOREVER, Long.MAX_VALUE);
        List<String> listed = new ArrayList<>();
        for (String next = describeNext(all); next != null; next = describeNext(all)) {
            listed.add(next);
        }
        assertThat(listed).containsAll(JOB_CLASSES).anyMatch(text -> text.contains(REMOVED_CLASS));
    }

    /** Returns a text that names the class of the next entry, or null at the end. */
    private static String describeNext(MatchSet entries) throws Exception {
        try {
            Entry next = entries.next();
            return next == null ? null : next.getClass().getName();
        } catch (UnreadEntry e) {
            return e.getMessage();
        }
    }

    private static Call claimAndCommit(TypedSpace space) throws InterruptedException {
        Claim<Call> claim =
                space.claim(BY_CUSTOMER, Retry.DEFAULT, Duration.ofSeconds(30)).orElseThrow();
        claim.commit(List.of());
        return claim.entry();
    }
}
