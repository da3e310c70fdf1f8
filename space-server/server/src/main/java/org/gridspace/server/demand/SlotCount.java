package org.gridspace.server.demand;

/**
 * The slots that some tasks could occupy. Immutable.
 *
 * @param all the slots of both running and waiting tasks
 * @param waiting the slots of the waiting tasks
 */
record SlotCount(long all, long waiting) {
    /** The demand for a worker that has no task to run yet. */
    static final SlotCount STANDBY = new SlotCount(1, 0);

    SlotCount plus(SlotCount other) {
        return new SlotCount(all + other.all, waiting + other.waiting);
    }

    SlotCount max(SlotCount other) {
        return new SlotCount(Math.max(all, other.all), Math.max(waiting, other.waiting));
    }
}
