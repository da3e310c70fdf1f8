package org.gridspace.local.system.mapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.grid.Mapping;
import org.gridspace.task.TaskAttempt;
import org.gridspace.task.sync.GridAtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** Tests mappings whose source, reducer or collector shares state with other code. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
class MappingSharedStateIT {
    private static final long[] ONE = {1};

    private final Grid grid = Grid.local(1);

    @AfterAll
    void stop() {
        grid.close();
    }

    private static Stream<Integer> upTo(int end) {
        return IntStream.range(0, end).boxed();
    }

    private static final class Row {
        private final long[] cells;

        Row(long[] cells) {
            this.cells = cells;
        }

        Row add(Row other) {
            cells[0] += other.cells[0];
            return this;
        }
    }

    @Test
    void reduce_resultsWrapAStaticArray_equalsASequentialStream() {
        try (GridExecutor pool = grid.executor("wrapped")) {
            Row sum = pool.map(upTo(100), n -> new Row(ONE)).batch(10).reduce(new Row(new long[1]), Row::add);

            assertThat(sum.cells).containsExactly(100);
        }
    }

    @Test
    void collect_accumulatorFailsHalfwayAndIsRetried_countsNothingTwice() {
        try (GridExecutor pool = grid.executor(
                "retry", JobOptions.builder().retries(1).idempotent().build())) {
            GridAtomicLong attempts = grid.atomicLong("attempts");
            Collector<Integer, ?, Long> parts = Collectors.flatMapping(
                    n -> upTo(2).peek(part -> {
                        if (n == 5 && part == 1 && attempts.incrementAndGet() == 1) {
                            throw new IllegalStateException("fails once");
                        }
                    }),
                    Collectors.counting());

            assertThat(pool.map(upTo(10), n -> n).batch(10).collect(parts)).isEqualTo(20);
        }
    }

    private static Stream<Integer> readUnder(Lock lock) {
        return upTo(3).peek(n -> {
            lock.lock();
            lock.unlock();
        });
    }

    @Test
    void stream_callerHoldsALockThatTheSourceTakes_namesARemedyThatWorks() {
        var lock = new ReentrantLock();
        lock.lock();
        try (GridExecutor pool = grid.executor("lock")) {
            assertThatThrownBy(() -> pool.map(readUnder(lock), n -> n).stream().toList())
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("synchronized block");
            synchronized (pool) {
                assertThat(pool.map(readUnder(lock), n -> n).stream().toList()).containsExactly(0, 1, 2);
            }
        } finally {
            lock.unlock();
        }
    }

    @Test
    void collect_duplicateKey_throwsTheSameForAnyBatchSize() {
        try (GridExecutor pool = grid.executor("duplicate")) {
            assertThat(Stream.of(1, 2)
                            .map(size -> catchThrowable(() -> pool.map(upTo(2), n -> n)
                                            .batch(size)
                                            .collect(Collectors.toMap(n -> "key", n -> n)))
                                    .getClass()
                                    .getName())
                            .distinct())
                    .hasSize(1);
        }
    }

    private record Label(String name) {
        static final Label NONE = new Label("none");
        static final String MISSING = "missing".repeat(2);
        static final Object MARK = new Object();
        static final Duration NEVER = Duration.ofDays(999);

        static List<Object> constants() {
            return List.of(NONE, MISSING, MARK, NEVER);
        }

        @SuppressWarnings("ReferenceEquality")
        static boolean isConstant(List<Object> values, int index) {
            return values.get(index) == constants().get(index);
        }
    }

    private static final class FirstStage {
        static List<Boolean> run(GridExecutor pool, Supplier<List<Object>> model) {
            return pool.map(upTo(4), n -> Label.isConstant(model.get(), n)).toList();
        }
    }

    private static final class SecondStage {
        static final int OFFSET = Integer.parseInt("0");

        static List<Boolean> run(GridExecutor pool, Supplier<List<Object>> model) {
            return pool.map(upTo(4), n -> Label.isConstant(model.get(), n + OFFSET))
                    .toList();
        }
    }

    @Test
    void map_perProcessValueHoldsConstants_laterStageComparesThemAsInItsOwnProcess() {
        try (GridExecutor alone = grid.executor("alone");
                GridExecutor pool = grid.executor("constants")) {
            List<Boolean> expected = SecondStage.run(alone, alone.perProcess(Label::constants));
            Supplier<List<Object>> model = pool.perProcess(Label::constants);

            assertThat(FirstStage.run(pool, model)).contains(true);
            assertThat(SecondStage.run(pool, model)).isEqualTo(expected);
        }
    }

    @Test
    void stream_closedWhileAnElementWaitsForAQueue_endsTheWaitAndKeepsTheProcess() throws Exception {
        var queue = grid.<Integer>queue("items");
        GridAtomicLong started = grid.atomicLong("started");
        try (GridExecutor pool = grid.executor("taker")) {
            Supplier<AtomicBoolean> hasStoppedWaiting = pool.perProcess(AtomicBoolean::new);
            Mapping<Integer> mapping = pool.map(List.of(0, 1), n -> {
                try {
                    started.incrementAndGet(); // the interrupt can arrive before this call has returned
                    return n == 0 ? n : queue.take();
                } finally {
                    hasStoppedWaiting.get().set(n == 1);
                }
            });
            TaskAttempt waiting = TaskAttempt.template(pool.jobId(), 1);
            try (Stream<Integer> results = mapping.batch(1).stream()) {
                assertThat(results.findFirst()).contains(0);
                await().atMost(Duration.ofSeconds(30)).until(() -> started.get() == 2 && exists(waiting));
            }

            // A task that is submitted during the wait would get a second process, which has a flag of its own.
            await().atMost(Duration.ofSeconds(30)).until(() -> !exists(waiting));
            assertThat(pool.submit(() -> hasStoppedWaiting.get().get()).join()).isTrue();
            queue.put(7);
            assertThat(queue.take()).isEqualTo(7);
        }
    }

    private boolean exists(TaskAttempt attempt) throws Exception {
        return grid.space().read(attempt, null, 0) != null;
    }
}
