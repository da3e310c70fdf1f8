package org.gridspace.admin.timeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gridspace.job.TaskTiming;

/**
 * The sums over a job's finished attempts, which stay exact when bars are merged. Times are milliseconds. The size does
 * not depend on the number of attempts. Guarded by its {@link JobTimeline}.
 */
final class TimingTotals {
    /** The number of slowest attempts that are kept. */
    static final int MAX_SLOWEST = 32;

    /** The number of continued tasks that are kept. */
    static final int MAX_CONTINUED = 100;

    static final Comparator<AttemptSummary> SLOWEST_FIRST =
            Comparator.comparingDouble(AttemptSummary::runMillis).reversed();

    /** The size of a task or result from which on the time for handing it over counts as a transfer. */
    private static final int LARGE_BYTES = 64 << 10;

    /** Limits how much of a slot's idle time counts as the download of its next task: 50 MB per second. */
    private static final double SLOW_BYTES_PER_MILLI = 50_000;

    final DurationHistogram durations = new DurationHistogram();
    final List<AttemptSummary> slowest = new ArrayList<>();

    /** The first tasks that have continued after a time limit. */
    final Set<Integer> continuedTasks = new HashSet<>();

    long attempts;
    long returned; // without subtasks, so that it is comparable with the master's count
    long summarized;
    boolean hasSubtasks;

    double waitMillis;
    double startMillis;
    double fetchMillis;
    double runMillis;
    double uploadMillis;
    double cpuMillis;
    long attemptsWithCpu;
    long peakBytes = -1;

    // The remaining fields cover only attempts that have returned.
    long coldAttempts;
    double fastestColdMillis = Double.POSITIVE_INFINITY;
    double coldComputeMillis;
    double coldInputMillis;
    double computeMillis;
    double inputMillis;
    double outputMillis;
    double largeBytes;

    /**
     * Adds a finished attempt.
     *
     * @param idleMillis how long the slot was idle before the attempt although the task had been sent
     */
    void add(WorkerTimeline worker, TaskTiming timing, Bar bar, double idleMillis) {
        attempts += timing.tasks();
        summarized += timing.isSummary() ? timing.tasks() : 0;
        hasSubtasks |= timing.isSubtask();
        if (timing.outcome() == TaskTiming.Outcome.CONTINUED && continuedTasks.size() < MAX_CONTINUED) {
            continuedTasks.add(timing.task());
        }
        waitMillis += timing.phases().waitMicros() / 1e3;
        startMillis += bar.startMillis();
        fetchMillis += bar.fetchMillis();
        runMillis += bar.runMillis();
        uploadMillis += bar.uploadMillis();
        peakBytes = Math.max(peakBytes, timing.usage().peakBytes());
        if (timing.usage().cpuMicros() >= 0) {
            cpuMillis += timing.usage().cpuMicros() / 1e3;
            attemptsWithCpu += timing.tasks();
        }
        boolean isSlow = slowest.size() < MAX_SLOWEST
                || bar.runMillis() > slowest.get(MAX_SLOWEST - 1).runMillis();
        if (timing.tasks() == 1 && isSlow) {
            slowest.add(AttemptSummary.of(worker, timing, bar));
            slowest.sort(SLOWEST_FIRST);
            slowest.subList(Math.min(MAX_SLOWEST, slowest.size()), slowest.size())
                    .clear();
        }
        if (bar.outcome() == Bar.Outcome.RETURNED) {
            addReturned(timing, bar, idleMillis);
        }
    }

    private void addReturned(TaskTiming timing, Bar bar, double idleMillis) {
        long taskMicros = timing.usage().taskMicros();
        double compute = taskMicros < 0 ? bar.runMillis() : Math.min(bar.runMillis(), taskMicros / 1e3);
        double input = Math.min(bar.fetchMillis(), timing.phases().inputMicros() / 1e3);
        returned += timing.isSubtask() ? 0 : timing.tasks();
        if (timing.histogram().isEmpty()) {
            durations.add(compute / timing.tasks(), timing.tasks());
        } else {
            durations.add(timing.histogram(), compute / timing.tasks());
        }
        if (timing.isCold() && !timing.isSummary()) {
            coldAttempts++;
            fastestColdMillis = Math.min(fastestColdMillis, bar.runMillis());
            coldComputeMillis += compute;
            coldInputMillis += input;
        } else {
            computeMillis += compute;
            inputMillis += input;
            addTransfers(timing, bar, bar.runMillis() - compute, idleMillis);
        }
    }

    /**
     * Counts the time around the run of a task that is large or has a large result. For other tasks, that time is
     * latency, which less data would not reduce.
     */
    private void addTransfers(TaskTiming timing, Bar bar, double handOverMillis, double idleMillis) {
        long in = timing.usage().taskBytes();
        long out = timing.usage().resultBytes();
        if (Math.max(in, out) / timing.tasks() < LARGE_BYTES) {
            return;
        }
        largeBytes += in + out;
        if (in >= out) {
            inputMillis += handOverMillis + Math.min(idleMillis, in / SLOW_BYTES_PER_MILLI);
        } else {
            double commitMillis = Math.min(timing.phases().commitMicros() / 1e3, out / SLOW_BYTES_PER_MILLI);
            outputMillis += handOverMillis + bar.uploadMillis() + commitMillis;
        }
    }
}
