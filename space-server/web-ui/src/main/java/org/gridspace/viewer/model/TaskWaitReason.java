package org.gridspace.viewer.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.Owner;
import org.gridspace.job.SandboxDemand;
import org.gridspace.job.TaskQueues;
import org.gridspace.viewer.diagnosis.QuantityFormat;
import org.gridspace.viewer.diagnosis.WaitDiagnosis;
import org.jspecify.annotations.Nullable;

/**
 * Explains why queued tasks are not running, based on the available workers. Immutable.
 *
 * @param level the severity, as in {@link WaitDiagnosis#level}
 * @param says the cause
 * @param more the consequences and possible remedies
 */
record TaskWaitReason(String level, String says, String more) {
    /**
     * The requirements that tasks place on a worker.
     *
     * @param java the minimum Java feature version
     * @param level the minimum sandbox level
     * @param owner the owner named in the task entries
     * @param needs further requirements; null unless the tasks are assigned to specific workers
     * @param spec the job's entry, or null if its master is of an earlier release
     */
    record Requirements(
            int java,
            SandboxDemand level,
            String owner,
            @Nullable JobNeeds needs,
            @Nullable JobSpecEntry spec) {
        private boolean isForTrustedWorkersOnly() {
            return spec != null && Boolean.TRUE.equals(spec.trustedWorkersOnly);
        }

        /** Returns whether the job lets a worker run its tasks. In a secured grid, an owner's key is its name. */
        private boolean admits(GridWorker worker) {
            String key = Owner.of(worker.attributes().get(Owner.ATTRIBUTE)).key();
            return spec == null
                    || !isForTrustedWorkersOnly()
                    || key.equals(owner)
                    || key.equals(spec.user)
                    || spec.trusts(key);
        }
    }

    /**
     * Compares the requirements with the workers of the grid.
     *
     * @param wait the start of a sentence, such as "3 tasks are waiting"
     * @param running the number of the job's tasks that are running
     */
    static TaskWaitReason of(String wait, int running, Requirements demand, List<GridWorker> workers) {
        if (workers.isEmpty()) {
            return bad(wait + ", and the grid has no worker.", "Start one with “gridspace worker”.");
        }
        List<GridWorker> admitted = workers.stream().filter(demand::admits).toList();
        if (admitted.isEmpty()) {
            return bad(
                    wait + " for a trusted worker, but the grid has none.",
                    "The job has the option trustedWorkersOnly. Start a worker of the job's owner, or name another"
                            + " owner with the job option trust.");
        }
        TaskWaitReason ofAll = among(admitted, wait, running, demand);
        if (demand.spec() == null || ofAll.isBad()) {
            return ofAll;
        }
        List<GridWorker> current = admitted.stream()
                .filter(worker -> worker.attributes().containsKey(TaskQueues.ATTRIBUTE))
                .toList();
        TaskWaitReason ofCurrent = among(current, wait, running, demand);
        return ofCurrent.isBad()
                ? bad(
                        wait + " because the workers run an earlier release than the job's program.",
                        "Upgrade the workers that are suitable for this job.")
                : ofCurrent;
    }

    private static TaskWaitReason among(List<GridWorker> workers, String wait, int running, Requirements demand) {
        String forWorker = wait + (demand.isForTrustedWorkersOnly() ? " for a trusted worker" : " for a worker");
        List<GridWorker> fit = workers.stream()
                .flatMap(worker -> worker.with(demand.java()).stream())
                .toList();
        if (fit.isEmpty()) {
            return bad(
                    forWorker + " with Java " + demand.java() + ", and the grid has none.",
                    "Start a worker on a machine with JDK " + demand.java() + " or later.");
        }
        List<GridWorker> strong =
                fit.stream().filter(one -> demand.level().isMetBy(one.level())).toList();
        if (strong.isEmpty()) {
            GridWorker first = fit.get(0);
            return bad(
                    forWorker + " with sandbox level " + demand.level() + ", and the grid has none.",
                    "The worker at " + first.address() + " has sandbox level " + first.level()
                            + (first.missing().isEmpty()
                                    ? "."
                                    : "; missing on that machine: " + first.missing() + "."));
        }
        if (strong.stream().noneMatch(worker -> worker.accepts(demand.owner()))) {
            return bad(
                    forWorker + " that accepts them, but "
                            + (strong.size() == 1
                                    ? "the only suitable worker runs"
                                    : "each of the " + strong.size() + " suitable workers runs")
                            + " only tasks of the user who started it.",
                    "Start a worker of the job's owner, or one with sandbox level full, which needs Linux and"
                            + " bubblewrap. A worker's log says why it refuses the tasks of other users.");
        }
        return amongWilling(
                strong.stream().filter(worker -> worker.accepts(demand.owner())).toList(), wait, running, demand);
    }

    private static TaskWaitReason amongWilling(
            List<GridWorker> workers, String wait, int running, Requirements demand) {
        List<Map<String, String>> willing =
                workers.stream().map(GridWorker::attributes).toList();
        Optional<String> unmet = Optional.ofNullable(demand.needs()).flatMap(needs -> needs.unmetBy(willing));
        if (unmet.isPresent()) {
            return bad(
                    wait + " " + unmet.get() + ".",
                    "This requirement comes from the job's options."
                            + (demand.isForTrustedWorkersOnly() ? " Only workers that the job trusts count." : ""));
        } else if (willing.stream().allMatch(worker -> worker.containsKey(JobNeeds.RESTING))) {
            return new TaskWaitReason(
                    WaitDiagnosis.OK,
                    wait + " until a machine is free.",
                    "For example, one worker is not running tasks because "
                            + willing.get(0).get(JobNeeds.RESTING) + ".");
        }
        int slots = workers.stream().mapToInt(GridWorker::slots).sum();
        return new TaskWaitReason(
                WaitDiagnosis.OK,
                wait + " for a free slot.",
                QuantityFormat.count(running, "task is", "tasks are") + " running; the grid has "
                        + QuantityFormat.count(slots, "slot", "slots") + " for this job.");
    }

    private boolean isBad() {
        return level.equals(WaitDiagnosis.BAD);
    }

    private static TaskWaitReason bad(String says, String more) {
        return new TaskWaitReason(WaitDiagnosis.BAD, says, more);
    }
}
