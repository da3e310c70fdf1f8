package org.gridspace.worker.system.sharing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.gridspace.worker.TestGrid.PATIENCE;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.job.JobEntry;
import org.gridspace.worker.Tasks;
import org.gridspace.worker.TestGrid;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.WorkerNode;
import org.gridspace.worker.system.SharedTasks;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests jobs in which more tasks wait for one another than a worker has slots, in real sandboxes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WaitingTasksIT {
    private static final long MEBI = 1 << 20;

    private TestGrid testGrid;
    private Grid grid;

    @BeforeAll
    void start() throws Exception {
        testGrid = TestGrid.start();
        grid = testGrid.connect();
    }

    @AfterAll
    void stop() throws Exception {
        if (grid != null) {
            grid.close();
        }
        testGrid.close();
    }

    private WorkerConfig config() {
        return TestGrid.config(testGrid.network());
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void barrier_ofMoreTasksThanSlots_opens() throws Exception {
        try (WorkerNode worker = WorkerNode.start(config().withSlots(2).withMemory(20_000 * MEBI));
                GridExecutor pool = grid.executor("barrier")) {
            List<Future<Integer>> parties = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                parties.add(pool.submit(SharedTasks.barrier(20)));
            }
            List<Integer> come = new ArrayList<>();
            for (Future<Integer> party : parties) {
                come.add(get(party));
            }
            assertThat(come)
                    .containsExactlyInAnyOrderElementsOf(
                            IntStream.rangeClosed(1, 20).boxed().toList());
            // The master can have a result before the worker has the reply to its commit.
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(worker.stats().done()).isEqualTo(20));
        }
    }

    /**
     * The dead master's tasks use all the worker's memory, and more of them are queued ahead of the next job's tasks.
     */
    @Test
    void masterKilled_whileItsTasksWait_leavesRoomForTheNext() throws Exception {
        try (WorkerNode worker = WorkerNode.start(config().withMemory(5_000 * MEBI))) {
            Process master = TestGrid.java(StuckMaster.class, testGrid.uri(), "8", "60");
            try {
                await().atMost(PATIENCE).until(() -> worker.stats().inHand() == 4);
            } finally {
                master.destroyForcibly().waitFor();
            }
            try (GridExecutor pool = grid.executor("next")) {
                assertThat(pool.submit(Tasks.text("free")).get(30, TimeUnit.SECONDS))
                        .isEqualTo("free");
            }
            testGrid.client()
                    .clear(new JobEntry(), 10)
                    .get(); // removes the dead master's job, which other tests' workers would run
        }
    }

    @Test
    void task_whoseOtherThreadsCompute_keepsItsSlot() throws Exception {
        try (WorkerNode worker = WorkerNode.start(config());
                GridExecutor pool = grid.executor("computing")) {
            Future<String> first = pool.submit(SharedTasks.computeAwaiting("word"));
            Future<String> second = pool.submit(Tasks.text("second"));
            await().atMost(PATIENCE).until(() -> worker.stats().children() == 1);
            await().during(Duration.ofSeconds(2)).atMost(PATIENCE).until(() -> !second.isDone());
            grid.space().write(SharedTasks.Note.of(pool.jobId(), "word", "said"), null, 60_000);
            assertThat(get(first)).isEqualTo("said");
            assertThat(get(second)).isEqualTo("second");
        }
    }

    @Test
    void job_whoseTasksWaitOnAllThereIsRoomFor_isToldSo() throws Exception {
        var seen = new ByteArrayOutputStream();
        PrintStream before = System.err;
        try (WorkerNode worker = WorkerNode.start(config().withMemory(850 * MEBI))) {
            System.setErr(new PrintStream(seen, true, UTF_8));
            GridExecutor pool = grid.executor("jam", JobOptions.standard());
            System.setErr(before);
            try (pool) {
                Future<String> first = pool.submit(SharedTasks.await("word"));
                await().atMost(PATIENCE).until(() -> worker.stats().inHand() == 1);
                pool.submit(SharedTasks.say("word", "said"));
                await().atMost(PATIENCE)
                        .until(() -> seen.toString(UTF_8).contains("no worker is taking task 1 of this job"));
                first.cancel(true); // frees capacity for the second task
            }
            assertThat(seen.toString(UTF_8).lines()).hasSize(1).allMatch(line -> line.startsWith("[jam 0 @"));
        } finally {
            System.setErr(before);
        }
    }
}
