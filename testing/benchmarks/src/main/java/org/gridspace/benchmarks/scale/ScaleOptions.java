package org.gridspace.benchmarks.scale;

import java.util.List;

/**
 * The options that apply only to the scale benchmarks.
 *
 * @param sizes the numbers of nodes to measure; they are sorted
 * @param isQuick whether to measure for shorter periods
 * @param nodeMain the main class of the nodes' processes, which calls {@link NodeProcess#serve}
 */
public record ScaleOptions(List<Integer> sizes, boolean isQuick, Class<?> nodeMain) {
    /** The smallest number of nodes. */
    public static final int MIN_NODES = 2;

    /** The largest number of nodes. */
    public static final int MAX_NODES = 4_000;

    /** The options for a run without scale rows. */
    public static final ScaleOptions NONE = new ScaleOptions(List.of(), true, Void.class);

    /** Sorts the sizes. */
    public ScaleOptions {
        sizes = sizes.stream().distinct().sorted().toList();
    }
}
