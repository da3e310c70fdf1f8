package org.gridspace.server.engine.insight;

import java.util.stream.LongStream;

/**
 * Divides the work of one query among the sets of entries that it examines. The smallest are counted entry by entry, and the others
 * are sampled. Immutable.
 *
 * @param exactUpTo the size of the largest set that is counted
 */
record SampleSizes(long exactUpTo, int strata) {
    static final int MIN_STRATA = 8;

    private static final int MAX_STRATA = 512;
    private static final int STRATA_OF_ALL_SETS = 2048;
    private static final int COUNTED_OF_ALL_SETS = 8192;

    static SampleSizes of(LongStream setSizes) {
        long[] sizes = setSizes.sorted().toArray();
        int counted = 0;
        for (long sum = 0; counted < sizes.length && (sum += sizes[counted]) <= COUNTED_OF_ALL_SETS; ) {
            counted++;
        }
        long exactUpTo =
                counted == sizes.length ? COUNTED_OF_ALL_SETS : Math.min(COUNTED_OF_ALL_SETS, sizes[counted] - 1);
        long sampled = LongStream.of(sizes).filter(size -> size > exactUpTo).count();
        return new SampleSizes(
                exactUpTo, Math.clamp(STRATA_OF_ALL_SETS / Math.max(1, sampled), MIN_STRATA, MAX_STRATA));
    }

    int strataOf(long setSize) {
        return setSize <= exactUpTo ? (int) Math.max(MIN_STRATA, setSize) : strata;
    }
}
