package org.gridspace.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.gridspace.worker.TestGrid.PATIENCE;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.grid.TaskOutput;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.LogEntry;
import org.gridspace.job.OutputEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.StatusEntry;
import org.gridspace.job.TaskResultEntry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * Tests the status and output that a master publishes for remote users, and the requests that it receives from them.
 * The test acts as the only worker.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class JobReportTest {
    private static final JobOptions KEPT =
            JobOptions.builder().output(TaskOutput.KEPT).build();

    private TestGrid testGrid;
    private Grid grid;
    private SpaceClient worker;
    private TypedSpace space;

    @BeforeAll
    void start() throws Exception {
        testGrid = TestGrid.start();
        grid = testGrid.connect();
        worker = testGrid.client();
        space = grid.typedSpace();
    }

    @AfterAll
    void stop() throws Exception {
        grid.close();
        testGrid.close();
    }

    /** Acts as a worker that runs the task and reports the given output. */
    private void run(UUID job, int number, String... printed) throws Exception {
        QueuedTaskEntry task = worker.take(QueuedTaskEntry.template(job, number), PATIENCE.toMillis())
                .future()
                .get()
                .orElseThrow();
        for (int i = 0; i < printed.length; i++) {
            OutputEntry output = OutputEntry.template(job, number);
            output.worker = "0123456789";
            output.text = printed[i];
            output.last = i == printed.length - 1 ? true : null;
            worker.write(output, 60_000).get();
        }
        ResultEntry result = TaskResultEntry.of(task, ResultEntry.Kind.RETURNED);
        result.lastOutput = printed.length == 0 ? null : "";
        worker.write(result, 60_000).get();
    }

    private List<LogEntry> log(UUID job) {
        try (var all = space.contents(Query.of(LogEntry.class).where("job").is(job))) {
            return new ArrayList<>(all.toList());
        }
    }

    @Test
    void log_ofAShortJob_isThereWhenItIsOver() throws Exception {
        UUID job;
        try (GridExecutor pool = grid.executor("short", KEPT)) {
            job = pool.jobId();
            GridFuture<?> first = pool.submit(Talking.lines(1));
            GridFuture<?> second = pool.submit(Talking.lines(1));
            run(job, 0, "one\ntwo\n");
            first.get();
            run(job, 1, "three\n");
            second.get();
        }
        assertThat(log(job)).singleElement().satisfies(entry -> {
            assertThat(entry.first).isZero();
            assertThat(entry.text).isEqualTo("0 01234567 one\n0 01234567 two\n1 01234567 three\n");
        });
        assertThat(space.read(Query.of(StatusEntry.class).where("job").is(job), Duration.ZERO))
                .hasValueSatisfying(status -> {
                    assertThat(status.over).isTrue();
                    assertThat(status.returned).isEqualTo(2);
                    assertThat(status.client)
                            .contains(" " + ProcessHandle.current().pid());
                });
    }

    @Test
    void log_ofAJobThatPrintsMuch_hasTheLastMebibyte() throws Exception {
        String much = ("x".repeat(99) + "\n").repeat(5_000);
        UUID job;
        try (GridExecutor pool = grid.executor("much", KEPT)) {
            job = pool.jobId();
            GridFuture<?> future = pool.submit(Talking.lines(1));
            run(job, 0, much, much, much, much, "the end\n");
            future.get();
        }
        List<LogEntry> log = log(job);
        assertThat(log.stream().mapToInt(entry -> entry.text.length()).sum()).isBetween(1_000_000, 1 << 20);
        assertThat(log.get(log.size() - 1).text).endsWith("the end\n");
        assertThat(log.get(0).first).isGreaterThan(5_000);
    }

    @Test
    void log_ofASilentJob_isNone() throws Exception {
        try (GridExecutor pool = grid.executor("silent", KEPT)) {
            GridFuture<?> future = pool.submit(Talking.lines(1));
            run(pool.jobId(), 0);
            future.get();
            pool.close();
            assertThat(log(pool.jobId())).isEmpty();
        }
    }

    @Test
    void cancelJob_byAnybody_endsItsFuturesAndTakesNoMoreTasks() throws Exception {
        try (GridExecutor pool = grid.executor("long", KEPT)) {
            List<GridFuture<?>> futures = List.of(pool.submit(Talking.lines(1)), pool.submit(Talking.lines(1)));
            var ofJob = Query.of(StatusEntry.class).where("job").is(pool.jobId());
            assertThat(space.read(ofJob.where("submitted").is(2), PATIENCE)).isPresent();
            space.write(ControlEntry.cancelJob(pool.jobId()), PATIENCE);
            for (GridFuture<?> future : futures) {
                assertThatThrownBy(() -> future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                        .isInstanceOf(CancellationException.class);
            }
            assertThatThrownBy(() -> pool.submit(Talking.lines(1)))
                    .isInstanceOf(RejectedExecutionException.class)
                    .hasMessage("job long does not accept new tasks: it was cancelled; submit them to a new executor");
            assertThat(pool.awaitTermination(PATIENCE.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
            await().atMost(PATIENCE)
                    .until(() -> space.read(ofJob.where("over").is(true), Duration.ZERO)
                            .filter(status -> status.cancelled == 2)
                            .isPresent());
        }
    }
}
