package org.gridspace.worker;

import java.util.concurrent.TimeUnit;

/**
 * So much a second, and at most as much at once (a token bucket). Whoever takes more than is there is in debt, and waits until it is
 * paid. Thread-safe.
 */
final class Allowance {
    private final long perSecond;
    private double left; // guarded by this; below 0: debt
    private long atNanos; // guarded by this

    /** Full at first. */
    Allowance(long perSecond, long nowNanos) {
        this.perSecond = perSecond;
        this.left = perSecond;
        this.atNanos = nowNanos;
    }

    /** Takes some if there is that much. */
    synchronized boolean tryTake(long amount, long nowNanos) {
        take(0, nowNanos);
        boolean enough = left >= amount;
        left -= enough ? amount : 0;
        return enough;
    }

    /** Takes some, and answers for how many nanoseconds whoever does so has to wait now. */
    synchronized long take(long amount, long nowNanos) {
        double gained = (double) (nowNanos - atNanos) * perSecond / TimeUnit.SECONDS.toNanos(1);
        left = Math.min(perSecond, left + gained) - amount;
        atNanos = nowNanos;
        return left >= 0 ? 0 : (long) (-left / perSecond * TimeUnit.SECONDS.toNanos(1));
    }
}
