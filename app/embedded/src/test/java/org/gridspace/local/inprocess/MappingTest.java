package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.ElementFailed;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.grid.Mapping;
import org.gridspace.grid.Outcome;
import org.gridspace.grid.Progress;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridFunction;
import org.gridspace.task.JobSpace;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tasks of an in-process grid share the static fields of this class with the tests. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MappingTest {
    private static final Map<Integer, Integer> RUNS = new ConcurrentHashMap<>();

    /** Has a latch from the start, so that no task can make it unsendable while a later batch is being packed. */
    private static final Map<String, CountDownLatch> LATCHES =
            new ConcurrentHashMap<>(Map.of("never", new CountDownLatch(1)));

    private final Grid grid = Grid.inProcess();
    private GridExecutor pool;

    private record Point(int x, List<byte[]> load) {}

    @BeforeEach
    void startJob() {
        RUNS.clear();
        pool = grid.executor("mapping");
    }

    @AfterEach
    void closeJob() {
        pool.close();
    }

    @AfterAll
    void closeGrid() {
        grid.close();
    }

    private static Stream<Integer> upTo(int end) {
        return IntStream.range(0, end).boxed();
    }

    private static CountDownLatch latch(String name) {
        return LATCHES.computeIfAbsent(name, key -> new CountDownLatch(1));
    }

    private static int taskNumber() {
        return JobSpace.current().taskNumber();
    }

    @Test
    void toList_manyQuickElements_returnsThemInOrderFromFewTasks() {
        List<Long> squares = pool.map(upTo(200_000), n -> (long) n * n).toList();

        assertThat(squares)
                .isEqualTo(LongStream.range(0, 200_000).map(n -> n * n).boxed().toList());
        assertThat(pool.submit(() -> 0).task()).isLessThan(5_000);
    }

    @Test
    void toList_mixedTypesAndNulls_keepsEachValue() {
        List<Object> values = Arrays.asList(1, 2, 3L, null, 4.5, "five", 6, (short) 7);

        assertThat(pool.map(values, value -> value).batch(3).toList()).isEqualTo(values);
    }

    @Test
    void reduce_emptySource_returnsTheIdentityAndClosesTheSource() {
        var isClosed = new AtomicBoolean();

        assertThat(pool.map(upTo(0).onClose(() -> isClosed.set(true)), n -> n).reduce(7, Integer::sum))
                .isEqualTo(7);
        assertThat(isClosed).isTrue();
    }

    @Test
    void reduce_reducerThatIsNotCommutative_combinesInOrder() {
        String joined = pool.map(upTo(3_000), n -> n + ",").reduce(">", String::concat);

        assertThat(joined).isEqualTo(upTo(3_000).map(n -> n + ",").collect(Collectors.joining("", ">", "")));
    }

    @Test
    void batch_fixedSize_putsThatManyElementsIntoEachTask() {
        assertThat(pool.map(upTo(7), n -> taskNumber()).batch(3).toList()).containsExactly(0, 0, 0, 1, 1, 1, 2);
    }

    @Test
    void toList_largeElementsOrResults_keepsBatchesSmall() {
        Stream<Point> large = upTo(150).map(n -> new Point(n, List.of(new byte[300_000])));

        List<Integer> reading = pool.map(large, point -> taskNumber()).toList();
        List<Point> writing = pool.map(upTo(150), n -> new Point(taskNumber(), List.of(new byte[300_000])))
                .toList();

        assertThat(Stream.concat(reading.stream(), writing.stream().map(Point::x))
                        .collect(Collectors.groupingBy(task -> task, Collectors.counting()))
                        .values())
                .allMatch(elements -> elements <= 4);
    }

    @Test
    void toList_elementThrows_namesTheElementWithItsException() {
        Mapping<Integer> mapping = pool.map(upTo(1_000), n -> {
                    RUNS.merge(n, 1, Integer::sum);
                    if (n == 777) {
                        throw new IOException("bad element");
                    }
                    return n;
                })
                .batch(100);

        assertThatThrownBy(mapping::toList)
                .isInstanceOfSatisfying(
                        ElementFailed.class, e -> assertThat(e.index()).isEqualTo(777))
                .hasMessageContainingAll("777", "bad element")
                .hasCauseInstanceOf(IOException.class);
        assertThat(RUNS).containsEntry(777, 1).doesNotContainKey(778);
    }

    @Test
    void stream_elementThrows_deliversTheEarlierResultsFirst() {
        List<Integer> seen = new ArrayList<>();

        assertThatThrownBy(() ->
                        pool.map(upTo(5_000), n -> n + 0 / (n - 3_210)).stream().forEach(seen::add))
                .isInstanceOf(ElementFailed.class)
                .hasCauseInstanceOf(ArithmeticException.class);
        assertThat(seen).isEqualTo(upTo(3_210).toList());
    }

    @Test
    void outcomes_someElementsFail_yieldsOneOutcomeForEach() {
        List<Outcome<Object>> outcomes = pool.<Integer, Object>map(upTo(40), n -> switch (n) {
                    case 5, 6 -> throw new IllegalStateException("element " + n);
                    case 17 -> Thread.currentThread(); // cannot be sent
                    case 25 -> throw new InternalError("not caught in the batch");
                    default -> n;
                })
                .batch(10)
                .outcomes()
                .toList();

        assertThat(outcomes)
                .extracting(Outcome::index)
                .isEqualTo(LongStream.range(0, 40).boxed().toList());
        assertThat(outcomes.stream().filter(outcome -> !outcome.isSuccess()).map(Outcome::index))
                .containsExactly(5L, 6L, 17L, 25L);
        assertThat(outcomes.get(6).failure()).hasMessage("element 6");
        assertThat(outcomes.get(39).value()).isEqualTo(39);
    }

    @Test
    void reduce_withRetries_repeatsOnlyTheFailedElements() {
        try (GridExecutor retrying =
                grid.executor("retries", JobOptions.builder().retries(2).build())) {
            String joined = retrying.map(upTo(10), n -> {
                        if (RUNS.merge(n, 1, Integer::sum) <= 2 && n == 4) {
                            throw new IOException("not yet");
                        }
                        return n.toString();
                    })
                    .batch(10)
                    .reduce("", String::concat);

            assertThat(joined).isEqualTo("0123456789");
            assertThat(RUNS)
                    .hasSize(10)
                    .allSatisfy((n, runs) -> assertThat(runs).isEqualTo(n == 4 ? 3 : 1));
        }
    }

    @Test
    void outcomes_retriesUsedUp_hasRunTheElementOnceMoreThanTheRetries() {
        try (GridExecutor retrying =
                grid.executor("retries", JobOptions.builder().retries(2).build())) {
            Stream<Outcome<Integer>> outcomes = retrying.map(upTo(3), n -> RUNS.merge(n, 1, Integer::sum) / n)
                    .batch(3)
                    .outcomes();

            assertThat(outcomes.map(Outcome::isSuccess)).containsExactly(false, true, true);
            assertThat(RUNS).isEqualTo(Map.of(0, 3, 1, 1, 2, 1));
        }
    }

    @Test
    void toList_elementMissesTheDeadline_failsThatElement() {
        var options = JobOptions.builder().deadline(Duration.ofMillis(300)).build();
        try (GridExecutor hurried = grid.executor("deadline", options)) {
            assertThatThrownBy(() -> hurried.map(upTo(1), n -> latch("never").await(1, TimeUnit.MINUTES))
                            .toList())
                    .isInstanceOf(ElementFailed.class)
                    .hasCauseInstanceOf(TaskFailed.class);
        }
    }

    @Test
    void stream_firstElementIsSlow_readsAnInfiniteSourceOnlyABoundedDistance() {
        var read = new AtomicLong();
        var readAtLastReport = new AtomicLong();
        Stream<Long> source = Stream.generate(read::getAndIncrement);
        Mapping<Long> mapping = pool.map(source, n -> n > 0 || latch("head").await(1, TimeUnit.MINUTES) ? n : -1)
                .batch(10)
                .onProgress(progress -> {
                    long now = read.get();
                    boolean hasStopped = readAtLastReport.getAndSet(now) == now;
                    // Only the first batch is unfinished, and perhaps one that was read while the window filled.
                    if (hasStopped && progress.done() > 0 && progress.done() >= now - 20) {
                        latch("head").countDown();
                    }
                });

        try (Stream<Long> results = mapping.stream()) {
            assertThat(results.limit(3)).containsExactly(0L, 1L, 2L);
        }
    }

    @Test
    void unordered_firstElementIsSlow_deliversTheOthersFirst() {
        try (Stream<Integer> results =
                pool
                        .map(upTo(2), n -> n > 0 || latch("other").await(1, TimeUnit.MINUTES) ? n : -1)
                        .unordered()
                        .stream()) {
            Iterator<Integer> each = results.iterator();

            assertThat(each.next()).isEqualTo(1);
            latch("other").countDown();
            assertThat(each.next()).isZero();
        }
    }

    @Test
    void stream_closedEarly_cancelsTheRunningBatches() throws Exception {
        try (Stream<Boolean> results =
                pool.map(upTo(4), n -> n == 0 || latch("never").await(1, TimeUnit.HOURS)).stream()) {
            assertThat(results.findFirst()).contains(true);
        }

        pool.shutdown();
        assertThat(pool.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void toList_threadInterrupted_cancelsAndKeepsTheInterrupt() throws Exception {
        Mapping<Boolean> mapping = pool.map(upTo(2), n -> latch("never").await(1, TimeUnit.HOURS))
                .onProgress(progress -> {
                    if (progress.elapsed().toMillis() >= 100) {
                        Thread.currentThread().interrupt();
                    }
                });

        assertThatThrownBy(mapping::toList).isInstanceOf(CancellationException.class);
        assertThat(Thread.interrupted()).isTrue();
        pool.shutdown();
        assertThat(pool.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void toList_capturedRandomWithASeed_drawsTheSameDistinctNumbersInEveryRun() {
        List<Long> first = draw();

        assertThat(first).doesNotHaveDuplicates().isEqualTo(draw());
    }

    private List<Long> draw() {
        var random = new Random(1);
        try (GridExecutor job = grid.executor("random")) {
            return job.map(upTo(500), n -> random.nextLong()).toList();
        }
    }

    @Test
    void toList_elementThatCannotBeSent_isRejectedLikeATask() {
        assertThatThrownBy(() ->
                        pool.map(List.of(Thread.currentThread()), thread -> 1).toList())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("MappingTest", "Thread");
    }

    @Test
    void toList_calledTwice_isRefused() {
        Mapping<Integer> mapping = pool.map(List.of(1), n -> n);
        mapping.toList();

        assertThatThrownBy(mapping::toList).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void map_insideATask_runsInTheTasksProcess() {
        GridExecutor captured = pool;

        assertThat(pool.submit(() -> captured.map(upTo(100), n -> n).reduce(0, Integer::sum))
                        .join())
                .isEqualTo(4_950);
    }

    @Test
    void onProgress_ofAMapping_countsFinishedElementsUpToTheTotal() {
        List<Progress> reports = new ArrayList<>();

        pool.map(upTo(1_000), n -> n).onProgress(reports::add).toList();

        assertThat(reports).allMatch(report -> report.total().equals(OptionalLong.of(1_000)));
        assertThat(reports.stream().map(Progress::done).toList())
                .isSorted()
                .startsWith(0L)
                .endsWith(1_000L);
        assertThat(reports.get(reports.size() - 1).workers()).isEqualTo(1);
    }

    @Test
    void onProgress_ofAJob_countsTheTasksThatSubmitAllHasYetToSubmit() throws Exception {
        List<Progress> reports = new CopyOnWriteArrayList<>();
        var options = JobOptions.builder()
                .onProgress(progress -> {
                    reports.add(progress);
                    latch("reported").countDown();
                })
                .build();
        Stream<GridCallable<Integer>> tasks = upTo(20).map(n -> {
            awaitReportIf(n == 5);
            return () -> n;
        });

        try (GridExecutor job = grid.executor("counted", options)) {
            assertThat(job.submitAll(tasks).mapToInt(GridFuture::join).sum()).isEqualTo(190);
        }

        assertThat(reports.get(0).total().orElseThrow()).isBetween(19L, 21L); // a task may be in mid-submission
        assertThat(reports.get(reports.size() - 1))
                .returns(20L, Progress::done)
                .returns(OptionalLong.of(20), Progress::total)
                .returns(Optional.of(Duration.ZERO), Progress::timeLeft);
    }

    private static void awaitReportIf(boolean condition) {
        try {
            assertThat(!condition || latch("reported").await(1, TimeUnit.MINUTES))
                    .isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void stream_resultsTooLargeForAnEntry_keepsOneElementInEachBatch() {
        Stream<Integer> ofUnknownSize = Stream.iterate(0, n -> n < 14, n -> n + 1);

        Stream<Point> results =
                pool.map(ofUnknownSize, n -> new Point(taskNumber(), List.of(new byte[8 << 20]))).stream();

        assertThat(results.map(Point::x)).hasSize(14).doesNotHaveDuplicates();
    }

    @Test
    void outcomes_functionThrowsAGridException_failsOnlyThatElement() {
        Stream<Outcome<Integer>> outcomes = pool.map(upTo(3), n -> {
                    if (n == 1) {
                        throw new GridUnavailable("another grid is down");
                    }
                    return n;
                })
                .batch(1)
                .outcomes();

        assertThat(outcomes.map(Outcome::isSuccess)).containsExactly(true, false, true);
    }

    @Test
    void reduce_sameFunctionInALoop_needsFewTasksPerRound() {
        int fewest = Integer.MAX_VALUE;
        for (int round = 0; round < 30; round++) {
            int before = pool.submit(() -> 0).task();
            assertThat(pool.map(upTo(10_000), n -> 1).reduce(0, Integer::sum)).isEqualTo(10_000);
            fewest = Math.min(fewest, pool.submit(() -> 0).task() - before - 1);
        }

        assertThat(fewest).isEqualTo(4);
    }

    @Test
    void toList_fewElementsOfUnknownNumberAfterManyQuickOnes_stillSpreadsThem() {
        GridFunction<Integer, Integer> function = n -> taskNumber();
        pool.map(upTo(20_000), function).toList();

        assertThat(pool.map(upTo(6).filter(n -> true), function).toList()).doesNotHaveDuplicates();
    }
}
