package org.gridspace.server.service;

import java.util.concurrent.TimeUnit;

/**
 * How much of a busy space's time those may have who look into it: three hundredths in the long run. What they haven't used for a while is there at once, so that somebody who asks now and then
 * gets his answer without a pause. Confined to one thread.
 */
final class Allowance {
    private static final int SHARE = 33;
    private static final long MOST_NANOS = TimeUnit.MILLISECONDS.toNanos(60);

    private long leftNanos = MOST_NANOS;
    private long atNanos;

    Allowance(long nowNanos) {
        atNanos = nowNanos;
    }

    /** So much was used. */
    void use(long nanos) {
        leftNanos -= nanos;
    }

    /** How long to wait before there's something left; 0 if there is. */
    long pauseNanos(long nowNanos) {
        leftNanos = Math.min(MOST_NANOS, leftNanos + (nowNanos - atNanos) / SHARE);
        atNanos = nowNanos;
        return leftNanos > 0 ? 0 : (1 - leftNanos) * SHARE;
    }
}
