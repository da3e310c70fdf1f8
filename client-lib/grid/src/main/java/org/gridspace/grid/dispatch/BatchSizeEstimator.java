package org.gridspace.grid.dispatch;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.gridspace.job.TaskBatch;

/**
 * Chooses the size of task batches, by estimating from reported run times how many tasks run in about 70 ms. The
 * estimate uses the fastest of the recent results. A busy machine or a cold JVM can only make tasks look slower, and
 * smaller batches would only add to the load. A batch that is too large costs little, because its worker returns the
 * tasks that it has not started. Not thread-safe.
 */
final class BatchSizeEstimator {
    /** The limit before any run time is known. */
    static final int FIRST_LIMIT = 64;

    private static final long TARGET_NANOS = TimeUnit.MILLISECONDS.toNanos(70);
    private static final int SAMPLES = 8;

    private final int[] samples = new int[SAMPLES];
    private int next;
    private int limit = FIRST_LIMIT;
    private boolean hasSeenShortTask;

    BatchSizeEstimator() {
        Arrays.fill(samples, FIRST_LIMIT);
    }

    /**
     * Adapts the limit to a result. One result at most doubles it.
     *
     * @param tasks the number of tasks that have returned a value in a way that suits a batch
     * @param nanos their total run time, as claimed by the worker
     * @param isCutShort whether the next task did not suit a batch
     */
    void record(int tasks, long nanos, boolean isCutShort) {
        long fitting = tasks * TARGET_NANOS / Math.max(1, nanos);
        int sample = (int) Math.max(1, Math.min(fitting, Math.min(TaskBatch.MAX_TASKS, 2 * limit)));
        hasSeenShortTask |= fitting > 1;
        if (isCutShort) {
            Arrays.fill(samples, Math.max(Math.max(1, limit / 2), Math.min(sample, tasks)));
        } else {
            samples[next] = sample;
            next = (next + 1) % SAMPLES;
        }
        limit = 1;
        for (int each : samples) {
            limit = Math.max(limit, each);
        }
    }

    /** Returns whether any result has shown a task that is short enough to share a batch. */
    boolean hasSeenShortTask() {
        return hasSeenShortTask;
    }

    /** Returns the number of tasks that a batch should have at most. */
    int limit() {
        return limit;
    }
}
