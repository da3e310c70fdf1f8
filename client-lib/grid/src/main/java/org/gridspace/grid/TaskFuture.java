package org.gridspace.grid;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.task.StageTask;
import org.gridspace.task.TaskProgress;
import org.jspecify.annotations.Nullable;

/**
 * The caller's end of a task. {@link #run} is only for what {@code shutdownNow} gave back: then the task runs here, in the
 * calling thread. Thread-safe.
 */
final class TaskFuture<V extends @Nullable Object> extends FutureTask<V> implements GridFuture<V>, DelegatedStage<V> {
    /** Hears of a cancelled task, once. */
    @FunctionalInterface
    interface CancelListener {
        void cancelled(boolean mayInterruptIfRunning);
    }

    private static final int MAX_HISTORY = 500;
    private static final int MAX_WORKER = 100;
    private static final int MAX_OUTPUT = 1 << 20;

    private final Executor callbacks;
    private final ClassLoader loader;
    private final Class<?> program;
    private final boolean fixed;
    private final V fixedValue;
    private volatile @Nullable Object body; // gone with the task's end
    private volatile boolean here;
    private volatile int number = -1;
    private volatile @Nullable TaskInquiry inquiry;
    private volatile @Nullable String worker;
    private volatile @Nullable CancelListener cancelListener;
    private @Nullable Consumer<TaskFuture<V>> doneListener; // guarded by this, as all below
    private @Nullable Stage stage;
    private @Nullable StringBuilder printed;
    private List<String> history = List.of();
    private int answers;
    private boolean ended;

    /**
     * Of a task whose value comes from the worker.
     *
     * @param callbacks runs what programs attach to the future; it may wait for other tasks
     */
    @SuppressWarnings("NullAway") // fixedValue isn't used then
    TaskFuture(Callable<V> task, Executor callbacks) {
        super(task);
        this.callbacks = callbacks;
        body = task;
        program = programOf(task);
        loader = loaderOf(task);
        fixed = false;
        fixedValue = null;
    }

    /** Of a task whose value is known now. */
    TaskFuture(Runnable task, V value, Executor callbacks) {
        super(task, value);
        this.callbacks = callbacks;
        body = task;
        program = programOf(task);
        loader = loaderOf(task);
        fixed = true;
        fixedValue = value;
    }

    private TaskFuture(TaskFuture<V> like) {
        super(() -> {}, like.fixedValue);
        callbacks = like.callbacks;
        program = like.program;
        loader = like.loader;
        fixed = like.fixed;
        fixedValue = like.fixedValue;
    }

    /** One that nobody waits for, into which a result is read that may not count. */
    TaskFuture<V> twin() {
        return new TaskFuture<>(this);
    }

    private static Class<?> programOf(Object task) {
        Object stage = task instanceof StageTask.Composed composed ? composed.first() : task;
        return (stage instanceof StageTask plain ? plain.function() : stage).getClass();
    }

    private static ClassLoader loaderOf(Object task) {
        ClassLoader loader = programOf(task).getClassLoader();
        if (loader == null) {
            loader = Thread.currentThread().getContextClassLoader();
        }
        return loader == null ? ClassLoader.getSystemClassLoader() : loader;
    }

    /** What is to be run; null when it has ended. */
    @Nullable
    Object body() {
        return body;
    }

    /** A class of the program, which says what else is. */
    Class<?> program() {
        return program;
    }

    /** Loads the classes of the task, and so those of its result. */
    ClassLoader loader() {
        return loader;
    }

    /** Whether the value was known in advance, so that what the worker returned is of no interest. */
    boolean hasFixedValue() {
        return fixed;
    }

    /** It is a task of a job now, with this number. */
    void submitted(int as, TaskInquiry to, CancelListener listener) {
        number = as;
        inquiry = to;
        cancelListener = listener;
    }

    /** It is run by this process, and by whoever waits for it if nobody has begun. */
    TaskFuture<V> here() {
        here = true;
        return this;
    }

    /** What it is about, another task does: whoever asks or cancels this one means that. */
    void standsFor(TaskFuture<?> task) {
        number = task.number;
        inquiry = task.inquiry;
        cancelListener = task::cancel;
    }

    /** A worker has brought it to its end: the name is a stranger's word. */
    void endedBy(@Nullable String name) {
        worker = name == null ? null : DeathCertificate.cleaned(name, MAX_WORKER);
    }

    /** It has printed these lines; the first mebibyte of them is kept. */
    synchronized void printed(String lines) {
        if (printed == null) {
            printed = new StringBuilder();
        }
        printed.append(lines, 0, Math.min(lines.length(), MAX_OUTPUT - printed.length()));
    }

    /** One more of its copies has ended. */
    synchronized void answered() {
        answers++;
    }

    private synchronized int answers() {
        return answers;
    }

    /** One more line of its {@link #history}. */
    synchronized void happened(String line) {
        if (history.size() < MAX_HISTORY) {
            history = Stream.concat(history.stream(), Stream.of(line)).toList();
        }
    }

