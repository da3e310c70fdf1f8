package org.gridspace.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.gridspace.worker.TestGrid.PATIENCE;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;
import org.gridspace.disk.Os;
import org.gridspace.disk.TreeDeleter;
import org.gridspace.failure.TaskFailed;
import org.gridspace.failure.WorkerLost;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.Owner;
import org.gridspace.task.JobSpace;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.wire.Reply;
import org.gridspace.worker.input.CachedInputProvider;
import org.gridspace.worker.input.CodeCache;
import org.gridspace.worker.input.FakeInputDisk;
import org.gridspace.worker.input.InputDownloads;
import org.gridspace.worker.input.InputProvider;
import org.gridspace.worker.job.ActiveJob;
import org.gridspace.worker.job.TaskAdmissionPolicy;
import org.gridspace.worker.job.TaskJdk;
import org.gridspace.worker.lease.LeasedTask;
import org.gridspace.worker.lease.TaskLeasePolicy;
import org.gridspace.worker.lease.TaskQueue;
import org.gridspace.worker.result.CrashJournal;
import org.gridspace.worker.result.FaultReporter;
import org.gridspace.worker.runner.JobProcessPool;
import org.gridspace.worker.runner.TaskRunnerProvider;
import org.gridspace.worker.sandbox.Sandbox;
import org.gridspace.worker.sandbox.SandboxProcessDiedException;
import org.gridspace.worker.share.UsageLedger;
import org.gridspace.worker.slot.FaultHandler;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junitpioneer.jupiter.SetSystemProperty;

