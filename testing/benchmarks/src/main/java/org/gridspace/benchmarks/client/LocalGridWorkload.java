package org.gridspace.benchmarks.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.grid.Grid;
import org.jspecify.annotations.Nullable;

/**
 * Submits trivial tasks to a local grid and waits for the results. The setting {@code times} is the number of tasks.
 * The grid has one worker and stops when this process exits. Confined to one thread.
 */
final class LocalGridWorkload implements Workload {
    private @Nullable ExecutorService executor;

    @Override
    public Map<MeasuredQuantity, Double> run(ServerEndpoint server, WorkloadRequest request)
            throws InterruptedException, ExecutionException {
        ExecutorService pool = executor;
        if (pool == null) {
            pool = Grid.local(1).executor("trivial");
            executor = pool;
        }
        List<Future<Integer>> results = new ArrayList<>();
        for (int i = 0; i < request.get("times"); i++) {
            results.add(pool.submit(new TrivialTask(i)));
        }
        for (int i = 0; i < results.size(); i++) {
            if (results.get(i).get() != 2 * i) {
                throw new IllegalStateException("task " + i + " returned a wrong result");
            }
        }
        return Map.of();
    }
}
