package org.gridspace.admin.timeline;

import static org.gridspace.common.QuantityFormat.count;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.timeline.TimingSummary.Machine;
import org.gridspace.job.JobDetails;

/** Finds a machine, or else a single worker, on which all of a job's failures have occurred. Stateless. */
final class FailingMachineRule {
    private static final int MIN_FAILURES = 2;

    /** The probability that chance singles out some machine, above which none is blamed. */
    private static final double MAX_CHANCE = 0.05;

    private static final int MAX_FACTORS = 10_000;

    private FailingMachineRule() {}

    static Optional<Finding> apply(JobTimeline timeline, JobDetails details) {
        List<WorkerTimeline> failing =
                timeline.workers().stream().filter(worker -> worker.failed > 0).toList();
        boolean isOneTask = !failing.isEmpty()
                && failing.stream()
                        .allMatch(worker -> !worker.hasSeveralFailedTasks
                                && worker.firstFailedTask == failing.get(0).firstFailedTask);
        Map<String, Long> counted = new HashMap<>();
        details.failures()
                .forEach(cause ->
                        cause.machines().forEach(tally -> counted.merge(tally.machine(), tally.count(), Long::sum)));
        Set<String> affected = new HashSet<>(counted.keySet());
        failing.forEach(worker -> affected.add(worker.machine()));
        if (isOneTask || affected.size() != 1) { // the retries of one task say nothing about a machine
            return Optional.empty();
        }
        // Only the master knows of failed elements of a map call, whereas it may know of other failures later.
        Map<String, Machine> machines = TimingSummary.machines(timeline);
        counted.forEach((name, failed) -> machines.merge(
                name,
                new Machine(name, failed, failed, 0),
                (timed, master) ->
                        new Machine(name, Math.max(1, timed.attempts()), Math.max(timed.failed(), failed), 0)));
        List<Machine> workers = timeline.workers().stream()
                .map(worker -> new Machine(
                        worker.shortId() + " on " + worker.machine(),
                        worker.returned + worker.failed,
                        worker.failed,
                        0))
                .toList();
        return blame(machines.values(), "machine", details).or(() -> blame(workers, "worker", details));
    }

    private static Optional<Finding> blame(Collection<Machine> all, String noun, JobDetails details) {
        List<Machine> failing =
                all.stream().filter(machine -> machine.failed() > 0).toList();
        if (failing.size() != 1) {
            return Optional.empty();
        }
        Machine culprit = failing.get(0);
        List<Machine> others = all.stream()
                .filter(machine -> machine.failed() == 0 && machine.attempts() > 0)
                .toList();
        long elsewhere = others.stream().mapToLong(Machine::attempts).sum();
        if (culprit.failed() < MIN_FAILURES || (others.size() + 1) * chance(culprit, elsewhere) > MAX_CHANCE) {
            return Optional.empty();
        }
        String cause = details.failures().stream()
                .max(Comparator.comparingLong(JobDetails.FailureCause::count))
                .map(failure -> " The most frequent cause is " + failure.className() + ".")
                .orElse("");
        return Optional.of(Advice.of(
                Advice.FAILING_MACHINE,
                "Tasks fail only on one " + noun + ", " + culprit.machine() + ".",
                "It has had " + count(culprit.failed()) + " failures, whereas "
                        + count(others.size(), "other " + noun + " has", "other " + noun + "s have") + " run "
                        + count(elsewhere, "task", "tasks") + " without any." + cause,
                "Compare the files, memory, policy and Java version of " + culprit.machine()
                        + " with the others, or stop the worker there. The job option retries(n) runs failed tasks"
                        + " again."));
    }

    /** Returns the probability that failures which depend only on the tasks would all occur on this machine. */
    private static double chance(Machine machine, long elsewhere) {
        double chance = 1;
        for (int i = 0; i < Math.min(MAX_FACTORS, Math.min(machine.failed(), machine.attempts())); i++) {
            chance *= (double) (machine.attempts() - i) / (machine.attempts() + elsewhere - i);
        }
        return chance;
    }
}
