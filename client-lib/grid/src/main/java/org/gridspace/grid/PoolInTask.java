package org.gridspace.grid;

import java.io.Serializable;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.EntryHandler;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridRunnable;
import org.jspecify.annotations.Nullable;

/**
 * The executor that a running task gets in place of the {@link GridExecutor} that the task has captured. Submitted work
 * runs on threads of the task's own process. A thread that waits for work that has not started runs the work itself, so
 * tasks can split themselves to any depth. To run subtasks on other workers, use
 * {@link org.gridspace.task.JobSpace#submit}. Thread-safe.
 */
final class PoolInTask extends AbstractExecutorService implements GridExecutor, Serializable {
    private static final long serialVersionUID = 1L;
    private static final String NO_CONSUMERS = "only an executor from Grid.executor can consume entries";

    /** Holds the thread pool, which is created on first use because masters never need it. */
    private static final class Threads {
        private static final ForkJoinPool POOL = new ForkJoinPool(
                Runtime.getRuntime().availableProcessors(),
                ForkJoinPool.defaultForkJoinWorkerThreadFactory,
                null,
                true);
    }

    /** The serialized form. It is not an executor itself, but resolves to one when it is deserialized. */
    static final class OfJob implements Serializable {
        private static final long serialVersionUID = 1L;

        private final UUID job;

        OfJob(UUID job) {
            this.job = job;
        }

        private Object readResolve() {
            return new PoolInTask(job);
        }
    }

    private final UUID job;

    PoolInTask(UUID job) {
        this.job = job;
    }

    private Object writeReplace() {
        return new OfJob(job);
    }

    @Override
    public UUID jobId() {
        return job;
    }

    @Override
    public <T> EntryConsumer consume(Query<T> query, ConsumeOptions options, EntryHandler<? super T> handler) {
        throw new UnsupportedOperationException(NO_CONSUMERS);
    }

    @Override
    public <T> EntryConsumer consume(
            TypedSpace space, Query<T> query, ConsumeOptions options, EntryHandler<? super T> handler) {
        throw new UnsupportedOperationException(NO_CONSUMERS);
    }

    @Override
    public <T extends @Nullable Object> Resident<T> resident(GridCallable<T> factory) {
        throw new UnsupportedOperationException("only the program can create residents, not a task");
    }

    @Override
    public <T extends @Nullable Object> GridFuture<T> submit(GridCallable<T> task) {
        return submit((Callable<T>) task);
    }

    @Override
    public GridFuture<?> submit(GridRunnable task) {
        return submit((Runnable) task);
    }

    @Override
    public <T extends @Nullable Object> GridFuture<T> submit(GridRunnable task, T result) {
        return submit((Runnable) task, result);
    }

    @Override
    public <T extends @Nullable Object> GridFuture<T> submit(Callable<T> task) {
        return start(newTaskFor(task));
    }

    @Override
    @SuppressWarnings("NullAway") // the future of a Runnable returns null
    public GridFuture<?> submit(Runnable task) {
        return submit(task, null);
    }

    @Override
    public <T extends @Nullable Object> GridFuture<T> submit(Runnable task, T result) {
        return start(newTaskFor(task, result));
    }

    private static <T extends @Nullable Object> ExecutorFuture<T> start(ExecutorFuture<T> part) {
        Threads.POOL.execute(part);
        return part;
    }

    @Override
    protected <T extends @Nullable Object> ExecutorFuture<T> newTaskFor(Callable<T> task) {
        return local(new ExecutorFuture<>(task, TaskFuture.functionOf(task).getClass(), Threads.POOL));
    }

    @Override
    protected <T extends @Nullable Object> ExecutorFuture<T> newTaskFor(Runnable task, T result) {
        return local(
                new ExecutorFuture<>(task, result, TaskFuture.functionOf(task).getClass(), Threads.POOL));
    }

    private static <T extends @Nullable Object> ExecutorFuture<T> local(ExecutorFuture<T> part) {
        part.setLocal();
        return part;
    }

    @Override
    public <T extends @Nullable Object> Stream<GridFuture<T>> submitAll(Stream<? extends GridCallable<T>> tasks) {
        var completed = new CompletedTaskSpliterator<T>(tasks.spliterator(), task -> start(newTaskFor(task)));
        return StreamSupport.stream(completed, false).onClose(tasks::close).onClose(completed::cancel);
    }

    @Override
    public void execute(GridRunnable task) {
        Threads.POOL.execute(task);
    }

    @Override
    public void execute(Runnable command) {
        Threads.POOL.execute(command);
    }

    private static UnsupportedOperationException unsupported() {
        return new UnsupportedOperationException("a task cannot shut down or await its own job; the job ends when the"
                + " program that submitted it closes the executor");
    }

    @Override
    public void shutdown() {
        throw unsupported();
    }

    @Override
    public List<Runnable> shutdownNow() {
        throw unsupported();
    }

    @Override
    public void close() {
        throw unsupported();
    }

    @Override
    public boolean isShutdown() {
        return false;
    }

    @Override
    public boolean isTerminated() {
        return false;
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        throw unsupported();
    }
}
