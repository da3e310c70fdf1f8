package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.client.Query;
import org.gridspace.grid.ElementFailed;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.grid.Mapping;
import org.gridspace.grid.TaskOutput;
import org.gridspace.grid.naming.JobNames;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.grid.state.WorkNames;
import org.gridspace.job.JobDetailsEntry;
import org.gridspace.task.GridCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tasks of an in-process grid share the static fields of this class with the tests. */
class WorkNamesTest {
    private static final AtomicInteger NAMED = new AtomicInteger();
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Grid grid = Grid.inProcess();

    private record Picture(int number) implements GridCallable<Integer> {
        @Override
        public Integer call() {
            return failAt77(this);
        }

        @Override
        public String toString() {
            NAMED.incrementAndGet();
            return number + ".jpg";
        }
    }

    @AfterEach
    void close() {
        grid.close();
    }

    private static List<Picture> pictures(int count) {
        return IntStream.range(0, count).mapToObj(Picture::new).toList();
    }

    private static int failAt77(Picture picture) {
        if (picture.number == 77) {
            throw new IllegalStateException("bad header");
        }
        return picture.number;
    }

    private static int hangAt13(Picture picture) throws InterruptedException {
        new CountDownLatch(picture.number == 13 ? 1 : 0).await();
        return picture.number;
    }

    private Stream<JobNames> names(GridExecutor pool) {
        try (var all = grid.typedSpace().contents(Query.like(JobDetailsEntry.template(pool.jobId())))) {
            return all.toList().stream().flatMap(entry -> JobNames.of(entry).stream());
        }
    }

    private void awaitFailure(GridExecutor pool, String label) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(names(pool).flatMap(its -> its.ofCause(0).stream()))
                        .contains(label));
    }

    @Test
    void elementFailed_listAndStream_nameTheElement() {
        try (GridExecutor pool = grid.executor("names")) {
            for (boolean isStream : List.of(false, true)) {
                Mapping<Integer> mapping =
                        pool.map(pictures(100), WorkNamesTest::failAt77).batch(10);

                assertThatExceptionOfType(ElementFailed.class)
                        .isThrownBy(() -> assertThat(isStream ? mapping.stream().toList() : mapping.toList())
                                .isEmpty())
                        .withMessageStartingWith("element 77 (77.jpg) failed")
                        .matches(failed -> failed.name().equals("77.jpg"));
            }
            awaitFailure(pool, "element 77 (77.jpg)");
        }
    }

    @Test
    void elementFailed_causedByTheGrid_usesTheElementsNumberInItsCause() {
        try (GridExecutor pool = grid.executor(
                "names", JobOptions.builder().deadline(Duration.ofMillis(300)).build())) {
            assertThat(pool.submit(new Picture(1)).toCompletableFuture().handle((value, failure) -> 0))
                    .succeedsWithin(PATIENCE);
            Mapping<Integer> mapping = pool.map(List.of(new Picture(13)), WorkNamesTest::hangAt13);

            assertThatExceptionOfType(ElementFailed.class)
                    .isThrownBy(mapping::toList)
                    .havingCause()
                    .withMessageStartingWith("element 0 has missed its deadline");
        }
    }

    @Test
    void task_fails_isPublishedWithItsName() {
        try (GridExecutor pool = grid.executor("names")) {
            assertThat(pool.submit(new Picture(77)).toCompletableFuture()).failsWithin(PATIENCE);

            awaitFailure(pool, "task 0 (77.jpg)");
        }
    }

    @Test
    void task_ofJobThatLeavesItsOutput_isPublishedWithoutItsName() {
        try (GridExecutor pool = grid.executor(
                "names", JobOptions.builder().output(TaskOutput.LEFT).build())) {
            assertThat(pool.submit(new Picture(77)).toCompletableFuture()).failsWithin(PATIENCE);

            awaitFailure(pool, "task 0");
        }
    }

    @Test
    void element_hangsInABatch_isTheOnlyOneAskedForItsName() {
        NAMED.set(0);
        try (GridExecutor pool = grid.executor("names");
                Stream<Integer> results = pool.map(pictures(50), WorkNamesTest::hangAt13).batch(10).stream()) {
            assertThat(results.iterator().next()).isZero();

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(names(pool).map(its -> its.ofTask(1)))
                            .contains("batch with element 13 (13.jpg)"));
            assertThat(NAMED).hasValue(1);
        }
    }

    private static TaskFuture<Integer> task(int number) {
        var task = new TaskFuture<Integer>(new Picture(number), Picture.class, Runnable::run);
        task.submitted(number, null, mayInterrupt -> {});
        return task;
    }

    @Test
    void publicNameOf_jobThatLeavesItsOutput_isEmpty() {
        var names = new WorkNames();
        assertThat(names.publicNameOf(task(1))).isEqualTo("1.jpg");

        names.publishOnlyNumbers();

        assertThat(names.publicNameOf(task(1))).isEmpty();
    }

    @Test
    void onSlow_manyTasks_asksOnlyThePublishedOnesAndOnlyOnce() {
        NAMED.set(0);
        var names = new WorkNames();
        IntStream.range(0, 64).forEach(number -> names.onSlow(task(number), 0));
        assertThat(NAMED).hasValue(0);

        assertThat(names.current().tasks())
                .hasSize(20)
                .isEqualTo(names.current().tasks());
        assertThat(NAMED).hasValue(20);

        IntStream.range(0, 63).forEach(names::onEnded);
        assertThat(names.current().ofTask(63)).isEqualTo("task 63 (63.jpg)");
    }

    @Test
    void current_onlyQuickBatches_isNone() {
        var names = new WorkNames();
        names.onBatchReturned(task(0), 1_000);

        assertThat(names.current()).isEqualTo(JobNames.NONE);
    }
}
