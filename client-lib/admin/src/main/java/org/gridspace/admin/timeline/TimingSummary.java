package org.gridspace.admin.timeline;

import static org.gridspace.admin.timeline.Bar.rounded;
import static org.gridspace.common.QuantityFormat.count;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.admin.finding.Finding;
import org.gridspace.job.TaskTiming;

/**
 * The statistics of a job's attempts, as its workers report them. Unknown figures are -1. Immutable.
 *
 * @param attempts the number of finished attempts, in which a batch counts with all its tasks
 * @param running the number of tasks in running attempts
 * @param peakMemoryBytes the most resident memory that one sandbox process has used
 * @param durations the run times of the tasks that have returned
 * @param names the labels of slow and failed tasks, such as "element 39 (broken.jpg)", by task number
 * @param reused the number of results that have come from the cache
 * @param notes sentences that say what is summarized or missing
 */
public record TimingSummary(
        long attempts,
        long running,
        Phases phases,
        double cpuMillis,
        long peakMemoryBytes,
        DurationHistogram.Distribution durations,
        List<AttemptSummary> slowest,
        Map<Integer, String> names,
        long reused,
        List<Machine> machines,
        ResidentList residents,
        List<Finding> advice,
        List<String> notes) {
    private static final int MAX_SLOWEST = 10;
    private static final int MAX_MACHINES = 100;

    /** The total time of each phase. Waiting is the time from a worker's lease of a task until a slot begins it. */
    record Phases(double waitMillis, double startMillis, double fetchMillis, double runMillis, double uploadMillis) {}

    /** The attempts that have returned or failed on the workers of one machine. */
    record Machine(String machine, long attempts, long failed, double runMillis) {
        Machine plus(Machine other) {
            return new Machine(machine, attempts + other.attempts, failed + other.failed, runMillis + other.runMillis);
        }
    }

    static TimingSummary of(JobFacts job, JobTimeline timeline) {
        TimingTotals totals = timeline.totals;
        Map<String, Machine> machines = machines(timeline);
        List<String> notes = timeline.gaps(job);
        if (totals.attempts > 0) {
            notes.add("The workers report these figures and their machine names; the console cannot verify them.");
        }
        if (totals.summarized > 0) {
            notes.add("The run times of " + count(totals.summarized, "short task", "short tasks")
                    + " come from summaries, and are accurate to a factor of two.");
        }
        if (totals.attemptsWithCpu < totals.attempts) {
            notes.add("Processor time and memory were measured for " + count(totals.attemptsWithCpu) + " of "
                    + count(totals.attempts, "attempt", "attempts") + ".");
        }
        if (machines.size() > MAX_MACHINES) {
            notes.add(MAX_MACHINES + " of " + count(machines.size()) + " machines are listed.");
        }
        return new TimingSummary(
                totals.attempts,
                timeline.workers().stream()
                        .filter(worker -> !worker.isLost)
                        .flatMap(worker -> worker.running.values().stream())
                        .mapToLong(TaskTiming::tasks)
                        .sum(),
                new Phases(
                        rounded(totals.waitMillis),
                        rounded(totals.startMillis),
                        rounded(totals.fetchMillis),
                        rounded(totals.runMillis),
                        rounded(totals.uploadMillis)),
                totals.attemptsWithCpu == 0 ? -1 : rounded(totals.cpuMillis),
                totals.peakBytes,
                totals.durations.distribution(),
                timeline.slowest().stream().limit(MAX_SLOWEST).toList(),
                timeline.names().tasks(),
                timeline.names().reused(),
                machines.values().stream().limit(MAX_MACHINES).toList(),
                ResidentList.of(job, timeline),
                AdviceRules.apply(job, timeline),
                notes);
    }

    /** Returns the sums of each machine, by name. */
    static Map<String, Machine> machines(JobTimeline timeline) {
        Map<String, Machine> machines = new LinkedHashMap<>();
        for (WorkerTimeline worker : timeline.workers()) {
            var sums = new Machine(
                    worker.machine(), worker.returned + worker.failed, worker.failed, rounded(worker.runMillis));
            machines.merge(worker.machine(), sums, Machine::plus);
        }
        return machines;
    }
}
