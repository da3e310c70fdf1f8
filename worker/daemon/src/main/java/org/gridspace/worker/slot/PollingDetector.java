package org.gridspace.worker.slot;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Request;

/**
 * Detects whether a running task is polling shared objects for changes by other tasks, for example while waiting for a
 * flag.
 *
 * <p>A task counts as polling if it has not modified any shared object for a while and uses little CPU time. A task
 * that uses much CPU time may be computing or spinning, so it counts as polling only after a longer period.
 * Thread-safe, except for {@link #check}.
 */
final class PollingDetector {
    /** The time for which a mostly idle task must go without modifications to count as polling. */
    static final long IDLE_NANOS = 300_000_000;
    /**
     * The time for which a busy task must go without modifications to count as polling. The time doubles for each other
     * busy task that counts, at most three times.
     */
    static final long BUSY_NANOS = 2_000_000_000;

    private static final int MAX_DOUBLINGS = 3;
    private static final int IDLE_CPU_DIVISOR = 4; // an idle task uses at most 1/n of a core

    private final LongSupplier processorNanos;
    private final BooleanSupplier computing;
    private final AtomicLong changes = new AtomicLong();
    private volatile boolean isSharing;
    private volatile boolean isIdle;
    private volatile boolean isBusy;
    private boolean measuring; // confined to the checking thread, as are all below
    private long changesBefore;
    private long quietSinceNanos;
    private long sinceNanos;
    private long usedNanos;

    /** Creates a detector for a task that is starting. The parameters are as for {@link BlockedTaskDetector}. */
    PollingDetector(LongSupplier processorNanos, BooleanSupplier computing) {
        this.processorNanos = processorNanos;
        this.computing = computing;
    }

    /** Records a request from the task. */
    void asks(Request request) {
        if (request instanceof HeapRequest.Sync sync) {
            if (sync.step().hasEffect()) {
                changes.incrementAndGet();
            }
            isSharing = true;
        }
    }

    /** Returns whether the task uses shared objects and therefore needs to be checked. */
    boolean isSharing() {
        return isSharing;
    }

    /** Returns the result of the latest {@link #check}. */
    boolean isPolling() {
        return isIdle || isBusy;
    }

    /** Returns whether the task counts as polling despite high CPU use, in which case it may really be computing. */
    boolean isBusy() {
        return isBusy;
    }

    /**
     * Checks the task and returns whether it appears to be waiting for other tasks.
     *
     * @param othersBusy the number of other tasks that count as polling despite high CPU use
     */
    boolean check(long now, int othersBusy) {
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
            isIdle = used - usedNanos <= (now - sinceNanos) / IDLE_CPU_DIVISOR && !computing.getAsBoolean();
            isBusy = !isIdle && (isBusy || now - quietSinceNanos >= BUSY_NANOS << Math.min(MAX_DOUBLINGS, othersBusy));
            begin(now, used);
        }
        return isPolling();
    }

    private void begin(long now, long used) {
        sinceNanos = now;
        usedNanos = used;
    }
}
