package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.client.EntryConsumer.State;
import org.gridspace.client.consumer.HandlerRunner;
import org.gridspace.client.consumer.RunningAttempt;
import org.gridspace.client.consumer.Verdict.Handled;
import org.gridspace.client.consumer.Verdict.Returned;
import org.gridspace.failure.GridException;
import org.gridspace.vocabulary.RequestLimits;
import org.junit.jupiter.api.Test;

/** Tests the consumer of an executor against workers that the test plays. */
class PipelinedConsumerTest extends ConsumerRig {
    private final Workers workers = new Workers();

    /** Two slots, which take the entries in the order of their numbers. */
    private static final class Workers implements HandlerRunner<Work> {
        final ConcurrentSkipListMap<Integer, Receiver> tasks = new ConcurrentSkipListMap<>();
        final AtomicInteger starts = new AtomicInteger();
        final AtomicInteger ended = new AtomicInteger();
        volatile int quickBelow;
        volatile boolean hasWorker = true;
        volatile int passedOver = -1; // the entry that the slots leave for later

        void finish(int number) {
            await().until(() -> tasks.containsKey(number));
            tasks.remove(number).accept(new Handled(solve(new Work(number))));
        }

        @Override
        public void start(Work entry, RunningAttempt attempt, boolean mayBatch, Receiver receiver) {
            starts.incrementAndGet();
            if (entry.number() < quickBelow) {
                receiver.accept(new Handled(solve(entry)));
            } else {
                tasks.put(entry.number(), receiver);
            }
        }

        @Override
        public void tick() {
            int position = 0;
            for (Map.Entry<Integer, Receiver> task : tasks.entrySet()) {
                boolean hasStarted = hasWorker && task.getKey() != passedOver && position++ < slots();
                Receiver receiver = task.getValue();
                if ((receiver.isLost() || !hasStarted && receiver.isRecalled())
                        && tasks.remove(task.getKey(), receiver)) {
                    ended.addAndGet(hasStarted ? 1 : 0);
                    receiver.accept(new Returned());
                }
            }
        }

        @Override
        public int slots() {
            return 2;
        }

        @Override
        public boolean hasWorker() {
            return hasWorker;
        }

        @Override
        public void outlastOutages() {}

        @Override
        public void flush() {}

        @Override
        public CompletableFuture<Optional<GridException>> closed() {
            return new CompletableFuture<>();
        }
    }

    private ConsumerCore<?> consume() {
        ConsumeOptions options = ConsumeOptions.builder().retry(atOnce(3)).build();
        return (ConsumerCore<?>) SpaceClients.consume(space, WORK, options, workers, new CopyOnWriteArrayList<>());
    }

    @Test
    void claimsAhead_whenTheHandlerTurnsSlow_goBackUncounted() throws Exception {
        workers.quickBelow = 5_000;
        write(0, 6_000);
        consume();

        awaitDone(5_000);

        await().until(() -> workers.tasks.size() == 2 && space.contents(WORK).count() == 998);
        assertThat(workers.starts).as("some were claimed ahead").hasValueGreaterThan(5_002);
        assertThat(workers.tasks.keySet()).containsExactly(5_000, 5_001);
        assertThat(nextAttempt()).isEqualTo(1);
    }

    @Test
    void claimingAhead_afterARecall_resumesOnlyWithAQuickHandler() {
        write(0, 20);
        consume();
        await().until(() -> workers.starts.get() >= 3 && workers.tasks.size() == 2);

        workers.finish(0);
        await().until(() -> workers.tasks.containsKey(2));
        assertThat(workers.tasks.keySet()).containsExactly(1, 2);

        workers.quickBelow = 10;
        workers.finish(2);
        await().until(() -> workers.tasks.containsKey(11));
    }

    @Test
    void earlyEntry_thatTheSlotsHavePassedOver_goesBackWithThoseAhead() throws Exception {
        workers.passedOver = 1;
        write(0, 3);
        consume();
        await().until(() -> workers.starts.get() >= 3);

        assertThat(otherProgram().take(WORK, Duration.ofSeconds(8))).contains(new Work(1));
    }

    @Test
    void entries_withoutAWorker_areOfferedToOthers() throws Exception {
        workers.hasWorker = false;
        write(0, 1);
        EntryConsumer consumer = consume();
        await().until(() -> workers.tasks.size() == 1);
        assertThat(consumer.state()).isEqualTo(State.WAITING);

        CompletableFuture<Optional<Work>> taken = otherProgram().takeAsync(WORK, LONG);

        await().until(() -> {
            advance(Duration.ofSeconds(10));
            return taken.isDone();
        });
        assertThat(taken.get()).contains(new Work(0));
    }

    @Test
    void drain_pastTheGrace_keepsWhatHasFinishedAndEndsTheRest() throws Exception {
        write(0, 5);
        ConsumerCore<?> consumer = consume();
        await().until(() -> workers.tasks.size() >= 2);

        CompletableFuture<Boolean> drained = CompletableFuture.supplyAsync(consumer::drain);
        await().until(() -> consumer.isStopping() && workers.tasks.size() == 2);
        workers.finish(0);
        awaitDone(1);
        await().until(() -> {
            advance(Duration.ofSeconds(10));
            return drained.isDone();
        });

        assertThat(drained.get()).isFalse();
        await().until(() -> space.contents(WORK).count() == 4);
        assertThat(workers.ended).hasValue(1);
        assertThat(nextAttempt()).isEqualTo(1);
    }

    @Test
    void commits_refusedForAWhile_endTheClaimingAndAreSentAgain() {
        int count = 3 * RequestLimits.CLAIMED_ENTRIES; // more than the consumer can claim before it notices a refusal
        workers.quickBelow = count;
        write(0, count);
        isFull = true;
        consume();

        await().until(() -> refusals.get() >= 20 && space.contents(WORK).count() > 0);
        isFull = false;

        awaitDone(count);
        assertThat(workers.starts).hasValue(count);
    }

    @Test
    void entries_lostInTwoCrashes_runOneAtATime() throws Exception {
        write(0, 8);
        crashWith(WORK, 3, atOnce(3));
        crashWith(WORK, 3, atOnce(3));
        consume();

        for (int number = 0; number < 3; number++) {
            await().until(() -> !workers.tasks.isEmpty());
            assertThat(space.contents(WORK)).hasSize(7 - number);
            workers.finish(number);
        }

        await().until(() -> workers.tasks.size() >= 2);
    }
}
