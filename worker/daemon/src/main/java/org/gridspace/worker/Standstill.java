package org.gridspace.worker;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/**
 * Whether a running task waits for others: something that it asked for and has to wait for has had no answer for 100 ms, nothing else of that kind was
 * answered meanwhile, and its process has used next to no processor time. So a task whose other threads compute doesn't count. Thread-safe, but for {@link #look}.
 */
final class Standstill {
    static final long FIRST_NANOS = 100_000_000;
    /** How often one that waits is looked at: an answer is noticed at once, computing for another reason by this. */
    static final long AGAIN_NANOS = 1_000_000_000;

    private static final long TICK_NANOS = 10_000_000; // in which the kernel counts
    private static final int MOST_SHARE = 50; // one part in so many of the time may be used by a JVM that does nothing

    private final LongSupplier processorNanos;
    private final BooleanSupplier computing;
    private final Runnable onAsked;
    private final Runnable onAnswered;
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicLong answers = new AtomicLong();
    private final Polling polling;
    private boolean measuring; // confined to whoever looks, as all below
    private long sinceNanos;
    private long usedNanos;
    private long answersBefore;
    private boolean still;

    /**
     * For a task that begins.
     *
     * @param processorNanos how much processor time its process has used
     * @param computing whether it would use more just now, if it could: on a busy machine it gets little
     * @param onAsked called whenever it asks for something that it may have to wait for
     * @param onAnswered called when it has that, or won't have it; never waits
     */
    Standstill(LongSupplier processorNanos, BooleanSupplier computing, Runnable onAsked, Runnable onAnswered) {
        this.processorNanos = processorNanos;
        this.computing = computing;
        this.onAsked = onAsked;
        this.onAnswered = onAnswered;
        this.polling = new Polling(processorNanos, computing);
    }

    /** Whether it looks for what others do, without waiting. */
    Polling polling() {
        return polling;
    }

    /** The task asks for this: what is to be called with the answer in place of {@code answer}. */
    Consumer<Reply> asks(Request request, Consumer<Reply> answer) {
        boolean wasSharing = polling.isSharing();
        polling.asks(request);
        if (!mayWait(request)) {
            if (polling.isSharing() && !wasSharing) {
                onAsked.run();
            }
            return answer;
        }
        open.incrementAndGet();
        onAsked.run();
        return reply -> {
            answers.incrementAndGet();
            open.decrementAndGet();
            onAnswered.run();
            answer.accept(reply);
        };
    }

    private static boolean mayWait(Request request) {
        return request instanceof Request.Match match && match.timeoutMillis() > 0
                || request instanceof Request.TakeBatch batch && batch.timeoutMillis() > 0
                || request instanceof Request.AcquireLock lock && lock.timeoutMillis() > 0
                || request instanceof HeapRequest.Sync sync && sync.isBlocking();
    }

    /** Whether there's something that it may be waiting for. */
    boolean isAsking() {
        return open.get() > 0;
    }

    /** How many answers it has had: whoever has found that it waits looks whether there was another one meanwhile. */
    long answers() {
        return answers.get();
    }

    /** Whether it waits. To be called again and again while it {@linkplain #isAsking asks}, always by the same thread; looks at the process only when that's due. */
    boolean look(long now) {
        long answered = answers.get();
        if (!isAsking() || measuring && answered != answersBefore) {
            measuring = false;
            still = false;
        }
        if (!isAsking()) {
            return false;
        }
        long age = now - sinceNanos;
        if (measuring && age < (still ? AGAIN_NANOS : FIRST_NANOS)) {
            return still;
        }
        long used = processorNanos.getAsLong();
        still = measuring && used - usedNanos <= Math.max(TICK_NANOS, age / MOST_SHARE) && !computing.getAsBoolean();
        measuring = true;
        answersBefore = answered;
        sinceNanos = now;
        usedNanos = used;
        return still;
    }
}
