package org.gridspace.worker;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * How long this worker holds a task without a sign of life. One that has only computed, and not for long, is held briefly: little is lost if it is run
 * again, and nobody waits long for a worker that stands still. A worker that loses such a hold, as its network is slow, takes longer ones. Times are in
 * milliseconds. Thread-safe.
 */
final class Holds {
    /** Three heartbeats. */
    static final long BRIEFEST = 750;

    private static final long ONE_CAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long CALM_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final long longest;
    private final long least;
    private final LongSupplier nanos;
    private volatile long brief;
    private long changedNanos; // guarded by this

    /** @param mayBeBrief false if all are to be the longest */
    Holds(long longest, boolean mayBeBrief, LongSupplier nanos) {
        this.longest = longest;
        this.least = mayBeBrief ? Math.min(BRIEFEST, longest) : longest;
        this.brief = least;
        this.nanos = nanos;
        this.changedNanos = nanos.getAsLong() - 2 * ONE_CAUSE_NANOS;
    }

    /** All are that long. */
    static Holds of(long millis) {
        return new Holds(millis, false, System::nanoTime);
    }

    long longest() {
        return longest;
    }

    /** For a task that has been here so long, and has done nothing but compute. */
    long after(long ageMillis) {
        return Math.min(longest, Math.max(brief, ageMillis / 2));
    }

    /** A hold has ended before its task. */
    synchronized void lost() {
        long now = nanos.getAsLong();
        if (now - changedNanos > ONE_CAUSE_NANOS) {
            brief = Math.min(longest, 2 * brief);
            changedNanos = now;
        }
    }

    /** Called now and then: what was lost is forgotten by and by. */
    synchronized void recover() {
        long now = nanos.getAsLong();
        if (brief > least && now - changedNanos > CALM_NANOS) {
            brief = Math.max(least, brief / 2);
            changedNanos = now - 2 * ONE_CAUSE_NANOS;
        }
    }
}
