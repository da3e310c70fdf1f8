package org.gridspace.task.heap;

import java.util.function.LongSupplier;

/**
 * Triggers garbage collection in this JVM to find out which shared objects the program no longer references. An idle
 * JVM would otherwise never collect them. Collections pause the program, so they are limited to a small share of the
 * time. There is one instance per JVM. Thread-safe.
 */
final class LocalGcTrigger {
    /**
     * The minimum interval between collections, as a multiple of the duration of the last one. It does not apply if a
     * thread is waiting for free memory.
     */
    private static final int INTERVAL_FACTOR = 10;

    /**
     * The maximum collection time attributed to one shared object. This time does not count toward the interval.
     * Otherwise garbage would delay its own collection and accumulate until the heap is full.
     */
    private static final long NANOS_PER_NODE = 2_000;

    static final LocalGcTrigger INSTANCE = new LocalGcTrigger(System::nanoTime, System::gc);

    private final LongSupplier clockNanos;
    private final Runnable collector;
    private long endNanos; // guarded by this, as is the next field
    private long tookNanos;

    LocalGcTrigger(LongSupplier clockNanos, Runnable collector) {
        this.clockNanos = clockNanos;
        this.collector = collector;
        this.endNanos = clockNanos.getAsLong();
    }

    /**
     * Runs a collection now, unless it is not required and the last one was too recent.
     *
     * @param nodes the number of local shared objects and arrays, including unreachable ones
     */
    synchronized void collect(boolean isNeeded, int nodes) {
        long start = clockNanos.getAsLong();
        if (isNeeded || start - endNanos >= INTERVAL_FACTOR * tookNanos) {
            collector.run();
            endNanos = clockNanos.getAsLong();
            tookNanos = Math.max(0, endNanos - start - nodes * NANOS_PER_NODE);
        }
    }
}
