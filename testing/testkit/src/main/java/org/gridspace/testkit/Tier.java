package org.gridspace.testkit;

/** Lets a randomized test do less in {@code ./gridspace test} than in {@code ./gridspace test --all}, in Maven or in an IDE. No state. */
public final class Tier {
    private static final int SAMPLE_DIVISOR = 5;

    private Tier() {}

    /** Returns how many of so many runs or seeds to try: a fifth in the default tier, otherwise all. */
    public static int runs(int all) {
        return Boolean.getBoolean("gridspace.test.sample") ? Math.max(1, all / SAMPLE_DIVISOR) : all;
    }
}
