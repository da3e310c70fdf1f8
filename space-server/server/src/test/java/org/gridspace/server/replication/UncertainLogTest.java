package org.gridspace.server.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.log.DiskRoom;
import org.gridspace.server.replication.disk.HostDisk;
import org.gridspace.server.replication.disk.LogBatch;
import org.gridspace.server.replication.log.HostServices;
import org.gridspace.server.replication.log.LogGroup;
import org.gridspace.server.replication.log.RatisLog;
import org.gridspace.server.replication.log.ReplicaContext;
import org.gridspace.server.replication.log.SpaceStateMachine;
import org.gridspace.server.replication.peers.HostPeer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the log with a fake Raft group, covering writes that are in flight, of unknown outcome, or resolved. */
class UncertainLogTest {
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private final Deque<Runnable> timers = new ArrayDeque<>();
    private final Journal journal = new Journal();
    private final FakeGroup group = new FakeGroup();
    private final List<Long> answered = new ArrayList<>();
    private RatisLog log;

    /** A fake Raft group that records writes and claims to be the leader. */
    private static final class FakeGroup implements LogGroup {
        private final Deque<LogBatch> written = new ArrayDeque<>();
        private final Deque<CompletableFuture<Boolean>> results = new ArrayDeque<>();
        private final List<Runnable> questions = new ArrayList<>();
        private boolean leads = true;

        @Override
        public void open() {}

        @Override
        public CompletableFuture<Boolean> write(ByteString entry, SpaceStateMachine.EntryMessage message) {
            var result = new CompletableFuture<Boolean>();
            written.add(message.batch());
            results.add(result);
            return result;
        }

        @Override
        public boolean isAlone() {
            return false;
        }

        @Override
        public boolean leads() {
            return leads;
        }

        @Override
        public boolean hasOtherLeader() {
            return false;
        }

        @Override
        public void prove(Runnable proven) {
            questions.add(proven);
        }

        @Override
        public void forget() {
            questions.clear();
        }

        @Override
        public List<CommandLog.Member> members() {
            return List.of();
        }

        @Override
        public DiskRoom ownDisk() {
            return DiskRoom.UNLIMITED;
        }

        @Override
        public List<DiskRoom> otherDisks() {
            return List.of();
        }

        @Override
        public void snapshotWritten() {}

        @Override
        public void ended(Exception otherwise) {}

        @Override
        public void close() {}
    }

    private final class FakeHost implements HostServices {
        @Override
        public Path snapshots(UUID space) {
            return Path.of("nowhere");
        }

        @Override
        public HostDisk disk() {
            return new HostDisk(Path.of("nowhere"));
        }

        @Override
        public void recordMembers(UUID space, List<HostPeer> members) {}

        @Override
        public boolean syncsLazily() {
            return false;
        }

        @Override
        public int level() {
            return FeatureLevel.NEWEST;
        }

        @Override
        public int pipeline() {
            return 1;
        }

        @Override
        public long snapshotLogBytes() {
            return Long.MAX_VALUE;
        }

        @Override
        public boolean isClosing() {
            return false;
        }

        @Override
        public void after(long millis, Runnable task) {
            timers.add(task);
        }

        @Override
        public boolean inBackground(Runnable task) {
            return false;
        }
    }

    @BeforeEach
    void lead() {
        var context = new ReplicaContext(UUID.randomUUID(), tasks::add, journal, new SmallFormat(), "", failure -> {
            throw new AssertionError(failure);
        });
        log = new RatisLog(context, new FakeHost(), ignored -> group);
        log.start();
        log.ready();
    }

    private void submit(long number) {
        log.submit(Journal.command(number), number, (outcome, now) -> answered.add(number));
    }

    private void runAll() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private void runTimers() {
        for (int i = timers.size(); i > 0; i--) {
            timers.remove().run();
        }
        runAll();
    }

    private void applyNext() {
        log.apply(group.written.remove());
        group.results.remove().complete(true);
        runAll();
    }

    @Test
    void submit_whileABatchIsOnItsWay_gathers() {
        submit(1);
        runAll();
        submit(2);
        submit(3);
        runAll();
        assertThat(group.written).hasSize(1);

        applyNext();
        assertThat(group.written).hasSize(1);
        assertThat(group.written.peek().items()).hasSize(2);
        applyNext();
        assertThat(answered).containsExactly(1L, 2L, 3L);
    }

