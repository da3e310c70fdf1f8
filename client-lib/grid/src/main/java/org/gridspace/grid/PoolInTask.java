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
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridRunnable;
import org.jspecify.annotations.Nullable;

/**
 * What a task finds where it has captured its own job's executor: what it submits there runs on threads of its own process. Whoever waits for such a part runs it, unless it has begun: so tasks may divide
 * themselves as deeply as they like. Parts for other workers are {@link org.gridspace.task.JobSpace#submit}'s. Thread-safe.
 */
final class PoolInTask extends AbstractExecutorService implements GridExecutor, Serializable {
    private static final long serialVersionUID = 1L;

    /** Made when the first of them is asked for something: masters have no use for it. */
    private static final class Threads {
        private static final ForkJoinPool POOL = new ForkJoinPool(
                Runtime.getRuntime().availableProcessors(),
                ForkJoinPool.defaultForkJoinWorkerThreadFactory,
                null,
                true);
    }

    /** It travels as this, which is no executor, and becomes one where it arrives. */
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
        return begun(newTaskFor(task));
    }

    @Override
    @SuppressWarnings("NullAway") // a future without a value gives null
    public GridFuture<?> submit(Runnable task) {
        return submit(task, null);
    }

    @Override
    public <T extends @Nullable Object> GridFuture<T> submit(Runnable task, T result) {
        return begun(newTaskFor(task, result));
    }

    private static <T extends @Nullable Object> TaskFuture<T> begun(TaskFuture<T> part) {
        Threads.POOL.execute(part);
        return part;
    }

    @Override
    protected <T extends @Nullable Object> TaskFuture<T> newTaskFor(Callable<T> task) {
        return new TaskFuture<>(task, Threads.POOL).here();
    }

    @Override
    protected <T extends @Nullable Object> TaskFuture<T> newTaskFor(Runnable task, T result) {
        return new TaskFuture<>(task, result, Threads.POOL).here();
    }

    @Override
    public <T extends @Nullable Object> Stream<GridFuture<T>> submitAll(Stream<? extends GridCallable<T>> tasks) {
        var completed = new CompletedTasks<T>(tasks.spliterator(), task -> begun(newTaskFor(task)));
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

    private static UnsupportedOperationException refusal() {
        return new UnsupportedOperationException(
                "a task can't end the job that it belongs to: its program does, when it closes the executor");
    }

    @Override
    public void shutdown() {
        throw refusal();
    }

    @Override
    public List<Runnable> shutdownNow() {
        throw refusal();
    }

    @Override
    public void close() {
        throw refusal();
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
        throw refusal();
    }
}
