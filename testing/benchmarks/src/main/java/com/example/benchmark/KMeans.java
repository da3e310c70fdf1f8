package com.example.benchmark;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.grid.GridExecutor;

/**
 * Runs the algorithm of the {@code kmeans} example with its default options, as a loop of mappings. This class and
 * {@link Cluster} repeat code of the example, because the benchmark program has only this package on its class path. Stateless.
 */
final class KMeans {
    private static final int POINTS = 10_000;
    private static final int CLUSTERS = 4;
    private static final int DIMENSIONS = 2;
    private static final long COORDINATE_BOUND = 1_000_000;

    private KMeans() {}

    /** Returns the same points in every call. */
    static long[][] randomPoints() {
        var random = new SplittableRandom(1);
        return Stream.generate(
                        () -> random.longs(DIMENSIONS, 0, COORDINATE_BOUND).toArray())
                .limit(POINTS)
                .toArray(long[][]::new);
    }

    /** Computes the centers with one broadcast and one mapping per round. */
    static long[][] onGrid(GridExecutor pool, long[][] points, int rounds) {
        Supplier<long[][]> allPoints = pool.broadcast(points);
        long[][] result = iterate(points, rounds, centers -> {
            Supplier<long[][]> current = pool.broadcast(centers);
            Stream<Integer> indexes = IntStream.range(0, points.length).boxed();
            Map<Integer, Cluster> found = pool.map(
                            indexes, i -> Cluster.of(allPoints.get()[i], current.get()))
                    .collect(mergingByCenter());
            pool.release(current);
            return found;
        });
        pool.release(allPoints);
        return result;
    }

    /** Computes the centers with one parallel stream per round. */
    static long[][] inParallel(long[][] points, int rounds) {
        return iterate(
                points,
                rounds,
                centers -> Stream.of(points)
                        .parallel()
                        .map(point -> Cluster.of(point, centers))
                        .collect(mergingByCenter()));
    }

    /** Computes the centers with a plain loop. */
    static long[][] sequentially(long[][] points, int rounds) {
        return iterate(points, rounds, centers -> {
            Map<Integer, Cluster> found = new HashMap<>();
            for (long[] point : points) {
                Cluster cluster = Cluster.of(point, centers);
                found.merge(cluster.index(), cluster, Cluster::merge);
            }
            return found;
        });
    }

    /** Moves each center to the mean of its cluster in every round. The first points are the initial centers. */
    private static long[][] iterate(long[][] points, int rounds, Function<long[][], Map<Integer, Cluster>> clusters) {
        long[][] centers = Arrays.copyOf(points, CLUSTERS);
        for (int round = 0; round < rounds; round++) {
            long[][] next = centers.clone();
            clusters.apply(centers).forEach((index, cluster) -> next[index] = cluster.mean());
            centers = next;
        }
        return centers;
    }

    private static Collector<Cluster, ?, Map<Integer, Cluster>> mergingByCenter() {
        return Collectors.toMap(Cluster::index, cluster -> cluster, Cluster::merge);
    }
}
