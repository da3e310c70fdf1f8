package org.gridspace.task.heap;

import java.util.function.LongSupplier;

/**
 * Has this JVM collect its garbage: until then nobody knows which shared objects the program has forgotten, and one that is idle would never find out. That stops the program, so it's done for a small
 * share of the time only. One for the JVM, as its collector is. Thread-safe.
 */
final class OwnGarbage {
    /** How many times as long as the last one took the program goes on before the next, unless somebody waits for room. */
    private static final int PAUSE = 10;

    /**
     * What a shared object adds to a collection at most. That part doesn't count: else garbage would put off its own collection, there would be more of it the next
     * time, and so on until the heap is full.
     */
    private static final long NANOS_A_NODE = 2_000;

    static final OwnGarbage OF_THIS_JVM = new OwnGarbage(System::nanoTime, System::gc);

    private final LongSupplier clockNanos;
    private final Runnable collector;
    private long endNanos; // guarded by this, as the next
    private long tookNanos;

    OwnGarbage(LongSupplier clockNanos, Runnable collector) {
        this.clockNanos = clockNanos;
        this.collector = collector;
        this.endNanos = clockNanos.getAsLong();
    }

    /**
     * Now, or not at all.
     *
     * @param nodes how many shared objects and arrays there are here, forgotten ones too
     */
    synchronized void collect(boolean isNeeded, int nodes) {
        long start = clockNanos.getAsLong();
        if (isNeeded || start - endNanos >= PAUSE * tookNanos) {
            collector.run();
            endNanos = clockNanos.getAsLong();
            tookNanos = Math.max(0, endNanos - start - nodes * NANOS_A_NODE);
        }
    }
}
