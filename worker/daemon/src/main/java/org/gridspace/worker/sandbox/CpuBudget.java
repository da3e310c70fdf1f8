package org.gridspace.worker.sandbox;

/**
 * Tracks whether a sandbox process has used so much CPU time that it should get no further task. The kernel's CPU limit
 * covers the whole lifetime of a process, and a task must not be killed because of the CPU time that earlier tasks have
 * used. CPU time that leftover threads use between tasks also counts.
 *
 * <p>A measurement costs about 100 µs, so it is made only when the process could have used up the remaining budget by
 * running on all cores. Confined to the watchdog thread, except for {@link #isExhausted}.
 */
final class CpuBudget {
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();
    private static final long SHORTEST_PAUSE_NANOS = 10_000_000;

    private final CpuTimeReader cpuTime;
    private final long limitNanos;
    private long nextLookNanos;
    private volatile boolean exhausted;

    /**
     * Creates the budget for a newly started process.
     *
     * @param limitNanos the CPU time limit of one task
     */
    CpuBudget(CpuTimeReader cpuTime, long limitNanos) {
        this.cpuTime = cpuTime;
        this.limitNanos = limitNanos;
        this.nextLookNanos = System.nanoTime() + limitNanos / PROCESSORS;
    }

    /** Measures the CPU time if a measurement is due, and returns the number of nanoseconds until the next one. */
    long measureIfDue(long nowNanos) {
        if (exhausted) {
            return Long.MAX_VALUE;
        }
        if (nextLookNanos - nowNanos <= 0) {
            long left = limitNanos - cpuTime.nanos();
            exhausted = left <= 0;
            nextLookNanos = nowNanos + Math.max(left / PROCESSORS, SHORTEST_PAUSE_NANOS);
        }
        return nextLookNanos - nowNanos;
    }

    boolean isExhausted() {
        return exhausted;
    }
}
