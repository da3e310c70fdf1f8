package org.gridspace.client.clock;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.gridspace.annotation.Internal;
import org.gridspace.client.SpaceClient;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;

/**
 * Converts times of this process's monotonic clock to the clock of one space, so that times from different machines can
 * be compared. The error is at most a round trip and a millisecond. Thread-safe.
 */
@Internal
public final class SpaceClockEstimate {
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(10);

    @GuardedBy("this")
    private boolean isKnown;

    @GuardedBy("this")
    private long measuredAtNanos;

    @GuardedBy("this")
    private long offsetMicros;

    /** Asks the space for its time, unless it has answered in the last ten seconds. */
    public CompletableFuture<?> update(SpaceClient client) {
        long sentNanos = System.nanoTime();
        synchronized (this) {
            if (isKnown && sentNanos - measuredAtNanos < VALID_NANOS) {
                return CompletableFuture.completedFuture(null);
            }
        }
        return client.queries()
                .look(new Question.Time(), Answer.Time.class)
                .thenAccept(time -> measure(sentNanos, time.nowMillis(), System.nanoTime()));
    }

    /** Changes the estimate only as far as the measurement contradicts it, so that a slow reply does no harm. */
    synchronized void measure(long sentNanos, long spaceMillis, long receivedNanos) {
        long lowest = spaceMillis * 1_000 - receivedNanos / 1_000;
        long highest = (spaceMillis + 1) * 1_000 - sentNanos / 1_000;
        offsetMicros = isKnown ? Math.max(lowest, Math.min(highest, offsetMicros)) : lowest + (highest - lowest) / 2;
        measuredAtNanos = receivedNanos;
        isKnown = true;
    }

    /** Converts a value of {@link System#nanoTime} to the space's time in microseconds. Requires a successful update. */
    public synchronized long toMicros(long nanos) {
        return nanos / 1_000 + offsetMicros;
    }
}
