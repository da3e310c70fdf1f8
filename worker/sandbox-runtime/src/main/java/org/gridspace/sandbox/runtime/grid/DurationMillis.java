package org.gridspace.sandbox.runtime.grid;

import java.time.Duration;

/**
 * Converts durations to and from their wire format: whole milliseconds, where {@code Long.MAX_VALUE} means forever.
 * Stateless.
 */
final class DurationMillis {
    private DurationMillis() {}

    /** Converts a lease duration, which must be positive. */
    static long lease(Duration lease) {
        if (lease.isNegative() || lease.isZero()) {
            throw new IllegalArgumentException("the lease must be positive: " + lease);
        }
        return Math.max(1, of(lease));
    }

    /** Converts a timeout, which must not be negative. */
    static long timeout(Duration wait) {
        if (wait.isNegative()) {
            throw new IllegalArgumentException("the timeout must not be negative: " + wait);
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
