package org.gridspace.grid.map;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the number of elements for the next batch of a {@code map} call, based on the run time and size of finished
 * batches. All mappings of one function in a job share a sizer, so a loop does not start each round with single
 * elements. Thread-safe.
 */
public final class MapBatchSizer {
    /** The size that the elements or the results of one batch should not exceed. */
    public static final long TARGET_BYTES = 1 << 20;

    public static final int MAX_SIZE = 1 << 22;

    private static final Duration TARGET_TIME = Duration.ofMillis(500);
    private static final int LIMIT_FACTOR = 4;
    private static final int COMBINED_DIVISOR = 4;

    /** Keeps a batch well within the deadline, even if it runs up to its limit. */
    private static final int BATCHES_PER_DEADLINE = 16;

    /** A shorter batch costs more to send than to run, so the next size may be {@link #FAST_GROWTH} times as large. */
    private static final long TINY_NANOS = 5_000_000;

    private static final int FAST_GROWTH = 8;

    /** Near the end, a batch below this fraction of the usual size gains nothing from an even spread. */
    private static final int SMALL_DIVISOR = 32;

    /** Such a batch takes this fraction of the remaining elements, apart from the last window of single elements. */
    private static final int TAIL_DIVISOR = 4;

    /** Even the quickest mapping has this many batches, in case its elements have become slow since the last one. */
    private static final int MIN_BATCHES = 4;

    private static final int REPRODUCIBLE_DIVISOR = 64;
    private static final int MAX_REPRODUCIBLE_SIZE = 1 << 16;

    private final long targetNanos;
    private int size = 1;
    private long shrunkAtNanos;
    private long tinyCount;
    private long smallestCombinedBytes = Long.MAX_VALUE;

    /** @param deadline the job's deadline for each task, or null if there is none */
    public MapBatchSizer(@Nullable Duration deadline, long nowNanos) {
        Duration allowed = deadline == null ? TARGET_TIME : deadline.dividedBy(BATCHES_PER_DEADLINE);
        this.targetNanos = (allowed.compareTo(TARGET_TIME) < 0 ? allowed : TARGET_TIME).toNanos();
        this.shrunkAtNanos = nowNanos;
    }

    /** Returns a size that depends only on the index of the batch's first element, and so is the same in every run. */
    public static int reproducibleSize(long index) {
        return (int) Math.max(1, Math.min(MAX_REPRODUCIBLE_SIZE, index / REPRODUCIBLE_DIVISOR));
    }

    /** The batch of {@linkplain #reproducibleSize reproducible size} that has the given number and ends before an index. */
    public record ReproducibleBatch(long number, long end) {
        public static ReproducibleBatch containing(long index) {
            var batch = new ReproducibleBatch(0, 1);
            while (batch.end <= index) {
                batch = new ReproducibleBatch(batch.number + 1, batch.end + reproducibleSize(batch.end));
            }
            return batch;
        }
    }

    /** Returns the time after which a batch stops and returns what it has. */
    public long limitNanos() {
        return LIMIT_FACTOR * targetNanos;
    }

    /**
     * Returns the size of the next batch. Batches get smaller towards the end, so that all slots finish together.
     *
     * @param remaining the number of elements that have not been submitted, or a negative number if it is unknown
     * @param window the number of batches that may be unfinished, which is about twice the number of slots
     */
    public synchronized int next(long remaining, int window) {
        if (remaining < 0) {
            return size;
        }
        long small = Math.min(size / SMALL_DIVISOR, (remaining - window) / TAIL_DIVISOR);
        return (int) Math.max(1, Math.min(size, Math.max(remaining / window, small)));
    }

    /**
     * Returns the size below which dividing a mapping's elements costs more than it gains, judging by the last mapping.
     *
     * @param total the number of all elements, or a negative number if it is unknown
     */
    public synchronized int smallest(long total) {
        return total <= MapWindow.MIN ? 1 : (int) Math.min(size, Math.min(tinyCount, 1 + (total - 1) / MIN_BATCHES));
    }

    /**
     * Returns the part of a combined result that counts toward {@link #TARGET_BYTES}. A list grows with its batch, but a
     * table of fixed size does not, and a map of counts grows ever more slowly.
     */
    public synchronized long growingPartOf(long combinedBytes) {
        smallestCombinedBytes = Math.min(smallestCombinedBytes, combinedBytes);
        return (combinedBytes - smallestCombinedBytes) / COMBINED_DIVISOR;
    }

    /** Learns from a whole mapping. Unlike single batches, it would have revealed a few slow elements. */
    public synchronized void onMappingFinished(long count, long ranNanos) {
        if (ranNanos > 0) {
            tinyCount = (long) ((double) count * TINY_NANOS / ranNanos);
        }
    }

    /**
     * Learns from a finished batch.
     *
     * @param count the number of elements that the batch finished
     * @param resultBytes the size of their results, or 0 if it does not depend on their number
     */
    public synchronized void onFinished(
            int count, long ranNanos, long resultBytes, long submittedNanos, long nowNanos) {
        double byTime = (double) count * targetNanos / Math.max(1, ranNanos);
        double byBytes = (double) count * TARGET_BYTES / Math.max(1, resultBytes);
        int fitting = (int) Math.min(MAX_SIZE, Math.min(byTime, byBytes));
        if (ranNanos >= limitNanos()) {
            shrink(1, nowNanos); // the average says nothing about elements that have just turned expensive
        } else if (fitting < count) {
            shrink(fitting, nowNanos);
        } else if (submittedNanos - shrunkAtNanos >= 0) { // an older batch describes elements that have been passed
            size = Math.max(size, Math.min(fitting, (ranNanos < TINY_NANOS ? FAST_GROWTH : 2) * count));
        }
    }

    /** Learns from a batch that failed as a whole, which may have been too large for a limit of its worker. */
    public synchronized void onFailed(int count, long nowNanos) {
        shrink(count / 2, nowNanos);
    }

    private void shrink(int to, long nowNanos) {
        if (to < size) {
            size = Math.max(1, to);
            shrunkAtNanos = nowNanos;
        }
    }
}
