package org.gridspace.grid;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.gridspace.annotation.PublicApi;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.EntryHandler;
import org.gridspace.client.Query;
import org.gridspace.client.ResultOptions;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridFunction;
import org.gridspace.task.GridRunnable;
import org.gridspace.travel.value.LazyValue;
import org.jspecify.annotations.Nullable;

/**
 * An {@link ExecutorService} that runs the tasks of one job on a grid. Each task is sent with its classes to a worker
 * and runs there in a sandbox; its result or exception is sent back. Thread-safe.
 *
 * <p>The classes of captured values and results do not have to implement {@code Serializable}; see
 * docs/guides/captured-values.md. The overloads for {@link GridCallable} and {@link GridRunnable} make lambdas and
 * method references serializable without a cast, provided that the variable is declared as {@code GridExecutor} and not
 * as {@code ExecutorService}. A task that holds an object that cannot be sent to another process is rejected at
 * submission with an {@link IllegalArgumentException} that names the captured field.
 *
 * <p>A task runs on a copy of the values that it captured. It runs at least once: if its worker is lost, another worker
 * runs it again. Only one result is accepted. If the task fails, {@link GridFuture#get} throws an
 * {@code ExecutionException}. The cause is the task's own exception, with its stack trace from the worker, or a
 * {@link org.gridspace.failure.GridException} if the task could not be run or its exception could not be sent back.
 * Cancelling a task withdraws it if no worker has taken it yet. If {@code mayInterruptIfRunning} is true, a running
 * task is stopped together with the process in which it runs.
 *
 * <p>{@link #submit} returns without waiting for the space to acknowledge the task. It blocks while 10,000 tasks of the
 * job (more in a large grid) are unfinished or 16 MiB are in transit to the space, which slows down a program that
 * submits faster than the grid can work.
 *
 * <p>The JVM does not exit by itself until the submitted tasks have finished. Unlike a thread pool, an idle executor
 * does not keep the JVM running. When the JVM exits in another way, unfinished tasks are cancelled. If the process
 * is killed, the job ends when its lease ({@link JobOptions#lease}) expires.
 */
@PublicApi
public interface GridExecutor extends ExecutorService, AutoCloseable {
    /**
     * Returns the ID of the job, which all of its entries in the space carry. See {@link org.gridspace.task.JobBound}.
     */
    UUID jobId();

    /**
     * Returns a human-readable scheduling report: one line for each worker that has offered to run tasks, with the
     * factors used to rank it, followed by the statistics of quorum checks. The report remains available after the job
     * has finished.
     *
     * @return the lines of the report; empty unless the job's tasks are {@linkplain JobOptions.Builder#pickWorkers
     *     assigned to workers}
     */
    default List<String> explain() {
        return List.of();
    }

    /**
     * Submits a task that returns a value.
     *
     * @param <T> the result type
     * @param task the task to run
     * @return a future for the task's result
     * @throws IllegalArgumentException if the task cannot be serialized
     * @throws RejectedExecutionException if the executor has been shut down
     */
    <T extends @Nullable Object> GridFuture<T> submit(GridCallable<T> task);

    /**
     * Submits a task that does not return a value.
     *
     * @param task the task to run
     * @return a future that completes with null when the task has finished
     * @throws IllegalArgumentException if the task cannot be serialized
     * @throws RejectedExecutionException if the executor has been shut down
     */
    GridFuture<?> submit(GridRunnable task);

    /**
     * Submits a task whose future completes with the given value.
     *
     * @param <T> the type of the value
     * @param task the task to run
     * @param result the value of the future; it is not sent to the worker
     * @return a future that completes with {@code result} when the task has finished
     * @throws IllegalArgumentException if the task cannot be serialized
     * @throws RejectedExecutionException if the executor has been shut down
     */
    <T extends @Nullable Object> GridFuture<T> submit(GridRunnable task, T result);

    /**
     * Submits a task without returning a future. If the task fails, the exception goes to this process's
     * {@linkplain Thread#setDefaultUncaughtExceptionHandler handler for uncaught exceptions}, which by default prints its
     * stack trace.
     *
     * @param task the task to run
     * @throws IllegalArgumentException if the task cannot be serialized
     * @throws RejectedExecutionException if the executor has been shut down
     */
    void execute(GridRunnable task);

    @Override
    <T extends @Nullable Object> GridFuture<T> submit(Callable<T> task);

    @Override
    GridFuture<?> submit(Runnable task);

    @Override
    <T extends @Nullable Object> GridFuture<T> submit(Runnable task, T result);

