package org.gridspace.benchmarks.scale;

import java.util.List;
import java.util.OptionalInt;

/**
 * The options that apply only to the scale benchmarks.
 *
 * @param sizes the numbers of nodes to measure; they are sorted
 * @param largeJobTasks the number of tasks in the large job; if empty, it grows with the number of slots
 * @param isQuick whether to measure for shorter periods
 * @param nodeMain the main class of the nodes' processes, which calls {@link NodeProcess#serve}
 */
public record ScaleOptions(List<Integer> sizes, OptionalInt largeJobTasks, boolean isQuick, Class<?> nodeMain) {
    /** The smallest number of nodes. */
    public static final int MIN_NODES = 2;

    /** The largest number of nodes. */
    public static final int MAX_NODES = 4_000;

    /** The largest number of tasks that can be specified for the large job. */
    public static final int MAX_TASKS = 100_000;

    /** The options for a run without scale rows. */
    public static final ScaleOptions NONE = new ScaleOptions(List.of(), OptionalInt.empty(), true, Void.class);

    private static final long MIN_TASK_MILLIS = 2_000;
    private static final long MAX_TASK_MILLIS = 20_000;
    private static final int TASKS_PER_SECOND = 50;

    /** Sorts the sizes. */
    public ScaleOptions {
        sizes = sizes.stream().distinct().sorted().toList();
    }

    /**
     * Returns the duration of a task. It is the same for all sizes, and long enough for two cores to carry the requests of
     * the largest grid.
     */
    long taskMillis() {
        long slots = (long) SimulatedGrid.SLOTS * sizes.get(sizes.size() - 1);
        return Math.max(MIN_TASK_MILLIS, Math.min(MAX_TASK_MILLIS, 1_000 * slots / TASKS_PER_SECOND));
    }
}
