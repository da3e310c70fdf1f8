package org.gridspace.admin.space;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.admin.queue.OperationCounter;

/**
 * Records the operation rates of a space for the last hour, with one point every ten seconds. Each point covers all
 * operations since the previous one. Thread-safe.
 */
final class RateHistory {
    private static final int POINTS = 360;
    private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Point[] ring = new Point[POINTS];
    private int count;
    private OperationCounter.Count counted = new OperationCounter.Count(0, 0, 0);
    private long countedNanos;
    private Point newest = new Point(0, 0, 0, 0, 0);
    private boolean isNewestStored = true;

    /**
     * The operations per second during one interval.
     *
     * @param at the end of the interval
     * @param entries the number of entries at that time
     */
    public record Point(long at, double written, double taken, double read, long entries) {}

    /** Adds the current totals. */
    synchronized void add(long now, long nanos, OperationCounter.Count total, long entries) {
        if (newest.at == 0) {
            newest = new Point(now, 0, 0, 0, entries);
            counted = total;
            countedNanos = nanos;
            isNewestStored = false;
            return;
        } else if (nanos == countedNanos) {
            return;
        }
        OperationRateMeter.Rates rates = OperationRateMeter.Rates.between(counted, total, nanos - countedNanos);
        newest = new Point(now, rates.written(), rates.taken(), rates.read(), entries);
        isNewestStored = nanos - countedNanos >= STEP_NANOS;
        if (isNewestStored) {
            ring[count++ % POINTS] = newest;
            counted = total;
            countedNanos = nanos;
        }
    }

    /** Returns all points, oldest first. The last point may cover a shorter interval. */
    synchronized List<Point> points() {
        var points = new ArrayList<Point>();
        for (int i = Math.max(0, count - POINTS); i < count; i++) {
            points.add(ring[i % POINTS]);
        }
        if (!isNewestStored) {
            points.add(newest);
        }
        return points;
    }
}