    /**
     * Runs the tasks of a stream and returns their futures in order of completion. The stream may be infinite: tasks
     * are consumed as results are read, and enough tasks are submitted ahead to keep the grid busy.
     *
     * <pre>{@code
     * try (Stream<GridFuture<Long>> done = pool.submitAll(ranges.stream().map(range -> () -> count(range)))) {
     *     long sum = done.mapToLong(GridFuture::join).sum();
     * }
     * }</pre>
     *
     * <p>Closing the returned stream cancels the tasks whose futures have not been read. Interrupting the reading
     * thread does the same, and that thread then gets a {@link java.util.concurrent.CancellationException}.
     *
     * @param <T> the result type
     * @param tasks the tasks to run
     * @return a stream of completed futures
     */
    <T extends @Nullable Object> Stream<GridFuture<T>> submitAll(Stream<? extends GridCallable<T>> tasks);

    /**
     * Prepares to apply a function to each element of a stream. The elements are sent in batches whose size is chosen
     * automatically, so the work for one element may be as small as a microsecond. See docs/guides/map.md.
     *
     * <pre>{@code
     * long hits = pool.map(LongStream.range(0, 100_000_000).boxed(), n -> trial(n)).reduce(0L, Long::sum);
     * }</pre>
     *
     * @param <T> the type of the elements
     * @param <R> the type of the results
     * @param elements the source, which is read lazily in this program and closed when the mapping ends
     * @param function the function, which runs on the workers like a task
     * @return a mapping that has not started yet
     */
    default <T extends @Nullable Object, R extends @Nullable Object> Mapping<R> map(
            Stream<T> elements, GridFunction<? super T, ? extends R> function) {
        return new LazyMapping<>(MapJobContext.of(this), elements, function);
    }

    /**
     * Prepares to apply a function to each element of a collection or another {@code Iterable}, like
     * {@link #map(Stream, GridFunction)}.
     *
     * @param <T> the type of the elements
     * @param <R> the type of the results
     * @param elements the source, which is read lazily in this program
     * @param function the function, which runs on the workers like a task
     * @return a mapping that has not started yet
     */
    default <T extends @Nullable Object, R extends @Nullable Object> Mapping<R> map(
            Iterable<T> elements, GridFunction<? super T, ? extends R> function) {
        return map(StreamSupport.stream(elements.spliterator(), false), function);
    }

    /** Like {@link #consume(Query, Retry, ResultOptions, EntryHandler)}, with {@link Retry#DEFAULT} and {@link ResultOptions#DEFAULT}. */
    default <T> EntryConsumer consume(Query<T> query, EntryHandler<? super T> handler) {
        return consume(query, Retry.DEFAULT, handler);
    }

    /** Like {@link #consume(Query, Retry, ResultOptions, EntryHandler)}, with {@link ResultOptions#DEFAULT}. */
    default <T> EntryConsumer consume(Query<T> query, Retry retry, EntryHandler<? super T> handler) {
        return consume(query, retry, ResultOptions.DEFAULT, handler);
    }

    /**
     * Like {@link #consume(Query, ConsumeOptions, EntryHandler)}, with these settings and the defaults for all others.
     *
     * @param results the lease of the returned entries, and whether untrusted workers run the handler
     */
    default <T> EntryConsumer consume(
            Query<T> query, Retry retry, ResultOptions results, EntryHandler<? super T> handler) {
        return consume(
                query, ConsumeOptions.builder().retry(retry).results(results).build(), handler);
    }

    /**
     * Starts to pass each matching entry of the grid's space to a handler, which runs as a task in the sandboxes of the workers.
     * This program claims the entry, and replaces it atomically by the entries that the handler returns. If the handler throws,
     * exceeds a limit or ends its process, the entry is retried, and is dead after its last attempt. The job's own
     * {@code retries} and cache do not apply. Closing this executor closes the consumer. From now on, the job
     * outlasts any outage of its space. See docs/guides/consumers.md.
     *
     * <pre>{@code
     * pool.consume(Query.of(Work.class), work -> List.of(new Done(work.number(), solve(work)))).await();
     * }</pre>
     *
     * @return the running consumer
     * @throws IllegalArgumentException if the handler cannot be serialized
     * @throws RejectedExecutionException if the executor has been shut down
     * @throws UnsupportedOperationException if called in a task
     */
    <T> EntryConsumer consume(Query<T> query, ConsumeOptions options, EntryHandler<? super T> handler);

    /**
     * Like {@link #consume(Query, ConsumeOptions, EntryHandler)}, for the entries of another space. With the executor of a
     * {@code Grid.local}, this makes the program a sandboxed worker of that space.
     */
    <T> EntryConsumer consume(
            TypedSpace space, Query<T> query, ConsumeOptions options, EntryHandler<? super T> handler);

    /** Like {@link #consume(Query, EntryHandler)}, for the entries of another space. */
    default <T> EntryConsumer consume(TypedSpace space, Query<T> query, EntryHandler<? super T> handler) {
        return consume(space, query, Retry.DEFAULT, handler);
    }

