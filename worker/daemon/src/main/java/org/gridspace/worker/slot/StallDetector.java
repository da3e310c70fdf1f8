package org.gridspace.worker.slot;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.gridspace.job.TaskTiming;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/**
 * Detects whether a task is {@linkplain TaskTiming#isStalled stalled}. A wait for entries does not count, because it is
 * how a task waits for work. Thread-safe, except for {@link #check}.
 */
final class StallDetector {
    private static final long STALL_NANOS = TaskTiming.STALL_MILLIS * 1_000_000;
    /** Synchronizers repeat a wait at this interval, so the timeout of such a request does not end a stall. */
    private static final long REPEAT_MILLIS = 5_000;
    /** The time in which a task that has repeated its wait must be found blocked again. */
    private static final long MAX_GAP_NANOS = 1_000_000_000;

    private final AtomicInteger openOnState = new AtomicInteger();
    private final AtomicBoolean hasProgressed = new AtomicBoolean(true);
    private volatile boolean isLong;
    private long sinceNanos; // confined to the checking thread, as is the next field
    private long lastBlockedNanos;

    /** Records a blocking request, and returns the callback that must see its reply. */
    Consumer<Reply> asks(Request request) {
        int onState = request instanceof Request.AcquireLock || request instanceof HeapRequest.Sync ? 1 : 0;
        boolean mayBeRepeated = request instanceof HeapRequest.Sync sync
                && sync.step().then() instanceof HeapStep.Await
                && sync.timeoutMillis() >= REPEAT_MILLIS;
        openOnState.addAndGet(onState);
        return reply -> {
            openOnState.addAndGet(-onState);
            boolean isEmptyRead = onState == 0 && reply instanceof Reply.NothingFound;
            if (!isEmptyRead && !(mayBeRepeated && isTimeout(reply))) {
                hasProgressed.set(true);
            }
        };
    }

    private static boolean isTimeout(Reply reply) {
        return reply instanceof Reply.Synced synced && !synced.news().signalled();
    }

    /** Records whether the task is blocked. Must be called several times a second, always by the same thread. */
    void check(boolean isBlocked, long now) {
        if (hasProgressed.getAndSet(false) || now - lastBlockedNanos > MAX_GAP_NANOS) {
            sinceNanos = now;
        }
        if (isBlocked && openOnState.get() > 0) {
            lastBlockedNanos = now;
        }
        isLong = now - sinceNanos >= STALL_NANOS;
    }

    boolean isStalled() {
        return isLong && !hasProgressed.get();
    }
}
