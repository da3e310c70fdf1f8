package org.gridspace.server.memory;

import java.util.function.LongSupplier;

/**
 * Whether the heap has room for what a space is asked to keep. The heap is shared with everything else in the process, and only a full collection
 * tells what lives in it; so the space's own count of what it keeps is trusted for half of the room that there was at the last look, and then
 * the heap is looked at again. That costs a collection only if the heap isn't roomy anyway: a handful until it is full. A full one is looked at again now
 * and then, too, for others may have left it, such as what a start needs for a moment.
 *
 * <p>What is left free above the bounds is for what can't be refused: new entries' garbage, receipts, tables that double, images. Confined to one
 * thread.
 */
public final class HeapRoom {
    /** Above this part of the heap nothing is written that doesn't follow a take. */
    private static final double WRITES = 0.75;
    /** Above this part nothing is written. */
    private static final double ANYTHING = 0.85;
    /** This must hold tables that double, too. */
    private static final double BRIM = 0.95;
    /** So much more or less makes another look worthwhile, also if as much was taken as was written. */
    private static final int STEPS = 64;
    /** A heap that seems full is collected again after so many times the time that it took: that costs one part in so many of all time. */
    private static final int PAUSES = 100;

    private final Heap heap;
    private final long capacity;
    private final long step;
    /** Up to this much may be kept without another look. */
    private long trusted;
    /** What lived in the heap when {@link #keptThen} was kept; more than that if it isn't {@link #exact}. */
    private long live;

    private long keptThen;
    private boolean exact;
    private long keptAtLook;
    private long collections;
    private long unseen;
    private long collectedNanos;
    private long pauseNanos;

    /** The room in a heap, which may be one that a test makes up. */
    public HeapRoom(Heap heap) {
        this.heap = heap;
        this.capacity = heap.capacity();
        this.step = capacity / STEPS;
        this.live = capacity; // until the first look
        this.collections = heap.collections();
    }

    /** The room in this process's heap. */
    public static HeapRoom ofThisProcess() {
        return new HeapRoom(new JvmHeap());
    }

    /**
     * Whether something can be kept.
     *
     * @param kept what the space keeps already, and what is on its way, in bytes
     * @param growth what its tables may take in addition, when they double or a query needs a new one, in bytes
     * @param tables how much of that they have taken already, in bytes; only asked when the heap has been collected
     * @param more how much is to be kept in addition, in bytes
     * @param follows whether it follows a take, so that whoever empties the space can go on
     */
    public boolean has(long kept, long growth, LongSupplier tables, long more, boolean follows) {
        unseen += more;
        if (kept + more <= trusted && unseen < step) {
            return true;
        }
        look(kept, growth, tables, more);
        return live + kept + more - keptThen <= bound(growth) + (follows ? (long) (capacity * (ANYTHING - WRITES)) : 0);
    }

    private void look(long kept, long growth, LongSupplier tables, long more) {
        long bound = bound(growth);
        unseen = 0;
        if (heap.collections() != collections) {
            measured(Math.min(kept, keptAtLook), heap.live(), false); // it isn't known how much was kept at that moment
        }
        keptAtLook = kept;
        if (kept + more > trustedUpTo(bound)) {
            long used = heap.used();
            if (used + more <= bound) {
                measured(kept, used, false);
            } else if (!exact || Math.abs(kept - keptThen) > step || heap.nanoTime() - collectedNanos > pauseNanos) {
                collect(kept, growth, tables);
            }
        }
        trusted = trustedUpTo(bound);
    }

    /** What tables have taken of the room that is left for them doesn't count: it would else be left twice, and a query could fill the space. */
    private void collect(long kept, long growth, LongSupplier tables) {
        long begun = heap.nanoTime();
        heap.collect();
        collectedNanos = heap.nanoTime();
        pauseNanos = PAUSES * (collectedNanos - begun);
        if (heap.collections() != collections) {
            measured(kept, heap.live() - Math.min(growth, tables.getAsLong()), true);
        }
        exact = true; // or it can't be had more exactly
    }

    private void measured(long kept, long lives, boolean exactly) {
        live = lives;
        exact = exactly;
        keptThen = kept;
        collections = heap.collections();
    }

    private long trustedUpTo(long bound) {
        return keptThen + Math.max(0, bound - live) / 2;
    }

    private long bound(long growth) {
        return (long) Math.min(capacity * WRITES, capacity * BRIM - growth);
    }

    /** How much lives in the heap at most, as far as it's known without a look, in bytes. */
    public long mostLiveBytes() {
        return Math.min(live, heap.used());
    }

    /** How much lived in the heap at the last look, in bytes. */
    public long liveBytes() {
        return live;
    }

    /** How much of that may be there before writes are refused. */
    public long boundBytes() {
        return (long) (capacity * WRITES);
    }
}
