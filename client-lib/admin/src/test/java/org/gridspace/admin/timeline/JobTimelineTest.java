package org.gridspace.admin.timeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;
import static org.gridspace.admin.timeline.SimulatedJob.ORIGIN;
import static org.gridspace.admin.timeline.SimulatedJob.job;
import static org.gridspace.job.TaskTiming.Outcome.RETURNED;
import static org.gridspace.job.TaskTiming.Outcome.RUNNING;
import static org.gridspace.job.TaskTiming.Outcome.THREW;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.gridspace.job.TaskTiming;
import org.gridspace.job.TimingReport;
import org.junit.jupiter.api.Test;

/** Tests the store of a job's timings, and the stream and statistics that are derived from it. */
class JobTimelineTest {
    private static final TaskStream.View WHOLE = new TaskStream.View(0, null, 1_000, 0);

    private static List<Bar> bars(TaskStream stream) {
        return stream.workers().stream()
                .flatMap(worker -> worker.lanes().stream())
                .flatMap(lane -> lane.bars().stream())
                .toList();
    }

    private static long tasks(TaskStream stream) {
        return bars(stream).stream().mapToLong(Bar::count).sum();
    }

    private static TaskTiming timing(int slot, int task, long startMicros, long micros) {
        return new TaskTiming(
                slot,
                task,
                1,
                0,
                false,
                false,
                false,
                RETURNED,
                0,
                ORIGIN * 1_000 + startMicros,
                ORIGIN * 1_000 + startMicros + micros,
                new TaskTiming.Phases(0, 0, 0, 0, micros, 0, 0),
                new TaskTiming.Usage(-1, -1, -1, 0, 0),
                List.of());
    }

    private static TimingReport report(
            String worker, int sequence, long first, long millis, List<TaskTiming> finished) {
        return new TimingReport(
                new UUID(0, 0), worker, "elm", 4, 0, sequence, ORIGIN + millis, false, 0, first, finished, List.of());
    }

    @Test
    void add_reportsThatRepeatTimings_countsEachOnce() {
        JobTimeline timeline = job().timeline();
        TimingReport first = report("a", 0, 0, 10, List.of(timing(0, 0, 0, 5)));
        TimingReport second = report("a", 1, 0, 20, List.of(timing(0, 0, 0, 5), timing(0, 1, 5, 5)));

        List.of(first, first, second, first, second).forEach(timeline::add);

        assertThat(timeline.totals.attempts).isEqualTo(2);
        assertThat(timeline.gaps(job().facts())).isEmpty();
    }

    @Test
    void gaps_oldReportsRemoved_saysHowMuchIsCovered() {
        SimulatedJob job = job().on("elm").run(1_000, 10);
        var timeline = new JobTimeline(1_000);
        timeline.add(job.details());

        job.reports().stream().skip(2).forEach(timeline::add);

        assertThat(timeline.gaps(job.facts()).toString()).contains("600 of the 1,000", "missing");
    }

    @Test
    void add_twoMillionTasks_keepsExactTotalsInBoundedMemory() {
        JobTimeline timeline = job().timeline();
        for (int sequence = 0; sequence < 10_000; sequence++) {
            List<TaskTiming> timings = new ArrayList<>();
            for (int task = sequence * 200; timings.size() < 200; task++) {
                timings.add(timing(task % 4, task, task / 4 * 20_000L, task == 77 ? 9_000_000 : 20_000));
            }
            timeline.add(report("a", sequence, sequence * 200L, (sequence + 10) * 1_000L, timings));
            assertThat(timeline.bytes()).isLessThan(13_000_000);
        }

        TaskStream stream = TaskStream.of(job().facts(), timeline, WHOLE);

        assertThat(tasks(stream)).isEqualTo(2_000_000);
        assertThat(stream.notes().toString()).contains("To limit memory");
        assertThat(timeline.totals.durations.quantile(0.5)).isEqualTo(20);
        assertThat(timeline.slowest().get(0).task()).isEqualTo(77);
    }

    @Test
    void stream_hundredThousandTasks_mergesUntilZoomedIn() {
        SimulatedJob job = job().on("elm")
                .run(50_000, 10)
                .on("elm")
                .as(THREW)
                .run(1, 10)
                .on("oak")
                .run(49_999, 10);
        JobTimeline timeline = job.timeline();

        TaskStream whole = TaskStream.of(job.facts(), timeline, WHOLE);
        TaskStream zoomed = TaskStream.of(job.facts(), timeline, new TaskStream.View(1_005, 1_995.0, 1_000, 0));

        assertThat(bars(whole))
                .hasSizeLessThan(2_010)
                .filteredOn(bar -> bar.outcome() == Bar.Outcome.FAILED)
                .hasSize(1);
        assertThat(tasks(whole)).isEqualTo(100_000);
        assertThat(whole.notes().toString()).contains("merged");
        assertThat(bars(zoomed)).hasSize(200).allMatch(bar -> bar.count() == 1);
        assertThat(zoomed.notes()).isEmpty();
    }

