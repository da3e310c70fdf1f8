package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.grid.ElementFailed;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.grid.Mapping;
import org.gridspace.testkit.RandomizedTestRuns;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares {@code map} with a sequential stream, for random combinations of source, options, failures and reading. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MappingModelTest {
    private static final int ROUNDS = 4;

    /** The attempts of each failing element, by scenario. The tasks of an in-process grid share static fields. */
    private static final Map<List<Object>, Integer> ATTEMPTS = new ConcurrentHashMap<>();

    private final Grid grid = Grid.inProcess();

    private enum Source {
        LIST,
        SIZED,
        UNSIZED,
        FLAT_MAP,
        WAITING,
        THROWING,
        EMPTY
    }

    private enum Reading {
        TO_LIST,
        STREAM,
        EARLY_CLOSE,
        OUTCOMES,
        REDUCE,
        COLLECT
    }

    /** @param failures the number of attempts that fail, by element */
    private record Scenario(
            long id,
            Source source,
            int count,
            int batch,
            boolean isOrdered,
            boolean isChained,
            int retries,
            Map<Integer, Integer> failures,
            Reading reading,
            int limit) {
        static Scenario of(SplittableRandom random, int retries) {
            Source source = Source.values()[random.nextInt(Source.values().length)];
            int count = source == Source.EMPTY ? 0 : 1 + random.nextInt(random.nextBoolean() ? 12 : 1_500);
            Map<Integer, Integer> failures = new TreeMap<>();
            for (int i = random.nextInt(-2, 4); i > 0 && count > 0; i--) {
                failures.put(random.nextInt(count), 1 + random.nextInt(retries + 1));
            }
            int batch = random.nextInt(3) == 0 ? 1 + count / random.nextInt(1, 30) : 0;
            Reading reading = Reading.values()[random.nextInt(Reading.values().length)];
            int limit = reading == Reading.EARLY_CLOSE ? random.nextInt(count + 1) : Integer.MAX_VALUE;
            return new Scenario(
                    random.nextLong(),
                    source,
                    count,
                    batch,
                    random.nextInt(3) > 0,
                    random.nextBoolean(),
                    retries,
                    failures,
                    reading,
                    limit);
        }

        String apply(int n) {
            if (failures.containsKey(n) && ATTEMPTS.merge(List.of(id, n), 1, Integer::sum) <= failures.get(n)) {
                throw new IllegalStateException("bad " + n);
            }
            return "value " + n;
        }

        boolean fails(int n) {
            return failures.getOrDefault(n, 0) > retries;
        }

        /** Returns the results that a sequential stream delivers. Unordered results may overtake a failure. */
        List<String> expected() {
            if (reading == Reading.OUTCOMES) {
                return upTo(count)
                        .map(n -> n + ": " + (fails(n) ? "bad " : "value ") + n)
                        .toList();
            }
            return upTo(count)
                    .takeWhile(n -> !isOrdered || !fails(n))
                    .filter(n -> !fails(n))
                    .map(n -> "value " + n)
                    .toList();
        }

        Stream<Integer> elements() {
            return switch (source) {
                case LIST -> upTo(count).toList().stream();
                case SIZED, EMPTY -> upTo(count);
                case UNSIZED -> Stream.iterate(0, n -> n < count, n -> n + 1);
                case FLAT_MAP ->
                    upTo(7).flatMap(i ->
                            IntStream.range(i * count / 7, (i + 1) * count / 7).boxed());
                case WAITING -> upTo(count).peek(n -> LockSupport.parkNanos(n % (1 + count / 3) == 0 ? 12_000_000 : 0));
                case THROWING ->
                    upTo(count + 5).peek(n -> {
                        if (n == count) {
                            throw new IllegalArgumentException("bad source");
                        }
                    });
            };
        }
    }

    @AfterAll
    void close() {
        grid.close();
        ATTEMPTS.clear();
    }

    private static Stream<Integer> upTo(int end) {
        return IntStream.range(0, end).boxed();
    }

    static IntStream seeds() {
        return IntStream.range(0, RandomizedTestRuns.runs(50));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    @Timeout(60)
    void map_randomScenario_equalsASequentialStream(int seed) {
        var random = new SplittableRandom(seed);
        int retries = random.nextInt(3);
        JobOptions.Builder options = JobOptions.builder().retries(retries);
        if (random.nextBoolean()) {
            options.deadline(Duration.ofSeconds(30));
        }
        try (GridExecutor pool = grid.executor("model", options.build())) {
            for (int round = 0; round < ROUNDS; round++) { // later rounds start with a remembered batch size
                Scenario scenario = Scenario.of(random, retries);
                var isClosed = new AtomicBoolean();
                Mapping<String> mapping =
                        map(pool, scenario, scenario.elements().onClose(() -> isClosed.set(true)));
                List<String> results = new ArrayList<>();

                Throwable thrown = catchThrowable(() -> read(mapping, scenario, results));

                String label = "seed " + seed + ", " + scenario;
                assertFailure(label, scenario, results.size(), thrown);
                assertResults(label, scenario, results, thrown);
                await(label).pollInSameThread().pollDelay(Duration.ZERO).untilTrue(isClosed);
            }
        }
    }

    private static Mapping<String> map(GridExecutor pool, Scenario scenario, Stream<Integer> elements) {
        return scenario.isChained
                ? configure(pool.map(elements, n -> -n), scenario).map(n -> scenario.apply(-n))
                : configure(pool.map(elements, scenario::apply), scenario);
    }

    private static <R> Mapping<R> configure(Mapping<R> mapping, Scenario scenario) {
        Mapping<R> batched = scenario.batch > 0 ? mapping.batch(scenario.batch) : mapping;
        return scenario.isOrdered ? batched : batched.unordered();
    }

    private static void read(Mapping<String> mapping, Scenario scenario, List<String> results) {
        try (Stream<String> stream = switch (scenario.reading) {
            case TO_LIST -> mapping.toList().stream();
            case STREAM -> mapping.stream();
            case EARLY_CLOSE -> mapping.stream().limit(scenario.limit);
            case OUTCOMES ->
                mapping.outcomes()
                        .map(each -> each.index() + ": "
                                + (each.isSuccess()
                                        ? each.value()
                                        : each.failure().getMessage()));
            case REDUCE ->
                mapping.reduce("identity", (a, b) -> a + "\n" + b).lines().skip(1);
            case COLLECT -> mapping.collect(Collectors.toList()).stream();
        }) {
            stream.forEach(results::add);
        }
    }

    private static void assertFailure(String label, Scenario scenario, int delivered, Throwable thrown) {
        boolean hasBadElement =
                scenario.reading != Reading.OUTCOMES && upTo(scenario.count).anyMatch(scenario::fails);
        boolean hasBadSource = scenario.source == Source.THROWING;
        if (delivered == scenario.limit || !hasBadElement && !hasBadSource) {
            assertThat(thrown).as(label).isNull();
        } else if (hasBadElement && (!hasBadSource || isStream(scenario) || thrown instanceof ElementFailed)) {
            assertThat(thrown).as(label).isInstanceOf(ElementFailed.class);
            int index = (int) ((ElementFailed) thrown).index();
            assertThat(thrown.getCause()).as(label).hasMessage("bad " + index);
            assertThat(index).as(label).matches(scenario::fails);
        } else {
            assertThat(thrown).as(label).hasMessage("bad source");
        }
    }

    private static boolean isStream(Scenario scenario) {
        return Set.of(Reading.STREAM, Reading.EARLY_CLOSE, Reading.OUTCOMES).contains(scenario.reading);
    }

    private static void assertResults(String label, Scenario scenario, List<String> results, Throwable thrown) {
        if (thrown != null && !isStream(scenario)) {
            return;
        }
        List<String> expected = scenario.expected();
        int count = Math.min(expected.size(), scenario.limit);
        if (scenario.isOrdered) {
            assertThat(results).as(label).isEqualTo(expected.subList(0, count));
        } else {
            Set<String> unseen = new HashSet<>(expected);
            assertThat(results.stream().filter(each -> !unseen.remove(each)))
                    .as(label)
                    .isEmpty();
            assertThat(results).as(label).hasSizeBetween(thrown instanceof ElementFailed ? 0 : count, count);
        }
    }
}
