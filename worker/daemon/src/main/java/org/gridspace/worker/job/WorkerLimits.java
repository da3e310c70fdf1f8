package org.gridspace.worker.job;

/** Limits the number of tasks that one worker runs at a time. */
public final class WorkerLimits {
    public static final int MAX_SLOTS = 512;

    /** The most tasks that run in addition to one per slot, because others are blocked. */
    public static final int MAX_EXTRA_TASKS = 64;

    private WorkerLimits() {}
}
