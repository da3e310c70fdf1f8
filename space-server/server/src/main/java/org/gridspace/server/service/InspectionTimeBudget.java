package org.gridspace.server.service;

import java.util.concurrent.TimeUnit;

/**
 * Limits inspection queries to about 3% of a busy space's time. Unused time accumulates up to a maximum, as in a token
 * bucket, so that an occasional query is answered without delay. Confined to one thread.
 */
final class InspectionTimeBudget {
    private static final int SHARE_DIVISOR = 33;
    private static final long MAX_BURST_NANOS = TimeUnit.MILLISECONDS.toNanos(60);

    /** The largest debt. A pause of the process during a query is charged too, and must not silence the space for long. */
    private static final long MAX_DEBT_NANOS = TimeUnit.MILLISECONDS.toNanos(15);

    private long leftNanos = MAX_BURST_NANOS;
    private long atNanos;

    InspectionTimeBudget(long nowNanos) {
        atNanos = nowNanos;
    }

    /** Deducts the given time from the budget. */
    void use(long nanos) {
        leftNanos = Math.max(-MAX_DEBT_NANOS, leftNanos - nanos);
    }

    /** Returns how long to wait until the budget is positive again, or 0 if it already is. */
    long pauseNanos(long nowNanos) {
        leftNanos = Math.min(MAX_BURST_NANOS, leftNanos + (nowNanos - atNanos) / SHARE_DIVISOR);
        atNanos = nowNanos;
        return leftNanos > 0 ? 0 : (1 - leftNanos) * SHARE_DIVISOR;
    }
}
