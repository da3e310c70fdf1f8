package org.gridspace.worker.system.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.grid.Mapping;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.worker.TestGrid;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.WorkerNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the same mappings on the program owner's worker, on untrusted workers, and under the strict policy. */
@Timeout(120)
class MappingWorkersIT {
    private static final String REPEATS = "Random samples repeat";
    private static final long[] ONE = {1};

    private static Stream<Integer> upTo(int end) {
        return IntStream.range(0, end).boxed();
    }

    private static long[] addTo(long[] sum, long[] more) {
        sum[0] += more[0];
        return sum;
    }

    /** A generator that implements no interface of the JDK, like those of Commons Math. */
    private static final class LibraryGenerator {
        private long state;

        LibraryGenerator(long seed) {
            state = seed;
        }

        public long nextLong() {
            state = state * 6364136223846793005L + 1;
            return state;
        }
    }

    /** A subclass of {@code Random} on which {@code setSeed} has no effect. */
    private static final class XorShift extends Random {
        private static final long serialVersionUID = 1L;
        private long state = 1;

        @Override
        protected int next(int bits) {
            state ^= state << 13;
            state ^= state >>> 7;
            state ^= state << 17;
            return (int) (state >>> 64 - bits);
        }
    }

    @Nested
    class OwnWorker extends OneWorkerTests {
        @BeforeAll
        void start() throws Exception {
            startWorker(config("worker"));
        }
    }

    @Nested
    class StrictPolicy extends OneWorkerTests {
        @BeforeAll
        void start() throws Exception {

            startWorker(config("strict"));
        }
    }

    @Nested
    class UntrustedWorker extends OneWorkerTests {
        @BeforeAll
        void start(@TempDir Path folder) throws Exception {
            startWorker(config("worker").withSecret(folder.resolve("other/local")));
        }
    }

    @Nested
    class Quorum extends CombiningTests {
        @BeforeAll
        void start(@TempDir Path folder) throws Exception {
            startWorker(config("worker").withSecret(folder.resolve("first/local")));
            startWorker(config("worker").withSecret(folder.resolve("second/local")));
        }

        @Override
        JobOptions options() {
            return JobOptions.builder().quorum(2).build();
        }
    }

    /** Tests collectors and reducers, on a grid to which a subclass adds the workers. */
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    abstract static class CombiningTests {
        final ByteArrayOutputStream printed = new ByteArrayOutputStream();
        private final List<WorkerNode> workers = new ArrayList<>();
        private TestGrid servers;
        private Grid grid;

        @BeforeAll
        void startServers() throws Exception {
            servers = TestGrid.start();
            grid = servers.connect();
        }

        @AfterAll
        void stop() throws Exception {
            grid.close();
            workers.forEach(WorkerNode::close);
            servers.close();
        }

        WorkerConfig config(String policy) {
            return WorkerConfig.of(servers.network(), SourceCheckout.file("policy/" + policy + ".policy"))
                    .withSlots(1);
        }

        void startWorker(WorkerConfig config) throws Exception {
            WorkerNode worker = WorkerNode.start(config);
            workers.add(worker);
            assertThat(worker.awaitRegistered(TestGrid.PATIENCE)).isTrue();
        }

        JobOptions options() {
            return JobOptions.standard();
        }

        /** Starts a job that prints to {@link #printed}. A job keeps the standard error stream that it starts with. */
        GridExecutor executor() {
            PrintStream before = System.err;
            printed.reset();
            System.setErr(new PrintStream(printed, true, UTF_8));
            try {
                return grid.executor("mapping", options());
            } finally {
                System.setErr(before);
            }
        }

        @Test
        void collect_usualCollectors_equalsASequentialStream() {
            List<Collector<Integer, ?, ?>> collectors = List.of(
                    Collectors.toList(),
                    Collectors.toUnmodifiableSet(),
                    Collectors.groupingBy(n -> n % 7, Collectors.counting()),
                    Collectors.groupingByConcurrent(n -> n % 7, Collectors.averagingInt(n -> n)),
                    Collectors.partitioningBy(n -> n % 3 == 0),
                    Collectors.mapping(String::valueOf, Collectors.joining(",", "<", ">")),
                    Collectors.mapping(String::valueOf, Collectors.joining()),
                    Collectors.toMap(n -> n % 9, n -> n, Integer::sum, TreeMap::new),
                    Collectors.toCollection(() -> new TreeSet<>(Comparator.<Integer>comparingInt(n -> -n))),
                    Collectors.maxBy(Comparator.comparing(n -> n % 11)),
                    Collectors.reducing(0, Integer::sum),
                    Collectors.collectingAndThen(Collectors.summarizingInt(n -> n), String::valueOf),
                    Collectors.teeing(Collectors.summingDouble(n -> n), Collectors.counting(), (a, b) -> a / b));
            try (GridExecutor pool = executor()) {
                assertThat(upTo(collectors.size())).allSatisfy(i -> {
                    Object collected = pool.map(upTo(100), n -> n + 1)
                            .map(n -> 5 * n)
                            .batch(33)
                            .collect(collectors.get(i));

                    assertThat(collected)
                            .isEqualTo(upTo(100).map(n -> 5 * (n + 1)).collect(collectors.get(i)));
                });
            }
        }

        @Test
        void reduce_reducerChangesItsFirstArgument_equalsASequentialStream() {
            try (GridExecutor pool = executor()) {
                long[][] captured = {{1}, {2}};
                Supplier<long[][]> broadcast = pool.broadcast(new long[][] {{1}, {2}});

                assertThat(sum(pool.map(upTo(100), n -> captured[n % 2]))).isEqualTo(150);
                assertThat(sum(pool.map(upTo(100), n -> broadcast.get()[n % 2])))
                        .isEqualTo(150);
                assertThat(sum(pool.map(upTo(100), n -> ONE))).isEqualTo(100);
            }
        }

        private static long sum(Mapping<long[]> rows) {
            return rows.batch(33).reduce(new long[1], MappingWorkersIT::addTo)[0];
        }
    }

