package org.gridspace.local.launch;

import java.util.Comparator;
import java.util.List;

/** Decides how many workers of a group start, and which ones retire. It has no state and no clock. */
record ScalingPolicy(int min, int max, long idleMillis) {
    /** Tasks that wait for less than this time would be done before a new worker is ready. */
    static final long GROW_AFTER_MILLIS = 2_000;

    /** The stages of a worker. */
    enum Stage {
        /** Its machine does not answer, so another one may take its place. */
        STALLED,
        STARTING,
        READY,
        /** It is retiring, and counts only toward the maximum. */
        LEAVING
    }

    /** The facts about a worker that the decisions need. */
    interface Worker {
        Stage stage();

        /** Returns for how long a ready worker has had no task. */
        long idleMillis();
    }

    /**
     * The tasks that the group's workers could run.
     *
     * @param waitingSlots the slots for which tasks are waiting, rounded up to a power of two
     * @param steadyMillis for how long tasks have been waiting since the last start or, if none are waiting, for how long none have
     */
    record Demand(int waitingSlots, long steadyMillis) {}

    /**
     * Returns the number of workers to start. Above the minimum, the group at most doubles at a time.
     *
     * @param slotsEach the slots of one worker, or 0 until they are known
     */
    int toStart(List<? extends Worker> workers, Demand demand, long slotsEach) {
        long starting = count(workers, Stage.STARTING);
        long active = starting + count(workers, Stage.READY);
        long wanted = min - active;
        if (demand.waitingSlots() > 0 && active == 0) {
            wanted = Math.max(wanted, 1);
        } else if (demand.waitingSlots() > 0 && demand.steadyMillis() >= GROW_AFTER_MILLIS && slotsEach > 0) {
            long certain = demand.waitingSlots() / 2 + 1;
            wanted = Math.max(wanted, Math.min(active, (certain + slotsEach - 1) / slotsEach - starting));
        }
        return (int) Math.max(0, Math.min(wanted, max - active - count(workers, Stage.LEAVING)));
    }

    /** Returns the workers above the minimum that have had no use for the idle time, beginning with those that have not started yet. */
    <W extends Worker> List<W> toRetire(List<W> workers, Demand demand) {
        long active = count(workers, Stage.STARTING) + count(workers, Stage.READY);
        if (active > max) { // a stalled machine has answered after all
            return workers.stream()
                    .filter(worker -> worker.stage() == Stage.STARTING)
                    .limit(active - max)
                    .toList();
        } else if (demand.waitingSlots() > 0) {
            return List.of();
        }
        return workers.stream()
                .filter(worker -> worker.stage() != Stage.LEAVING)
                .filter(worker ->
                        (worker.stage() == Stage.READY ? worker.idleMillis() : demand.steadyMillis()) >= idleMillis)
                .sorted(Comparator.comparing(Worker::stage))
                .limit(Math.max(0, workers.size() - count(workers, Stage.LEAVING) - min))
                .toList();
    }

    private static long count(List<? extends Worker> workers, Stage stage) {
        return workers.stream().filter(worker -> worker.stage() == stage).count();
    }
}
