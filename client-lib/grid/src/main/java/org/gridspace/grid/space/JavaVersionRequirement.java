package org.gridspace.grid.space;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.job.OfferedJava;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.SandboxDemand;

/**
 * The Java version and sandbox level that a worker must provide to run a job's tasks. Immutable.
 *
 * @param feature the oldest Java feature version on which the tasks run
 * @param sandbox the weakest acceptable sandbox level
 * @param owner the owner of the tasks, as named in their entries
 */
record JavaVersionRequirement(int feature, SandboxDemand sandbox, String owner)
        implements WorkerAvailabilityMonitor.Requirement {

    @Override
    public Optional<String> warningIfUnmet(String job, List<MemberInfo> workers) {
        Set<Integer> available = new TreeSet<>();
        Optional<OfferedJava> nearest = Optional.empty();
        for (MemberInfo worker : workers) {
            List<OfferedJava> all = OfferedJava.of(worker.attributes());
            available.add(QueuedTaskEntry.OLDEST_JAVA);
            all.forEach(java -> available.add(java.feature()));
            Optional<OfferedJava> its = OfferedJava.forTask(worker.attributes(), feature);
            if (its.isPresent()
                    && its.get().takes(sandbox, owner.equals(worker.attributes().get("owner")))) {
                return Optional.empty();
            }
            if (its.isPresent() && nearest.filter(this::meetsSandboxLevel).isEmpty()) {
                nearest = its;
            }
        }
        String wait = "tasks of job " + job + " are compiled for Java " + feature + ", ";
        return Optional.of(wait
                + nearest.map(this::describeMismatch)
                        .orElseGet(() -> (workers.isEmpty()
                                        ? "but the grid has no worker"
                                        : "but the grid's workers have Java " + available)
                                + "; the tasks wait for a worker on a machine with JDK " + feature + " or later"));
    }

    private boolean meetsSandboxLevel(OfferedJava java) {
        return sandbox.isMetBy(java.level());
    }

    private String describeMismatch(OfferedJava java) {
        String available = "which the grid's workers run at the sandbox level " + java.level();
        return meetsSandboxLevel(java)
                ? available + ", but only for the user who started them; the tasks wait for a"
                        + " worker of this program's owner, or for one that runs this Java version at the level full"
                : available + ", but the job requires " + sandbox
                        + "; the tasks wait for a worker that provides that level for this Java version";
    }
}
