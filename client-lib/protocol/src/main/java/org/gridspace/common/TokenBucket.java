package org.gridspace.common;

import java.util.concurrent.TimeUnit;

/**
 * Limits a rate with a token bucket. A caller that takes more tokens than are available goes into debt and must wait
 * until the debt is repaid. Thread-safe.
 */
public final class TokenBucket {
    private final long perSecond;
    private final long capacity;
    private double left; // guarded by this; negative when in debt
    private long atNanos; // guarded by this

    /** Creates a full bucket whose capacity is one second's worth of tokens. */
    public TokenBucket(long perSecond, long nowNanos) {
        this(perSecond, perSecond, nowNanos);
    }

    /** Creates a full bucket. */
    public TokenBucket(long perSecond, long capacity, long nowNanos) {
        this.perSecond = perSecond;
        this.capacity = capacity;
        this.left = capacity;
        this.atNanos = nowNanos;
    }

    /** Takes the given number of tokens if they are available, and returns whether they were. */
    public synchronized boolean tryTake(long amount, long nowNanos) {
        take(0, nowNanos);
        boolean enough = left >= amount;
        left -= enough ? amount : 0;
        return enough;
    }

    /** Takes the given number of tokens and returns how many nanoseconds the caller must wait. */
    public synchronized long take(long amount, long nowNanos) {
        double gained = (double) (nowNanos - atNanos) * perSecond / TimeUnit.SECONDS.toNanos(1);
        left = Math.min(capacity, left + gained) - amount;
        atNanos = nowNanos;
        return left >= 0 ? 0 : (long) (-left / perSecond * TimeUnit.SECONDS.toNanos(1));
    }
}
