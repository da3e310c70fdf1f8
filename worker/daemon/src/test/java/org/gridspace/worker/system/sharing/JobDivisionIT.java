package org.gridspace.worker.system.sharing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.gridspace.worker.TestGrid.PATIENCE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridLock;
import org.gridspace.grid.JobOptions;
import org.gridspace.task.SharedEntry;
import org.gridspace.worker.TestGrid;
import org.gridspace.worker.WorkerNode;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.gridspace.worker.system.SharedTasks;
import org.gridspace.worker.system.SharedTasks.Note;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests locks, shared values and subtasks end to end, with a master, a space, workers and their sandbox processes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JobDivisionIT {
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

    private void tell(UUID job, String key, String text) throws Exception {
        grid.space().write(Note.of(job, key, text), null, 60_000);
    }

    /** Waits until a task writes a note with the given key. */
    private void awaitNote(GridExecutor of, String key) throws Exception {
        assertThat(grid.space().take(Note.of(of.jobId(), key, null), null, PATIENCE.toMillis()))
                .as(key)
                .isNotNull();
    }

    @Test
    void lock_ofFiftyTasksOnTwoWorkers_letsOneAtATimeCount() throws Exception {
        try (WorkerNode one = worker(2);
                WorkerNode two = worker(2);
                GridExecutor pool = grid.executor("locked counter")) {
            List<Future<Long>> counting = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                counting.add(pool.submit(DividedTasks.countUnderLock()));
            }
            var counts = new ArrayList<Long>();
            for (Future<Long> each : counting) {
                counts.add(get(each));
            }
            assertThat(counts).doesNotHaveDuplicates().contains(50L).hasSize(50);
            assertThat(one.id()).isNotEqualTo(two.id());
        }
    }

    @ParameterizedTest
    @EnumSource(SandboxLevel.class)
    void locksValuesAndSubtasks_workAtEachLevel(SandboxLevel level) throws Exception {
        try (WorkerNode worker =
                        WorkerNode.start(TestGrid.config(testGrid.network()).withSandbox(level));
                GridExecutor pool = grid.executor("divided at " + level)) {
            assertThat(get(pool.submit(DividedTasks.lockByEveryWay())))
                    .containsExactly("again true", "other thread false", "token grows true", "not held");
            get(pool.submit(DividedTasks.share(3)));
            assertThat(get(pool.submit(DividedTasks.shared()))).isEqualTo("3 me 3 as it was");
            assertThat(get(pool.submit(DividedTasks.fib(12, 7)))).isEqualTo(144);
            assertThat(get(pool.submit(DividedTasks.failing(false)))).contains("on purpose");
            assertThat(worker.sandboxLevel()).isEqualTo(level);
        }
    }

    @Test
    void lock_isNobodysButTheJobs() throws Exception {
        GridLock common = grid.lock("scene");
        common.lock();
        try (WorkerNode worker = worker(2);
                GridExecutor mine = grid.executor("mine");
                GridExecutor theirs = grid.executor("theirs")) {
            Future<String> holding = mine.submit(DividedTasks.holdLock("scene"));
            awaitNote(mine, "locked");
            assertThat(get(mine.submit(DividedTasks.tryLock("scene", 20)))).isFalse();
            assertThat(get(theirs.submit(DividedTasks.tryLock("scene", 20)))).isTrue();
            tell(mine.jobId(), "go on", "done");
            assertThat(get(holding)).isEqualTo("done");
            assertThat(get(mine.submit(DividedTasks.tryLock("scene", 10_000))))
                    .as("after its holder, who never unlocked it")
                    .isTrue();
            assertThat(common.isHeldByCurrentThread()).isTrue();
            assertThat(worker.stats()).isNotNull();
        } finally {
            common.unlock();
        }
    }

    @Test
    void lock_ofATaskThatDies_isTheNextOnes() throws Exception {
        try (WorkerNode worker = worker(1);
                GridExecutor pool = grid.executor("dying with a lock")) {
            Future<String> dying = pool.submit(DividedTasks.dieLocking("last"));
            assertThatThrownBy(() -> get(dying)).isInstanceOf(ExecutionException.class);
            assertThat(get(pool.submit(DividedTasks.tryLock("last", 10_000)))).isTrue();
            assertThat(worker.stats()).isNotNull();
        }
    }

    @Test
    void sharedValue_changedByManyTasksAtOnce_losesNothing_andTheMasterSeesIt() throws Exception {
        try (WorkerNode one = worker(2);
                WorkerNode two = worker(2);
                GridExecutor pool = grid.executor("shared")) {
            List<Future<UUID>> sharing = new ArrayList<>();
            for (int i = 0; i < 16; i++) {
                sharing.add(pool.submit(DividedTasks.share(10)));
            }
            for (Future<UUID> each : sharing) {
                assertThat(get(each)).isEqualTo(pool.jobId());
            }
            SharedEntry template = SharedEntry.template(pool.jobId(), "hits");
            var hits = (SharedEntry) grid.space().take(template, null, 0);
            assertThat(hits.value).isEqualTo(160L);
            assertThat(grid.space().readIfExists(template, null, 0))
                    .as("a second one")
                    .isNull();
            assertThat(one.id()).isNotEqualTo(two.id());
        }
    }

    @Test
    void sharedValue_thatNobodyTouches_staysAsLongAsItsJob() throws Exception {
        JobOptions options = JobOptions.builder().lease(Duration.ofSeconds(3)).build();
        try (WorkerNode worker = worker(1);
                GridExecutor pool = grid.executor("lasting", options)) {
            get(pool.submit(DividedTasks.share(1)));
            get(pool.submit(SharedTasks.say("written later", "with the longest lease")));
            Note later = Note.of(pool.jobId(), "written later", null);
            await().atMost(PATIENCE).until(() -> grid.space().readIfExists(later, null, 0) == null);

            assertThat(grid.space().readIfExists(SharedEntry.template(pool.jobId(), "hits"), null, 0))
                    .isNotNull();
            assertThat(worker.stats()).isNotNull();
        }
    }

    @Test
    void subtasks_deeperThanThereAreSlots_allEnd() throws Exception {
        try (WorkerNode one = worker(1);
                WorkerNode two = worker(2);
                GridExecutor pool = grid.executor("fib")) {
            Future<Long> first = pool.submit(DividedTasks.fib(20, 10));
            Future<Long> second = pool.submit(DividedTasks.fib(18, 10));
            assertThat(get(first)).isEqualTo(6765);
            assertThat(get(second)).isEqualTo(2584);
            int[] values = new Random(5).ints(100_000).toArray();
            assertThat(get(pool.submit(DividedTasks.sorted(values, 5_000))))
                    .isSorted()
                    .hasSameSizeAs(values);
            assertThat(one.id()).isNotEqualTo(two.id());
        }
    }

    @Test
    void subtasks_thatMeetAtABarrierOnOneSlot_allEnd() throws Exception {
        try (WorkerNode worker = worker(1);
                GridExecutor pool = grid.executor("meeting subtasks")) {
            assertThat(get(pool.submit(DividedTasks.meeting(3)))).isEqualTo(3);
            assertThat(worker.stats()).isNotNull();
        }
    }

    @Test
    void subtask_thatFailsElsewhere_failsAtItsParent() throws Exception {
        try (WorkerNode worker = worker(2);
                GridExecutor pool = grid.executor("failing subtasks")) {
            assertThat(get(pool.submit(DividedTasks.failing(true))))
                    .isEqualTo("java.lang.IllegalStateException: on purpose");
            assertThat(get(pool.submit(DividedTasks.dying()))).contains("SubtaskFailed", "memory");
            assertThat(worker.stats()).isNotNull();
        }
    }

    @Test
    void subtasks_ofATaskWhoseWorkerDies_endWithIt_andCountOnce() throws Exception {
        testGrid.startWorkers(1);
        try (GridExecutor pool =
                grid.executor("orphans", JobOptions.builder().idempotent().build())) {
            Future<Long> task = pool.submit(DividedTasks.orphaning());
            awaitNote(pool, "parent");
            try (WorkerNode other = worker(1)) {
                awaitNote(pool, "orphan");
                testGrid.kill(testGrid.workers().get(0));
                assertThat(get(task)).isEqualTo(1);
                assertThat(other.stats()).isNotNull();
            }
        }
    }

    @Test
    void subtasks_ofACancelledTask_areStopped() throws Exception {
        try (WorkerNode worker = worker(2);
                GridExecutor pool = grid.executor("cancelled with subtasks")) {
            Future<Long> task = pool.submit(DividedTasks.orphaning());
            awaitNote(pool, "orphan");
            task.cancel(true);
            assertThat(get(pool.submit(DividedTasks.fib(11, 10)))).isEqualTo(89);
            await().atMost(PATIENCE).until(() -> worker.stats().inHand() == 0);
        }
    }

    @Test
    void subtasks_thatNoWorkerTakes_doNotFillTheSpace() throws Exception {
        try (WorkerNode worker = worker(1);
                GridExecutor pool = grid.executor("flood of subtasks")) {
            assertThat(get(pool.submit(DividedTasks.flood(10_500)))).isEqualTo("10499 written");
            assertThat(worker.stats()).isNotNull();
        }
    }
}
