package org.gridspace.local.launch;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the bytes of one stream that the other side has not confirmed. All streams share the buffers of the pipe, so the limit follows the
 * speed of the link: a large transfer fills a fast link, but delays a lease renewal on a slow one by only about a second. Thread-safe.
 */
final class StreamWindow {
    /** The receiver sends a credit when it has delivered this much. */
    static final int CREDIT_BYTES = 8 << 10;

    static final int MIN_BYTES = 4 * CREDIT_BYTES;
    static final int MAX_BYTES = 4 << 20;

    private static final long GROW_BELOW_NANOS = TimeUnit.MILLISECONDS.toNanos(400);
    private static final long SHRINK_ABOVE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LongSupplier clock;
    private int limit = 2 * MIN_BYTES; // guarded by this, as are all below
    private long sent;
    private long credited;

    /** The position whose credit is being timed, or 0 for none. */
    private long timed;

    private long timedAtNanos;

    StreamWindow(LongSupplier nanoClock) {
        this.clock = nanoClock;
    }

    /** Waits until bytes may be sent, and returns how many. */
    synchronized int awaitRoom() throws InterruptedException {
        while (sent - credited > limit - CREDIT_BYTES) {
            wait();
        }
        return (int) Math.min(limit, limit - (sent - credited));
    }

    synchronized void sent(int bytes) {
        sent += bytes;
        if (timed == 0 && sent - credited >= limit / 2) {
            timed = sent - CREDIT_BYTES; // the bytes after it may get no credit
            timedAtNanos = clock.getAsLong();
        }
    }

    synchronized void credit(int bytes) {
        credited += bytes;
        if (timed != 0 && credited >= timed) {
            timed = 0;
            long delay = clock.getAsLong() - timedAtNanos;
            if (delay < GROW_BELOW_NANOS) {
                limit = Math.min(MAX_BYTES, limit * 2);
            } else if (delay > SHRINK_ABOVE_NANOS) {
                limit = (int) Math.max(MIN_BYTES, limit / (1 + delay / SHRINK_ABOVE_NANOS));
            }
        }
        notifyAll();
    }
}
