package org.gridspace.client.argument;

import java.time.Duration;
import net.jini.core.lease.Lease;

/** Validates and converts the lease durations, timeouts and limits of the Jini API. Durations are in milliseconds. */
public final class JiniDurations {
    private JiniDurations() {}

    /**
     * Converts a lease duration to its wire form, in which {@link Lease#ANY} is 0. The caller must handle a duration of
     * 0 separately.
     */
    public static long lease(long millis) {
        if (millis == Lease.ANY) {
            return 0;
        }
        if (millis < 0) {
            throw new IllegalArgumentException("the lease duration must not be negative: " + millis
                    + "; use a positive one, Lease.ANY or Lease.FOREVER");
        }
        return millis;
    }

    /** Converts a lease duration to its wire form like {@link #lease}, but rejects 0. */
    public static long positiveLease(long millis) {
        if (millis == 0) {
            throw new IllegalArgumentException("the lease duration must not be 0 ms; use a positive one");
        }
        return lease(millis);
    }

    /** Converts a lease duration of the typed API to its wire form. */
    public static long lease(Duration lease) {
        return positiveLease(millis(lease));
    }

    /** Converts a duration of the typed API to milliseconds, rounding up. */
    public static long millis(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("the duration must not be negative: " + duration);
        }
        try {
            return duration.plusNanos(999_999).toMillis();
        } catch (ArithmeticException e) {
            return Long.MAX_VALUE;
        }
    }

    /** Checks that a maximum number of entries is at least 1 and returns it. */
    public static long limit(long entries) {
        if (entries <= 0) {
            throw new IllegalArgumentException("the maximum number of entries must be at least 1: " + entries);
        }
        return entries;
    }

    /** Checks that a timeout is not negative and returns it. */
    public static long timeout(long millis) {
        if (millis < 0) {
            throw new IllegalArgumentException("the timeout must not be negative: " + millis
                    + "; use 0 not to wait, or Long.MAX_VALUE to wait forever");
        }
        return millis;
    }

    /** Returns the expiration time of a lease that starts at {@code fromMillis}. {@link Lease#FOREVER} is preserved. */
    public static long expiration(long fromMillis, long leaseMillis) {
        long end = fromMillis + leaseMillis;
        return leaseMillis == Lease.FOREVER || end < 0 ? Lease.FOREVER : end;
    }
}
