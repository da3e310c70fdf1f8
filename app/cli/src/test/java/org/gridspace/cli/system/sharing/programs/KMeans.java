package org.gridspace.cli.system.sharing.programs;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;

/** Lloyd's k-means, with one task for each part of the points in each round. */
public final class KMeans {
    private static final int DIMENSIONS = 4;
    private static final int CLUSTERS = 3;
    private static final int COORDINATES = CLUSTERS * DIMENSIONS;

    private KMeans() {}

    public static Object withCapturedParts(ExecutorService pool, Grid grid) throws Exception {
        return cluster(pool, part -> () -> part);
    }

    public static Object withBroadcastParts(ExecutorService pool, Grid grid) throws Exception {
        return pool instanceof GridExecutor job ? cluster(pool, job::broadcast) : withCapturedParts(pool, grid);
    }

    private static String cluster(ExecutorService pool, Function<double[], Supplier<double[]>> sender)
            throws Exception {
        List<Supplier<double[]>> parts = IntStream.range(0, 4)
                .mapToObj(
                        i -> sender.apply(new SplittableRandom(i).doubles(8000).toArray()))
                .toList();
        double[] centers = new SplittableRandom(-1).doubles(COORDINATES).toArray();
        for (int round = 0; round < 5; round++) {
            double[] old = centers;
            double[] total = new double[COORDINATES + CLUSTERS];
            for (Future<double[]> future : parts.stream()
                    .map(part -> pool.submit(() -> assign(part.get(), old)))
                    .toList()) {
                double[] sums = future.get();
                Arrays.setAll(total, i -> total[i] + sums[i]);
            }
            centers = IntStream.range(0, COORDINATES)
                    .mapToDouble(i -> total[i] / total[COORDINATES + i / DIMENSIONS])
                    .toArray();
        }
        return Arrays.toString(centers);
    }

    /** Returns the sums of each cluster's points, followed by the clusters' sizes. */
    private static double[] assign(double[] points, double[] centers) {
        double[] sums = new double[COORDINATES + CLUSTERS];
        for (int point = 0; point < points.length; point += DIMENSIONS) {
            int nearest = 0;
            for (int cluster = 1; cluster < CLUSTERS; cluster++) {
                if (distance(points, point, centers, cluster) < distance(points, point, centers, nearest)) {
                    nearest = cluster;
                }
            }
            for (int i = 0; i < DIMENSIONS; i++) {
                sums[nearest * DIMENSIONS + i] += points[point + i];
            }
            sums[COORDINATES + nearest]++;
        }
        return sums;
    }

    private static double distance(double[] points, int point, double[] centers, int cluster) {
        double sum = 0;
        for (int i = 0; i < DIMENSIONS; i++) {
            double difference = points[point + i] - centers[cluster * DIMENSIONS + i];
            sum += difference * difference;
        }
        return sum;
    }
}
