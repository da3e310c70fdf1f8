package org.gridspace.server.memory;

import java.util.function.LongSupplier;
import org.gridspace.insight.Answer;

/**
 * Decides whether the Java heap has enough capacity for more data in a space. The heap is shared with the rest of the
 * process, and only a full collection reveals how much of it is live. This class therefore relies on the space's own
 * size estimate until the space has used half of the capacity that was free at the last measurement. The heap is then
 * measured again. A measurement forces a collection only when memory is tight, which happens only a few times before
 * the heap is full. A full heap is also measured again periodically, because other users of the heap may have released
 * memory, such as temporary data from start-up.
 *
 * <p>The heap counts as full while some memory is still free. That memory is reserved for allocations that cannot be
 * refused: garbage from new entries, stored request outcomes, growing tables and snapshots. Confined to one thread.
 */
public final class JvmHeapBudget {
    /** Fraction of the heap above which only writes that follow a take are accepted. */
    private static final double WRITE_THRESHOLD = 0.75;
    /** Fraction of the heap above which all writes are refused. */
    private static final double HARD_THRESHOLD = 0.85;
    /** Fraction of the heap up to which clients can still end the transactions with which they drain the space. */
    private static final double RESERVE_THRESHOLD = 0.90;
    /** Fraction of the heap up to which consumers can still start, wait and read. */
    private static final double CONSUMER_THRESHOLD = 0.92;
    /** Fraction of the heap that must also accommodate the growth of tables. */
    private static final double GROWTH_THRESHOLD = 0.95;
    /** Like {@link #GROWTH_THRESHOLD}, for indexes and locks. It is higher, so that a full space has room for them. */
    private static final double WORKING_GROWTH_THRESHOLD = 0.98;
    /**
     * The heap is measured again after a change of 1/STEPS of its capacity, even if as much was taken as was written.
     */
    private static final int STEPS = 64;
    /**
     * A heap that appears full is collected again after this multiple of the last collection's duration, which limits
     * the time spent on these collections to about 1%.
     */
    private static final int GC_INTERVAL_FACTOR = 100;

    /**
     * HotSpot's serial collector leaves up to 5% of the old generation as garbage, except in one of this many full
     * collections. That is more than the reserve of consumers, so a heap that seems to have used it is collected again.
     */
    private static final int COMPACTION_INTERVAL = 4;

    private final HeapProbe heap;
    private final long capacity;
    private final long step;
    /** Number of bytes that the space may store before the heap is measured again. */
    private long trusted;
    /**
     * Live bytes in the heap when the space stored {@link #storedAtMeasurement} bytes. An upper bound unless {@link #exact} is
     * set.
     */
    private long live;

    private long storedAtMeasurement;
    private boolean exact;
    private boolean wasMeasured;
    private long storedAtLastCheck;
    private long collections;
    private long bytesSinceCheck;
    private long collectedNanos;
    private long pauseNanos;
    private long lastGrowth;

    /** Creates a budget for the given heap, which may be a fake in tests. */
    public JvmHeapBudget(HeapProbe heap) {
        this.heap = heap;
        this.capacity = heap.capacity();
        this.step = capacity / STEPS;
        this.live = capacity; // until the first measurement
        this.collections = heap.collections();
    }

    /** Returns a budget for the heap of this process. */
    public static JvmHeapBudget ofThisProcess() {
        return new JvmHeapBudget(new JvmHeapProbe());
    }

    /**
     * Returns whether the space can store more data.
     *
     * @param kept bytes that the space already stores, including requests in flight
     * @param growth additional bytes that tables may need when they double or when a query creates a new index
     * @param tables supplies the bytes of {@code growth} that tables already use; called only after a collection
     * @param more the additional bytes to store
     * @param follows whether the write follows a take; such writes may use more of the heap, so that clients that drain
     *     the space can make progress
     */
    public boolean hasCapacity(long kept, long growth, LongSupplier tables, long more, boolean follows) {
        return fitsBelow(follows ? HARD_THRESHOLD : WRITE_THRESHOLD, kept, growth, tables, more);
    }

    /** Like {@link #hasCapacity}, but may also use a reserve that no write can use up. */
    public boolean hasReserve(long kept, long growth, LongSupplier tables, long more) {
        return fitsBelow(RESERVE_THRESHOLD, kept, growth, tables, more);
    }

    /** Like {@link #hasReserve}, but may also use a last reserve that neither results nor failed attempts can use up. */
    public boolean hasRoomForConsumers(long kept, long growth, LongSupplier tables, long more) {
        return fitsBelow(CONSUMER_THRESHOLD, kept, growth, tables, more);
    }

