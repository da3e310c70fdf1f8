package org.gridspace.examples.kmeans;

import java.util.Arrays;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.examples.ProgressListener;
import org.gridspace.grid.GridExecutor;

/**
 * Finds the centers of clusters with Lloyd's algorithm. Each round assigns every point to its nearest center, and then
 * moves each center to the mean of its points. The first points are the initial centers. Stateless and thread-safe.
 */
public final class KMeans {
    private static final long COORDINATE_BOUND = 1_000_000;

    private KMeans() {}

    /** Returns points whose coordinates are uniformly distributed from 0 to 999,999. */
    public static long[][] randomPoints(int count, int dimensions, long seed) {
        var random = new SplittableRandom(seed);
        return Stream.generate(
                        () -> random.longs(dimensions, 0, COORDINATE_BOUND).toArray())
                .limit(count)
                .toArray(long[][]::new);
    }

    /**
     * Computes the centers on a grid.
     *
     * @param clusters the number of centers, from 1 to the number of points
     * @param progress receives the number of finished rounds
     */
    public static long[][] onGrid(
            GridExecutor pool, long[][] points, int clusters, int rounds, ProgressListener progress) {
        Supplier<long[][]> allPoints = pool.broadcast(points);
        long[][] centers = Arrays.copyOf(points, clusters);
        progress.progress(0, rounds);
        for (int round = 1; round <= rounds; round++) {
            Supplier<long[][]> current = pool.broadcast(centers);
            Stream<Integer> indexes = IntStream.range(0, points.length).boxed();
            Map<Integer, Cluster> found = pool.map(
                            indexes, i -> Cluster.of(allPoints.get()[i], current.get()))
                    .collect(mergingByCenter());
            pool.release(current);
            centers = moved(centers, found);
            progress.progress(round, rounds);
        }
        pool.release(allPoints);
        return centers;
    }

    /** Computes exactly the same centers as {@link #onGrid}, on the calling thread. */
    public static long[][] sequentially(long[][] points, int clusters, int rounds) {
        long[][] centers = Arrays.copyOf(points, clusters);
        for (int round = 1; round <= rounds; round++) {
            long[][] current = centers;
            Map<Integer, Cluster> found =
                    Stream.of(points).map(point -> Cluster.of(point, current)).collect(mergingByCenter());
            centers = moved(centers, found);
        }
        return centers;
    }

    private static Collector<Cluster, ?, Map<Integer, Cluster>> mergingByCenter() {
        return Collectors.toMap(Cluster::index, cluster -> cluster, Cluster::merge);
    }

    /** Returns the next centers. A center without points stays where it is. */
    private static long[][] moved(long[][] centers, Map<Integer, Cluster> clusters) {
        long[][] next = centers.clone();
        clusters.forEach((index, cluster) -> next[index] = cluster.mean());
        return next;
    }
}
