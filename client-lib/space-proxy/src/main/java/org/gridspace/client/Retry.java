package org.gridspace.client;

import java.time.Duration;
import org.gridspace.annotation.PublicApi;
import org.gridspace.client.argument.JiniDurations;
import org.gridspace.common.Backoff;
import org.gridspace.vocabulary.RetryPolicy;
import org.jspecify.annotations.Nullable;

/**
 * Determines how often a claimed entry is attempted, and how long it is delayed after a failed attempt. An entry whose last
 * attempt has failed is <em>dead</em>: it stays in the space, but only {@link TypedSpace#dead} finds it. Immutable.
 *
 * <pre>{@code
 * Retry retry = Retry.attempts(5).backoff(Duration.ofSeconds(1), Duration.ofMinutes(5));
 * }</pre>
 */
@PublicApi
public final class Retry {
    /** Five attempts within about 15 seconds: the backoff starts at one second, and would end at five minutes. */
    public static final Retry DEFAULT = new Retry(new RetryPolicy(5, 1_000, 300_000), -1);

    private static final long HOUR_MILLIS = 3_600_000;

    private final RetryPolicy policy;
    private final long periodMillis; // negative if the number of attempts is fixed

    private Retry(RetryPolicy policy, long periodMillis) {
        this.policy = policy;
        this.periodMillis = periodMillis;
    }

    /**
     * Returns a policy with as many attempts as fit into a period. The delay doubles from one second up to an hour, so a day has 35
     * attempts. The period counts only the delays, and not the time for which an entry waits for a consumer or is handled.
     */
    public static Retry during(Duration period) {
        return during(JiniDurations.millis(period), DEFAULT.policy.firstDelayMillis(), HOUR_MILLIS);
    }

    private static Retry during(long periodMillis, long firstMillis, long longestMillis) {
        if (firstMillis == 0) {
            throw new IllegalArgumentException("retrying during a period requires a first delay of more than zero");
        }
        var backoff = new Backoff(firstMillis, longestMillis);
        long retries = 0;
        long leftMillis = periodMillis;
        long delay = firstMillis;
        for (; delay < longestMillis && delay <= leftMillis; delay = backoff.after(delay)) {
            leftMillis -= delay;
            retries++;
        }
        long attempts = 1 + retries + Math.min(Integer.MAX_VALUE, leftMillis / delay);
        return new Retry(
                new RetryPolicy((int) Math.min(Integer.MAX_VALUE, attempts), firstMillis, longestMillis), periodMillis);
    }

    /**
     * Returns a policy with the default backoff. A crash of the consuming program counts against every entry that it has
     * claimed, so allow at least three attempts.
     *
     * @param attempts the number of attempts, including the first; at least 1
     */
    public static Retry attempts(int attempts) {
        if (attempts < 1) {
            throw new IllegalArgumentException("the number of attempts must be at least 1: " + attempts);
        }
        return new Retry(
                new RetryPolicy(attempts, DEFAULT.policy.firstDelayMillis(), DEFAULT.policy.longestDelayMillis()), -1);
    }

    /**
     * Returns a copy with another backoff. The delay doubles with each failed attempt, and is lengthened by up to an eighth so
     * that entries that fail together do not return together. A policy from {@link #during} keeps its period.
     *
     * @param first the delay after the first failed attempt; zero for no delays
     * @param longest the upper bound of the delay; at least {@code first}
     */
    public Retry backoff(Duration first, Duration longest) {
        var changed = new RetryPolicy(policy.attempts(), JiniDurations.millis(first), JiniDurations.millis(longest));
        if (!changed.isValid()) {
            throw new IllegalArgumentException(
                    "the first delay, " + first + ", must not exceed the longest delay, " + longest);
        }
        return periodMillis < 0
                ? new Retry(changed, periodMillis)
                : during(periodMillis, changed.firstDelayMillis(), changed.longestDelayMillis());
    }

    RetryPolicy policy() {
        return policy;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Retry retry && policy.equals(retry.policy);
    }

    @Override
    public int hashCode() {
        return policy.hashCode();
    }

    @Override
    public String toString() {
        return "Retry[" + policy.attempts() + " attempts, backoff from " + policy.firstDelayMillis() + " to "
                + policy.longestDelayMillis() + " ms]";
    }
}
