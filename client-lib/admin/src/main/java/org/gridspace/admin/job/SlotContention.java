package org.gridspace.admin.job;

import static org.gridspace.admin.finding.Finding.OK;
import static org.gridspace.admin.finding.Finding.WARN;
import static org.gridspace.common.QuantityFormat.count;
import static org.gridspace.common.QuantityFormat.names;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.admin.finding.CommandHints;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.job.SpaceJobs.SlotUse;
import org.gridspace.job.Owner;
import org.jspecify.annotations.Nullable;

/**
 * Finds the owners and jobs whose tasks occupy the slots for which a job is waiting. Immutable.
 *
 * @param commands the commands for the job's space
 * @param workers the workers that can run the job's tasks
 * @param grid the spaces whose leases are known
 */
record SlotContention(
        CommandHints commands, JobFindings job, JobSpec spec, List<GridWorker> workers, List<SpaceJobs> grid) {
    /** The part of the leases that other owners must hold for a job that makes progress to count as held back. */
    private static final double MOST = 0.75;

    /**
     * Returns what holds the job back, or null if a worker has room for a task or the job gets its share.
     *
     * @param wait the start of a sentence, such as "3 tasks are waiting"
     * @param isStalled whether none of the job's tasks has run lately
     */
    @Nullable
    Finding verdict(String wait, boolean isStalled) {
        if (workers.stream()
                .anyMatch(worker -> worker.slots() - SpaceJobs.busySlots(worker, grid) >= spec.slotsPerTask())) {
            return null;
        }
        List<SlotUse> uses = workers.stream()
                .flatMap(worker -> SpaceJobs.usesOf(worker, grid).stream())
                .toList();
        List<SlotUse> others =
                uses.stream().filter(use -> !use.job().job().equals(job.job())).toList();
        List<SlotUse> foreign = others.stream().filter(use -> !isOwn(use)).toList();
        String level = isStalled ? WARN : OK;
        if (!foreign.isEmpty() && foreign.size() >= uses.size() * (isStalled ? 0.5 : MOST)) {
            return behindOwners(wait, level, foreign);
        } else if (!isStalled || others.isEmpty()) {
            return null;
        }
        List<SlotUse> own = others.stream().filter(this::isOwn).toList();
        if (!own.isEmpty() && own.stream().allMatch(use -> use.spec().priority() > spec.priority())) {
            return Finding.sanitized(
                    JobCauses.BEHIND_PRIORITY,
                    level,
                    wait + " behind tasks with a higher priority, of " + jobs(own) + ".",
                    full() + " This job has priority " + spec.priority() + ".",
                    "Wait, add workers, or submit the job with a higher priority.");
        }
        return Finding.sanitized(
                JobCauses.BEHIND_JOBS,
                level,
                wait + " behind the tasks of " + jobs(others) + ".",
                full() + " A worker does not interrupt a running task.",
                "Wait, add workers, or cancel a job.");
    }

    private boolean isOwn(SlotUse use) {
        return use.spec().owner().key().equals(spec.owner().key());
    }

    private Finding behindOwners(String wait, String level, List<SlotUse> foreign) {
        List<String> owners =
                byFrequency(foreign.stream().map(use -> name(use.spec().owner())));
        return Finding.sanitized(
                JobCauses.BEHIND_OWNER,
                level,
                wait + " behind the share of " + (owners.size() == 1 ? "another owner, " : "other owners: ")
                        + names(owners) + ".",
                full() + " Workers divide their time among owners, but do not interrupt a running task.",
                "Wait, add workers, or ask the workers' operators for a larger --share. " + commands.forGrid("shares")
                        + " shows who has used how much.");
    }

    /** Adds the key to the name of another owner who has the same name as the job's owner. */
    private String name(Owner other) {
        return other.name().equals(spec.owner().name()) ? other.toString() : other.name();
    }

    /** Names only the jobs of the same space, because a reader of this space may not have access to others. */
    private String jobs(List<SlotUse> uses) {
        return names(byFrequency(uses.stream()
                .map(use -> use.space().equals(commands.space())
                        ? "the job “" + use.job().name() + "”"
                        : "a job in another space")));
    }

    private String full() {
        long slots = workers.stream().mapToLong(GridWorker::slots).sum();
        return "The workers that can run the job have " + count(slots, "slot", "slots") + ", and no room for a task.";
    }

    private static List<String> byFrequency(Stream<String> names) {
        Map<String, Long> counts = names.collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        return counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