    /** Like {@link #consume(Query, Retry, EntryHandler)}, for the entries of another space. */
    default <T> EntryConsumer consume(TypedSpace space, Query<T> query, Retry retry, EntryHandler<? super T> handler) {
        return consume(space, query, retry, ResultOptions.DEFAULT, handler);
    }

    /** Like {@link #consume(Query, Retry, ResultOptions, EntryHandler)}, for the entries of another space. */
    default <T> EntryConsumer consume(
            TypedSpace space, Query<T> query, Retry retry, ResultOptions results, EntryHandler<? super T> handler) {
        return consume(
                space,
                query,
                ConsumeOptions.builder().retry(retry).results(results).build(),
                handler);
    }

    /**
     * Sends a value to the workers once, for any number of this executor's tasks. The value is serialized now, so tasks
     * do not see later changes. Each sandbox process deserializes it at the first {@code get()} and keeps it as long as
     * it has enough memory. The tasks of a process share that copy, and fail if they change it.
     *
     * <pre>{@code
     * Supplier<Index> index = pool.broadcast(bigIndex);
     * List<Integer> hits = pool.map(words, word -> index.get().count(word)).toList();
     * }</pre>
     *
     * @param <T> the type of the value
     * @param value the value, whose classes need not be {@code Serializable}; it must not hold shared objects
     * @return a small serializable supplier for tasks to capture; in this program, it returns {@code value} itself
     * @throws IllegalArgumentException if the value cannot be serialized
     * @throws RejectedExecutionException if the executor has been shut down
     */
    default <T extends @Nullable Object> Supplier<T> broadcast(T value) {
        return new LazyValue<T>((GridCallable<T>) () -> value);
    }

    /**
     * Deletes a broadcast value from the hosts and workers, as soon as the tasks that have been submitted with it have
     * finished. Submitting another task that holds the supplier then fails with an {@code IllegalArgumentException}.
     * Without this call, the value is deleted after the supplier has been garbage collected, or when the job ends.
     * Releasing a value again has no effect.
     *
     * @param broadcast a supplier that {@link #broadcast} has returned
     * @throws IllegalArgumentException if the supplier is not from this executor's {@code broadcast}
     */
    default void release(Supplier<?> broadcast) {}

    /**
     * Defines a value that each process creates for itself, such as a model that is loaded from a file or a connection.
     * A process calls the factory at its first {@code get()} and keeps the result for all later tasks of this executor.
     * If the factory throws, {@code get()} throws too, and the next {@code get()} calls the factory again. A checked
     * exception is wrapped in an {@code IllegalStateException}.
     *
     * <p>With {@code Grid.inProcess}, concurrent tasks share the value, so it must be thread-safe. If the factory uses
     * {@code JobSpace.current()} there, make the first call of {@code get()} on the task's own thread.
     *
     * @param <T> the type of the value, which is never serialized
     * @param factory creates the value; it is serialized now, like a task, and must not hold shared objects
     * @return a small serializable supplier for tasks to capture; in this program, it creates a value of its own
     * @throws IllegalArgumentException if the factory cannot be serialized
     * @throws RejectedExecutionException if the executor has been shut down
     */
    default <T extends @Nullable Object> Supplier<T> perProcess(GridCallable<? extends T> factory) {
        return new LazyValue<T>(factory);
    }

    /**
     * Creates a value on a worker, where it stays until it is closed or this executor has terminated. Returns at once. If the
     * factory throws, each call of the resident fails with that exception.
     *
     * @param <T> the type of the value
     * @param factory creates the value; it is serialized now, like a task. After the loss of a worker it may run again,
     *     and must then give the same value
     * @return the handle through which this program calls the value
     * @throws IllegalArgumentException if the factory cannot be serialized, or uses shared objects
     * @throws IllegalStateException if the job has a quorum
     * @throws RejectedExecutionException if the executor has been shut down
     * @throws UnsupportedOperationException if it is called in a task
     */
    <T extends @Nullable Object> Resident<T> resident(GridCallable<T> factory);

    /**
     * Shuts down the executor and waits until all tasks have finished. If the thread is interrupted while waiting, the
     * remaining tasks are cancelled. Afterwards the job's entries have been removed from the space, except for its
     * status and log, which are kept for a limited time.
     *
     * @throws org.gridspace.failure.GridUnavailable if the final state of the job's shared objects cannot be fetched;
     *     {@link #awaitTermination} then throws it too
     * @throws org.gridspace.failure.TaskFailed if a task's changes are missing because the grid has failed it, and the
     *     program has seen no failure of this job; likewise thrown by {@link #awaitTermination}
     */
    @Override
    void close();
}
