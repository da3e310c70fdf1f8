package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.EntryUnusable;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.task.heap.HeapFailure;
import org.junit.jupiter.api.Test;

/** Tests that a take loses no entry that its program does not get. */
class GiveBackTest extends ConsumerRig {
    private static final Duration NOW = Duration.ZERO;

    private int level = FeatureLevel.NEWEST;

    record WideWork(long number) {}

    @Override
    int level() {
        return level;
    }

    private SpaceLease writeUnreadable() throws Exception {
        PackedEntry wide = Query.CODEC.packObject(new WideWork(1L << 40));
        var type = new EntryType(
                List.of(new EntryType.Level(Work.class.getName(), wide.type().fields())));
        return space.standard()
                .client()
                .writePacked(new PackedEntry(type, wide.fields()), Long.MAX_VALUE)
                .get();
    }

    @Test
    void take_unreadableEntry_throwsAndMakesItDead() throws Exception {
        writeUnreadable();

        assertThatThrownBy(() -> space.take(WORK, NOW))
                .isInstanceOf(EntryUnusable.class)
                .hasMessageContainingAll("'number'", "from long to int", "gridspace dead");
        assertThat(space.dead(WORK).map(DeadEntry::reason))
                .singleElement()
                .asString()
                .contains("from long to int");
    }

    @Test
    void takeAsync_unreadableEntry_failsAndMakesItDead() throws Exception {
        CompletableFuture<Optional<Work>> take = space.takeAsync(WORK, LONG);
        writeUnreadable();

        assertThatThrownBy(take::get).hasCauseInstanceOf(EntryUnusable.class);
        assertThat(space.count(WORK)).isEqualTo(new Counts(0, 0, 0, 1));
    }

    @Test
    void readAsync_unreadableEntry_failsAndLeavesItReady() throws Exception {
        writeUnreadable();

        assertThatThrownBy(space.readAsync(WORK, NOW)::get).hasCauseInstanceOf(EntryUnusable.class);
        assertThat(space.count(WORK)).isEqualTo(new Counts(1, 0, 0, 0));
    }

    @Test
    void takeAll_thenTheSpaceRestarts_returnsNeitherEntryAgain() throws Exception {
        write(0, 1);
        writeUnreadable();

        assertThat(space.takeAllAsync(WORK, 10, NOW).get()).containsExactly(new Work(0));
        startSpace(stopSpace());
        space.count(WORK);
        space.standard().client().close();

        assertThat(otherProgram().count(WORK)).isEqualTo(new Counts(0, 0, 0, 1));
    }

    @Test
    void takeAll_inATransactionThatCommits_keepsTheUnreadableEntry() throws Exception {
        writeUnreadable();
        write(0, 2);

        try (TypedTransaction transaction = space.begin(LONG)) {
            assertThat(transaction.space().takeAll(WORK, 10, NOW)).containsExactly(new Work(0), new Work(1));
            transaction.commit();
        }

        assertThat(space.count(WORK)).isEqualTo(new Counts(0, 0, 0, 1));
    }

    @Test
    void take_unreadableEntry_keepsItsLease() throws Exception {
        SpaceLease lease = writeUnreadable();
        assertThatThrownBy(() -> space.take(WORK, NOW)).isInstanceOf(EntryUnusable.class);

        lease.cancel();

        assertThat(space.count(WORK).total()).isZero();
    }

    @Test
    void receive_failureThatIsNotTheEntrys_makesAllReadyInTheirOrder() throws Exception {
        write(0, 3);
        var failure = new HeapFailure(HeapFailure.Reason.UNREACHABLE, "another space is down", null);
        PendingMatch<List<PackedEntry>> match = space.standard()
                .client()
                .takeAllCall(List.of(WORK.template()), 0, 2, 0)
                .revocable(true)
                .start();
        List<PackedEntry> found = match.future().get().orElseThrow();

        assertThatThrownBy(() -> TakenEntries.await(match, 0, found, entry -> {
                    throw failure;
                }))
                .isSameAs(failure);
        assertThat(space.takeAll(WORK, 10, NOW)).containsExactly(new Work(0), new Work(1), new Work(2));
    }

    @Test
    void takeAll_belowLevel9_returnsAllEntriesWithTheEndOfTheSession() throws Exception {
        level = 8;
        replaceSpace();
        write(0, 1);
        writeUnreadable();

        assertThatThrownBy(() -> space.takeAll(WORK, 10, NOW)).hasMessageContaining("session ends");
        space.standard().client().close();

        TypedSpace other = otherProgram();
        await().until(() -> other.count(WORK).ready() == 2);
    }
}
