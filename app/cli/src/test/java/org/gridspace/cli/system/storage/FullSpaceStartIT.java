package org.gridspace.cli.system.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.gridspace.cli.system.Launched;
import org.gridspace.client.Claim;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Retry;
import org.gridspace.client.Schedule;
import org.gridspace.client.TypedSpace;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.failure.RequestDenied;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Fills a host's heap, and then starts each kind of consumer on entries that are too small to make room. */
class FullSpaceStartIT {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final int STEPS = 10;

    /** Their failed attempts take about a tenth of the heap, which is more than the results leave free. */
    private static final int UPLOADS = 60_000;

    private static final ConsumeOptions ONCE =
            ConsumeOptions.builder().retry(Retry.attempts(1)).build();
    private static final Schedule DAILY = Schedule.every(Duration.ofDays(1));

    @TempDir
    Path folder;

    private KeptGrid grid;
    private Launched host;
    private TypedSpace space;

    /** The ways to fill a space. Each continues where the one before it has ended. */
    enum Filling {
        WRITES,
        RESULTS,
        FAILED_ATTEMPTS
    }

    record Upload(int number) {}

    record Page(byte[] data) {}

    record Step(String consumer, int number, byte[] data) {}

    record Report(long due) {}

    @BeforeEach
    void startSpace() throws Exception {
        grid = new KeptGrid(folder);
        host = grid.add(Launched.gridspaceIn(folder, List.of("-Xmx64m"), "space", "full", "--tracker", grid.tracker()));
        host.awaitReady();
        space = ((RemoteSpace) grid.find("full")).typed();
    }

    @AfterEach
    void stop() {
        grid.close();
    }

    @ParameterizedTest
    @EnumSource
    void eachKindOfConsumer_onAFullSpace_startsAndMakesProgress(Filling filling) throws Exception {
        for (String consumer : List.of("threads", "groups", "pool", "command", "stream")) {
            write(STEPS, number -> new Step(consumer, number, new byte[0]));
        }
        write(1, number -> new Step("large", number, new byte[300_000]));
        space.schedule("report", DAILY, due -> new Report(due.toEpochMilli())).close();
        fill(filling);

        try (Grid program = Grid.connect(GridNetwork.loopback(TrackerAddress.parse(grid.tracker())), "full")) {
            declareSchedules(program.typedSpace());
            consumeOnThreads(program.typedSpace());
            consumeWithCommands();
            consumeInAPool(program);
        }
    }

    private void fill(Filling filling) throws InterruptedException {
        write(UPLOADS, Upload::new);
        for (int bytes = 100_000; bytes >= 100; bytes /= 10) {
            var page = new Page(new byte[bytes]);
            while (isAccepted(() -> space.write(page, TypedSpace.FOREVER))) {
                // Writes the next page.
            }
        }
        for (int bytes = 100_000; bytes >= 100 && filling != Filling.WRITES; bytes /= 10) {
            while (replacesAnUploadBy(new Page(new byte[bytes]))) {
                // An earlier stage handles its next entry.
            }
        }
        if (filling == Filling.FAILED_ATTEMPTS) {
            failUploads();
        }
    }

    private boolean replacesAnUploadBy(Page page) throws InterruptedException {
        try (Claim<Upload> claim = claimUpload().orElseThrow()) {
            return isAccepted(() -> claim.commit(List.of(page)));
        }
    }

    /** Ends when the space has no room for another attempt, and returns the entry without one. */
    private void failUploads() throws InterruptedException {
        for (int last = -1; ; ) {
            Claim<Upload> claim = claimUpload().orElseThrow();
            claim.reject(
                    ("no tenant " + claim.entry().number() + " ").repeat(40)); // equal reasons would be stored once
            if (claim.entry().number() == last) {
                return;
            }
            last = claim.entry().number();
        }
    }

    private Optional<Claim<Upload>> claimUpload() throws InterruptedException {
        return space.claim(Query.of(Upload.class), Retry.DEFAULT, Duration.ZERO);
    }

    private void declareSchedules(TypedSpace program) {
        for (Schedule schedule : List.of(DAILY, Schedule.every(Duration.ofDays(2)))) {
            program.schedule("report", schedule, due -> new Report(due.toEpochMilli()))
                    .close();
        }
        program.schedule("new", DAILY, due -> new Report(due.toEpochMilli())).close();
        assertThat(program.unschedule("report")).isTrue();
    }

    private void consumeOnThreads(TypedSpace program) {
        awaitDrained("threads", program.consume(steps("threads"), ONCE, step -> {
            assertThat(program.contents(steps("pool"))).hasSize(STEPS);
            assertThat(program.read(Query.of(Report.class), Duration.ofMillis(10)))
                    .isEmpty();
            program.watch(Query.of(Report.class), report -> {}).close();
            return List.of();
        }));
        awaitDrained("groups", program.consume(steps("groups").oneAtATime("number"), ONCE, step -> List.of()));
    }

    private void consumeWithCommands() throws IOException {
        awaitDrained("command", command("command", "--", "sh", "-c", "cat > /dev/null"));
        Files.copy(SourceCheckout.file("examples/python/gridspace.py"), folder.resolve("gridspace.py"));
        String handler = "import gridspace; gridspace.serve(lambda entry: None)";
        awaitDrained("stream", command("stream", "--stream", "--", "/usr/bin/python3", "-c", handler));
    }

    private Launched command(String consumer, String... rest) {
        List<String> args = new ArrayList<>(List.of("consume", "--tracker", grid.tracker(), "--attempts=1", "full"));
        args.addAll(List.of(Step.class.getName(), "consumer=" + consumer));
        args.addAll(List.of(rest));
        return grid.add(Launched.gridspaceIn(folder, List.of(), args.toArray(String[]::new)));
    }

    private void consumeInAPool(Grid program) {
        grid.add(Launched.gridspaceIn(folder, List.of(), "worker", "--tracker", grid.tracker(), "--slots", "1"))
                .awaitReady();
        try (GridExecutor pool = program.executor("drain")) {
            awaitDrained("pool", pool.consume(steps("pool"), ONCE, step -> List.of()));
            assertThatThrownBy(() -> space.write(new Page(new byte[1_000_000]), TypedSpace.FOREVER))
                    .hasMessageContaining("full");
            awaitDrained("large", pool.consume(steps("large"), ONCE, step -> List.of()));
        }
    }

    private void awaitDrained(String name, EntryConsumer consumer) {
        try (consumer) {
            await().atMost(LONG).untilAsserted(() -> assertDrained(name, consumer));
        }
    }

    private void awaitDrained(String name, Launched consumer) {
        try (consumer) {
            await().atMost(LONG).untilAsserted(() -> assertDrained(name, consumer.err()));
        }
    }

    private void assertDrained(String name, Object evidence) {
        assertThat(host.process().isAlive()).as("the host said %s", host.err()).isTrue();
        assertThat(space.dead(steps(name))).as("dead entries of %s", name).isEmpty();
        assertThat(space.count(steps(name)).total())
                .as("%s: %s", name, evidence)
                .isZero();
    }

    private static Query<Step> steps(String consumer) {
        return Query.of(Step.class).where("consumer").is(consumer);
    }

    private void write(int count, IntFunction<Object> entry) {
        space.writeAll(IntStream.range(0, count).mapToObj(entry).toList(), TypedSpace.FOREVER);
    }

    private static boolean isAccepted(Runnable request) {
        try {
            request.run();
            return true;
        } catch (RequestDenied e) {
            assertThat(e).hasMessageContaining("the space is full");
            return false;
        }
    }
}
