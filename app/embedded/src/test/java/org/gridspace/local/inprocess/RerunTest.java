package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.task.sync.GridAtomicLong;
import org.junit.jupiter.api.Test;

/** Tests that the faults of a test grid treat a change of shared state as real workers do. */
class RerunTest {
    private static final int TASKS = 40;
    private static final long SEED = 1;

    private static List<Throwable> failuresOfIncrements(GridAtomicLong total, JobOptions options) {
        try (TestGrid grid = TestGrid.start(SEED);
                GridExecutor pool = grid.executor("adds", options)) {
            List<CompletableFuture<List<Throwable>>> all = IntStream.range(0, TASKS)
                    .mapToObj(n -> pool.submit(() -> n + total.incrementAndGet())
                            .toCompletableFuture()
                            .handle((sum, failure) -> failure == null ? List.<Throwable>of() : List.of(failure)))
                    .toList();
            return all.stream().flatMap(each -> each.join().stream()).toList();
        }
    }

    @Test
    void tasks_lostAfterAChange_failInsteadOfAddingTwice() {
        var total = new GridAtomicLong();

        List<Throwable> failures = failuresOfIncrements(total, JobOptions.standard());

        assertThat(total.get()).isEqualTo(TASKS);
        assertThat(failures)
                .isNotEmpty()
                .allSatisfy(failure ->
                        assertThat(failure).isInstanceOf(TaskFailed.class).hasMessageContaining("idempotent()"));
    }

    @Test
    void tasks_ofAnIdempotentJob_runAgain() {
        var total = new GridAtomicLong();

        assertThat(failuresOfIncrements(total, JobOptions.builder().idempotent().build()))
                .isEmpty();

        assertThat(total.get()).isGreaterThan(TASKS);
    }

    @Test
    void task_thatThrowsAfterAChange_usesItsRetries() throws Exception {
        var total = new GridAtomicLong();
        try (Grid grid = Grid.inProcess();
                GridExecutor pool =
                        grid.executor("throws", JobOptions.builder().retries(1).build())) {
            long sum = pool.submit(() -> {
                        if (total.incrementAndGet() == 1) {
                            throw new IllegalStateException("first attempt");
                        }
                        return total.get();
                    })
                    .get();

            assertThat(sum).isEqualTo(2);
        }
    }

    @Test
    void elements_lostAfterAChange_failTheMapping() {
        var total = new GridAtomicLong();
        try (TestGrid grid = TestGrid.start(SEED);
                GridExecutor pool = grid.executor("adds")) {
            var mapping = pool.map(IntStream.range(0, TASKS).boxed(), n -> total.incrementAndGet());

            assertThatThrownBy(mapping::toList).hasMessageContaining("idempotent()");
        }
    }
}