    @Test
    void write_fails_nothingIsAnsweredUntilAMarkerSettlesIt() {
        submit(1);
        runAll();
        submit(2);
        LogBatch uncertain = group.written.remove();
        group.results.remove().completeExceptionally(new IllegalStateException("no"));
        runAll();
        assertThat(journal.told()).containsExactly("leads", "follows");
        submit(3);
        runAll();
        assertThat(group.written).isEmpty();

        runTimers();
        assertThat(group.written).hasSize(1);
        assertThat(group.written.peek().isMarker()).isTrue();
        log.apply(uncertain); // it was committed after all
        applyNext();

        assertThat(journal.told()).containsExactly("leads", "follows", "leads");
        submit(4);
        runAll();
        applyNext();
        assertThat(journal.numbers()).containsExactly(1L, 4L);
        assertThat(answered).containsExactly(4L);
    }

    @Test
    void write_isRefused_isAsUncertain() {
        submit(1);
        runAll();
        group.results.remove().complete(false);
        runAll();

        assertThat(journal.told()).containsExactly("leads", "follows");
        assertThat(answered).isEmpty();
    }

    @Test
    void marker_ofAnEarlierReign_meansNothing() {
        submit(1);
        runAll();
        group.written.clear();
        group.results.remove().complete(false);
        runAll();
        runTimers();
        LogBatch marker = group.written.remove();
        log.deposed();
        log.apply(marker);

        assertThat(journal.told()).containsExactly("leads", "follows");
        log.ready();
        assertThat(journal.isLeading()).isTrue();
    }

    @Test
    void marker_fails_isSentAgain() {
        submit(1);
        runAll();
        group.written.clear();
        group.results.remove().complete(false);
        runAll();
        runTimers();
        group.written.remove();
        group.results.remove().complete(false);
        runAll();
        runTimers();
        applyNext();

        assertThat(journal.told()).containsExactly("leads", "follows", "leads");
    }

    @Test
    void uncertain_whenItDoesntLeadAnyMore_waitsUntilItDoes() {
        submit(1);
        runAll();
        group.written.clear();
        group.leads = false;
        group.results.remove().complete(false);
        runAll();
        runTimers();
        assertThat(group.written).isEmpty();

        log.ready();
        assertThat(journal.told()).containsExactly("leads", "follows", "leads");
    }

    @Test
    void confirm_whileOneIsAsked_sharesTheNext() {
        List<Integer> done = new ArrayList<>();
        log.confirmLeadership(() -> done.add(1));
        runAll();
        log.confirmLeadership(() -> done.add(2));
        log.confirmLeadership(() -> done.add(3));
        runAll();
        assertThat(group.questions).hasSize(1);

        group.questions.remove(0).run();
        runAll();
        assertThat(done).containsExactly(1);
        assertThat(group.questions).hasSize(1);
        group.questions.remove(0).run();
        runAll();
        assertThat(done).containsExactly(1, 2, 3);
    }

    @Test
    void confirm_besideACommand_goesWithItsBatch() {
        List<Integer> done = new ArrayList<>();
        submit(1);
        log.confirmLeadership(() -> done.add(journal.count()));
        runAll();
        assertThat(group.questions).isEmpty();
        assertThat(done).isEmpty();

        applyNext();
        assertThat(done).containsExactly(1);
    }

    @Test
    void confirm_thenDeposed_isNeverDone() {
        List<Integer> done = new ArrayList<>();
        log.confirmLeadership(() -> done.add(1));
        runAll();
        Runnable proven = group.questions.get(0);
        log.deposed();
        proven.run();
        runAll();

        assertThat(done).isEmpty();
    }

    /** Applies a slow batch of three commands, while a fourth waits. */
    private void applySlowBatch() {
        LongStream.of(1, 2, 3).forEach(this::submit);
        runAll();
        submit(4);
        group.written.element().sentAt(System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(10));
        applyNext();
    }

    @Test
    void submit_byTheClientsOfTheLastBatch_sharesOneWriteWithTheWaitingCommands() {
        applySlowBatch();

        for (long number = 5; number <= 7; number++) {
            assertThat(group.written).isEmpty();
            submit(number);
            runAll();
        }

        assertThat(group.written.element().items()).hasSize(4);
    }

    @Test
    void submit_clientsOfTheLastBatchStayAway_isDelayedOnlyOnce() {
        applySlowBatch();

        runTimers();
        applyNext();
        submit(5);
        runAll();
        applyNext();

        assertThat(answered).containsExactly(1L, 2L, 3L, 4L, 5L);
    }
}
