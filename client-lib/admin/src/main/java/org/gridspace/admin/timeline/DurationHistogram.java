package org.gridspace.admin.timeline;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.gridspace.job.TaskTiming;

/** Counts run times in logarithmic buckets, eight for each power of two. Not thread-safe. */
final class DurationHistogram {
    private static final int STEPS = 8;
    private static final int MAX_SHOWN = 40;

    private final long[] counts = new long[TaskTiming.BUCKETS * STEPS];
    private final double[] sums = new double[counts.length];
    private long total;
    private double maxMillis;
    private boolean isCoarse;

    /** A range of run times, and the number of tasks in it. */
    record Bucket(double fromMillis, double toMillis, long count) {}

    /** The distribution as the API shows it. The times are -1 if no task has returned. */
    record Distribution(double medianMillis, double p95Millis, double maxMillis, List<Bucket> buckets) {}

    /** Adds tasks that have the same run time. */
    void add(double millis, long tasks) {
        int index = indexOf(millis);
        counts[index] += tasks;
        sums[index] += millis * tasks;
        total += tasks;
        maxMillis = Math.max(maxMillis, millis);
    }

    /** Adds the tasks of a summary, whose buckets are powers of two. */
    void add(List<Integer> summary, double meanMillis) {
        isCoarse = true;
        for (int i = 0; i < summary.size(); i++) {
            if (summary.get(i) > 0) {
                add(indexOf(meanMillis) / STEPS == i ? meanMillis : lowerBound(i * STEPS + STEPS / 2), summary.get(i));
            }
        }
    }

    long total() {
        return total;
    }

    /** Returns the run time that the given share of the tasks does not exceed, or -1 if there are no tasks. */
    double quantile(double share) {
        long seen = 0;
        for (int i = 0; i < counts.length; i++) {
            seen += counts[i];
            if (counts[i] > 0 && seen >= share * total) {
                return sums[i] / counts[i];
            }
        }
        return -1;
    }

    /** Returns about how many tasks have taken longer than the given time. */
    long countAbove(double millis) {
        return Arrays.stream(counts, indexOf(millis), counts.length).sum();
    }

    Distribution distribution() {
        if (total == 0) {
            return new Distribution(-1, -1, -1, List.of());
        }
        int first = indexOf(quantile(0));
        int last = Math.max(first, indexOf(maxMillis));
        int width = isCoarse ? STEPS : 1;
        while (last / width - first / width >= MAX_SHOWN) {
            width *= 2;
        }
        List<Bucket> buckets = new ArrayList<>();
        for (int i = first / width * width; i <= last; i += width) {
            long count = Arrays.stream(counts, i, i + width).sum();
            buckets.add(new Bucket(lowerBound(i), lowerBound(i + width), count));
        }
        return new Distribution(
                Bar.rounded(quantile(0.5)), Bar.rounded(quantile(0.95)), Bar.rounded(maxMillis), buckets);
    }

    private int indexOf(double millis) {
        return (int) Math.min(counts.length - 1, STEPS * Math.log(Math.max(1, millis * 1e3)) / Math.log(2));
    }

    private static double lowerBound(int index) {
        return Math.pow(2, (double) index / STEPS) / 1e3;
    }
}
