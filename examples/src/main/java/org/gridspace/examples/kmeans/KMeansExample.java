package org.gridspace.examples.kmeans;

import java.io.PrintWriter;
import java.util.Arrays;
import java.util.List;
import org.gridspace.examples.Example;
import org.gridspace.examples.ExampleArgumentException;
import org.gridspace.examples.ExampleArguments;
import org.gridspace.examples.ExampleOption;
import org.gridspace.examples.ProgressListener;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;

/** Implements the {@code kmeans} example, which groups random points into clusters on a grid. */
public final class KMeansExample implements Example {
    private static final String ROUNDS = "rounds";
    private static final String POINTS = "points";
    private static final String CLUSTERS = "clusters";
    private static final String DIMENSIONS = "dimensions";
    private static final String SEED = "seed";
    private static final int MAX_ROUNDS = 1_000_000;
    private static final int MAX_POINTS = 200_000;
    private static final int MAX_CLUSTERS = 1000;
    private static final int MAX_DIMENSIONS = 32;

    /** Creates the example. Called by the service loader. */
    public KMeansExample() {}

    @Override
    public String name() {
        return "kmeans";
    }

    @Override
    public String summary() {
        return "Group random points into clusters, while the points stay on the workers.";
    }

    @Override
    public List<ExampleOption> options() {
        return List.of(
                ExampleOption.number(ROUNDS, "N", "Number of rounds. Default: 1000.", 1, MAX_ROUNDS),
                ExampleOption.number(POINTS, "N", "Number of points. Default: 10000.", 1, MAX_POINTS),
                ExampleOption.number(CLUSTERS, "N", "Number of clusters. Default: 4.", 1, MAX_CLUSTERS),
                ExampleOption.number(
                        DIMENSIONS, "N", "Number of coordinates of a point. Default: 2.", 1, MAX_DIMENSIONS),
                ExampleOption.number(SEED, "N", "Random seed for the points. Default: 1.", 0, Long.MAX_VALUE));
    }

    @Override
    public int run(Grid grid, ExampleArguments arguments, PrintWriter out, ProgressListener progress) {
        int rounds = (int) arguments.number(ROUNDS, 1000, 1, MAX_ROUNDS);
        int count = (int) arguments.number(POINTS, 10_000, 1, MAX_POINTS);
        int clusters = (int) arguments.number(CLUSTERS, 4, 1, MAX_CLUSTERS);
        int dimensions = (int) arguments.number(DIMENSIONS, 2, 1, MAX_DIMENSIONS);
        if (clusters > count) {
            throw new ExampleArgumentException("--clusters " + clusters + " must not exceed --points " + count);
        }
        long[][] points = KMeans.randomPoints(count, dimensions, arguments.number(SEED, 1, 0, Long.MAX_VALUE));
        try (GridExecutor pool =
                grid.executor(name(), JobOptions.builder().anyWorker().build())) {
            for (long[] center : KMeans.onGrid(pool, points, clusters, rounds, progress)) {
                out.println("center " + Arrays.toString(center));
            }
        }
        return 0;
    }
}
