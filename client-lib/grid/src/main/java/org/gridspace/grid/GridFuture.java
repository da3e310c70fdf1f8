package org.gridspace.grid;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.gridspace.annotation.PublicApi;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.task.TaskProgress;
import org.jspecify.annotations.Nullable;

/**
 * The pending result of a task that was submitted to a grid. It is both a {@link Future} and a {@link CompletionStage},
 * and also reports the task's worker, progress and output. Thread-safe.
 *
 * <pre>{@code
 * GridFuture<Long> part = pool.submit(() -> count(range));
 * part.thenAccept(count -> System.out.println(count + " by worker " + part.worker().orElseThrow()));
 * }</pre>
 *
 * <p>Dependent actions run on the grid's callback threads, or on the calling thread if the task has already finished.
 * They may block waiting for other tasks. Cancelling the future returned by {@link #toCompletableFuture} cancels the
 * task; completing that future in any other way does not affect the task.
 *
 * @param <T> the result type of the task
 */
@PublicApi
public interface GridFuture<T extends @Nullable Object> extends Future<T>, CompletionStage<T> {
    /** Returns the number of the task within its job, starting at 0. */
    int task();

    /** Returns the ID of the worker that finished the task, or an empty optional if no worker has finished it yet. */
    Optional<String> worker();

    /**
     * Returns the number of workers that are known to have started the task. This is normally 1 once the task has
     * started. It is higher if a worker was lost or stopped, or if the job runs tasks several times. A worker that ran
     * the task only very briefly is not counted unless it delivered the result. Each call queries the space.
     *
     * @return the number of known attempts, 0 or more
     * @throws GridUnavailable if the space cannot be queried
     */
    int attempts();

    /**
     * Returns the progress that the task last reported with {@link org.gridspace.task.JobSpace#progress}. Each call
     * queries the space.
     *
     * @return the progress, or an empty optional if the task has not reported any or its job has finished
     * @throws GridUnavailable if the space cannot be queried
     */
    Optional<TaskProgress> progress();

    /**
     * Returns the lines that the task has printed or logged and that have arrived so far. Once the task has finished,
     * all lines have arrived; about the first MiB is kept, and a last line says so if there was more. The list is empty if the job leaves output on the workers
     * ({@link TaskOutput#LEFT}).
     */
    List<String> output();

    /**
     * Returns the scheduling history of the task as human-readable lines: which worker it was assigned to and why, why
     * it was recalled or run again, and how the results were voted on. The list says little unless the job's tasks are
     * {@linkplain JobOptions.Builder#pickWorkers assigned to workers}.
     */
    default List<String> history() {
        return List.of();
    }

    /**
     * Waits for the task to finish and returns its result. If the thread is interrupted, it keeps waiting and its
     * interrupt status is preserved.
     *
     * @return the result of the task
     * @throws CompletionException if the task failed; the cause is the same as that of the exception thrown by
     *     {@link #get}
     * @throws CancellationException if the task was cancelled
     */
    T join();
}
