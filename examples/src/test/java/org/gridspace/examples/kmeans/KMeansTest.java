package org.gridspace.examples.kmeans;

import static org.assertj.core.api.Assertions.assertThat;

import org.gridspace.examples.ProgressListener;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KMeansTest {
    @Test
    void sequentially_twoGroups_findsTheirMeans() {
        long[][] points = {{0, 0}, {2, 4}, {100, 100}, {104, 110}};

        assertThat(KMeans.sequentially(points, 2, 2)).isDeepEqualTo(new long[][] {{1, 2}, {102, 105}});
    }

    @Test
    void sequentially_centerWithoutPoints_staysWhereItIs() {
        long[][] points = {{5}, {5}, {11}};

        assertThat(KMeans.sequentially(points, 2, 1)).isDeepEqualTo(new long[][] {{7}, {5}});
    }

    @ParameterizedTest(name = "{0} points, {1} dimensions, {2} clusters, seed {3}")
    @CsvSource({"1, 1, 1, 1", "20, 2, 20, 2", "2000, 5, 7, 3"})
    void onGrid_randomPoints_matchesTheSequentialVersion(int count, int dimensions, int clusters, long seed) {
        long[][] points = KMeans.randomPoints(count, dimensions, seed);

        try (Grid grid = Grid.inProcess();
                GridExecutor pool = grid.executor("kmeans")) {
            assertThat(KMeans.onGrid(pool, points, clusters, 10, ProgressListener.none()))
                    .isDeepEqualTo(KMeans.sequentially(points, clusters, 10));
        }
    }
}
