package org.gridspace.child.grid;

import java.time.Duration;

/** Durations as they travel: whole milliseconds, the greatest for ever. No state. */
final class Millis {
    private Millis() {}

    /** A lease, more than 0. */
    static long lease(Duration lease) {
        if (lease.isNegative() || lease.isZero()) {
            throw new IllegalArgumentException("a lease must be longer than nothing: " + lease);
        }
        return Math.max(1, of(lease));
    }

    /** How long to wait, 0 or more. */
    static long timeout(Duration wait) {
        if (wait.isNegative()) {
            throw new IllegalArgumentException("can't wait for a negative time: " + wait);
        }
        return of(wait);
    }

    static Duration duration(long millis) {
        return Duration.ofMillis(millis);
    }

    private static long of(Duration duration) {
        try {
            return duration.toMillis();
        } catch (ArithmeticException e) {
            return Long.MAX_VALUE;
        }
    }
}
