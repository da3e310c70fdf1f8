package org.gridspace.grid;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.gridspace.grid.cache.JobCache;
import org.gridspace.grid.map.MapBatchSizer;
import org.gridspace.grid.state.BatchAttempt;
import org.gridspace.grid.state.ElementCounters;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.grid.state.TaskWindow;
import org.gridspace.grid.terminal.StatusLine;
import org.gridspace.grid.upload.UploadMonitor;
import org.gridspace.job.Scheduling;
import org.gridspace.travel.batch.MapBatch;
import org.jspecify.annotations.Nullable;

/**
 * The job to which a {@code map} call submits its batches. Thread-safe.
 *
 * @param submitter submits the batches
 * @param scheduling the job's scheduling options
 * @param line prints to standard error
 * @param serializes whether the elements are known to be sent to another process, so that their size matters
 * @param window see {@code JobLifecycle.widenWindow}
 * @param slots see {@code JobLifecycle.slots}
 * @param minWindow see {@code ElementDescriber.minWindow}
 * @param sizers the sizers of the job's functions, by {@link MapPlan#classes}; a thread-safe map
 * @param futures creates the future of a batch without sending it
 */
record MapJobContext(
        Submitter submitter,
        Scheduling scheduling,
        StatusLine line,
        boolean serializes,
        IntSupplier window,
        LongSupplier slots,
        int minWindow,
        Map<List<Class<?>>, MapBatchSizer> sizers,
        ElementCounters elements,
        UploadMonitor uploads,
        @Nullable JobCache cache,
        Function<MapBatch, TaskFuture<?>> futures) {
    /** Creates a target whose window never grows. */
    MapJobContext(Submitter submitter, Scheduling scheduling, StatusLine line, boolean serializes) {
        this(
                submitter,
                scheduling,
                line,
                serializes,
                () -> TaskWindow.MIN_TASKS,
                Runtime.getRuntime()::availableProcessors,
                0,
                new ConcurrentHashMap<>(),
                new ElementCounters(),
                new UploadMonitor(),
                null,
                batch -> new TaskFuture<>(batch, Runnable::run));
    }

    /** Submits a batch as a task. */
    @FunctionalInterface
    interface Submitter {
        GridFuture<@Nullable Object> submit(MapBatch batch, BatchAttempt attempt);
    }

    /** Returns a target that needs nothing but the public methods of the executor. */
    static MapJobContext of(GridExecutor pool) {
        return new MapJobContext(
                (batch, attempt) -> pool.submit(batch), Scheduling.STANDARD, StatusLine.onStandardError(), false);
    }
}
