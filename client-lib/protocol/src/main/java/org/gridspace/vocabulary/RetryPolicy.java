package org.gridspace.vocabulary;

/**
 * Determines what happens to a claimed entry after a failed attempt.
 *
 * @param attempts the number of failed attempts after which the entry is dead
 * @param firstDelayMillis the delay after the first failed attempt, which doubles with each further one
 * @param longestDelayMillis the upper bound of the delay
 */
public record RetryPolicy(int attempts, long firstDelayMillis, long longestDelayMillis) {
    private static final int JITTER_DIVISOR = 8;
    private static final long GOLDEN = 0x9e3779b97f4a7c15L;

    /** Returns whether there is at least one attempt, and the delays are in order and not negative. */
    public boolean isValid() {
        return attempts >= 1 && firstDelayMillis >= 0 && longestDelayMillis >= firstDelayMillis;
    }

    /**
     * Returns the delay after an entry's latest failed attempt. Up to an eighth is added, depending on the entry's ID, so
     * that entries that fail together do not return together. All replicas must compute the same delay, so this formula
     * is part of the storage format.
     */
    public long delayMillis(int failedAttempts, long entryId) {
        int doublings = Math.min(failedAttempts - 1, Long.SIZE - 1);
        if (firstDelayMillis > longestDelayMillis >> doublings) {
            return longestDelayMillis;
        }
        long delay = firstDelayMillis << doublings;
        long jitter = (entryId * GOLDEN >>> 1) % (delay / JITTER_DIVISOR + 1);
        return delay + Math.min(jitter, longestDelayMillis - delay);
    }
}
