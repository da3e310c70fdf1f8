package org.gridspace.grid;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.job.LaterTaskEntry;
import org.gridspace.job.OfferedJava;
import org.gridspace.job.SandboxDemand;

/**
 * What a job's tasks need that not every worker has. Immutable.
 *
 * @param feature the oldest Java that they run on, by its feature version
 * @param sandbox the weakest sandbox that they may have
 * @param owner whose they are, as their entries name him
 */
record NeededJava(int feature, SandboxDemand sandbox, String owner) implements WorkerLookout.Need {
    private static final String OWNER = "owner";

    @Override
    public Optional<String> complaint(String job, List<MemberInfo> workers) {
        Set<Integer> there = new TreeSet<>();
        Optional<OfferedJava> nearest = Optional.empty();
        for (MemberInfo worker : workers) {
            List<OfferedJava> all = OfferedJava.of(worker.attributes());
            there.add(LaterTaskEntry.USUAL);
            all.forEach(java -> there.add(java.feature()));
            Optional<OfferedJava> its =
                    all.stream().filter(java -> java.feature() >= feature).findFirst(); // later ones have later tasks
            if (its.isPresent() && isTakenBy(its.get(), worker)) {
                return Optional.empty();
            }
            if (its.isPresent() && nearest.filter(this::isStrong).isEmpty()) {
                nearest = its;
            }
        }
        String wait = "tasks of job " + job + " are compiled for Java " + feature + ", ";
        return Optional.of(wait
                + nearest.map(this::refusal)
                        .orElseGet(() -> (workers.isEmpty()
                                        ? "and its grid has no worker"
                                        : "and its grid's workers have " + there)
                                + ": they wait for a worker on a machine with a JDK " + feature + " or later"));
    }

    private boolean isStrong(OfferedJava java) {
        return sandbox.isMetBy(java.level());
    }

    private boolean isTakenBy(OfferedJava java, MemberInfo worker) {
        return isStrong(java)
                && (java.isOpen() || owner.equals(worker.attributes().get(OWNER)));
    }

    private String refusal(OfferedJava java) {
        String there = "which its grid's workers run in a sandbox of the level " + java.level();
        return isStrong(java)
                ? there + ", and only for their own users: they wait for one that is started with --sandbox "
                        + java.level()
                : there + ", and the job demands " + sandbox + ": they wait for a worker that has it for them";
    }
}
