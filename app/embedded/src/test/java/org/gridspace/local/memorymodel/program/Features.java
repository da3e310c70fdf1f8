package org.gridspace.local.memorymodel.program;

import java.util.EnumSet;
import java.util.Set;

/**
 * Limits what a generated program uses.
 *
 * @param mastersWait whether masters may wait for synchronizers, and not only for their tasks
 */
public record Features(Set<Kind> channels, Set<Kind> mutexes, boolean hasOtherMaster, boolean mastersWait) {
    public static final Features ALL = new Features(EnumSet.allOf(Kind.class), EnumSet.allOf(Kind.class), true, true);

    /** Everything that works on a grid that no second program can reach. */
    public static final Features ONE_MASTER = new Features(ALL.channels, ALL.mutexes, false, true);

    /**
     * Programs in which every wait must end when a task is lost. They neither poll nor wait in a master, because such
     * waits for a failed thread do not end in a thread pool either. They use no entries, because a lost task does not
     * give back an entry that it has taken.
     */
    public static final Features FOR_FAULTS = new Features(
            EnumSet.of(Kind.MONITOR, Kind.READ_WRITE_LOCK, Kind.SEMAPHORE, Kind.LATCH, Kind.BARRIER, Kind.QUEUE),
            EnumSet.of(
                    Kind.MONITOR,
                    Kind.READ_WRITE_LOCK,
                    Kind.SEMAPHORE,
                    Kind.MAP,
                    Kind.QUEUE,
                    Kind.JOB_LOCK,
                    Kind.JOB_SHARED),
            false,
            false);
}
