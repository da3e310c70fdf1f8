package org.gridspace.worker.timing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.gridspace.job.TaskTiming;
import org.gridspace.job.TaskTiming.Outcome;
import org.gridspace.job.TimingReport;
import org.junit.jupiter.api.Test;

class TimingSeriesTest {
    private final TimingSeries series = new TimingSeries(new UUID(1, 2), "worker", 4, 0);

    private static TaskTiming timing(int task, Outcome outcome, long micros) {
        return new TaskTiming(
                task % 4,
                task,
                1,
                0,
                false,
                false,
                false,
                outcome,
                0,
                task,
                task + micros,
                new TaskTiming.Phases(0, 0, 0, 0, micros, 0, 0),
                new TaskTiming.Usage(micros, TaskTiming.UNKNOWN, TaskTiming.UNKNOWN, 100, 10),
                List.of());
    }

    private TimingReport pack(List<TaskTiming> finished) {
        return TimingReport.of(series.pack(finished, List.of(), 1_000, false)).orElseThrow();
    }

    private TimingReport pack(int count) {
        return pack(Collections.nCopies(count, timing(0, Outcome.RETURNED, 100)));
    }

    @Test
    void manyAttempts_areSummarizedExceptForFailuresAndTheSlowest() {
        var buffer = new TimingBuffer();
        for (int i = 0; i < 50_000; i++) {
            buffer.add(timing(i, i == 30_000 ? Outcome.THREW : Outcome.RETURNED, i == 40_000 ? 9_000 : 100));
        }

        List<TaskTiming> timings = pack(buffer.toList()).finished();

        assertThat(timings.stream().mapToInt(TaskTiming::tasks).sum()).isEqualTo(50_000);
        assertThat(timings)
                .filteredOn(timing -> !timing.isSummary())
                .map(TaskTiming::task)
                .contains(30_000, 40_000);
        assertThat(timings).filteredOn(TaskTiming::isSummary).hasSize(4).allSatisfy(summary -> {
            assertThat(summary.histogram().get(TaskTiming.bucketOf(100))).isEqualTo(summary.tasks());
            assertThat(summary.microsPerTask()).isEqualTo(100);
        });
    }

    @Test
    void report_repeatsThePreviousOneUntilItIsFull() {
        pack(1);
        assertThat(series.onWritten()).isTrue();
        assertThat(pack(TimingSeries.FULL - 1).finished()).hasSize(TimingSeries.FULL);
        assertThat(series.onWritten()).isFalse();

        TimingReport next = pack(2);

        assertThat(next.first()).isEqualTo(TimingSeries.FULL);
        assertThat(next.sequence()).isEqualTo(2);
        assertThat(next.finished()).hasSize(2);
    }

    @Test
    void refusedReport_leavesAGapAndIsCounted() {
        pack(1);
        series.onWritten();
        pack(3);
        assertThat(series.onRefused()).isFalse();

        TimingReport next = pack(1);

        assertThat(next.first()).isEqualTo(4);
        assertThat(next.dropped()).isEqualTo(3);
    }

    @Test
    void report_thatDoesNotFit_isCutAndSaysSo() {
        TimingReport cut = pack(5_000);
        assertThat(cut.finished().size() + cut.dropped()).isEqualTo(5_000);
        assertThat(series.onWritten()).isFalse();
        assertThat(pack(1).first()).isEqualTo(5_000);
    }
}
