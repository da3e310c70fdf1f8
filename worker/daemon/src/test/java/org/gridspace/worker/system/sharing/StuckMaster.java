package org.gridspace.worker.system.sharing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.worker.system.SharedTasks;

/**
 * A master whose tasks all wait for an entry that is never written. The arguments are the grid's address, the number of
 * tasks and the job's lease in seconds.
 */
final class StuckMaster {
    private StuckMaster() {}

    public static void main(String[] args) throws Exception {
        JobOptions options = JobOptions.builder()
                .lease(Duration.ofSeconds(Long.parseLong(args[2])))
                .build();
        Grid grid = Grid.connect(args[0]);
        GridExecutor pool = grid.executor("stuck", options);
        List<Future<String>> futures = new ArrayList<>();
        for (int i = 0; i < Integer.parseInt(args[1]); i++) {
            futures.add(pool.submit(SharedTasks.await("never")));
        }
        for (Future<String> future : futures) {
            future.get();
        }
    }
}
