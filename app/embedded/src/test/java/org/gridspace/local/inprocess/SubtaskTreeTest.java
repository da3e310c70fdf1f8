package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.task.GridCallable;
import org.gridspace.task.JobSpace;
import org.gridspace.task.Subtask;
import org.gridspace.task.sync.GridAtomicLong;
import org.gridspace.task.sync.GridCountDownLatch;
import org.gridspace.task.sync.GridCyclicBarrier;
import org.junit.jupiter.api.Test;

/** Tests that subtasks behave like threads, whether their parent or another worker runs them. */
class SubtaskTreeTest {
    private static final int SEEDS = 25;
    private static final long PATIENCE_SECONDS = 60;

    /** The tasks of an in-process grid share static fields. */
    private static final CountDownLatch ALL_RUNNING = new CountDownLatch(3);

    /** A node of a generated tree. It joins its children in a random order, and first awaits the start of some. */
    private record Node(long seed, int depth, boolean isOnGrid, GridAtomicLong total, GridCountDownLatch started)
            implements GridCallable<String>, Serializable {
        @Override
        public String call() throws Exception {
            started.countDown();
            var random = new Random(seed);
            if (random.nextInt(4) == 0) {
                total.addAndGet(random.nextInt(1_000));
            }
            List<Callable<String>> children = new ArrayList<>();
            var childStarted = new GridCountDownLatch(1);
            for (int i = depth == 0 ? 0 : random.nextInt(4); i > 0; i--) {
                children.add(fork(new Node(random.nextLong(), depth - 1, isOnGrid, total, childStarted)));
            }
            if (!children.isEmpty() && random.nextInt(4) == 0) {
                childStarted.await();
            }
            Collections.shuffle(children, random);
            List<String> outcomes = new ArrayList<>();
            for (Callable<String> child : children) {
                outcomes.add(outcomeOf(child));
            }
            if (random.nextInt(8) == 0) {
                throw new IllegalStateException(seed + " " + outcomes);
            }
            return seed + " " + outcomes;
        }

        private Callable<String> fork(Node child) {
            if (isOnGrid) {
                return JobSpace.current().submit(child)::get;
            }
            var result = new FutureTask<>(child);
            new Thread(result).start();
            return result::get;
        }

        private static String outcomeOf(Callable<String> child) throws Exception {
            try {
                return child.call();
            } catch (ExecutionException e) {
                return e.getCause().toString();
            }
        }
    }

    private static GridCallable<String> tree(long seed, boolean isOnGrid) {
        return () -> {
            var total = new GridAtomicLong();
            var root = new Node(seed * 0x9E3779B97F4A7C15L, 4, isOnGrid, total, new GridCountDownLatch(1));
            return Node.outcomeOf(root.fork(root)) + " " + total.get();
        };
    }

    private static <T> T run(int slots, GridCallable<T> task) throws Exception {
        try (Grid grid = InProcessGrid.start(slots);
                GridExecutor pool = grid.executor("subtasks")) {
            return pool.submit(task).get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        }
    }

    @Test
    void tree_ofEachSeed_hasTheOutcomeOfThreads() throws Exception {
        try (Grid grid = InProcessGrid.start(4);
                GridExecutor pool = grid.executor("trees")) {
            for (long seed = 1; seed <= SEEDS; seed++) {
                assertThat(pool.submit(tree(seed, true)).get(PATIENCE_SECONDS, TimeUnit.SECONDS))
                        .as("seed %d", seed)
                        .isEqualTo(tree(seed, false).call());
            }
        }
    }

    @Test
    void subtasks_atABarrierWithMorePartiesThanSlots_allPass() throws Exception {
        int arrivals = run(2, () -> {
            var barrier = new GridCyclicBarrier(5);
            List<Subtask<Integer>> parties = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                parties.add(JobSpace.current().submit(() -> barrier.await()));
            }
            int sum = 0;
            for (Subtask<Integer> party : parties) {
                sum += party.get();
            }
            return sum;
        });

        assertThat(arrivals).isEqualTo(4 + 3 + 2 + 1);
    }

    @Test
    void subtask_inItsParent_isCopiedOnlyIfItsValuesCanChange() throws Exception {
        List<Boolean> areCopied = run(1, () -> {
            var shared = new GridAtomicLong();
            JobSpace.current().submit(() -> shared.get()).get();
            String text = "text";
            int[] array = {1};
            Subtask<Integer> early = JobSpace.current().submit(() -> array[0]);
            array[0] = 2;
            Object returned = JobSpace.current()
                    .submit(() -> shared.get() == 0 ? text : null)
                    .get();
            return List.of(early.get() == 1, System.identityHashCode(returned) != System.identityHashCode(text));
        });

        assertThat(areCopied).containsExactly(true, false);
    }

    @Test
    void subtasks_whoseParentBlocksWithoutTheGridsKnowledge_allRunAtOnce() throws Exception {
        boolean haveMet = run(4, () -> {
            for (int i = 0; i < 3; i++) {
                JobSpace.current().submit(() -> {
                    ALL_RUNNING.countDown();
                    return ALL_RUNNING.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
                });
            }
            return ALL_RUNNING.await(PATIENCE_SECONDS, TimeUnit.SECONDS);
        });

        assertThat(haveMet).isTrue();
    }
}
