package org.gridspace.server.service;

import java.util.function.LongSupplier;

/**
 * Space time: the last known stamp or the wall clock at the start, whichever is later, plus monotonic progress since. Later
 * jumps of the wall clock change nothing. Immutable.
 */
public final class SpaceClock {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final LongSupplier nanoTime;
    private final long startMillis;
    private final long startNanos;

    /**
     * A clock that starts now.
     *
     * @param lastStampMillis the last stamp of an earlier term, 0 if there was none
     * @param wallMillis the wall clock's milliseconds since the epoch, now
     * @param nanoTime a monotonic source of nanoseconds
     */
    public SpaceClock(long lastStampMillis, long wallMillis, LongSupplier nanoTime) {
        this(nanoTime, Math.max(lastStampMillis, wallMillis), nanoTime.getAsLong());
    }

    private SpaceClock(LongSupplier nanoTime, long startMillis, long startNanos) {
        this.nanoTime = nanoTime;
        this.startMillis = startMillis;
        this.startNanos = startNanos;
    }

    /** The same, set back by so much. */
    SpaceClock setBack(long millis) {
        return new SpaceClock(nanoTime, startMillis - millis, startNanos);
    }

    /** The machine's clock, from now on; {@code lastStampMillis} is the last stamp of an earlier term, 0 if there was none. */
    public static SpaceClock system(long lastStampMillis) {
        return new SpaceClock(lastStampMillis, System.currentTimeMillis(), System::nanoTime);
    }

    /** Now, in milliseconds. Never decreases. */
    public long nowMillis() {
        return startMillis + (nanoTime.getAsLong() - startNanos) / NANOS_PER_MILLI;
    }
}
