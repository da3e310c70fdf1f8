package org.gridspace.server.demand;

/** Allows a burst of four actions, and then three per second. Not thread-safe. */
final class BurstLimit {
    private static final int BURST = 4;
    private static final long INTERVAL_MILLIS = 333;

    private long nextMillis = Long.MIN_VALUE;

    /** Returns whether an action is allowed now, and if so counts it. */
    boolean tryAcquire(long nowMillis) {
        if (nowMillis < nextMillis) {
            return false;
        }
        nextMillis = Math.max(nextMillis, nowMillis - (BURST - 1) * INTERVAL_MILLIS) + INTERVAL_MILLIS;
        return true;
    }
}
