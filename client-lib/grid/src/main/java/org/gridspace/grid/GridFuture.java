package org.gridspace.grid;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.task.TaskProgress;
import org.jspecify.annotations.Nullable;

/**
 * What becomes of a task: a {@link Future}, a {@link CompletionStage}, and what the grid knows of it. Thread-safe.
 *
 * {@snippet :
 * GridFuture<Long> part = pool.submit(() -> count(range));
 * part.thenAccept(count -> System.out.println(count + " by worker " + part.worker().orElseThrow()));
 * }
 *
 * <p>What is attached to it runs on threads of the grid's own, or on the one that attaches it if the task has ended; it may wait for other tasks.
 * Cancelling {@link #toCompletableFuture} cancels the task; completing it otherwise has no effect on the task.
 *
 * @param <T> what the task returns
 */
public interface GridFuture<T extends @Nullable Object> extends Future<T>, CompletionStage<T> {
    /** The task's number within its job, 0 or more. */
    int task();

    /** Which worker brought the task to its end; empty as long as none has. */
    Optional<String> worker();

    /**
     * How many workers are known to have begun the task, 0 or more: one, unless a worker was lost or ended meanwhile, or its job has it run several times. Those that had it for less than a
     * moment aren't known, unless they brought the result. Asks the space each time.
     *
     * @throws GridUnavailable if the space can't be asked
     */
    int attempts();

    /**
     * How far the task says it is, by {@link org.gridspace.task.JobSpace#progress}; empty if it hasn't said anything, or its job is over. Asks the
     * space each time.
     *
     * @throws GridUnavailable if the space can't be asked
     */
    Optional<TaskProgress> progress();

    /**
     * The lines that it has printed and logged, as far as they have come: all of them once it has ended. Empty if the job leaves them at the workers
     * ({@link TaskOutput#LEFT}).
     */
    List<String> output();

    /**
     * What has happened to it so far, a line each, for people: to whom it was granted and why, why it was taken back or run again, who agreed. Empty
     * unless its job's tasks are {@linkplain JobOptions.Builder#pickWorkers granted}.
     */
    default List<String> history() {
        return List.of();
    }

    /**
     * What the task returned, once it has ended. An interrupted thread waits on, and stays interrupted.
     *
     * @throws CompletionException with what {@link #get} would give as its cause, if the task failed
     * @throws CancellationException if it was cancelled
     */
    T join();
}
