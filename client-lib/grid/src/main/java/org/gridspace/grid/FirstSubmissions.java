package org.gridspace.grid;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridRunnable;
import org.jspecify.annotations.Nullable;

/**
 * The ways to submit as programs of the first release are linked to them: to methods that return a {@link Future}. {@link GridExecutor} overrides
 * them with more precise types, and whoever implements it has both.
 */
interface FirstSubmissions extends ExecutorService {
    /** See {@link GridExecutor#submit(GridCallable)}. */
    <T extends @Nullable Object> Future<T> submit(GridCallable<T> task);

    /** See {@link GridExecutor#submit(GridRunnable)}. */
    Future<?> submit(GridRunnable task);

    /** See {@link GridExecutor#submit(GridRunnable, Object)}. */
    <T extends @Nullable Object> Future<T> submit(GridRunnable task, T result);
}
