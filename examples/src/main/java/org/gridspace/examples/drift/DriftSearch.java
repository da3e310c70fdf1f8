package org.gridspace.examples.drift;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import org.gridspace.examples.ProgressListener;
import org.gridspace.examples.TaskBatchRunner;

/**
 * Coordinates the signal search: submits one task for each coarse step of the frequency drift rate, and merges the
 * detected signals. Stateless and thread-safe.
 */
final class DriftSearch {
    private DriftSearch() {}

    /**
     * Returns the detected signals, strongest first. The result does not depend on where the tasks run.
     *
     * @param pool a local thread pool or a grid executor
     * @throws ExecutionException if a task failed
     */
    static List<DetectedSignal> search(
            ExecutorService pool, Recording recording, SearchParameters plan, ProgressListener progress)
            throws InterruptedException, ExecutionException {
        List<DriftSearchTask> tasks = Arrays.stream(plan.coarseDrifts())
                .mapToObj(drift -> new DriftSearchTask(recording, plan, drift))
                .toList();
        List<DetectedSignal> hits = new ArrayList<>();
        TaskBatchRunner.run(pool, tasks, (index, found) -> hits.addAll(found), progress);
        return DetectedSignal.distinct(hits, plan);
    }

    /** Runs a {@link WaterfallPlotTask} task for each hit and returns the waterfall data in the order of the hits. */
    static List<byte[][]> views(
            ExecutorService pool, Recording recording, SearchParameters plan, List<DetectedSignal> hits, int width)
            throws InterruptedException, ExecutionException {
        List<WaterfallPlotTask> tasks = hits.stream()
                .map(hit -> new WaterfallPlotTask(recording, plan, hit, width))
                .toList();
        List<byte[][]> views = new ArrayList<>();
        TaskBatchRunner.run(pool, tasks, (index, view) -> views.add(view), ProgressListener.none());
        return views;
    }
}
