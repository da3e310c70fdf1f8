package org.gridspace.viewer.sight;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.SandboxDemand;
import org.gridspace.viewer.words.Amounts;
import org.gridspace.viewer.words.Verdict;
import org.jspecify.annotations.Nullable;

/**
 * Why tasks that nobody has taken wait: it's the workers. Immutable.
 *
 * @param level as in {@link Verdict#level}
 * @param says the cause
 * @param more what follows from it, and what would help
 */
record TaskWait(String level, String says, String more) {
    /**
     * What tasks demand of a worker.
     *
     * @param java the oldest Java that they run on, by its feature version
     * @param level the weakest sandbox that they may have
     * @param owner whose they are, as their entries name him
     * @param needs null unless they are granted
     */
    record Demand(
            int java,
            SandboxDemand level,
            String owner,
            @Nullable JobNeeds needs) {
        Demand(int java, SandboxDemand level, String owner) {
            this(java, level, owner, null);
        }
    }

    /**
     * Looks at the workers of the grid.
     *
     * @param wait the beginning of a sentence, up to "wait"
     * @param running how many tasks of the job are being run
     */
    static TaskWait of(String wait, int running, Demand demand, List<GridWorker> workers) {
        if (workers.isEmpty()) {
            return bad(wait + ", and the grid has no worker.", "“gridspace worker” starts one.");
        }
        List<GridWorker> fit = workers.stream()
                .flatMap(worker -> worker.with(demand.java()).stream())
                .toList();
        if (fit.isEmpty()) {
            return bad(
                    wait + " for a worker with Java " + demand.java() + ", and the grid has none.",
                    "One that is started on a machine with a JDK " + demand.java() + " or later has it.");
        }
        List<GridWorker> strong =
                fit.stream().filter(one -> demand.level().isMetBy(one.level())).toList();
        if (strong.isEmpty()) {
            GridWorker first = fit.get(0);
            return bad(
                    wait + " for a worker with the sandbox level " + demand.level() + ", and the grid has none.",
                    "The worker at " + first.address() + " reaches " + first.level()
                            + (first.missing().isEmpty() ? "." : "; missing there: " + first.missing() + "."));
        }
        if (strong.stream().noneMatch(worker -> worker.accepts(demand.owner()))) {
            return bad(
                    wait + " for a worker that runs them, and "
                            + (strong.size() == 1 ? "the only one runs" : "all " + strong.size() + " run")
                            + " only tasks of the user who started it.",
                    "“gridspace worker --sandbox " + strong.get(0).level() + "” starts one that runs anybody's.");
        }
        List<Map<String, String>> willing = strong.stream()
                .filter(worker -> worker.accepts(demand.owner()))
                .map(GridWorker::attributes)
                .toList();
        Optional<String> unmet = Optional.ofNullable(demand.needs()).flatMap(needs -> needs.unmetBy(willing));
        if (unmet.isPresent()) {
            return bad(wait + " " + unmet.get() + ".", "The job's options demand that.");
        } else if (willing.stream().allMatch(worker -> worker.containsKey(JobNeeds.RESTING))) {
            return new TaskWait(
                    Verdict.OK,
                    wait + " until a machine is free.",
                    "The first worker rests, as " + willing.get(0).get(JobNeeds.RESTING) + ".");
        }
        int slots = strong.stream().mapToInt(GridWorker::slots).sum();
        return new TaskWait(
                Verdict.OK,
                wait + " for a free slot.",
                Amounts.count(running, "is", "are") + " being run; the grid has "
                        + Amounts.count(slots, "slot", "slots") + " for them.");
    }

    private static TaskWait bad(String says, String more) {
        return new TaskWait(Verdict.BAD, says, more);
    }
}
