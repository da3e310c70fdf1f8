package org.gridspace.worker.slot;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/**
 * Detects whether a running task is blocked waiting for other tasks. A task counts as blocked when one of its blocking
 * requests has had no reply for 100 ms. During that time, none of its other blocking requests may have been answered,
 * and its process must have used almost no CPU time. A task whose other threads are computing is therefore not blocked.
 * Thread-safe, except for {@link #check}.
 */
final class BlockedTaskDetector {
    static final long FIRST_CHECK_NANOS = 100_000_000;
    /**
     * Interval at which a blocked task is rechecked. A reply is noticed immediately; this check notices a task that
     * resumes computing for another reason.
     */
    static final long RECHECK_NANOS = 1_000_000_000;

    private static final long TICK_NANOS = 10_000_000; // resolution of the kernel's CPU accounting
    private static final int IDLE_CPU_DIVISOR = 50; // an idle JVM uses at most 1/n of a core

    private final LongSupplier processorNanos;
    private final BooleanSupplier computing;
    private final Runnable onAsked;
    private final Runnable onAnswered;
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicLong answers = new AtomicLong();
    private final PollingDetector polling;
    private final StallDetector stall = new StallDetector();
    private boolean measuring; // confined to the checking thread, as are all below
    private long sinceNanos;
    private long usedNanos;
    private long answersBefore;
    private boolean isBlocked;

    /**
     * Creates a detector for a task that is starting.
     *
     * @param processorNanos supplies the CPU time that the task's process has used
     * @param computing reports whether the process has a runnable thread; on a busy machine such a process may get
     *     little CPU time
     * @param onAsked called whenever the task makes a request that may block
     * @param onAnswered called when such a request completes or fails; must not block
     */
    BlockedTaskDetector(LongSupplier processorNanos, BooleanSupplier computing, Runnable onAsked, Runnable onAnswered) {
        this.processorNanos = processorNanos;
        this.computing = computing;
        this.onAsked = onAsked;
        this.onAnswered = onAnswered;
        this.polling = new PollingDetector(processorNanos, computing);
    }

    /** Returns the detector for a task that polls instead of blocking. */
    PollingDetector polling() {
        return polling;
    }

    /** Returns the detector for a task that stays blocked on shared state. */
    StallDetector stall() {
        return stall;
    }

    /** Records a request from the task. Returns the callback that must receive the reply instead of {@code answer}. */
    Consumer<Reply> asks(Request request, Consumer<Reply> answer) {
        boolean wasSharing = polling.isSharing();
        polling.asks(request);
        if (!mayWait(request)) {
            if (polling.isSharing() && !wasSharing) {
                onAsked.run();
            }
            return answer;
        }
        Consumer<Reply> stallCallback = stall.asks(request);
        countWaits(1);
        return reply -> {
            stallCallback.accept(reply);
            countWaits(-1);
            answer.accept(reply);
        };
    }

    /** Records that a request which may block has been sent (1) or answered (-1). */
    void countWaits(int more) {
        if (more < 0) {
            answers.incrementAndGet();
        }
        open.addAndGet(more);
        (more < 0 ? onAnswered : onAsked).run();
    }

    private static boolean mayWait(Request request) {
        return request instanceof Request.Match match && match.timeoutMillis() > 0
                || request instanceof Request.TakeBatch batch && batch.timeoutMillis() > 0
                || request instanceof Request.AcquireLock lock && lock.timeoutMillis() > 0
                || request instanceof HeapRequest.Sync sync && sync.isBlocking();
    }

    /** Returns whether the task has an outstanding request that may block. */
    boolean hasBlockingRequest() {
        return open.get() > 0;
    }

    /**
     * Returns the number of replies to blocking requests so far. A caller that found the task blocked uses this to
     * detect a concurrent reply.
     */
    long answers() {
        return answers.get();
    }

    /**
     * Returns whether the task is blocked. Must be called repeatedly, always by the same thread, while the task
     * {@linkplain #hasBlockingRequest has a blocking request}. Inspects the process only when a check is due.
     */
    boolean check(long now) {
        long answered = answers.get();
        if (!hasBlockingRequest() || measuring && answered != answersBefore) {
            measuring = false;
            isBlocked = false;
        }
        if (!hasBlockingRequest()) {
            return false;
        }
        long age = now - sinceNanos;
        if (measuring && age < (isBlocked ? RECHECK_NANOS : FIRST_CHECK_NANOS)) {
            return isBlocked;
        }
        long used = processorNanos.getAsLong();
        isBlocked = measuring
                && used - usedNanos <= Math.max(TICK_NANOS, age / IDLE_CPU_DIVISOR)
                && !computing.getAsBoolean();
        measuring = true;
        answersBefore = answered;
        sinceNanos = now;
        usedNanos = used;
        return isBlocked;
    }
}
