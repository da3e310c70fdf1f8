package com.example.benchmark;

import java.util.Arrays;

/**
 * The number and the coordinate sums of points that have the same nearest center. The sums are integers, so they do not
 * depend on the order in which clusters are merged. Immutable.
 */
final class Cluster {
    private final int index;
    private final int size;
    private final long[] sums;

    private Cluster(int index, int size, long[] sums) {
        this.index = index;
        this.size = size;
        this.sums = sums;
    }

    /** Returns a cluster of one point. Among equally near centers, the point belongs to the first. */
    static Cluster of(long[] point, long[][] centers) {
        int nearest = 0;
        long least = Long.MAX_VALUE;
        for (int i = 0; i < centers.length; i++) {
            long distance = squaredDistance(point, centers[i]);
            if (distance < least) {
                least = distance;
                nearest = i;
            }
        }
        return new Cluster(nearest, 1, point);
    }

    /** Returns the index of the nearest center. */
    int index() {
        return index;
    }

    Cluster merge(Cluster other) {
        long[] merged = new long[sums.length];
        Arrays.setAll(merged, i -> sums[i] + other.sums[i]);
        return new Cluster(index, size + other.size, merged);
    }

    /** Returns the mean of the points, rounded toward zero. */
    long[] mean() {
        return Arrays.stream(sums).map(sum -> sum / size).toArray();
    }

    private static long squaredDistance(long[] from, long[] to) {
        long sum = 0;
        for (int i = 0; i < from.length; i++) {
            sum += (from[i] - to[i]) * (from[i] - to[i]);
        }
        return sum;
    }
}
