package org.gridspace.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jini.core.entry.Entry;
import net.jini.core.lease.Lease;
import org.gridspace.grid.Grid;
import stranger.Goods.Call;
import stranger.Goods.Scan;

/** Creates and checks the values on disk, the turns and the job entries in the data of {@link StoredSpacesTest}. */
final class StoredBacklog {
    private static final Query<Call> BY_CUSTOMER = Query.of(Call.class).oneAtATime("customer");

    /** These are names, because the stored entries must stay when a later release changes or deletes their classes. */
    private static final List<String> JOB_CLASSES = Stream.of(
                    "JobSpecEntry", "CodeEntry", "QueuedTaskEntry", "TaskResultEntry", "StatusEntry", "TaskEntry")
            .map("org.gridspace.job."::concat)
            .toList();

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

    /** Checks the job entries that {@link #create} has left. */
    static void requireJobEntries(RemoteSpace remote) throws Exception {
        assertThat(remote.client().census().get(30, SECONDS))
                .filteredOn(count -> count.type().isJobEntry() && count.entries() == 1)
                .extracting(count -> count.type().className())
                .containsAll(JOB_CLASSES);
    }

    private static Call claimAndCommit(TypedSpace space) throws InterruptedException {
        Claim<Call> claim =
                space.claim(BY_CUSTOMER, Retry.DEFAULT, Duration.ofSeconds(30)).orElseThrow();
        claim.commit(List.of());
        return claim.entry();
    }
}
