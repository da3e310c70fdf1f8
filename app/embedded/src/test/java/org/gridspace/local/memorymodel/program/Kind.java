package org.gridspace.local.memorymodel.program;

/** A kind of synchronizer. A program uses it as a channel, which passes signals between two threads, or as a mutex. */
public enum Kind {
    MONITOR,
    VOLATILE_FIELD,
    READ_WRITE_LOCK,
    SEMAPHORE,
    LATCH,
    BARRIER,
    ATOMIC_LONG,
    ATOMIC_REFERENCE,
    MAP,
    QUEUE,
    GRID_LOCK,
    JOB_LOCK,
    JOB_SHARED,
    READ_ENTRY,
    TAKEN_ENTRY,
    COMMITTED_ENTRY,
    CLAIMED_ENTRY,
    CHECKPOINT;

    boolean canBeMutex() {
        return switch (this) {
            case VOLATILE_FIELD, LATCH, BARRIER, READ_ENTRY, CLAIMED_ENTRY, CHECKPOINT -> false;
            default -> true;
        };
    }

    public boolean isEntry() {
        return this == READ_ENTRY || this == TAKEN_ENTRY || this == COMMITTED_ENTRY || this == CLAIMED_ENTRY;
    }

    /** Returns whether a thread in the given place can use this kind at all. */
    boolean isAvailableIn(Place place) {
        return switch (this) {
            case GRID_LOCK -> place != Place.TASK;
            case JOB_LOCK, JOB_SHARED, CHECKPOINT -> place == Place.TASK;
            default -> true;
        };
    }
}