    @Test
    void stream_thousandWorkers_isBoundedAndPaged() {
        SimulatedJob job = job();
        for (int i = 0; i < 1_000; i++) {
            job.on("m" + i).run(140, 100);
        }
        JobTimeline timeline = job.timeline();

        TaskStream first = TaskStream.of(job.facts(), timeline, WHOLE);
        TaskStream last = TaskStream.of(job.facts(), timeline, new TaskStream.View(0, null, 1_000, 990));

        assertThat(first.notes().toString()).contains("256 of 1,000 workers");
        assertThat(bars(first)).hasSizeLessThanOrEqualTo(TaskStream.MAX_BARS);
        assertThat(last.workers())
                .hasSize(10)
                .first()
                .extracting(TaskStream.Worker::machine)
                .isEqualTo("m990");
    }

    @Test
    void stream_runningAttempt_extendsToThePresent() {
        SimulatedJob job = job().on("elm").as(RUNNING).run(1, 500).open(0);
        JobTimeline timeline = job.timeline();

        timeline.advanceTo(ORIGIN + 4_000);

        assertThat(TaskStream.of(job.facts(), timeline, WHOLE).end()).isEqualTo(4_000);
    }

    @Test
    void view_invalidPeriodOrWidth_isRejected() {
        assertThatIllegalArgumentException().isThrownBy(() -> new TaskStream.View(Double.NaN, null, 1, 0));
        assertThatIllegalArgumentException().isThrownBy(() -> new TaskStream.View(5, 5.0, 1, 0));
        assertThatIllegalArgumentException().isThrownBy(() -> new TaskStream.View(0, null, 0, 0));
    }

    @Test
    void add_absurdClaims_stayWithinTheJobAndTheBounds() {
        var random = new Random(1);
        JobTimeline timeline = job().timeline();
        for (int i = 0; i < 3_000; i++) {
            List<TaskTiming> timings = new ArrayList<>();
            while (timings.size() < (i < 100 ? 400 : 20)) {
                long start = random.nextBoolean() ? random.nextLong(-1L << 46, 1L << 46) : random.nextInt(1_000_000);
                timings.add(timing(random.nextInt(8_192), 0, start, random.nextLong(1L << 46)));
            }
            timeline.add(report("w" + i, 0, random.nextLong(1L << 46), 1_000, timings));
        }

        TaskStream stream = TaskStream.of(job().facts(), timeline, WHOLE);

        assertThat(timeline.bytes()).isLessThan(21_000_000);
        assertThat(stream.end()).isLessThanOrEqualTo(6_000);
        assertThat(stream.notes().toString()).contains("2,000 workers", "slots");
        assertThat(TimingSummary.of(job().facts(), timeline).durations().maxMillis())
                .isLessThanOrEqualTo(6_000);
    }

    @Test
    void summary_mixedTasks_hasPhasesAndDistribution() {
        SimulatedJob job =
                job().on("elm").cold().fetching(40).run(1, 900).on("oak").run(99, 10);

        TimingSummary summary = TimingSummary.of(job.facts(), job.timeline());

        assertThat(summary.phases()).isEqualTo(new TimingSummary.Phases(0, 1_500, 40, 1_890, 0));
        assertThat(summary.durations().medianMillis()).isCloseTo(10, within(0.01));
        assertThat(summary.durations().buckets()).hasSizeLessThanOrEqualTo(40);
        assertThat(summary.durations().buckets().stream()
                        .mapToLong(DurationHistogram.Bucket::count)
                        .sum())
                .isEqualTo(100);
        assertThat(summary.slowest().get(0).machine()).isEqualTo("elm");
        assertThat(summary.cpuMillis()).isEqualTo(-1);
    }

    @Test
    void cache_fiveThousandJobs_keepsOnlyTheLatest() {
        var cache = new TimelineCache(1_000, 1_000_000);
        SimulatedJob job = job().on("elm").run(100, 10);
        for (int i = 0; i < 5_000; i++) {
            cache.with(new TimelineCache.Key(job.id, new UUID(0, i)), reader -> {
                reader.timeline().add(job.details());
                job.reports().forEach(reader.timeline()::add);
                return reader;
            });
        }

        long attempts =
                cache.with(new TimelineCache.Key(job.id, new UUID(0, 4_999)), its -> its.timeline().totals.attempts);

        assertThat(cache.bytes()).isBetween(900_000L, 1_000_000L);
        assertThat(attempts).isEqualTo(100);
    }
}