    @Override
    public synchronized List<String> history() {
        return history;
    }

    /** The task returned this. */
    @SuppressWarnings("unchecked")
    void succeed(@Nullable Object value) {
        set(fixed ? fixedValue : (V) value);
    }

    /** The task failed with this. */
    void fail(Throwable cause) {
        setException(cause);
    }

    /** Calls back when this is done, at once if it is, on a thread that must not be blocked; there's one listener at most. */
    void onDone(Consumer<TaskFuture<V>> listener) {
        synchronized (this) {
            if (!ended) {
                doneListener = listener;
                return;
            }
        }
        listener.accept(this);
    }

    @Override
    protected void done() {
        Consumer<TaskFuture<V>> listener;
        Stage waiting;
        synchronized (this) {
            ended = true;
            body = null; // whoever keeps many futures keeps their results only
            cancelListener = null;
            listener = doneListener;
            doneListener = null;
            waiting = stage;
        }
        if (waiting != null) {
            callbacks.execute(waiting::settle);
        }
        if (listener != null) {
            listener.accept(this);
        }
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        CancelListener listener = cancelListener; // gone when this is done
        if (!super.cancel(mayInterruptIfRunning)) {
            return false;
        }
        if (listener != null) {
            listener.cancelled(mayInterruptIfRunning);
        }
        return true;
    }

    @Override
    public int task() {
        return number;
    }

    @Override
    public Optional<String> worker() {
        return Optional.ofNullable(worker);
    }

    @Override
    public synchronized List<String> output() {
        return printed == null ? List.of() : printed.toString().lines().toList();
    }

    @Override
    public int attempts() {
        TaskInquiry asked = inquiry;
        int last =
                Math.max(answers(), worker == null ? 0 : 1); // looked at first: its sign goes before its result comes
        return asked == null ? last : last + asked.attempts(number);
    }

    @Override
    public Optional<TaskProgress> progress() {
        TaskInquiry asked = inquiry;
        return asked == null ? Optional.empty() : asked.progress(number);
    }

    /** A thread of a fork-join pool that waits here has another one take its place, so that callbacks can wait for tasks. */
    @Override
    public V get() throws InterruptedException, ExecutionException {
        if (here) {
            run(); // does nothing if somebody has begun
        }
        if (!isDone()) {
            await(new End(Long.MAX_VALUE));
        }
        return super.get();
    }

    @Override
    public V get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        if (!isDone()) {
            await(new End(unit.toNanos(timeout)));
        }
        return super.get(0, TimeUnit.NANOSECONDS);
    }

    private void await(End end) throws InterruptedException {
        try {
            ForkJoinPool.managedBlock(end);
        } catch (RejectedExecutionException e) {
            end.block(); // the pool has as many threads as it may: the task ends without another one
        }
    }

    @Override
    public V join() {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return get();
                } catch (InterruptedException e) {
                    interrupted = true;
                } catch (ExecutionException e) {
                    throw new CompletionException(e.getCause());
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Waits for the end, whichever it is, or for a time. */
    private final class End implements ForkJoinPool.ManagedBlocker {
        private final long nanos;
        private boolean over;

        End(long nanos) {
            this.nanos = nanos;
        }

        @Override
        public boolean block() throws InterruptedException {
            try {
                TaskFuture.super.get(nanos, TimeUnit.NANOSECONDS);
            } catch (ExecutionException | CancellationException | TimeoutException e) {
                // which of them it is the caller finds out
            }
            over = true;
            return true;
        }

        @Override
        public boolean isReleasable() {
            return over || isDone();
        }
    }

    @Override
    public CompletableFuture<V> toCompletableFuture() {
        Stage made;
        synchronized (this) {
            if (stage != null) {
                return stage;
            }
            made = new Stage();
            stage = made;
            if (!ended) {
                return made;
            }
        }
        made.settle();
        return made;
    }

    /** What programs attach their own stages to. */
    private final class Stage extends CompletableFuture<V> {
        /** The task has ended, and so does this. */
        void settle() {
            try {
                complete(TaskFuture.super.get());
            } catch (CancellationException e) {
                super.cancel(false);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                completeExceptionally(e); // can't be: it is done
            } catch (ExecutionException e) {
                completeExceptionally(failure(Objects.requireNonNull(e.getCause())));
            }
        }

        /** As it is, but for those that mean something else to a {@code CompletableFuture}. */
        private Throwable failure(Throwable cause) {
            return cause instanceof CancellationException || cause instanceof CompletionException
                    ? new CompletionException(cause)
                    : cause;
        }

        @Override
        public boolean cancel(boolean mayInterruptIfRunning) {
            TaskFuture.this.cancel(mayInterruptIfRunning);
            settle();
            return isCancelled();
        }

        @Override
        public <U> CompletableFuture<U> newIncompleteFuture() {
            return new CompletableFuture<>(); // what follows from the task is no task
        }
    }
}
