package org.gridspace.vocabulary;

import java.util.concurrent.TimeUnit;

/**
 * When something was, for leases: by two clocks, as neither tells alone what has passed at the space. The monotonic one stands still while
 * this machine sleeps, and the other one can be set. What was later by either counts, so that a lease is rather taken for over too early than
 * too late. Immutable.
 *
 * @param nanos the monotonic clock, from any origin
 * @param millis the wall clock, since 1970
 */
public record Moment(long nanos, long millis) {
    /** By this machine's clocks. */
    public static Moment now() {
        return new Moment(System.nanoTime(), System.currentTimeMillis());
    }

    /** How much later than that one it is, in nanoseconds. */
    public long nanosSince(Moment earlier) {
        return Math.max(nanos - earlier.nanos, TimeUnit.MILLISECONDS.toNanos(millis - earlier.millis));
    }

    /** So much earlier. */
    public Moment minus(long lessNanos) {
        return new Moment(nanos - lessNanos, millis - TimeUnit.NANOSECONDS.toMillis(lessNanos));
    }
}
