package com.example.benchmark;

import java.util.SplittableRandom;

/** The computations of the workloads whose data stays on the workers. Stateless. */
final class ResidentKernels {
    static final int DIMENSIONS = 4;
    static final int CLUSTERS = 8;

    /** The number of cells in a row of the stencil. */
    static final int WIDTH = 1_000;

    private ResidentKernels() {}

    /** Returns random numbers that depend only on the arguments. */
    static double[] numbers(int seed, int count) {
        return new SplittableRandom(seed).doubles(count).toArray();
    }

    /** Returns, for each center, the sum of the points that are nearest to it, followed by their number. */
    static double[][] assign(double[] points, double[] centers) {
        double[][] sums = new double[CLUSTERS][DIMENSIONS + 1];
        for (int point = 0; point < points.length; point += DIMENSIONS) {
            double[] sum = sums[nearest(points, point, centers)];
            for (int d = 0; d < DIMENSIONS; d++) {
                sum[d] += points[point + d];
            }
            sum[DIMENSIONS]++;
        }
        return sums;
    }

    private static int nearest(double[] points, int point, double[] centers) {
        int nearest = 0;
        double least = Double.POSITIVE_INFINITY;
        for (int cluster = 0; cluster < CLUSTERS; cluster++) {
            double distance = 0;
            for (int d = 0; d < DIMENSIONS; d++) {
                double difference = points[point + d] - centers[cluster * DIMENSIONS + d];
                distance += difference * difference;
            }
            if (distance < least) {
                least = distance;
                nearest = cluster;
            }
        }
        return nearest;
    }

    /** Returns the rows of one strip of the stencil. */
    static double[][] strip(int seed, int rows) {
        double[][] strip = new double[rows][];
        for (int row = 0; row < rows; row++) {
            strip[row] = numbers(seed * rows + row, WIDTH);
        }
        return strip;
    }

    /** Replaces each inner cell by the mean of its four neighbors, and returns the strip's new first and last row. */
    static double[][] step(double[][] strip, double[] above, double[] below) {
        double[] previous = above.clone();
        double[] current = new double[WIDTH];
        for (int row = 0; row < strip.length; row++) {
            double[] cells = strip[row];
            double[] next = row + 1 < strip.length ? strip[row + 1] : below;
            System.arraycopy(cells, 0, current, 0, WIDTH);
            for (int x = 1; x < WIDTH - 1; x++) {
                cells[x] = 0.25 * (previous[x] + next[x] + current[x - 1] + current[x + 1]);
            }
            double[] free = previous;
            previous = current;
            current = free;
        }
        return edges(strip);
    }

    static double[][] edges(double[][] strip) {
        return new double[][] {strip[0].clone(), strip[strip.length - 1].clone()};
    }
}
