package org.gridspace.worker.sandbox;

/**
 * Whether a child has used so much processor time in all that it should get no further task: the kernel's limit is on all
 * that it ever uses, and no task is to suffer from those before it. What threads that a task left behind use between tasks counts, too. Looks
 * rarely, as that costs some 100 µs: not before all processors together could have used up what is left. Confined to the watch, but for
 * {@link #isWorn}.
 */
final class Wear {
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();
    private static final long SHORTEST_PAUSE_NANOS = 10_000_000;

    private final ProcessorTime processorTime;
    private final long limitNanos;
    private long nextLookNanos;
    private volatile boolean worn;

    /**
     * For a child that was just started.
     *
     * @param limitNanos one task's worth of processor time
     */
    Wear(ProcessorTime processorTime, long limitNanos) {
        this.processorTime = processorTime;
        this.limitNanos = limitNanos;
        this.nextLookNanos = System.nanoTime() + limitNanos / PROCESSORS;
    }

    /** Measures if it's time to. Returns in how many nanoseconds it will be again. */
    long look(long nowNanos) {
        if (worn) {
            return Long.MAX_VALUE;
        }
        if (nextLookNanos - nowNanos <= 0) {
            long left = limitNanos - processorTime.nanos();
            worn = left <= 0;
            nextLookNanos = nowNanos + Math.max(left / PROCESSORS, SHORTEST_PAUSE_NANOS);
        }
        return nextLookNanos - nowNanos;
    }

    boolean isWorn() {
        return worn;
    }
}
