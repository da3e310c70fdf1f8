package org.gridspace.testkit;

/**
 * Reduces the number of runs of randomized tests when {@code ./gridspace test} runs without {@code --all}. The number
 * is not reduced when Maven or an IDE runs the tests. Stateless.
 */
public final class RandomizedTestRuns {
    private static final int SAMPLE_DIVISOR = 5;

    private RandomizedTestRuns() {}

    /**
     * Returns the number of runs or seeds to use: a fifth of {@code all} in the default tier, and otherwise
     * {@code all}.
     */
    public static int runs(int all) {
        return Boolean.getBoolean("gridspace.test.sample") ? Math.max(1, all / SAMPLE_DIVISOR) : all;
    }
}
