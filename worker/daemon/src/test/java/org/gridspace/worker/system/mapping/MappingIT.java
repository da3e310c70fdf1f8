package org.gridspace.worker.system.mapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.ElementFailed;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.task.sync.GridAtomicLong;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.worker.TestGrid;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@code map} gives the same results as a sequential stream, on two workers with one slot each. */
class MappingIT {
    private static final int MANY = 100_000;
    private static final int MIDDLE = MANY / 2;

    private static TestGrid testGrid;
    private static Grid grid;

    @BeforeAll
    static void start() throws Exception {
        testGrid = TestGrid.start();
        testGrid.startWorkers(2);
        grid = testGrid.connect();
    }

    @AfterAll
    static void stop() throws Exception {
        grid.close();
        testGrid.close();
    }

    private static Stream<Integer> upTo(int count) {
        return IntStream.range(0, count).boxed();
    }

    private static @Nullable String textOrNull(int number) {
        return number % 3 == 1 ? null : "number " + number;
    }

    private static List<@Nullable String> sequential(int count) {
        return upTo(count).map(MappingIT::textOrNull).toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, MANY})
    void toList_someResultsAreNull_equalsASequentialStream(int count) {
        try (GridExecutor pool = grid.executor("sizes")) {
            assertThat(pool.map(upTo(count), MappingIT::textOrNull).toList()).isEqualTo(sequential(count));
        }
    }

    @Test
    void toList_elementsTurnExpensiveHalfway_equalsASequentialStream() {
        try (GridExecutor pool = grid.executor("expensive")) {
            // Together they take more than twice as long as a batch may run, so a batch has to return some unfinished.
            var mapping = pool.map(upTo(MANY), n -> {
                TimeUnit.MILLISECONDS.sleep(n >= MIDDLE && n < MIDDLE + 90 ? 50 : 0);
                return textOrNull(n);
            });

            assertThat(mapping.toList()).isEqualTo(sequential(MANY));
        }
    }

    @Test
    void toList_workersKilledInTheMiddleOfABatch_equalsASequentialStream() throws Exception {
        GridAtomicLong attempts = grid.atomicLong("attempts");
        try (GridExecutor pool =
                grid.executor("kill", JobOptions.builder().idempotent().build())) {
            var mapping = pool.map(upTo(MANY), n -> {
                TimeUnit.DAYS.sleep(n == MIDDLE && attempts.incrementAndGet() == 1 ? 1 : 0);
                return textOrNull(n);
            });
            var results = CompletableFuture.supplyAsync(mapping::toList, task -> new Thread(task).start());
            await().atMost(TestGrid.PATIENCE).until(() -> attempts.get() > 0 || results.isDone());

            for (Process worker : testGrid.workers()) {
                testGrid.kill(worker);
            }
            testGrid.startWorkers(2);

            assertThat(results.get()).isEqualTo(sequential(MANY));
            assertThat(attempts.get()).isGreaterThan(1);
        }
    }

    @Test
    void stream_endlessSourceClosedEarly_equalsASequentialStreamAndLeavesNothing() {
        var isSourceClosed = new AtomicBoolean();
        Stream<Integer> endless = Stream.iterate(0, n -> n + 1).onClose(() -> isSourceClosed.set(true));
        try (GridExecutor pool = grid.executor("endless")) {
            try (Stream<@Nullable String> results = pool.map(endless, MappingIT::textOrNull).stream()) {
                assertThat(results.limit(MANY).toList()).isEqualTo(sequential(MANY));
            }

            assertThat(isSourceClosed).isTrue();
        }
        testGrid.awaitEmpty();
    }

    @Test
    void toList_elementEndsItsProcess_namesItsIndex() {
        try (GridExecutor pool = grid.executor("fatal")) {
            var mapping = pool.map(IntStream.range(1_000, 1_100).boxed(), n -> {
                if (n == 1_077) {
                    Runtime.getRuntime().halt(3);
                }
                return n;
            });

            assertThatThrownBy(mapping.batch(20)::toList)
                    .hasCauseInstanceOf(TaskFailed.class)
                    .isInstanceOfSatisfying(
                            ElementFailed.class, e -> assertThat(e.index()).isEqualTo(77));
        }
    }

    @Test
    void stream_tenMillionElementsWithProgress_fitsIntoSmallHeapsAndPrintsFewPlainLines(@TempDir Path folder)
            throws Exception {
        String usual = Files.readString(SourceCheckout.file("policy/worker.policy"));
        String small = usual.replaceFirst("\"memory\", \"\\w+\"", "\"memory\", \"" + SmallHeapMapping.HEAP + "\"");
        assertThat(small).isNotEqualTo(usual);
        Path policy = Files.writeString(folder.resolve("small.policy"), small);
        long startNanos = System.nanoTime();

        Process master = TestGrid.command(SmallHeapMapping.JVM_OPTIONS, SmallHeapMapping.class, policy.toString())
                .redirectErrorStream(true)
                .start();
        try {
            String text = new String(master.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);

            assertThat(master.waitFor()).as(text).isZero();
            assertThat(text.lines())
                    .contains(
                            SmallHeapMapping.COUNT + " equal results",
                            SmallHeapMapping.TASKS * SmallHeapMapping.TASK_CHARACTERS + " characters");
            assertThat(text)
                    .containsOnlyOnce(SmallHeapMapping.NEW_PROCESS)
                    .doesNotContainPattern("[\\p{Cntrl}&&[^\n]]");
            assertThat(text.lines().filter(line -> line.startsWith("products ")))
                    .hasSizeLessThanOrEqualTo(1 + (int) seconds / 10)
                    .last()
                    .asString()
                    .startsWith("products [##########] 100 %  10M of 10M");
        } finally {
            master.destroyForcibly().waitFor();
        }
    }
}
