package org.gridspace.worker.system.inspection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.gridspace.worker.TestGrid.PATIENCE;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.client.Query;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.grid.TaskOutput;
import org.gridspace.grid.naming.JobNames;
import org.gridspace.job.JobDetails;
import org.gridspace.job.JobDetailsEntry;
import org.gridspace.job.StatusEntry;
import org.gridspace.job.TaskTiming;
import org.gridspace.job.TaskTiming.Outcome;
import org.gridspace.job.TimingEntry;
import org.gridspace.job.TimingReport;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridFunction;
import org.gridspace.task.sync.GridCyclicBarrier;
import org.gridspace.worker.TestGrid;
import org.gridspace.worker.result.FaultReporter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests the timings and details that a real worker and a master leave in the space. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TaskTimingIT {
    private TestGrid testGrid;
    private Grid grid;

    /** The code that runs in the sandbox. */
    static final class Work {
        private Work() {}

        static int failEveryThousandth(int number) {
            if (number % 1_000 == 999) {
                throw new IllegalStateException("number " + number);
            }
            return number;
        }

        static GridCallable<Integer> task(int number) {
            return () -> failEveryThousandth(number);
        }

        static GridFunction<Integer, Integer> function() {
            return Work::failEveryThousandth;
        }

        static GridCallable<byte[]> copying(byte[] large) {
            return large::clone;
        }

        @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the task under test prints and never ends
        static GridFunction<String, String> hangingAtC() {
            return name -> {
                while (name.equals("c")) { // a process that prints is never pinged
                    System.out.println("waiting");
                    Thread.sleep(200);
                }
                return name;
            };
        }

        static GridCallable<Integer> meeting(GridCyclicBarrier barrier) {
            return () -> barrier.await();
        }

        static GridCallable<Integer> endless() {
            return () -> {
                new CountDownLatch(1).await();
                return 0;
            };
        }
    }

    @BeforeAll
    void start() throws Exception {
        testGrid = TestGrid.start();
        grid = testGrid.connect();
    }

    @BeforeEach
    void ensureWorker() throws Exception {
        testGrid.startWorkers(testGrid.workers().stream().anyMatch(Process::isAlive) ? 0 : 1);
    }

    @AfterAll
    void stop() throws Exception {
        grid.close();
        testGrid.close();
    }

    private <T> List<T> contents(T template) {
        try (var all = grid.typedSpace().contents(Query.like(template))) {
            return all.toList();
        }
    }

    private List<TimingReport> reports(UUID job) {
        return contents(TimingEntry.template(job)).stream()
                .map(entry -> TimingReport.of(entry).orElseThrow())
                .sorted(Comparator.comparingLong(TimingReport::writtenMillis))
                .toList();
    }

    private List<TaskTiming> finished(UUID job) {
        Map<String, TaskTiming> byNumber = new HashMap<>();
        for (TimingReport report : reports(job)) {
            long number = report.first();
            for (TaskTiming timing : report.finished()) {
                byNumber.put(report.worker() + " " + report.series() + " " + number++, timing);
            }
        }
        return List.copyOf(byNumber.values());
    }

    private int tasks(UUID job, Outcome outcome) {
        return finished(job).stream()
                .filter(timing -> timing.outcome() == outcome)
                .mapToInt(TaskTiming::tasks)
                .sum();
    }

    /** Keeps the job open until it has details, however quickly its tasks have finished. */
    @Test
    void element_hangsInASandbox_isNamedWhileItHangs() {
        try (GridExecutor pool = grid.executor(
                        "hanging", JobOptions.builder().output(TaskOutput.KEPT).build());
                Stream<String> results =
                        pool.map(List.of("1", "2", "3", "a", "b", "c"), Work.hangingAtC()).batch(3).stream()) {
            assertThat(results.iterator().next()).isEqualTo("1");

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(contents(JobDetailsEntry.template(pool.jobId())).stream()
                                    .flatMap(entry -> JobNames.of(entry).stream())
                                    .map(names -> names.ofTask(1)))
                            .contains("batch with element 5 (c)"));
        }
    }

    private JobDetails closeAndReadDetails(GridExecutor pool) {
        await().atMost(PATIENCE).until(() -> !reports(pool.jobId()).isEmpty());
        pool.close();
        return await().atMost(PATIENCE)
                .until(
                        () -> contents(JobDetailsEntry.template(pool.jobId())).stream()
                                .filter(entry -> JobNames.of(entry).isEmpty())
                                .map(entry -> JobDetails.of(entry).orElseThrow())
                                .toList(),
                        all -> all.size() == 1 && all.get(0).isFinal())
                .get(0);
    }

    private StatusEntry finalStatus(UUID job) {
        StatusEntry ended = StatusEntry.ended();
        ended.job = job;
        return await().atMost(PATIENCE)
                .until(() -> contents(ended), all -> !all.isEmpty())
                .get(0);
    }

    @Test
    void batchesWithRetries_accountForEveryAttempt() {
        GridExecutor pool =
                grid.executor("batches", JobOptions.builder().retries(1).build());
        UUID job = pool.jobId();
        IntStream.range(0, 3_000).forEach(number -> pool.submit(Work.task(number)));
        JobDetails details = closeAndReadDetails(pool);

        await().atMost(PATIENCE).untilAsserted(() -> {
            assertThat(tasks(job, Outcome.RETURNED)).isEqualTo(2_997);
            assertThat(tasks(job, Outcome.THREW)).isEqualTo(6);
        });
        StatusEntry status = finalStatus(job);
        assertThat(List.of(status.submitted, status.returned, status.failed)).containsExactly(3_000, 2_997, 3);
        assertThat(finished(job)).anyMatch(timing -> timing.tasks() > 1 && !timing.isSummary());
        assertThat(details.submissions().afterWait()).isZero();
        assertThat(details.failures()).singleElement().satisfies(cause -> {
            assertThat(cause.count()).isEqualTo(6);
            assertThat(cause.className()).isEqualTo(IllegalStateException.class.getName());
            assertThat(cause.stackTrace()).contains("failEveryThousandth");
            assertThat(cause.machines()).containsExactly(new JobDetails.MachineCount(FaultReporter.MACHINE, 6));
        });
    }

    @Test
    void getInTheSubmitLoop_showsInTheDetails() throws Exception {
        GridExecutor pool = grid.executor("loop");
        for (int i = 0; i < 20; i++) {
            pool.submit(Work.task(i)).get();
        }

        JobDetails.Submissions submissions = closeAndReadDetails(pool).submissions();

        assertThat(submissions.whenIdle()).isEqualTo(20);
        assertThat(submissions.peakUnfinished()).isEqualTo(1);
        assertThat(submissions.afterWait()).isBetween(1, 19);
    }

    @Test
    void map_reportsTheFailuresOfItsElements() {
        GridExecutor pool = grid.executor("map");
        assertThat(pool.map(IntStream.range(0, 3_000).boxed(), Work.function())
                        .batch(500)
                        .outcomes())
                .hasSize(3_000);

        JobDetails details = closeAndReadDetails(pool);

        assertThat(details.submissions().ofMap()).isEqualTo(finalStatus(pool.jobId()).returned);
        assertThat(details.failures()).singleElement().satisfies(cause -> {
            assertThat(cause.count()).isEqualTo(3);
            assertThat(cause.stackTrace()).contains("failEveryThousandth");
        });
    }

    @Test
    void largeValues_countAsFetchingAndUploading() throws Exception {
        GridExecutor pool = grid.executor("large");
        pool.submit(Work.copying(new byte[9 << 20])).get();
        JobDetails details = closeAndReadDetails(pool);

        TaskTiming timing = await().atMost(PATIENCE)
                .until(() -> finished(pool.jobId()), all -> !all.isEmpty())
                .get(0);

        TaskTiming.Phases phases = timing.phases();
        assertThat(List.of(phases.processMicros(), phases.inputMicros(), phases.runMicros(), phases.uploadMicros()))
                .allMatch(micros -> micros > 0);
        assertThat(timing.isCold()).isTrue();
        assertThat(timing.usage().peakBytes()).isGreaterThan(9 << 20);
        assertThat(timing.usage().cpuMicros()).isNotNegative();
        assertThat(timing.usage().resultBytes()).isGreaterThan(9 << 20);
        assertThat(details.resultBytes()).isGreaterThan(9 << 20);
    }

    @Test
    void taskAloneAtABarrier_isReportedAsStalled() {
        GridExecutor pool = grid.executor("alone");
        try {
            pool.submit(Work.meeting(grid.cyclicBarrier("alone", 2)));

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(reports(pool.jobId()))
                            .flatMap(TimingReport::running)
                            .anyMatch(TaskTiming::isStalled));
        } finally {
            pool.shutdownNow();
        }
    }

    private void awaitRunningOn(int workers, UUID job) {
        await().atMost(PATIENCE)
                .until(() -> reports(job).stream()
                                .filter(report -> !report.running().isEmpty())
                                .map(TimingReport::worker)
                                .distinct()
                                .count()
                        == workers);
    }

    @Test
    void killedWorker_leavesARunningAttempt_andAStoppedOneGivesItBack() throws Exception {
        GridExecutor pool = grid.executor("endless");
        try {
            pool.submit(Work.endless());
            awaitRunningOn(1, pool.jobId());
            for (Process worker : testGrid.workers()) {
                testGrid.kill(worker);
            }
            testGrid.startWorkers(1);
            awaitRunningOn(2, pool.jobId());
            Process second = testGrid.workers().get(0);
            second.getOutputStream().close();
            second.waitFor();

            List<TimingReport> reports = reports(pool.jobId());

            assertThat(reports.get(0).isStopping()).isFalse();
            assertThat(reports.get(0).running()).map(TaskTiming::task).containsExactly(0);
            TimingReport last = reports.get(reports.size() - 1);
            assertThat(last.isStopping()).isTrue();
            assertThat(last.running()).isEmpty();
            assertThat(last.finished()).map(TaskTiming::outcome).contains(Outcome.GIVEN_BACK);
        } finally {
            pool.shutdownNow();
        }
    }
}
