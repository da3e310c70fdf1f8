package org.gridspace.server.engine.insight;

/**
 * Bounds the error of the counts that are estimated from one weighted sample. Immutable.
 *
 * @param entries the number of entries that the sample stands for
 * @param weight the most entries that one sampled entry stands for
 * @param uneven the number of entries among which the sample may be biased
 */
record SamplingError(long entries, long weight, long uneven) {
    static final SamplingError NONE = new SamplingError(0, 1, 0);

    private static final int STANDARD_DEVIATIONS = 4;

    /** The chance that a sample misses something that should have this many hits is 1 in 22,000. */
    private static final int MISSED_HITS = 10;

    SamplingError plus(SamplingError other) {
        return new SamplingError(entries + other.entries, Math.max(weight, other.weight), uneven + other.uneven);
    }

    /** Returns the most by which the true number differs from an estimated count. */
    long of(long count) {
        if (weight == 1) {
            return 0;
        }
        double variance = (double) weight * count * Math.max(0, entries - count) / entries;
        long error = (long) Math.ceil(STANDARD_DEVIATIONS * Math.sqrt(variance)) + MISSED_HITS * weight + uneven;
        return Math.min(error, Math.max(count, entries - count));
    }
}
