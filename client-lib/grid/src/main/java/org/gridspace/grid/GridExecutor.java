package org.gridspace.grid;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridRunnable;
import org.jspecify.annotations.Nullable;

/**
 * A job as an {@link ExecutorService}: each task travels with its classes to some worker and runs there in a sandbox; its
 * result or exception travels back. Thread-safe.
 *
 * <p>Tasks and results must be serializable. The overloads for {@link GridCallable} and {@link GridRunnable} make lambdas
 * and method references so without a cast, as long as the variable is a {@code GridExecutor} and no {@code ExecutorService}; in a collection for
 * {@code invokeAll}, and for an {@code ExecutorCompletionService}, their type has to be stated ({@code List<GridCallable<Long>>}). A task that can't be serialized is refused at submission with an {@link
 * IllegalArgumentException} that names the captured field.
 *
 * <p>A task runs on a copy of what it captured, and at least once: when its worker is lost, another one runs it again. Its
 * result counts once. {@link GridFuture#get} throws an {@code ExecutionException} whose cause is the task's own exception,
 * with the stack trace it had at the worker, or a {@link org.gridspace.failure.GridException} if the task couldn't be run
 * or its exception not be brought back. Cancelling withdraws a task that no worker has taken; one that runs is stopped if
 * {@code mayInterruptIfRunning}, with the process that it runs in.
 *
 * <p>{@link #submit} returns as soon as the task is on its way. It waits while 10,000 tasks of the job are unfinished, or 16 MiB on their way to the
 * space: so a program that is faster than its grid is slowed down. A job whose executor is neither shut down nor closed ends when its process does; its entries then leave the space after the
 * job's lease ({@link JobOptions#lease}).
 */
public interface GridExecutor extends FirstSubmissions, AutoCloseable {
    /** The job's id, which its entries in the space have: see {@link org.gridspace.task.JobBound}. */
    UUID jobId();

    /**
     * A line for each worker that has offered, with what speaks for it, and what a quorum has checked and found; also after the job's end. Empty unless
     * its tasks are {@linkplain JobOptions.Builder#pickWorkers granted}.
     */
    default List<String> explain() {
        return List.of();
    }

    /** Submits a task that returns a value. {@link RejectedExecutionException} after shutdown. */
    @Override
    <T extends @Nullable Object> GridFuture<T> submit(GridCallable<T> task);

    /** Submits a task without a value. {@link RejectedExecutionException} after shutdown. */
    @Override
    GridFuture<?> submit(GridRunnable task);

    /** Submits a task whose future gives {@code result}, which stays here. {@link RejectedExecutionException} after shutdown. */
    @Override
    <T extends @Nullable Object> GridFuture<T> submit(GridRunnable task, T result);

    /** Submits a task nobody waits for; what it throws is logged here. {@link RejectedExecutionException} after shutdown. */
    void execute(GridRunnable task);

    @Override
    <T extends @Nullable Object> GridFuture<T> submit(Callable<T> task);

    @Override
    GridFuture<?> submit(Runnable task);

    @Override
    <T extends @Nullable Object> GridFuture<T> submit(Runnable task, T result);

    /**
     * Runs the tasks of a stream and gives their futures as they are done, whichever is first. The stream may be endless: tasks are taken from it
     * as their results are read, with enough on their way to keep the grid busy.
     *
     * {@snippet :
     * try (Stream<GridFuture<Long>> done = pool.submitAll(ranges.stream().map(range -> () -> count(range)))) {
     *     long sum = done.mapToLong(GridFuture::join).sum();
     * }
     * }
     *
     * <p>Closing it stops the tasks whose futures haven't been read, as does an interrupt of the thread that reads, which then gets a {@link
     * java.util.concurrent.CancellationException}.
     */
    <T extends @Nullable Object> Stream<GridFuture<T>> submitAll(Stream<? extends GridCallable<T>> tasks);

    /**
     * Shuts down and waits until every task has ended; if interrupted meanwhile, stops them. Afterwards nothing of the job
     * is in the space.
     */
    @Override
    void close();
}
