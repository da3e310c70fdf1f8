package org.gridspace.common;

import java.util.random.RandomGenerator;

/**
 * An exponential backoff policy: each delay is twice the previous one, between two bounds. The caller keeps the
 * previous delay and chooses the time unit, so a policy is an immutable constant that needs no clock.
 *
 * @param first the first delay, and the lower bound
 * @param longest the upper bound
 */
public record Backoff(long first, long longest) {
    /** Validates the bounds. */
    public Backoff {
        if (first <= 0 || longest < first) {
            throw new IllegalArgumentException(
                    "the first delay of a backoff must be positive and must not exceed the longest delay, but they are "
                            + first + " and " + longest);
        }
    }

    /** Returns the delay that follows the given one. Pass 0 to get the first delay. */
    public long after(long previous) {
        return previous > longest / 2 ? longest : Math.max(first, 2 * previous);
    }

    /**
     * Shortens a delay at random, so that processes that have started to wait together drift apart.
     *
     * @param divisor the delay shrinks by at most {@code delay / divisor}
     */
    public static long jittered(long delay, int divisor, RandomGenerator random) {
        return delay - random.nextLong(delay / divisor + 1);
    }
}
