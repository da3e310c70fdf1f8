package org.gridspace.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.assertj.core.util.introspection.FieldSupport;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;
import org.gridspace.common.DaemonThreads;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.HostedGrid;
import org.gridspace.grid.space.SpaceOutage;
import org.gridspace.job.JobEntry;
import org.gridspace.job.OwnerSecret;
import org.gridspace.job.TaskBatch;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.testkit.RandomizedTestRuns;
import org.gridspace.worker.job.TaskAdmissionPolicy;
import org.gridspace.worker.lease.TaskLeasePolicy;
import org.gridspace.worker.lease.TaskQueue;
import org.gridspace.worker.result.CrashJournal;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.gridspace.worker.share.UsageLedger;
import org.gridspace.worker.slot.FaultHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Joins a real master and real workers over a real space, without sandboxes. The seed chooses the tasks and the order of
 * events, but not the timing of threads. {@code -Dgridspace.test.seeds=N} runs more seeds.
 */
@Timeout(300)
class MasterWorkerTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int BURST = 200;
    private static final long TASK_LEASE_MILLIS = 1_000;

    private final Map<String, ScriptedTask> byLabel = new ConcurrentHashMap<>();
    private final SimulatedRuntime runtime = new SimulatedRuntime(owner -> new ScriptedTask.Runner(byLabel::get));
    private final List<Submitted> tasks = new ArrayList<>();
    private final Set<Submitted> cancelled = new HashSet<>();
    private final List<Worker> workers = new ArrayList<>();
    private final List<Thread> endings = new ArrayList<>();
    private final List<FaultyRoute> routes = new ArrayList<>();
    private final List<Event> history = new ArrayList<>();
    private final Random random = new Random(0);
    private OwnWorkers settings;
    private SpaceServer server;
    private SpaceClient observer;
    private FaultyRoute route;
    private SpaceClient masterClient;
    private HostedGrid grid;
    private GridExecutor pool;

    /** Happens while a long task is running. */
    private enum Event {
        NONE,
        CANCELLATION,
        WORKERS_STOP,
        WORKERS_VANISH,
        OUTAGE,
        OUTAGE_WITH_CANCELLATION,
        OUTAGE_WITH_LOSS_OF_JOB
    }

    private record Submitted(ScriptedTask script, Future<String> future) {}

    private record Worker(WorkerCore core, TaskQueue queue, FaultyRoute route) {}

    private record OwnWorkers(SandboxLevel sandbox, boolean alone, Path secret)
            implements TaskAdmissionPolicy.Settings {
        @Override
        public OwnerSecret loadSecret() throws IOException {
            return OwnerSecret.load(secret);
        }
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, Integer.getInteger("gridspace.test.seeds", RandomizedTestRuns.runs(2)));
    }

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        settings = new OwnWorkers(SandboxLevel.FULL, true, folder.resolve("secret"));
        server = TestSpace.startServer("joined");
        observer = SpaceClient.connect(server.address());
        route = newRoute();
        var space = new RemoteSpace(route.address());
        masterClient = space.client();
        grid = HostedGrid.withWorkers(space, settings.loadSecret(), List::of);
        pool = grid.executor("joined");
        startWorkers();
    }

    @AfterEach
    void stop() throws Exception {
        grid.close();
        endWorkers(false);
        for (Thread ending : endings) {
            ending.join();
        }
        masterClient.close();
        observer.close();
        for (FaultyRoute each : routes) {
            each.close();
        }
        server.close();
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void job_withEventsInRandomOrder_deliversEachOutcomeOnceAndLeavesNothing(long seed) throws Exception {
        random.setSeed(seed);
        Future<?> batch = firstResult(TaskBatch.ENDED);
        Future<?> split = firstResult(TaskBatch.SPLIT);
        var events = new ArrayList<>(List.of(Event.values()));
        for (int round = 0; !batch.isDone() || !split.isDone(); round++) { // a very slow master forms no batches
            assertThat(round).as("rounds without a batch or a split").isLessThan(5);
            Collections.shuffle(events, random);
            for (Event event : events) {
                play(event);
            }
        }
        assertThat(List.of(batch.get(), split.get())).doesNotContain(Optional.empty());

        assertOutcomes();
        assertNothingLeft();
    }

    private Future<?> firstResult(String kind) throws Exception {
        var template = new TaskResultEntry();
        template.kind = kind;
        Future<?> found = observer.read(template, Long.MAX_VALUE).future();
        observer.census().get(); // the read now waits ahead of the master's takes
        return found;
    }

    private void play(Event event) throws Exception {
        history.add(event);
        submitShort(BURST);
        Submitted previous = tasks.get(tasks.size() - 1);
        Submitted running = submit(random.nextBoolean());
        submitShort(random.nextInt(BURST / 2));
        awaitThat("the long task starts", running.script.started()::isDone);
        if (random.nextInt(3) == 0) {
            awaitThat("its batch is split", previous.future::isDone);
        }
        switch (event) {
            case NONE -> {}
            case CANCELLATION -> cancelAround(running);
            case WORKERS_STOP, WORKERS_VANISH -> {
                endWorkers(event == Event.WORKERS_VANISH);
                startWorkers();
            }
            case OUTAGE, OUTAGE_WITH_CANCELLATION, OUTAGE_WITH_LOSS_OF_JOB -> playOutage(event, running);
        }
        if (!cancelled.contains(running)) { // otherwise its worker must stop it
            running.script.mayEnd().complete(null);
        }
    }

    private void playOutage(Event event, Submitted running) throws Exception {
        SpaceOutage outage = ofMaster("outage", SpaceOutage.class);
        route.set(FaultyRoute.State.REFUSING);
        submitShort(random.nextInt(BURST / 4));
        outage.report(new IOException("the route is cut")); // the master would need seconds to notice
        submitShort(random.nextInt(BURST / 4));
        if (event == Event.OUTAGE_WITH_CANCELLATION) {
            cancelAround(running);
        } else if (event == Event.OUTAGE_WITH_LOSS_OF_JOB) {
            assertThat(observer.take(JobEntry.template(pool.jobId()), 0)
                            .future()
                            .get())
                    .isPresent();
        } else {
            running.script.mayEnd().complete(null);
        }
        route.set(FaultyRoute.State.OPEN);
        awaitThat("the outage ends", () -> !outage.isOngoing());
    }

    private Submitted submit(boolean fails) {
        var script = new ScriptedTask(tasks.size(), fails);
        byLabel.put(script.label(), script);
        var task = new Submitted(script, pool.submit(script.body()));
        tasks.add(task);
        return task;
    }

    private void submitShort(int count) {
        for (int i = 0; i < count; i++) {
            submit(random.nextInt(BURST) == 0).script.mayEnd().complete(null);
        }
    }

    private void cancelAround(Submitted running) {
        assertThat(running.future.cancel(true)).isTrue();
        cancelled.add(running);
        for (int i = 0; i < 10; i++) {
            Submitted task = tasks.get(tasks.size() - 1 - random.nextInt(BURST));
            if (task.future.cancel(random.nextBoolean())) {
                cancelled.add(task);
            }
        }
    }

    private FaultyRoute newRoute() throws IOException {
        var added = new FaultyRoute(server.address());
        routes.add(added);
        return added;
    }

    private void startWorkers() throws IOException {
        for (int slots = 1; slots <= 2; slots++) {
            String name = "worker-" + routes.size();
            FaultyRoute own = newRoute();
            TaskQueue queue = WorkerCore.taskQueue(slots, slots, true);
            var identity = new WorkerCore.Identity(
                    name, Map.of(), TaskLeasePolicy.of(TASK_LEASE_MILLIS), new UsageLedger(Map.of()));
            FaultHandler faults = FaultHandler.create(name, queue, new CrashJournal(null, "", name), () -> {});
            var core = new WorkerCore(identity, queue, runtime, faults, WorkerCore.newBlockingExecutor());
            workers.add(new Worker(core, queue, own));
            core.begin();
            core.serve(
                    List.of(new RemoteSpace(own.address())),
                    List.of(runtime.defaultJdk(TaskAdmissionPolicy.quietly(SandboxLevel.FULL, true, settings))));
        }
    }

    /** @param vanish whether the space learns nothing, so that the task leases must expire */
    private void endWorkers(boolean vanish) {
        for (Worker worker : workers) {
            worker.route.set(vanish ? FaultyRoute.State.REFUSING : FaultyRoute.State.OPEN);
            endings.add(DaemonThreads.start("end-worker", () -> {
                worker.core.stop();
                worker.core.close();
            }));
        }
        workers.clear();
    }

    private void assertOutcomes() throws Exception {
        awaitThat("all futures are done", () -> tasks.stream().allMatch(task -> task.future.isDone()));
        for (Submitted task : tasks) {
            String label = task.script.label();
            if (cancelled.contains(task)) {
                assertThat(task.future).as(label).isCancelled();
                continue;
            } else if (task.script.fails()) {
                assertThatThrownBy(task.future::get)
                        .isInstanceOf(ExecutionException.class)
                        .hasMessageContaining(label);
            } else {
                assertThat(task.future.get()).isEqualTo(label);
            }
            assertThat((Object) task.future).as(label).hasFieldOrPropertyWithValue("finishedAttempts", 1);
        }
    }

    private void assertNothingLeft() {
        for (String map : List.of("dispatcher.dispatch.attempts", "dispatcher.dispatch.tasksByNumber")) {
            awaitThat(map + " is empty", ofMaster(map, Map.class)::isEmpty);
        }
        for (String set : List.of("dispatcher.dispatch.watched", "dispatcher.channel.open")) {
            awaitThat(set + " is empty", ofMaster(set, Set.class)::isEmpty);
        }
        awaitThat("the workers are idle", () -> workers.stream().allMatch(worker -> worker.queue.size() == 0));
        pool.shutdown();
        awaitThat("the job ends", pool::isTerminated);
        awaitThat("the space is empty", () -> TestGrid.countJobEntries(observer, type -> true) == 0);
    }

    private <T> T ofMaster(String path, Class<T> type) {
        return FieldSupport.EXTRACTION.fieldValue("master." + path, type, pool);
    }

    private void awaitThat(String what, Callable<Boolean> condition) {
        await(what + " after " + history)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(2))
                .atMost(PATIENCE)
                .until(condition);
    }
}