    /** Like {@link #hasReserve}, for indexes and locks, which never get the memory that tables may need. */
    public boolean hasWorkingMemory(long kept, long growth, LongSupplier tables, long more) {
        double limit = Math.min(capacity * RESERVE_THRESHOLD, capacity * WORKING_GROWTH_THRESHOLD - growth);
        return fitsBelow(WRITE_THRESHOLD + (limit - bound(growth)) / capacity, kept, growth, tables, more);
    }

    private boolean fitsBelow(double threshold, long kept, long growth, LongSupplier tables, long more) {
        bytesSinceCheck += more;
        if (kept + more <= trusted && bytesSinceCheck < step) {
            return true;
        }
        remeasure(kept, growth, tables, more);
        return live + kept + more - storedAtMeasurement
                <= bound(growth) + (long) (capacity * (threshold - WRITE_THRESHOLD));
    }

    private void remeasure(long kept, long growth, LongSupplier tables, long more) {
        long bound = bound(growth);
        lastGrowth = growth;
        bytesSinceCheck = 0;
        if (heap.collections() != collections) {
            measured(
                    Math.min(kept, storedAtLastCheck),
                    heap.live(),
                    false); // the stored size at the time of that collection is unknown
        }
        storedAtLastCheck = kept;
        if (kept + more > trustedUpTo(bound)) {
            long used = heap.used();
            if (used + more <= bound) {
                measured(kept, used, false);
            } else if (!exact
                    || Math.abs(kept - storedAtMeasurement) > step
                    || heap.nanoTime() - collectedNanos > pauseNanos) {
                collect(kept, growth, tables);
            }
        }
        trusted = trustedUpTo(bound);
    }

    /**
     * Collects the heap and measures it. Memory that tables already use from their reserve is subtracted; otherwise it
     * would be counted twice, and a query could fill the space.
     */
    private void collect(long kept, long growth, LongSupplier tables) {
        long begun = heap.nanoTime();
        long least = Long.MAX_VALUE;
        for (int i = 0; i < COMPACTION_INTERVAL && least > capacity * RESERVE_THRESHOLD; i++) {
            heap.collect();
            least = Math.min(least, heap.live());
        }
        collectedNanos = heap.nanoTime();
        pauseNanos = GC_INTERVAL_FACTOR * (collectedNanos - begun);
        if (heap.collections() != collections) {
            measured(kept, least - Math.min(growth, tables.getAsLong()), true);
        } else if (!wasMeasured) { // A JVM may ignore the request.
            measured(0, heap.live(), false);
        }
        exact = true; // or as exact as it can be
    }

    private void measured(long kept, long lives, boolean exactly) {
        wasMeasured = true;
        live = lives;
        exact = exactly;
        storedAtMeasurement = kept;
        collections = heap.collections();
    }

    private long trustedUpTo(long bound) {
        return storedAtMeasurement + Math.max(0, bound - live) / 2;
    }

    private long bound(long growth) {
        return (long) Math.min(capacity * WRITE_THRESHOLD, capacity * GROWTH_THRESHOLD - growth);
    }

    /**
     * Returns the live bytes in the heap. A low figure may include garbage. One that would alarm an operator is confirmed
     * by a collection, as seldom as for writes. The parameters are those of {@link #hasCapacity}.
     */
    public long estimateLiveBytes(long kept, long growth, LongSupplier tables) {
        long bound = bound(growth);
        long estimate = projected(kept);
        boolean mayBeWrong = !exact
                || Math.abs(kept - storedAtMeasurement) > step
                || estimate >= bound && heap.nanoTime() - collectedNanos > pauseNanos;
        if (estimate >= bound * Answer.Figures.ALMOST_FULL_RATIO && mayBeWrong) {
            collect(kept, growth, tables);
            trusted = trustedUpTo(bound);
        }
        return projected(kept);
    }

    private long projected(long kept) {
        return Math.max(0, Math.min(live + kept - storedAtMeasurement, heap.used()));
    }

    /** Returns the live bytes in the heap at the last measurement. */
    public long liveBytes() {
        return live;
    }

    /** Like {@link #boundBytes}, but lower while the tables of many small entries need room to grow. */
    public long currentBoundBytes() {
        return Math.max(1, bound(lastGrowth));
    }

    /** Returns the number of live bytes above which writes are refused. */
    public long boundBytes() {
        return (long) (capacity * WRITE_THRESHOLD);
    }
}
