package org.gridspace.worker.system.sharing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.gridspace.worker.TestGrid.PATIENCE;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import net.jini.space.JavaSpace05;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.task.GridCallable;
import org.gridspace.task.TaskProgress;
import org.gridspace.worker.Tasks;
import org.gridspace.worker.TestGrid;
import org.gridspace.worker.WorkerNode;
import org.gridspace.worker.runner.TaskRateLimiter;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.gridspace.worker.system.SharedTasks;
import org.gridspace.worker.system.SharedTasks.Note;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests tasks that share their job's entries end to end, with a master, a space, workers and their sandbox processes.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JobSpaceIT {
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

    private WorkerNode worker(int slots) throws Exception {
        return WorkerNode.start(TestGrid.config(testGrid.network()).withSlots(slots));
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    private Note read(UUID job, String key) throws Exception {
        JavaSpace05 space = grid.space();
        return (Note) space.read(Note.of(job, key, null), null, PATIENCE.toMillis());
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void tasks_atOnce_loseNoUpdateOfASharedCounter(SandboxLevel level) throws Exception {
        try (WorkerNode worker = WorkerNode.start(
                        TestGrid.config(testGrid.network()).withSlots(2).withSandbox(level));
                GridExecutor pool = grid.executor("counter-" + level)) {
            get(pool.submit(SharedTasks.beginCount()));
            List<Future<Integer>> counting = new ArrayList<>();
            for (GridCallable<Integer> task :
                    IntStream.range(0, 8).mapToObj(i -> SharedTasks.countUp(20)).toList()) {
                counting.add(pool.submit(task));
            }
            for (Future<Integer> each : counting) {
                assertThat(get(each)).isEqualTo(20);
            }
            assertThat(get(pool.submit(SharedTasks.endCount()))).isEqualTo(160);
            assertThat(worker.sandboxLevel()).isEqualTo(level);
        }
    }

    @Test
    void take_waitingInOneTask_isWokenByAnother() throws Exception {
        try (WorkerNode worker = worker(2);
                GridExecutor pool = grid.executor("waking")) {
            Future<String> waiting = pool.submit(SharedTasks.await("late"));
            get(pool.submit(SharedTasks.say("late", "here")));
            assertThat(get(waiting)).isEqualTo("here");
            assertThat(worker.stats()).isNotNull();
        }
    }

    @Test
    void progress_ofATask_isThereForTheMaster() throws Exception {
        try (WorkerNode worker = worker(1);
                GridExecutor pool = grid.executor("progress")) {
            GridFuture<Integer> task = pool.submit(SharedTasks.work("three quarters"));
            int number = get(task);

            assertThat(task.task()).isEqualTo(number);
            assertThat(task.worker()).hasValue(worker.id());
            TaskProgress progress = task.progress().orElseThrow();
            assertThat(progress.fraction).isEqualTo(0.75);
            assertThat(progress.note).isEqualTo("three quarters");
            grid.space().take(TaskProgress.template(pool.jobId(), number), null, 0);
            assertThat(task.progress()).isEmpty();
        }
    }

    @Test
    void task_runAgainByAnotherWorker_findsItsCheckpoint() throws Exception {
        testGrid.startWorkers(1);
        try (GridExecutor pool = grid.executor("checkpoint")) {
            UUID job = get(pool.submit(SharedTasks.say("job", "?")));
            GridFuture<String> task = pool.submit(SharedTasks.keepAndHang("the state"));
            assertThat(read(job, "kept").text).isEqualTo("the state");
            await().atMost(PATIENCE).until(() -> task.attempts() == 1);
            testGrid.kill(testGrid.workers().get(0));
            try (WorkerNode other = worker(1)) {
                assertThat(get(task)).isEqualTo("the state restored");
                assertThat(task.attempts()).isEqualTo(2);
                assertThat(other.stats()).isNotNull();
            }
        }
    }

    @Test
    void task_meddlingWithAnotherJobsEntries_isRefused() throws Exception {
        try (WorkerNode worker = worker(1);
                GridExecutor theirs = grid.executor("theirs");
                GridExecutor mine = grid.executor("mine")) {
            UUID other = get(theirs.submit(SharedTasks.say("secret", "theirs")));

            List<String> said = get(mine.submit(SharedTasks.meddle(other, "secret")));

            assertThat(said).hasSize(8);
            assertThat(said.subList(0, 7)).allMatch("REFUSED NO"::equals);
            assertThat(said.get(7)).isEqualTo("Optional.empty");
            assertThat(read(other, "secret").text).isEqualTo("theirs");
            assertThat(get(theirs.submit(SharedTasks.await("secret")))).isEqualTo("theirs");
            assertThat(grid.space().readIfExists(Note.of(other, "secret", null), null, 0))
                    .isNull();
            assertThat(worker.stats()).isNotNull();
        }
    }

    @Test
    void child_dyingInATransaction_givesBackWhatItTook() throws Exception {
        try (WorkerNode worker = worker(2);
                GridExecutor pool = grid.executor("dying")) {
            UUID job = get(pool.submit(SharedTasks.say("precious", "stone")));

            assertThatThrownBy(() -> get(pool.submit(SharedTasks.dieHolding("precious"))))
                    .isInstanceOf(ExecutionException.class);

            assertThat(get(pool.submit(SharedTasks.await("precious")))).isEqualTo("stone");
            assertThat(grid.space().readIfExists(Note.of(job, "half done", null), null, 0))
                    .isNull();
            assertThat(worker.stats()).isNotNull();
        }
    }

    @Test
    void task_thatFloods_isSlowedDownWhileOthersGoOn() throws Exception {
        try (WorkerNode worker = worker(2);
                GridExecutor pool = grid.executor("flood")) {
            get(pool.submit(SharedTasks.say("warm", "up")));
            long start = System.nanoTime();
            Future<Integer> flood = pool.submit(SharedTasks.flood(3_000));
            assertThat(read(pool.jobId(), "flooding")).isNotNull();
            for (int other = 0; other <= 20; other++) {
                get(pool.submit(Tasks.square(other)));
            }
            assertThat(flood).isNotDone();
            get(pool.submit(SharedTasks.say("stop", "now")));
            double requests = get(flood);
            double seconds = (System.nanoTime() - start) / 1e9;
            assertThat(requests).isLessThan(TaskRateLimiter.REQUESTS_PER_SECOND * (seconds + 1));
            assertThat(worker.stats()).isNotNull();
        }
    }
}