/** Tests that a worker's faults and crashes fail no task, except a task that causes crashes again and again. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WorkerFaultIT {
    private static final String CONTENT = "terrain";

    @TempDir
    private Path folder;

    private final List<GridExecutor> jobs = new ArrayList<>();
    private TestGrid testGrid;
    private Grid grid;

    @BeforeAll
    void start() throws Exception {
        testGrid = TestGrid.start();
        grid = testGrid.connect();
    }

    @AfterEach
    void endJobs() {
        jobs.forEach(GridExecutor::shutdownNow);
        jobs.clear();
    }

    @AfterAll
    void stop() throws Exception {
        grid.close();
        testGrid.close();
    }

    /** A worker with two slots and a real sandbox, whose disk and own failures the test controls. */
    private final class FaultyWorker implements TaskRunnerProvider {
        final List<Integer> started = new CopyOnWriteArrayList<>();
        final WorkerConfig config = TestGrid.config(testGrid.network());
        final Sandbox sandbox = Sandbox.open(config.profile(), null, 5);
        final FakeInputDisk disk = new FakeInputDisk(sandbox.inputs());
        final TaskQueue taskQueue = WorkerCore.taskQueue(2, 2, true);
        final FaultHandler faults = FaultHandler.create("faulty", taskQueue, new CrashJournal(null, "", ""), () -> {});
        final ExecutorService threads = WorkerCore.newBlockingExecutor();
        final JobProcessPool pool = new JobProcessPool(sandbox, taskQueue::runLimit, null, true, threads);
        final InputDownloads downloads = disk.downloads(threads);
        final WorkerCore core;
        volatile int throwsOnTask = -1;

        FaultyWorker() throws Exception {
            Map<String, String> has = Map.of(
                    "slots",
                    "2",
                    JobNeeds.MEMORY,
                    "0",
                    Owner.ATTRIBUTE,
                    Owner.of(null, "faulty").told());
            var identity =
                    new WorkerCore.Identity("faulty", has, TaskLeasePolicy.of(60_000), new UsageLedger(Map.of()));
            core = new WorkerCore(identity, taskQueue, this, faults, threads);
            core.begin();
            core.serve(
                    List.of(new RemoteSpace(testGrid.client().address())),
                    List.of(new TaskJdk.DefaultJdk(
                            TaskAdmissionPolicy.quietly(sandbox.level(), true, config), sandbox)));
        }

        @Override
        public Loan borrow(LeasedTask task, SpaceClient client, ActiveJob job)
                throws InterruptedException, IOException, SandboxProcessDiedException,
                        CodeCache.CodeUnavailableException {
            started.add(task.entry().number);
            if (task.entry().number == throwsOnTask) {
                throw new IllegalStateException("a bug in the worker");
            }
            return pool.borrow(task, client, job);
        }

        @Override
        public InputProvider inputs(SpaceClient client, UUID job, InputProvider.Lookup lookup) {
            return new CachedInputProvider(downloads, sandbox::pathInSandbox, client, job, lookup);
        }

        @Override
        public CompletableFuture<Reply> read(SpaceClient client, HeapReading reading) {
            return pool.read(client, reading);
        }

        @Override
        public void close() {
            pool.close();
            sandbox.close();
        }

        void stop() {
            core.stop();
            core.close();
        }
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    private GridExecutor job(String name) throws IOException {
        Path input = Files.writeString(folder.resolve("input"), CONTENT);
        GridExecutor pool =
                grid.executor(name, JobOptions.builder().input("in", input).build());
        jobs.add(pool);
        return pool;
    }

    private static String readInput() throws IOException {
        return Files.readString(JobSpace.current().input("in"));
    }

    /** The first attempt reports progress and waits until its input is gone. */
    private static String readDeletedInput() throws IOException {
        JobSpace space = JobSpace.current();
        Path input = space.input("in");
        if (space.restore().isEmpty()) {
            space.checkpoint("started");
            space.progress(0.5, "waiting");
            while (Files.exists(input)) {
                Thread.onSpinWait();
            }
        }
        return Files.readString(input);
    }

    private static String pretendFullDisk() throws IOException {
        throw new IOException("No space left on device");
    }

    private static void awaitGivenBack(GridFuture<?> task, String reason, int times) {
        await().atMost(PATIENCE)
                .until(() -> task.history().stream()
                                .filter(line -> line.contains(reason) && line.contains(FaultReporter.MACHINE))
                                .count()
                        >= times);
    }

    @Test
    void fullDisk_givesOnlyTheAffectedTasksBack_untilThereIsRoom() throws Exception {
        var worker = new FaultyWorker();
        worker.disk.freeBytes = 0;
        try {
            GridExecutor pool = job("large");
            GridExecutor other = job("small");
            GridFuture<String> waiting = pool.submit(WorkerFaultIT::readInput);
            awaitGivenBack(waiting, "not enough disk space", 2);
            assertThat(worker.started).as("no rerun while the disk is full").containsExactly(0);
            assertThat(worker.faults.health().jobFaults())
                    .singleElement()
                    .asString()
                    .contains("large", "disk space");

            assertThat(get(other.submit(Tasks.text("other job")))).isEqualTo("other job");
            assertThat(get(pool.submit(Tasks.text("same job")))).isEqualTo("same job");
            assertThatThrownBy(() -> get(other.submit(WorkerFaultIT::pretendFullDisk)))
                    .hasMessageContaining("No space left on device");
            assertThatThrownBy(() -> get(other.submit(Tasks.trouble(1))))
                    .cause()
                    .isInstanceOf(Tasks.Trouble.class)
                    .hasStackTraceContaining("on machine " + FaultReporter.MACHINE);

            worker.disk.freeBytes = Long.MAX_VALUE;
            assertThat(get(waiting)).isEqualTo(CONTENT);
            await().atMost(PATIENCE)
                    .until(() -> worker.faults.health().jobFaults().isEmpty());
        } finally {
            worker.stop();
        }
    }

    @Test
    void errorInTheWorker_duringOneTask_failsOnlyThatTask() throws Exception {
        var worker = new FaultyWorker();
        worker.throwsOnTask = 1;
        try {
            GridExecutor pool = job("error");
            List<Future<Long>> squares = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                squares.add(pool.submit(Tasks.square(i)));
            }
            assertThatThrownBy(() -> get(squares.get(1)))
                    .cause()
                    .isInstanceOf(WorkerLost.class)
                    .hasMessageContainingAll("a bug in the worker", FaultReporter.MACHINE);
            assertThat(get(squares.get(0)) + get(squares.get(2)) + get(squares.get(3)))
                    .isEqualTo(13);
        } finally {
            worker.stop();
        }
    }

    private WorkerNode startIn(Path cache) throws Exception {
        String before = System.setProperty("java.io.tmpdir", cache.toString());
        try {
            return WorkerNode.start(TestGrid.config(testGrid.network()));
        } finally {
            System.setProperty("java.io.tmpdir", before);
        }
    }

    /** Returns the inputs of the cache in the given directory, which cannot be listed. */
    private static List<Path> cachedInputs(Path cache) {
        File[] kept = cache.toFile().listFiles((parent, name) -> name.startsWith("gridspace-cache-"));
        assertThat(kept).hasSize(1);
        return List.of(new File(kept[0], "index").list()).stream()
                .map(name -> kept[0].toPath().resolve("inputs").resolve(name).resolve("in"))
                .filter(Files::exists)
                .toList();
    }

    private static void deleteCache(Path cache) throws IOException {
        for (File each : cache.toFile().listFiles()) {
            Os.setMode(each.toPath().resolve("inputs"), "rwx--x--x");
            // the worker may be adding a file
            await().pollDelay(Duration.ZERO)
                    .ignoreException(DirectoryNotEmptyException.class)
                    .untilAsserted(() -> TreeDeleter.delete(each.toPath()));
        }
    }

    @Test
    @SetSystemProperty(key = "gridspace.local-results", value = "false") // the cache keeps only uploaded inputs
    void cache_deletedThenUnusable_failsNoTaskAndOutlastsTheWorker() throws Exception {
        Path cache =
                Os.setMode(Files.createDirectory(Os.setMode(folder, "rwxr-xr-x").resolve("cache")), "rwxr-xr-x");
        try (WorkerNode worker = startIn(cache)) {
            GridExecutor pool = job("deleted");
            GridFuture<String> running = pool.submit(WorkerFaultIT::readDeletedInput);
            await().atMost(PATIENCE).until(() -> running.progress().isPresent());
            Files.delete(cachedInputs(cache).get(0));
            assertThat(get(running)).isEqualTo(CONTENT);
            deleteCache(cache);
            assertThat(get(pool.submit(WorkerFaultIT::readInput))).isEqualTo(CONTENT);

            Path moved = Files.move(cache, folder.resolve("moved"));
            Files.createSymbolicLink(cache, folder.resolve("missing"));
            GridFuture<String> waiting = job("broken").submit(WorkerFaultIT::readInput);
            awaitGivenBack(waiting, "the sandbox does not work", 1);
            assertThat(worker.suspensionReason()).contains("the sandbox does not work");
            Files.createSymbolicLink(folder.resolve("missing"), moved);
            assertThat(get(waiting)).isEqualTo(CONTENT);
            await().atMost(PATIENCE).until(() -> worker.suspensionReason().isEmpty());
        }
        List<Path> before = cachedInputs(cache);
        try (WorkerNode next = startIn(cache)) {
            GridExecutor pool = job("kept");
            assertThat(get(pool.submit(WorkerFaultIT::readInput))).isEqualTo(CONTENT);
            assertThat(cachedInputs(cache)).hasSize(1).isEqualTo(before);
            assertThat(next.problems()).isEmpty();
            assertThatThrownBy(() -> get(pool.submit(Tasks.hungry())))
                    .cause()
                    .isInstanceOf(TaskFailed.class)
                    .hasMessageContaining("on machine " + FaultReporter.MACHINE);
        }
        deleteCache(cache);
    }

    @Test
    void crash_threeTimesDuringOneTask_failsIt_butARestartDoesNotCount() throws Exception {
        try {
            GridExecutor pool = job("crashes");
            GridFuture<String> poison = pool.submit(Tasks.endlessText());
            for (int attempt = 1; attempt <= 4; attempt++) {
                testGrid.startWorkers(1);
                int expected = attempt;
                await().atMost(PATIENCE).until(() -> poison.attempts() >= expected || poison.isDone());
                assertThat(poison.isDone()).isFalse();
                Process worker = testGrid.workers().get(0);
                if (attempt == 2) {
                    worker.destroy();
                    worker.waitFor();
                }
                testGrid.kill(worker);
            }
            testGrid.startWorkers(1);

            assertThatThrownBy(() -> get(poison))
                    .cause()
                    .isInstanceOf(WorkerLost.class)
                    .hasMessageContaining(FaultReporter.MACHINE);
            assertThat(get(pool.submit(Tasks.text("next")))).isEqualTo("next");
        } finally {
            for (Process worker : testGrid.workers()) {
                worker.destroy();
                worker.waitFor();
            }
        }
    }
}
