package org.gridspace.benchmarks.process;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tells when warming up is over: on two cores the just-in-time compilers of the measured processes are at work for many seconds, and take a core meanwhile. Confined
 * to one thread.
 */
public final class Compilers {
    /** The share of the time that compilers may use while they count as resting. */
    private static final double RESTING = 0.03;

    /** How often in a row they have to be found so. */
    private static final int TIMES = 2;

    private @Nullable ProcessorTime before;
    private long beforeNanos;
    private int rested;

    /** Asked after each turn of the work: whether they have rested in the last ones. True where the machine doesn't tell. */
    public boolean areDone() {
        ProcessorTime now;
        try {
            now = ProcessorTime.ofCompilers();
        } catch (IOException e) {
            return true;
        }
        long nanos = System.nanoTime();
        boolean rest = before != null
                && now.millisSince(before) <= RESTING * TimeUnit.NANOSECONDS.toMillis(nanos - beforeNanos);
        rested = rest ? rested + 1 : 0;
        before = now;
        beforeNanos = nanos;
        return rested >= TIMES;
    }
}
