package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.grid.TestLender;
import org.gridspace.junit.GridTest;
import org.gridspace.task.JobSpace;
import org.gridspace.task.sync.GridAtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests lenders that lie, vanish and return in an in-process grid. */
@Execution(ExecutionMode.SAME_THREAD)
class TestLenderTest {
    private static final JobOptions QUORUM = JobOptions.builder().quorum(2).build();
    private static final Semaphore SAVED = new Semaphore(0);

    /** Stops for good after saving a checkpoint, so only an attempt that restores one ends. */
    private static String resume() throws InterruptedException {
        JobSpace job = JobSpace.current();
        String restored = job.<String>restore().orElse(null);
        if (restored == null) {
            job.checkpoint("halfway");
            SAVED.release();
            new CountDownLatch(1).await();
        }
        return restored;
    }

    @Test
    void liar_withoutAQuorum_falsifiesTasksAndElementsOfItsType() throws Exception {
        try (Grid grid = Grid.inProcess()) {
            TestLender.join(grid, "eve").lie(int.class, n -> -n);
            GridExecutor pool = grid.executor("job");

            assertThat(pool.submit(() -> 5).get()).isEqualTo(-5);
            assertThat(pool.submit(() -> "text").get()).isEqualTo("text");
            assertThat(pool.map(List.of(1, 2, 3), n -> n * n).toList()).containsExactly(-1, -4, -9);
        }
    }

    @GridTest
    void liar_underAQuorum_isOutvotedByALenderThatReturns(Grid grid) throws Exception {
        var lies = new AtomicInteger();
        TestLender.join(grid, "eve").lie(Integer.class, n -> n + lies.incrementAndGet());
        TestLender.join(grid, "ann");
        TestLender bob = TestLender.join(grid, "bob");
        bob.vanish();
        GridExecutor pool = grid.executor("job", QUORUM);

        GridFuture<Integer> square = pool.submit(() -> 25);
        await().until(() -> square.history().toString().split("returned a result").length == 3);
        assertThat(square.isDone()).isFalse();
        bob.reappear();

        assertThat(square.get()).isEqualTo(25);
        assertThat(pool.explain()).anyMatch(line -> line.matches(".*eve.*outvoted results: 1"));
        assertThat(pool.map(List.of(1, 2, 3), n -> n * n).toList()).containsExactly(1, 4, 9);
    }

    @GridTest
    void task_whoseLenderVanishes_continuesFromItsCheckpointOnAnother(Grid grid) throws Exception {
        TestLender ann = TestLender.join(grid, "ann");
        GridFuture<String> task = grid.executor("job").submit(TestLenderTest::resume);
        SAVED.acquire();

        ann.vanish();
        TestLender.join(grid, "bob");

        assertThat(task.get()).isEqualTo("halfway");
    }

    @GridTest
    void sharedState_underAQuorum_isRefusedAsOnRealLenders(Grid grid) {
        TestLender.join(grid, "ann");
        TestLender.join(grid, "bob");
        GridAtomicLong counter = grid.atomicLong("counter");

        assertThatThrownBy(() -> grid.executor("job", QUORUM)
                        .submit(() -> counter.incrementAndGet())
                        .get())
                .hasMessageContaining("quorum");
    }

    @GridTest
    void join_afterAnExecutorOrWithATakenName_isRefused(Grid grid) {
        try (GridExecutor _ = grid.executor("early", QUORUM)) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> TestLender.join(grid, "ann"))
                    .withMessageContaining("before");
        }
        TestLender.join(grid, "ann");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> TestLender.join(grid, "ann"))
                .withMessageContaining("ann");
    }
}
