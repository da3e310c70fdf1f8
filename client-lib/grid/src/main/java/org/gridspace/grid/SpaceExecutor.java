package org.gridspace.grid;

import java.io.Serializable;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.EntryHandler;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.TypedSpace;
import org.gridspace.code.GeneratorUse;
import org.gridspace.failure.GridException;
import org.gridspace.grid.consume.HandlerTasks;
import org.gridspace.grid.executor.JdkFutureCommand;
import org.gridspace.grid.executor.JvmKeepAlive;
import org.gridspace.grid.executor.WrapperTaskAdvice;
import org.gridspace.grid.naming.ElementDescriber;
import org.gridspace.grid.state.BatchAttempt;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridFunction;
import org.gridspace.task.GridRunnable;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link GridExecutor} and the contract of {@code ExecutorService} on top of a {@link JobMaster}.
 * Thread-safe.
 */
final class SpaceExecutor extends AbstractExecutorService
        implements GridExecutor, ElementDescriber.Target, Serializable {
    private static final long serialVersionUID = 1L;
    private static final System.Logger LOG = System.getLogger(SpaceExecutor.class.getName());

    private final transient JobMaster master;
    private final String name;
    private final transient JvmKeepAlive callbacks;
    private final transient Consumer<SpaceExecutor> onClose;
    private final transient List<EntryConsumer> consumers = new CopyOnWriteArrayList<>();
    private final transient Class<?> creator = CallerFinder.callerClass();
    /**
     * The future that the JDK last requested on this thread and will pass to {@code execute} next, possibly wrapped.
     * See {@link JdkFutureCommand}.
     */
    private final transient ThreadLocal<@Nullable ExecutorFuture<?>> announced = new ThreadLocal<>();

    SpaceExecutor(JobMaster master, String name, Executor callbacks, Consumer<SpaceExecutor> onClose) {
        this.master = master;
        this.name = name;
        this.callbacks = new JvmKeepAlive(callbacks);
        this.onClose = onClose;
    }

    /**
     * Serializes this executor as a {@link PoolInTask}, so that a task that has captured it can use it to split its
     * work.
     */
    private Object writeReplace() {
        return new PoolInTask.OfJob(master.id());
    }

    @Override
    public void describeWith(ElementDescriber describer) {
        master.names().setDescriber(describer);
    }

    @Override
    public List<String> explain() {
        return master.explain();
    }

    @Override
    public UUID jobId() {
        return master.id();
    }

    @Override
    public <T extends @Nullable Object> GridFuture<T> submit(GridCallable<T> task) {
        return send(future(task));
    }

    @Override
    public GridFuture<?> submit(GridRunnable task) {
        return send(future(task));
    }

    @Override
    public <T extends @Nullable Object> GridFuture<T> submit(GridRunnable task, T result) {
        return send(future(task, result));
    }

    @Override
    public <T extends @Nullable Object> GridFuture<T> submit(Callable<T> task) {
        return send(future(task));
    }

    @Override
    @SuppressWarnings("NullAway") // the future of a Runnable returns null
    public GridFuture<?> submit(Runnable task) {
        return submit(task, null);
    }

    @Override
    public <T extends @Nullable Object> GridFuture<T> submit(Runnable task, T result) {
        ExecutorFuture<T> future = future(task, result);
        return task instanceof FutureTask<?> known ? sendFor(known, future) : send(future);
    }

    @Override
    public <T extends @Nullable Object> Stream<GridFuture<T>> submitAll(Stream<? extends GridCallable<T>> tasks) {
        var completed = new CompletedTaskSpliterator<T>(
                tasks.spliterator(),
                task -> send(future(task)),
                master::widenWindow,
                Runtime.getRuntime().maxMemory());
        master.progress().expect(completed::unsubmitted);
        return StreamSupport.stream(completed, false).onClose(tasks::close).onClose(completed::cancel);
    }

    @Override
    public <T extends @Nullable Object, R extends @Nullable Object> Mapping<R> map(
            Stream<T> elements, GridFunction<? super T, ? extends R> function) {
        MapJobContext target = master.mapTarget(this::sendBatch, batch -> future((Callable<?>) batch));
        return new LazyMapping<>(target, elements, function);
    }

    @Override
    public <T> EntryConsumer consume(Query<T> query, ConsumeOptions options, EntryHandler<? super T> handler) {
        return consume(master.space(), query, options, handler);
    }

    @Override
    public <T> EntryConsumer consume(
            TypedSpace space, Query<T> query, ConsumeOptions options, EntryHandler<? super T> handler) {
        var tasks = new HandlerTasks<T>(master.forConsumers(), creator, options, handler);
        return SpaceClients.consume(space, query, options, tasks, consumers);
    }

    @Override
    public <T extends @Nullable Object> Supplier<T> broadcast(T value) {
        return master.broadcast(value);
    }

    @Override
    public void release(Supplier<?> broadcast) {
        master.release(Objects.requireNonNull(broadcast, "broadcast must not be null"));
    }

    @Override
    public <T extends @Nullable Object> Supplier<T> perProcess(GridCallable<? extends T> factory) {
        return master.perProcess(Objects.requireNonNull(factory, "factory must not be null"));
    }

    @Override
    public <T extends @Nullable Object> Resident<T> resident(GridCallable<T> factory) {
        return master.residents().create(Objects.requireNonNull(factory, "factory must not be null"), this::sendCall);
    }

    private <R extends @Nullable Object> ExecutorFuture<R> sendCall(
            Object function, Consumer<ExecutorFuture<R>> submission) {
        Callable<R> onlyRemote = () -> {
            throw new IllegalStateException("a call of a resident runs only on the resident's worker");
        };
        var call = new ExecutorFuture<R>(onlyRemote, TaskFuture.programOf(function, creator), callbacks);
        submission.accept(call);
        callbacks.whileBusy(master::hasSingleTasks, name);
        return call;
    }

    @Override
    public void execute(GridRunnable task) {
        execute((Runnable) task);
    }

    /**
     * Submits a command. Also handles the JDK's wrapper commands, and tasks returned by {@link #shutdownNow} of any
     * grid executor.
     */
    @Override
    public void execute(Runnable command) {
        ExecutorFuture<?> last = announced.get();
        announced.remove();
        if (command instanceof ExecutorFuture<?> task) {
            send(task);
        } else if (last != null && JdkFutureCommand.isOfCompletionService(command)) {
            last.onDone(done -> command.run()); // only notifies the completion service
            send(last);
        } else if (JdkFutureCommand.isOfFuture(command)) {
            execute(JdkFutureCommand.of(command), command);
        } else {
            ExecutorFuture<?> task = future(command);
            task.onDone(this::reportFailure);
            send(task);
        }
    }

    /**
     * Runs the task of a {@code FutureTask} on the grid. The future returned by {@code submit} then runs the
     * {@code FutureTask} locally, and so completes after it.
     */
    private <T extends @Nullable Object> ExecutorFuture<T> sendFor(FutureTask<?> known, ExecutorFuture<T> submitted) {
        if (known instanceof ExecutorFuture<?> own) {
            own.onDone(done -> callbacks.execute(submitted));
            submitted.delegateTo(send(own));
        } else {
            ExecutorFuture<?> task = execute(JdkFutureCommand.of(known), submitted);
            if (task != null) {
                submitted.delegateTo(task);
            }
        }
        return submitted;
    }

    /**
     * Runs the function of a JDK future on the grid.
     *
     * @param foreign the extracted function, or null if there is nothing to run
     * @param then runs locally afterwards and sees the function's outcome
     */
    private @Nullable ExecutorFuture<?> execute(@Nullable JdkFutureCommand foreign, Runnable then) {
        if (foreign == null) {
            callbacks.execute(then);
            return null;
        }
        try {
            ExecutorFuture<?> task = future(foreign.task());
            task.onDone(done -> callbacks.execute(() -> {
                foreign.injectOutcome(done);
                then.run();
            }));
            send(task);
            foreign.onCompletion(() -> task.cancel(false));
            return task;
        } catch (RuntimeException e) {
            foreign.failDependent(e);
            throw e;
        }
    }

    /** Passes the failure of a task that has no future to the uncaught exception handler, as a thread pool does. */
    private void reportFailure(Future<?> done) {
        try {
            done.get();
        } catch (ExecutionException e) {
            Throwable failure = Objects.requireNonNullElse(e.getCause(), e);
            callbacks.execute(() -> {
                var placeholder = new Thread("job " + name); // the handler prints the name of the thread
                placeholder.getUncaughtExceptionHandler().uncaughtException(placeholder, failure);
            });
        } catch (CancellationException e) {
            LOG.log(System.Logger.Level.DEBUG, "A task of job " + name + " was cancelled");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // cannot happen: the future is done
        }
    }

    @Override
    protected <T extends @Nullable Object> RunnableFuture<T> newTaskFor(Callable<T> task) {
        return announce(future(task));
    }

    @Override
    protected <T extends @Nullable Object> RunnableFuture<T> newTaskFor(Runnable task, T result) {
        return announce(future(task, result));
    }

    private <T extends @Nullable Object> ExecutorFuture<T> announce(ExecutorFuture<T> task) {
        announced.set(task);
        return task;
    }

    private <T extends @Nullable Object> ExecutorFuture<T> future(Callable<T> task) {
        return new ExecutorFuture<>(
                Objects.requireNonNull(task, "task must not be null"), TaskFuture.programOf(task, creator), callbacks);
    }

    @SuppressWarnings("NullAway") // the future of a Runnable returns null
    private ExecutorFuture<?> future(Runnable task) {
        return future(task, null);
    }

    private <T extends @Nullable Object> ExecutorFuture<T> future(Runnable task, T result) {
        return new ExecutorFuture<>(
                Objects.requireNonNull(task, "task must not be null"),
                result,
                TaskFuture.programOf(task, creator),
                callbacks);
    }

    private GridFuture<@Nullable Object> sendBatch(Callable<@Nullable Object> batch, BatchAttempt attempt) {
        ExecutorFuture<@Nullable Object> task = future(batch);
        task.setAttempt(attempt);
        return send(task, attempt.streams());
    }

    private <T extends @Nullable Object> ExecutorFuture<T> send(ExecutorFuture<T> task) {
        send(task, new GeneratorUse()::streamOfTask);
        callbacks.whileBusy(master::hasSingleTasks, name);
        return task;
    }

    private <T extends @Nullable Object> ExecutorFuture<T> send(
            ExecutorFuture<T> task, ToLongFunction<Object> streams) {
        try {
            master.taskSubmitter().submit(task, streams);
        } catch (IllegalArgumentException e) {
            Object body = task.body();
            throw body == null
                    ? e
                    : WrapperTaskAdvice.adapt(e, TaskFuture.functionOf(body).getClass(), creator);
        }
        return task;
    }

    @Override
    public void shutdown() {
        master.shutdown();
        callbacks.untilTerminated(this, name);
    }

    @Override
    public List<Runnable> shutdownNow() {
        master.shutdown();
        callbacks.release();
        return master.withdrawAll();
    }

    @Override
    public boolean isShutdown() {
        return master.isShutdown();
    }

    @Override
    public boolean isTerminated() {
        return master.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return master.awaitTermination(timeout, unit);
    }

    /** Fails all unfinished tasks and rejects new ones. */
    void abort(GridException why) {
        master.abort(why);
    }

    /**
     * Shuts down the job and cancels all unfinished tasks. Tasks that have not started are cancelled too, since there
     * is no caller to return them to.
     */
    private void abandon() {
        callbacks.release();
        master.abandon();
    }

    /** Abandons the job. A program that has called {@link #shutdown} expects its tasks to finish, and is told. */
    void onGridClosed() {
        if (isShutdown()) {
            master.reportCancellation("the grid is being closed. To wait for the tasks, close the executor first");
        }
        abandon();
    }

    @Override
    public void close() {
        shutdown();
        consumers.forEach(EntryConsumer::close);
        boolean interrupted = false;
        try {
            boolean terminated = false;
            while (!terminated) {
                try {
                    terminated = awaitTermination(1, TimeUnit.DAYS);
                } catch (InterruptedException e) {
                    if (!interrupted) {
                        interrupted = true;
                        abandon();
                    }
                }
            }
        } finally {
            onClose.accept(this);
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