    /** Adds the tests that need a grid with a single slot. */
    abstract static class OneWorkerTests extends CombiningTests {
        @Test
        void map_stagesInSeveralClasses_shareAProcessAndSeeCurrentStaticFields() {
            try (GridExecutor pool = executor()) {
                Supplier<UUID> process = pool.perProcess(UUID::randomUUID);
                String first = pool.submit(() -> process.get() + " ").join();
                for (int round = 0; round < 3; round++) {
                    MappingStages.Score.WEIGHTS.add(round);
                    MappingStages.Report.title = round == 1 ? "draft" : null;

                    assertThat(MappingStages.Load.run(pool, process)).containsOnly(first + "scorereport");
                    assertThat(MappingStages.Score.run(pool, process))
                            .containsOnly(first + MappingStages.Score.fields());
                    assertThat(MappingStages.Report.run(pool, process))
                            .containsOnly(first + MappingStages.Report.title);
                    assertThat(MappingStages.Archive.run(pool, process)).containsOnly(first + MappingStages.Report.ID);
                }
            }
        }

        @Test
        void map_drawsFromGeneratorsThatAreNotReseeded_fails() {
            try (GridExecutor pool = executor()) {
                var captured = new LibraryGenerator(1);
                Supplier<List<Random>> model = pool.broadcast(List.of(new Random(1)));

                assertThatThrownBy(() -> pool.map(upTo(20), n -> captured.nextLong())
                                .batch(5)
                                .toList())
                        .rootCause()
                        .hasMessageContainingAll(REPEATS, "LibraryGenerator", "own seed");
                assertThatThrownBy(
                                () -> pool.map(upTo(20), n -> model.get().get(0).nextLong())
                                        .toList())
                        .rootCause()
                        .hasMessageContainingAll(REPEATS, "java.util.Random", "broadcast", "own seed");
            }
        }

        @Test
        void map_subclassOfRandomIgnoresItsSeed_fails() {
            try (GridExecutor pool = executor()) {
                var captured = new XorShift();

                assertThatThrownBy(() ->
                                pool.map(upTo(20), n -> captured.nextLong()).toList())
                        .rootCause()
                        .hasMessageContainingAll(REPEATS, "XorShift");
            }
        }

        @Test
        @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the output ends the batch
        void map_onlyBatchStopsEarly_repeatsNoNumberAndKeepsOwnSequences() {
            try (GridExecutor pool = executor()) {
                var shared = new Random(1);
                List<long[]> drawn = pool.map(upTo(100).map(Random::new), own -> {
                            System.out.println((".".repeat(99) + "\n").repeat(100));
                            return new long[] {shared.nextLong(), own.nextLong()};
                        })
                        .batch(100)
                        .toList();

                assertThat(drawn).map(pair -> pair[0]).doesNotHaveDuplicates();
                assertThat(drawn)
                        .map(pair -> pair[1])
                        .isEqualTo(upTo(100).map(n -> new Random(n).nextLong()).toList());
            }
        }

        @Test
        void map_generatorsAreNotDrawnFromOrNotShared_succeeds() {
            try (GridExecutor pool = executor()) {
                var captured = new LibraryGenerator(1);
                Supplier<List<Random>> model = pool.broadcast(List.of(new Random(1)));

                assertThat(pool.map(upTo(20), n -> captured.state + model.get().size())
                                .toList())
                        .containsOnly(2L);
                assertThat(pool.map(upTo(20).map(LibraryGenerator::new), LibraryGenerator::nextLong)
                                .toList())
                        .isEqualTo(upTo(20).map(n -> new LibraryGenerator(n).nextLong())
                                .toList());
            }
        }

        @Test
        @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the output is under test
        void map_batchPrintsMoreThanATaskMay_deliversEveryLine() {
            try (GridExecutor pool = executor()) {
                pool.map(upTo(4_000), n -> {
                            System.out.println(n + ".".repeat(500) + " ok");
                            return n;
                        })
                        .batch(4_000)
                        .toList();
            }

            assertThat(printed.toString(UTF_8)
                            .lines()
                            .filter(line -> line.endsWith(" ok"))
                            .count())
                    .isEqualTo(4_000);
        }
    }
}
