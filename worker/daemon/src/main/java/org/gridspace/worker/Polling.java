package org.gridspace.worker;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Request;

/**
 * Whether a running task looks again and again for what others are to do to the objects that it shares with them, as programs do that wait for a flag: it has changed nothing of them
 * for a while, and uses little processor time. One that uses much may be computing, or look without a pause: it counts when that has gone on for longer. Thread-safe, but for
 * {@link #look}.
 */
final class Polling {
    /** How long a task that is idle has changed nothing. */
    static final long IDLE_NANOS = 300_000_000;
    /** How long one that isn't; twice as long for each other one of that kind, up to three times. */
    static final long BUSY_NANOS = 2_000_000_000;

    private static final int MOST_DOUBLED = 3;
    private static final int MOST_SHARE = 4; // one part in so many of the time may be used by who looks now and then

    private final LongSupplier processorNanos;
    private final BooleanSupplier computing;
    private final AtomicLong changes = new AtomicLong();
    private volatile boolean isSharing;
    private volatile boolean isIdle;
    private volatile boolean isBusy;
    private boolean measuring; // confined to whoever looks, as all below
    private long changesBefore;
    private long quietSinceNanos;
    private long sinceNanos;
    private long usedNanos;

    /** For a task that begins: as {@link Standstill}'s. */
    Polling(LongSupplier processorNanos, BooleanSupplier computing) {
        this.processorNanos = processorNanos;
        this.computing = computing;
    }

    /** The task asks for this. */
    void asks(Request request) {
        if (request instanceof HeapRequest.Sync sync) {
            if (sync.step().hasEffect()) {
                changes.incrementAndGet();
            }
            isSharing = true;
        }
    }

    /** Whether it shares objects with others, so that it has to be looked at. */
    boolean isSharing() {
        return isSharing;
    }

    /** What {@link #look} found last. */
    boolean isPolling() {
        return isIdle || isBusy;
    }

    /** Whether it uses much processor time, so that nobody knows. */
    boolean isBusy() {
        return isBusy;
    }

    /**
     * Whether it seems to wait for others.
     *
     * @param othersBusy how many other tasks count although they use much processor time
     */
    boolean look(long now, int othersBusy) {
        long changed = changes.get();
        if (!isSharing || !measuring || changed != changesBefore) {
            measuring = isSharing;
            changesBefore = changed;
            quietSinceNanos = now;
            begin(now, isSharing ? processorNanos.getAsLong() : 0);
            isIdle = false;
            isBusy = false;
        } else if (now - sinceNanos >= IDLE_NANOS) {
            long used = processorNanos.getAsLong();
            isIdle = used - usedNanos <= (now - sinceNanos) / MOST_SHARE && !computing.getAsBoolean();
            isBusy = !isIdle && (isBusy || now - quietSinceNanos >= BUSY_NANOS << Math.min(MOST_DOUBLED, othersBusy));
            begin(now, used);
        }
        return isPolling();
    }

    private void begin(long now, long used) {
        sinceNanos = now;
        usedNanos = used;
    }
}
