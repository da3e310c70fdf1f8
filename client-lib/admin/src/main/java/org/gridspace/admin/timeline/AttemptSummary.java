package org.gridspace.admin.timeline;

import com.fasterxml.jackson.annotation.JsonIgnore;
import org.gridspace.job.TaskTiming;

/**
 * One attempt of a single task, as the list of the slowest tasks shows it. Unknown figures are -1. Immutable.
 *
 * @param start the milliseconds since the start of the job
 * @param runMillis the run time without process start and transfers; if the task is running, as last reported
 * @param isCold whether the attempt was the first in its sandbox process
 */
record AttemptSummary(
        int task,
        String worker,
        String machine,
        int slot,
        double start,
        double runMillis,
        double cpuMillis,
        long peakMemoryBytes,
        Bar.Outcome outcome,
        @JsonIgnore boolean isCold) {
    static AttemptSummary of(WorkerTimeline worker, TaskTiming timing, Bar bar) {
        long cpuMicros = timing.usage().cpuMicros();
        return new AttemptSummary(
                timing.task(),
                worker.shortId(),
                worker.machine(),
                timing.slot(),
                Bar.rounded(bar.start()),
                Bar.rounded(bar.runMillis()),
                cpuMicros < 0 ? -1 : cpuMicros / 1e3,
                timing.usage().peakBytes(),
                bar.outcome(),
                timing.isCold());
    }

    AttemptSummary asFailed() {
        return new AttemptSummary(
                task, worker, machine, slot, start, runMillis, cpuMillis, peakMemoryBytes, Bar.Outcome.FAILED, isCold);
    }
}
