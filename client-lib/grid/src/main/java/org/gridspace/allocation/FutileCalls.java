package org.gridspace.allocation;

import java.util.HashMap;
import java.util.Map;
import org.gridspace.common.Backoff;

/**
 * Remembers the workers that got no task although one want said that tasks were waiting, and when to try them again.
 * Confined to the allocator's thread.
 */
final class FutileCalls {
    private static final Backoff RETRY_MILLIS = new Backoff(30_000, 600_000);

    private final Map<WorkerState, Long> untilMillis = new HashMap<>();
    private final Map<WorkerState, Long> pauseMillis = new HashMap<>();
    private long nextReleaseMillis = Long.MIN_VALUE;

    boolean isEmpty() {
        return untilMillis.isEmpty();
    }

    boolean contains(WorkerState worker) {
        return !untilMillis.isEmpty() && untilMillis.containsKey(worker);
    }

    /** Starts a pause that is twice as long as the worker's previous one, or restarts the current pause. */
    void add(WorkerState worker, long nowMillis) {
        long before = pauseMillis.getOrDefault(worker, 0L);
        long pause = contains(worker) ? before : RETRY_MILLIS.after(before);
        pauseMillis.put(worker, pause);
        untilMillis.put(worker, nowMillis + pause);
    }

    void retryBy(WorkerState worker, long millis) {
        untilMillis.computeIfPresent(worker, (same, until) -> Math.min(until, millis));
    }

    /**
     * Records that a worker gets tasks. If it got none before, the others are tried again too, because the published
     * demand need not show that tasks have arrived beside those that nobody can run.
     */
    void onTasks(WorkerState worker, long nowMillis) {
        if (contains(worker) && nowMillis >= nextReleaseMillis) {
            nextReleaseMillis = nowMillis + RETRY_MILLIS.first();
            untilMillis.clear();
        }
        remove(worker);
    }

    void remove(WorkerState worker) {
        untilMillis.remove(worker);
        pauseMillis.remove(worker);
    }

    void expire(long nowMillis) {
        untilMillis.values().removeIf(until -> until <= nowMillis);
    }

    void clear() {
        untilMillis.clear();
        pauseMillis.clear();
    }
}
