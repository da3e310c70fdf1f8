package org.gridspace.worker.system.scheduling;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.task.GridCallable;
import org.gridspace.worker.TestGrid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests two jobs on a worker whose memory holds the sandbox process of only one. */
@Timeout(300)
class AlternatingJobsIT {
    /** Returns a short task whose result identifies its process. */
    private static GridCallable<Long> processStart() {
        return () -> {
            TimeUnit.MILLISECONDS.sleep(10);
            return ManagementFactory.getRuntimeMXBean().getStartTime();
        };
    }

    @Test
    void twoJobs_withShortTasks_keepEachProcessForSeconds() throws Exception {
        try (TestGrid testGrid = TestGrid.start()) {
            testGrid.startWorkers(1);
            try (Grid grid = testGrid.connect();
                    GridExecutor first = grid.executor("first");
                    GridExecutor second = grid.executor("second")) {
                first.submit(processStart()).join();
                second.submit(processStart()).join();
                long startNanos = System.nanoTime();
                List<GridFuture<Long>> futures = new ArrayList<>();
                for (int i = 0; i < 600; i++) {
                    futures.add(first.submit(processStart()));
                    futures.add(second.submit(processStart()));
                }

                long processes =
                        futures.stream().map(GridFuture::join).distinct().count();

                long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
                assertThat(processes).isBetween(3L, 5 + millis / 1_500);
            }
        }
    }
}
