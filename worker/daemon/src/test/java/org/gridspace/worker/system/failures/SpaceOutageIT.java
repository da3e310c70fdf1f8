package org.gridspace.worker.system.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.gridspace.worker.TestGrid.PATIENCE;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.jini.core.entry.Entry;
import org.gridspace.client.SpaceClient;
import org.gridspace.discovery.GridMember;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.JobEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.worker.FaultyRoute;
import org.gridspace.worker.FaultyRoute.State;
import org.gridspace.worker.TestGrid;
import org.gridspace.worker.TestSpace;
import org.gridspace.worker.WorkerNode;
import org.gridspace.worker.system.SharedTasks;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junitpioneer.jupiter.SetSystemProperty;

/**
 * Tests jobs whose space restarts, moves or is cut off. The worker is paused whenever tasks must stay unfinished. Each
 * test has a space of its own.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
// A slot of the worker waits for a dead space until the session ends.
@SetSystemProperty(key = "gridspace.timeout.session-lease", value = "5s")
class SpaceOutageIT {
    private TestGrid testGrid;
    private WorkerNode worker;
    private int spaces;
    private SpaceServer server;
    private FaultyRoute route;
    private GridMember registration;

    @BeforeAll
    void start() throws Exception {
        testGrid = TestGrid.start();
        worker = WorkerNode.start(TestGrid.config(testGrid.network()), true);
    }

    @AfterAll
    void stop() throws Exception {
        worker.close();
        testGrid.close();
    }

    @BeforeEach
    void prepare() throws Exception {
        worker.pause(true);
        spaces++;
        startSpace();
    }

    private String name() {
        return "space-" + spaces;
    }

    private void startSpace() throws Exception {
        server = TestSpace.startServer(name());
        publish();
    }

    private void publish() throws Exception {
        route = new FaultyRoute(server.address());
        registration = TestSpace.register(testGrid.network(), route.address());
    }

    /** Looks to clients like a killed process: their connections break without a farewell. */
    @AfterEach
    void stopSpace() throws Exception {
        route.close();
        registration.close();
        server.close();
    }

    private Grid connect() {
        return Grid.connect(testGrid.uri(name()));
    }

    private static <T> T get(Future<T> future) throws Exception {
        return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    /** The session has a long lease, whatever the test sets for its program, so that it survives a busy machine. */
    private SpaceClient connectDirectly() throws IOException {
        String property = "gridspace.timeout.session-lease";
        String ofProgram = System.setProperty(property, "1m");
        try {
            return SpaceClient.connect(server.address());
        } finally {
            System.getProperties().compute(property, (_, _) -> ofProgram);
        }
    }

    private void awaitEntry(Entry template, boolean isPresent) throws Exception {
        try (SpaceClient direct = connectDirectly()) {
            await().atMost(PATIENCE)
                    .until(() -> direct.read(template, 0).future().get().isPresent() == isPresent);
        }
    }

    private void awaitTaskOf(GridExecutor pool) throws Exception {
        awaitEntry(QueuedTaskEntry.template(pool.jobId()), true);
    }

    private static void awaitOutage(GridExecutor pool) {
        await().atMost(PATIENCE).until(() -> pool.explain().toString().contains("waiting for the space"));
    }

    /** A job prints to the standard error that the program had when the job was created. */
    private static GridExecutor printingTo(OutputStream out, Supplier<GridExecutor> creation) {
        PrintStream original = System.err;
        System.setErr(new PrintStream(out, true, StandardCharsets.UTF_8));
        try {
            return creation.get();
        } finally {
            System.setErr(original);
        }
    }

    private static List<Future<Long>> submitSquares(GridExecutor pool, int count) {
        return LongStream.rangeClosed(1, count)
                .<Future<Long>>mapToObj(n -> pool.submit(OutageTasks.square(n)))
                .toList();
    }

    private static void assertSquares(List<Future<Long>> futures) throws Exception {
        for (int n = 1; n <= futures.size(); n++) {
            assertThat(get(futures.get(n - 1))).isEqualTo((long) n * n);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restart_unfinishedTasksAndThoseOfTheOutage_runWithAllTheirData(boolean areValuesLocal, @TempDir Path folder)
            throws Exception {
        Path input = Files.writeString(folder.resolve("input"), "input");
        JobOptions withInput = JobOptions.builder().input("text", input).build();
        byte[] before = OutageTasks.random(8 << 20, 1);
        byte[] during = OutageTasks.random(8 << 20, 2);
        try (Grid grid = connect()) {
            if (areValuesLocal) {
                worker.pause(false);
                try (GridExecutor first = grid.executor("first")) {
                    get(first.submit(OutageTasks.count()));
                }
                worker.pause(true);
            }
            var printed = new ByteArrayOutputStream();
            GridExecutor pool = printingTo(printed, () -> grid.executor("data", withInput));
            GridExecutor idle = grid.executor("idle");
            GridExecutor picky = grid.executor(
                    "picky",
                    JobOptions.builder()
                            .pickWorkers()
                            .retries(1)
                            .deadline(Duration.ofHours(1))
                            .build());
            String expected = Arrays.hashCode(before) + " early input";
            Future<String> early = pool.submit(OutageTasks.describe(before, pool.broadcast("early")));
            List<Future<Long>> squares = submitSquares(pool, 300);
            List<Future<Long>> assigned = submitSquares(picky, 5);
            awaitTaskOf(pool);
            before[0]++;
            Files.delete(input);

            stopSpace();
            Future<String> late = pool.submit(OutageTasks.describe(during, pool.broadcast("late")));
            List<Future<Long>> ofNewJob = submitSquares(grid.executor("new"), 2);
            await().atMost(PATIENCE)
                    .until(() -> printed.toString(StandardCharsets.UTF_8)
                            .contains("[data] Waiting for the space " + name()));
            startSpace();
            await().atMost(PATIENCE)
                    .until(() ->
                            printed.toString(StandardCharsets.UTF_8).contains("submitting 302 unfinished tasks again"));
            worker.pause(false);

            assertThat(get(early)).isEqualTo(expected);
            assertThat(get(late)).isEqualTo(Arrays.hashCode(during) + " late input");
            assertSquares(squares);
            assertSquares(assigned);
            assertSquares(ofNewJob);
            assertSquares(submitSquares(idle, 2));
            assertThat(get(grid.executor("after").submit(OutageTasks.count()))).isEqualTo(1);
            assertThat(printed.toString(StandardCharsets.UTF_8)).contains("15 min", "gridspace.timeout.space-outage");
        }
    }

    @Test
    void restart_keepsTheCheckpointsOfUnfinishedTasks() throws Exception {
        worker.pause(false);
        try (Grid grid = connect();
                GridExecutor pool = grid.executor("checkpoints")) {
            GridFuture<String> task = pool.submit(OutageTasks.resuming());

            await().atMost(PATIENCE).until(() -> task.history().contains("the program has a copy of its checkpoint"));

            stopSpace();
            startSpace();

            assertThat(get(task)).isEqualTo("latest");
        }
    }

    @Test
    void restart_inTheMiddleOfMapAndSubmitAll_countsEachElementOnce() throws Exception {
        worker.pause(false);
        try (Grid grid = connect();
                GridExecutor pool = grid.executor("streams");
                Stream<Long> mapped = pool
                        .map(
                                LongStream.range(0, 200_000).boxed(),
                                OutageTasks.times(pool.perProcess(OutageTasks.square(3))))
                        .stream()) {
            Iterator<Long> products = mapped.iterator();
            Iterator<? extends Future<Long>> squares = pool.submitAll(
                            LongStream.rangeClosed(1, 20_000).mapToObj(OutageTasks::square))
                    .iterator();
            assertThat(products.next()).isZero();
            long sum = get(squares.next());

            stopSpace();
            startSpace();

            for (long n = 1; n < 200_000; n++) {
                assertThat(products.next()).isEqualTo(9 * n);
            }
            while (squares.hasNext()) {
                sum += get(squares.next());
            }
            assertThat(products.hasNext()).isFalse();
            assertThat(sum).isEqualTo(20_000L * 20_001 * 40_001 / 6);
        }
    }

    @Test
    @SetSystemProperty(key = "gridspace.local-results", value = "false")
    void restart_whileALargeResultIsFetched_computesItAgain() throws Exception {
        int bytes = 12 << 20;
        try (Grid grid = connect();
                GridExecutor pool = grid.executor("large")) {
            worker.pause(false);
            assertSquares(submitSquares(pool, 1));
            route.refuseAfterSending(bytes / 2);
            Future<byte[]> result = pool.submit(OutageTasks.large(bytes));
            awaitOutage(pool);

            stopSpace();
            startSpace();

            assertThat(Arrays.equals(get(result), OutageTasks.random(bytes, 1))).isTrue();
        }
    }

    @Test
    void restart_jobsThatUsedTheStateOfTheSpace_failWithThatReason() throws Exception {
        try (Grid grid = connect()) {
            GridExecutor counting = grid.executor("counting");
            GridExecutor locking = grid.executor("locking");
            GridExecutor sharing = grid.executor("sharing");
            GridExecutor reading = grid.executor("reading");
            List<Future<?>> futures = List.of(
                    counting.submit(OutageTasks.count()),
                    locking.submit(OutageTasks.locked()),
                    sharing.submit(OutageTasks.increment(grid.atomicLong("hits"))));
            grid.map("table").put("key", "value");
            grid.lock("door").lock();
            grid.space().write(SharedTasks.Note.of(reading.jobId(), "word", "said"), null, 60_000);

            stopSpace();
            startSpace();

            for (Future<?> future : futures) {
                assertThatThrownBy(() -> get(future))
                        .cause()
                        .isInstanceOf(GridUnavailable.class)
                        .hasMessageContainingAll(name(), "restarted", "shared objects, locks or entries");
            }
            assertThatThrownBy(() -> counting.submit(OutageTasks.count()))
                    .isInstanceOf(RejectedExecutionException.class);
            assertThatThrownBy(() -> get(reading.submit(SharedTasks.await("word"))))
                    .hasMessageContaining("shared objects, locks or entries");
            for (Runnable lookUp : List.<Runnable>of(
                    () -> grid.atomicLong("hits"), () -> grid.map("table"), () -> grid.lock("door"))) {
                assertThatThrownBy(lookUp::run)
                        .isInstanceOf(GridUnavailable.class)
                        .hasMessageContainingAll(name(), "restarted", "lost");
            }
            assertThat(grid.atomicLong("unused").incrementAndGet()).isEqualTo(1);
            try (Grid afresh = connect()) {
                assertThat(afresh.atomicLong("hits").incrementAndGet()).isEqualTo(1);
            }
        }
    }

    @Test
    void newAddress_ofTheSameSpace_keepsTheJobAndItsState() throws Exception {
        try (Grid grid = connect();
                GridExecutor pool = grid.executor(
                        "moving",
                        JobOptions.builder().lease(Duration.ofHours(1)).build())) {
            Future<String> said = pool.submit(SharedTasks.await("word"));
            grid.space().write(SharedTasks.Note.of(pool.jobId(), "word", "said"), null, 600_000);

            route.close();
            registration.close();
            awaitOutage(pool);
            List<Future<Long>> squares = submitSquares(pool, 3);
            publish();
            await().atMost(PATIENCE).until(() -> pool.explain().isEmpty());
            worker.pause(false);

            assertThat(get(said)).isEqualTo("said");
            assertSquares(squares);
        }
    }

    @Test
    @SetSystemProperty(key = "gridspace.timeout.session-lease", value = "2000")
    void partition_longerThanTheLeasesOfSessionAndJob_goesOnUnlessTheJobWasCancelled() throws Exception {
        JobOptions shortLease =
                JobOptions.builder().lease(Duration.ofSeconds(3)).build();
        try (Grid grid = connect();
                GridExecutor pool = grid.executor("cut off", shortLease);
                GridExecutor unwanted = grid.executor("unwanted", shortLease);
                SpaceClient direct = connectDirectly()) {
            List<Future<Long>> squares = submitSquares(pool, 200);
            Future<Long> cancelled = unwanted.submit(OutageTasks.square(2));
            awaitTaskOf(unwanted);

            route.set(State.REFUSING);
            awaitEntry(new JobEntry(), false);
            direct.write(ControlEntry.cancelJob(unwanted.jobId()), 600_000).get();
            route.set(State.OPEN);
            worker.pause(false);

            assertSquares(squares);
            assertThatThrownBy(() -> get(cancelled)).isInstanceOf(CancellationException.class);
        }
    }

    /** The session outlives the test, so any call that waited for the space would hang. */
    @Test
    @SetSystemProperty(key = "gridspace.timeout.session-lease", value = "1h")
    void cancelShutdownNowAndClose_whileTheSpaceIsSilent_doNotWaitForIt() throws Exception {
        try (Grid grid = connect()) {
            GridExecutor cancelling = grid.executor("cancelling");
            GridExecutor stopping = grid.executor("stopping");
            GridExecutor closing = grid.executor("closing");
            Future<Long> cancelled = cancelling.submit(OutageTasks.square(1));
            Future<Long> stopped = stopping.submit(OutageTasks.square(1));
            Future<Long> closed = closing.submit(OutageTasks.square(1));
            awaitTaskOf(closing);

            route.set(State.SILENT);
            cancelled.cancel(true);
            assertThat(stopping.shutdownNow()).isEmpty();
            cancelling.close();
            stopping.close();
            awaitOutage(closing);
            Future<Long> neverSent = closing.submit(OutageTasks.square(2));

            assertThat(closing.shutdownNow()).singleElement().isSameAs(neverSent);
            closing.close();
            assertThat(List.of(stopped, closed)).allMatch(Future::isCancelled);
        }
    }
}
