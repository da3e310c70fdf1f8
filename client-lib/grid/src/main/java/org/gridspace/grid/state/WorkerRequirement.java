package org.gridspace.grid.state;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.OfferedJava;
import org.gridspace.job.Owner;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.SandboxDemand;
import org.gridspace.job.Scheduling;
import org.gridspace.job.TaskQueues;
import org.jspecify.annotations.Nullable;

/**
 * The Java version, sandbox level, labels, memory, slots and quorum that a job requires of workers. Immutable.
 *
 * @param java the Java feature version for which the tasks are compiled
 * @param needs the additional requirements, or null unless the master assigns tasks to specific workers
 * @param sandbox the weakest acceptable sandbox level
 * @param owner the owner of the tasks, as named in their entries
 * @param trusted the only workers that may run the tasks, or null if any may
 */
public record WorkerRequirement(
        int java,
        @Nullable JobNeeds needs,
        SandboxDemand sandbox,
        String owner,
        @Nullable TrustedWorkers trusted) {

    public static WorkerRequirement of(JobSettings options, int java, String owner, TrustedWorkers trusted) {
        Scheduling scheduling = options.scheduling();
        return new WorkerRequirement(
                java,
                scheduling.isGranted() ? scheduling.needs() : null,
                options.sandbox(),
                owner,
                trusted.isRequired() ? trusted : null);
    }

    /** Returns whether the worker with the given attributes currently takes tasks of the job. */
    public boolean isMetNowBy(Map<String, String> worker) {
        return acceptsTasks(worker)
                && TaskQueues.isCurrent(worker)
                && !worker.containsKey(JobNeeds.RESTING)
                && (needs == null || needs.lackOf(forJob(worker)).isEmpty());
    }

    /** Returns the warning to log if none of the given workers can take the job's tasks, otherwise empty. */
    Optional<String> warningIfUnmet(String job, List<MemberInfo> workers) {
        List<Map<String, String>> fit = workers.stream()
                .map(MemberInfo::attributes)
                .filter(this::acceptsTasks)
                .toList();
        String wait = "tasks of job " + job + " are waiting ";
        if (fit.isEmpty() && java > QueuedTaskEntry.OLDEST_JAVA) {
            return Optional.of("tasks of job " + job + " are compiled for Java " + java + ", " + missingJava(workers));
        } else if (fit.isEmpty()) {
            return Optional.of(wait + "for a worker that runs this owner's tasks at the sandbox level " + sandbox
                    + " or above, but the grid has none");
        }
        fit = fit.stream().filter(TaskQueues::isCurrent).toList();
        if (fit.isEmpty()) {
            return Optional.of(
                    wait
                            + "because the workers run another release than this program; upgrade the grid's services first, then the programs");
        }
        TrustedWorkers only = trusted;
        if (only != null) {
            fit = fit.stream()
                    .filter(worker -> only.includes(Owner.of(worker.get(Owner.ATTRIBUTE))))
                    .toList();
        }
        if (fit.isEmpty()) {
            return Optional.of(
                    wait
                            + "for a trusted worker, but the grid has none; start a worker of this program's owner. To let untrusted workers run and see the job, use the job option anyWorker() or --any-worker. To trust another owner, use the job option trust");
        }
        List<Map<String, String>> suitable = fit.stream()
                .filter(worker -> needs == null || needs.lackOf(forJob(worker)).isEmpty())
                .toList();
        if (!suitable.isEmpty()
                && suitable.stream().allMatch(worker -> JobNeeds.BY_OWNER.equals(worker.get(JobNeeds.RESTING_CAUSE)))) {
            return Optional.of(wait + "because every suitable worker is paused; resume one, or start another");
        }
        return needs == null
                ? Optional.empty()
                : needs.unmetBy(fit.stream().map(this::forJob).toList()).map(why -> wait + why);
    }

    /** Explains why none of the workers runs this owner's tasks on a Java version that is new enough. */
    private String missingJava(List<MemberInfo> workers) {
        List<OfferedJava> newEnough = workers.stream()
                .flatMap(worker -> OfferedJava.forTask(worker.attributes(), java).stream())
                .toList();
        if (newEnough.isEmpty()) {
            Set<Integer> available = new TreeSet<>();
            workers.forEach(
                    worker -> OfferedJava.of(worker.attributes()).forEach(offered -> available.add(offered.feature())));
            return (workers.isEmpty() ? "but the grid has no worker" : "but the grid's workers have Java " + available)
                    + "; the tasks wait for a worker on a machine with JDK " + java + " or later";
        }
        return "which the grid's workers run at the sandbox level "
                + newEnough.stream()
                        .filter(offered -> sandbox.isMetBy(offered.level()))
                        .findFirst()
                        .map(
                                offered -> offered.level()
                                        + ", but only for the user who started them; the tasks wait for a"
                                        + " worker of this program's owner, or for one that runs this Java version at the level full")
                        .orElse(newEnough.get(0).level() + ", but the job requires " + sandbox
                                + "; the tasks wait for a worker that provides that level for this Java version");
    }

    private Map<String, String> forJob(Map<String, String> worker) {
        return JobNeeds.forJob(worker, owner.equals(worker.get("owner")));
    }

    private boolean acceptsTasks(Map<String, String> worker) {
        return OfferedJava.forTask(worker, java)
                .filter(offered -> offered.takes(sandbox, owner.equals(worker.get("owner"))))
                .isPresent();
    }
}
