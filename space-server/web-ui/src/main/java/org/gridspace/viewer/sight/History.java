package org.gridspace.viewer.sight;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The last hour of a space, a point every ten seconds, which has all that has happened since the one before. Thread-safe. */
final class History {
    private static final int POINTS = 360;
    private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Point[] ring = new Point[POINTS];
    private int count;
    private Ledger.Count counted = new Ledger.Count(0, 0, 0);
    private long countedNanos;
    private Point newest = new Point(0, 0, 0, 0, 0);
    private boolean isKept = true;

    /**
     * Operations a second up to a moment.
     *
     * @param at the moment
     * @param entries how many entries there were
     */
    public record Point(long at, double written, double taken, double read, long entries) {}

    /** Adds what is known now. */
    synchronized void add(long now, long nanos, Ledger.Count total, long entries) {
        if (newest.at == 0) {
            newest = new Point(now, 0, 0, 0, entries);
            counted = total;
            countedNanos = nanos;
            isKept = false;
            return;
        } else if (nanos == countedNanos) {
            return;
        }
        Pace.Rates rates = Pace.Rates.between(counted, total, nanos - countedNanos);
        newest = new Point(now, rates.written(), rates.taken(), rates.read(), entries);
        isKept = nanos - countedNanos >= STEP_NANOS;
        if (isKept) {
            ring[count++ % POINTS] = newest;
            counted = total;
            countedNanos = nanos;
        }
    }

    /** All points, the oldest first; the last one is of the time since the one before, be it as short as it may. */
    synchronized List<Point> points() {
        var points = new ArrayList<Point>();
        for (int i = Math.max(0, count - POINTS); i < count; i++) {
            points.add(ring[i % POINTS]);
        }
        if (!isKept) {
            points.add(newest);
        }
        return points;
    }
}
