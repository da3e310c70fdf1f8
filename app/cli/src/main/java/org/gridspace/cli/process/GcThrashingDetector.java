package org.gridspace.cli.process;

/**
 * Detects that a process spends nearly all its time on garbage collection: collections run back to back for several
 * seconds, and each leaves the heap nearly full. A single long pause, such as after the machine has slept, does not
 * count. Confined to one thread.
 */
final class GcThrashingDetector {
    private static final long MIN_COLLECTING_MILLIS = 5_000;
    private static final int MIN_COLLECTIONS = 8;
    private static final double NEARLY_FULL = 0.85;
    private static final double IDLE_SHARE = 0.1;
    private static final long IDLE_MILLIS = 250;

    private long streakStartMillis;
    private long collectingMillis;
    private long longestMillis;
    private int collections;

    /**
     * Records a completed collection.
     *
     * @param startMillis the start time of the collection
     * @param lengthMillis the duration of the collection
     * @param heapUsage the fraction of the heap in use afterwards, from 0 to 1
     * @return whether the process does little but collect garbage
     */
    boolean add(long startMillis, long lengthMillis, double heapUsage) {
        long between = startMillis - streakStartMillis - collectingMillis;
        if (collections == 0
                || heapUsage < NEARLY_FULL
                || between > IDLE_MILLIS + (startMillis - streakStartMillis) * IDLE_SHARE) {
            streakStartMillis = startMillis;
            collectingMillis = 0;
            longestMillis = 0;
            collections = 0;
        }
        collections++;
        collectingMillis += lengthMillis;
        longestMillis = Math.max(longestMillis, lengthMillis);
        return heapUsage >= NEARLY_FULL
                && collections >= MIN_COLLECTIONS
                && collectingMillis >= MIN_COLLECTING_MILLIS
                && longestMillis < collectingMillis / 2;
    }
}
