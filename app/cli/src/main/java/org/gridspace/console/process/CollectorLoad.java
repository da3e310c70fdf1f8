package org.gridspace.console.process;

/**
 * Whether a process does hardly anything but collect garbage: for seconds one collection has followed another, and each leaves the heap nearly full.
 * One long pause, as of a machine that slept, doesn't count. Confined to one thread.
 */
final class CollectorLoad {
    private static final long LONG_MILLIS = 5_000;
    private static final int MANY = 8;
    private static final double NEARLY_FULL = 0.85;
    private static final double IDLE_SHARE = 0.1;
    private static final long IDLE_MILLIS = 250;

    private long begunMillis;
    private long collectingMillis;
    private long longestMillis;
    private int collections;

    /**
     * A collection has ended.
     *
     * @param startMillis when it began
     * @param lengthMillis how long it took
     * @param full how much of the heap is in use after it, from 0 to 1
     * @return whether the process only collects garbage
     */
    boolean add(long startMillis, long lengthMillis, double full) {
        long between = startMillis - begunMillis - collectingMillis;
        if (collections == 0
                || full < NEARLY_FULL
                || between > IDLE_MILLIS + (startMillis - begunMillis) * IDLE_SHARE) {
            begunMillis = startMillis;
            collectingMillis = 0;
            longestMillis = 0;
            collections = 0;
        }
        collections++;
        collectingMillis += lengthMillis;
        longestMillis = Math.max(longestMillis, lengthMillis);
        return full >= NEARLY_FULL
                && collections >= MANY
                && collectingMillis >= LONG_MILLIS
                && longestMillis < collectingMillis / 2;
    }
}
