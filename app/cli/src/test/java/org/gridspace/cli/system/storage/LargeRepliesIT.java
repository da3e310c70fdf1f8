package org.gridspace.cli.system.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.cli.system.Launched;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.TypedSpace;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Delivers entries of all sizes to few and to many threads, from hosts with a small and a large heap. */
class LargeRepliesIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Query<Scan> SCANS = Query.of(Scan.class);
    private static final List<Integer> THREADS = List.of(1, 24, 200);

    /** The larger backlogs exceed the 64 MiB that a host buffers for one connection. */
    private static final List<Backlog> BACKLOGS =
            List.of(new Backlog(400, 1_000), new Backlog(200, 400_000), new Backlog(24, 7_000_000));

    private final List<Launched> hosts = new ArrayList<>();

    @TempDir
    private Path folder;

    private KeptGrid grid;
    private TypedSpace space;

    private record Backlog(int count, int bytes) {}

    record Scan(int number, byte[] content) {
        static Scan of(int number, int bytes) {
            var content = new byte[bytes];
            new SplittableRandom(number).nextBytes(content);
            return new Scan(number, content);
        }
    }

    /** Records the numbers of the entries that have arrived intact. */
    private record Arrivals(Backlog backlog, Queue<Integer> numbers) {
        Arrivals(Backlog backlog) {
            this(backlog, new ConcurrentLinkedQueue<>());
        }

        void add(Scan scan) {
            boolean isIntact = Arrays.equals(
                    scan.content(), Scan.of(scan.number(), backlog.bytes()).content());
            numbers.add(isIntact ? scan.number() : -1);
        }

        void awaitEachOnce(String how) {
            await(how + " of " + backlog).atMost(PATIENCE).until(() -> numbers.size() >= backlog.count());
            assertThat(numbers)
                    .as("%s of %s", how, backlog)
                    .containsExactlyInAnyOrderElementsOf(
                            IntStream.range(0, backlog.count()).boxed().toList());
        }
    }

    @AfterEach
    void stop() {
        grid.close();
        hosts.forEach(host -> assertThat(host.err()).noneMatch(line -> line.contains("OutOfMemoryError")));
    }

    @ParameterizedTest
    @CsvSource({"128m, 1", "2g, 1", "128m, 3", "2g, 3"})
    void entries_ofAnySize_reachWatchesConsumersAndTakesWithAnyNumberOfThreads(String heap, int replicas)
            throws Exception {
        grid = new KeptGrid(folder);
        IntStream.range(1, replicas).forEach(other -> hosts.add(grid.readyHost(heap, "other" + other)));
        hosts.add(grid.readyHost(heap, "scans", "--replicas", Integer.toString(replicas)));
        space = ((RemoteSpace) grid.find("scans")).typed();

        for (Backlog backlog : BACKLOGS) {
            for (int threads : THREADS) {
                writeWatched(backlog);
                consume(backlog, threads);
                write(backlog);
                takeAll(backlog, threads);
            }
        }
    }

    private void write(Backlog backlog) {
        for (int number = 0; number < backlog.count(); number++) {
            space.write(Scan.of(number, backlog.bytes()), TypedSpace.FOREVER);
        }
    }

    private void writeWatched(Backlog backlog) {
        var seen = new Arrivals(backlog);
        try (TypedSpace.Watch _ = space.watch(SCANS, seen::add)) {
            write(backlog);
            seen.awaitEachOnce("watch");
        }
    }

    private void consume(Backlog backlog, int threads) {
        var handled = new Arrivals(backlog);
        try (EntryConsumer _ = space.consume(SCANS, threads, scan -> {
            handled.add(scan);
            return List.of();
        })) {
            handled.awaitEachOnce("consume on " + threads + " threads");
        }
    }

    private void takeAll(Backlog backlog, int threads) throws Exception {
        var taken = new Arrivals(backlog);
        Callable<Boolean> taker = () -> {
            List<Scan> batch;
            do {
                batch = space.takeAll(SCANS, backlog.count(), Duration.ZERO);
                batch.forEach(taken::add);
            } while (!batch.isEmpty());
            return true;
        };
        try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            for (Future<Boolean> each :
                    pool.invokeAll(Stream.generate(() -> taker).limit(threads).toList())) {
                each.get();
            }
        }
        taken.awaitEachOnce("takeAll on " + threads + " threads");
    }
}
