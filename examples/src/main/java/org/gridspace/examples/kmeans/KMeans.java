package org.gridspace.examples.kmeans;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.examples.ProgressListener;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.Resident;

/**
 * Finds the centers of clusters with Lloyd's algorithm. Each round assigns every point to its nearest center, and then
 * moves each center to the mean of its points. The first points are the initial centers. Stateless and thread-safe.
 */
public final class KMeans {
    private static final long COORDINATE_BOUND = 1_000_000;

    /** The highest number of residents, and so of slots that can share the work. */
    private static final int MAX_PARTS = 8;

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
     * Computes the centers on a grid. Each part of the points stays on one worker, and only centers and sums travel.
     *
     * @param clusters the number of centers, from 1 to the number of points
     * @param progress receives the number of finished rounds
     */
    public static long[][] onGrid(
            GridExecutor pool, long[][] points, int clusters, int rounds, ProgressListener progress) {
        List<Resident<long[][]>> parts = distribute(pool, points);
        try {
            long[][] centers = Arrays.copyOf(points, clusters);
            progress.progress(0, rounds);
            for (int round = 1; round <= rounds; round++) {
                long[][] current = centers;
                List<GridFuture<Map<Integer, Cluster>>> ofParts = parts.stream()
                        .map(part -> part.read(own -> assign(own, current)))
                        .toList();
                Map<Integer, Cluster> found = ofParts.stream()
                        .flatMap(future -> future.join().values().stream())
                        .collect(mergingByCenter());
                centers = moved(centers, found);
                progress.progress(round, rounds);
            }
            return centers;
        } finally {
            parts.forEach(Resident::close);
        }
    }

    private static List<Resident<long[][]>> distribute(GridExecutor pool, long[][] points) {
        int size = Math.ceilDiv(points.length, MAX_PARTS);
        List<Resident<long[][]>> parts = new ArrayList<>();
        for (int first = 0; first < points.length; first += size) {
            long[][] own = Arrays.copyOfRange(points, first, Math.min(points.length, first + size));
            parts.add(pool.resident(() -> own));
        }
        return parts;
    }

    /** Computes exactly the same centers as {@link #onGrid}, on the calling thread. */
    public static long[][] sequentially(long[][] points, int clusters, int rounds) {
        long[][] centers = Arrays.copyOf(points, clusters);
        for (int round = 1; round <= rounds; round++) {
            centers = moved(centers, assign(points, centers));
        }
        return centers;
    }

    /** Returns the clusters of the points, by the index of their center. */
    private static Map<Integer, Cluster> assign(long[][] points, long[][] centers) {
        return Stream.of(points).map(point -> Cluster.of(point, centers)).collect(mergingByCenter());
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
