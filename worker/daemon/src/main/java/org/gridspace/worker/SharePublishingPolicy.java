package org.gridspace.worker;

/**
 * Decides when a worker publishes the owners' shares, each time of which is a new registration with its trackers. It does
 * so when its work begins and ends, and once a minute in between. Not thread-safe.
 */
final class SharePublishingPolicy {
    private static final long BUSY_PAUSE_MILLIS = 60_000;

    /** Applies to credits, and to the CPU time of sandbox processes that have no task. */
    private static final long IDLE_PAUSE_MILLIS = 8_000;

    private boolean isPending;
    private boolean hasWorked;
    private long publishedAtMillis;

    SharePublishingPolicy(long nowMillis) {
        publishedAtMillis = nowMillis - BUSY_PAUSE_MILLIS;
    }

    /** Returns whether to publish now. The first two arguments describe the time since the previous call. */
    boolean isDue(boolean hasChanged, boolean isWorking, long nowMillis) {
        isPending |= hasChanged;
        long pauseMillis = isWorking ? BUSY_PAUSE_MILLIS : hasWorked ? 0 : IDLE_PAUSE_MILLIS;
        hasWorked = isWorking;
        if (!isPending || nowMillis - publishedAtMillis < pauseMillis) {
            return false;
        }
        isPending = false;
        publishedAtMillis = nowMillis;
        return true;
    }
}
