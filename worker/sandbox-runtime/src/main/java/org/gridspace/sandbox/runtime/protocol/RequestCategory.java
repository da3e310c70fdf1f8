package org.gridspace.sandbox.runtime.protocol;

/**
 * The categories of a task's requests, each with its own limit on pending requests. Blocking requests have a separate
 * limit, so that they can never hold up the requests that would unblock them.
 */
public enum RequestCategory {
    /** Any request that belongs to no other category. */
    REQUEST(TaskRequestChannel.MAX_PENDING_REQUESTS),
    /** Shared heap steps that are answered immediately. */
    STEP(64),
    /**
     * Shared heap steps that block. A space allows a task 256 blocked requests, including those for entries and locks.
     */
    WAIT(192);

    private final int maxPending;

    RequestCategory(int maxPending) {
        this.maxPending = maxPending;
    }

    /**
     * Returns the maximum number of pending requests. Further requests wait in the sandbox process; the worker kills a
     * process that exceeds the limit.
     */
    public int maxPending() {
        return maxPending;
    }
}
