package org.gridspace.worker;

/** Limits the number of tasks that one worker runs at a time. */
final class WorkerLimits {
    static final int MAX_SLOTS = 512;

    /** The most tasks that run in addition to one per slot, because others are blocked. */
    static final int MAX_EXTRA_TASKS = 64;

    private WorkerLimits() {}
}
