package org.gridspace.grid.state;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.gridspace.failure.GridException;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the state of a job in its master: whether it accepts tasks, which tasks are unfinished, and when it has
 * terminated. A task is unfinished from submission until its result arrives, it is withdrawn, or the space is lost.
 * Thread-safe.
 */
public final class JobLifecycle {
    private enum State {
        OPEN,
        SHUT,
        LEAVING,
        ENDED
    }

    private final String name;
    private final TaskWindow window;
    private final Runnable onDrained;
    private final TaskCounters counters = new TaskCounters();
    private final ElementCounters elements = new ElementCounters();
    private final JobStatistics statistics = new JobStatistics();
    private final ConcurrentHashMap<Integer, SubmittedTask> unfinished = new ConcurrentHashMap<>();

    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition ended = lock.newCondition();
    private final Condition notFull = lock.newCondition();
    private volatile State state = State.OPEN; // modified under lock

    @GuardedBy("lock")
    private int admitted; // decremented after removal from unfinished

    /** The part of {@link #admitted} that the program has submitted one by one, not through a mapping or a consumer. */
    private final AtomicInteger singleTasks = new AtomicInteger();

    @GuardedBy("lock")
    private int nextNumber;

    private volatile @Nullable GridException broken; // modified under lock

    @GuardedBy("lock")
    private String reason = "";

    /**
     * Creates the lifecycle of an open job.
     *
     * @param onDrained called once, when the job is shut down and all tasks have finished; must eventually call
     *     {@link #ended}
     */
    public JobLifecycle(String name, TaskWindow window, Runnable onDrained) {
        this.name = name;
        this.window = window;
        this.onDrained = onDrained;
    }

    /**
     * Checks that the job accepts tasks.
     *
     * @throws RejectedExecutionException after {@link #shutdown} or {@link #abort}
     */
    public void requireOpen() {
        if (state == State.OPEN && broken == null) {
            return;
        }
        lock.lock();
        try {
            if (broken != null) {
                throw new RejectedExecutionException(broken.getMessage(), broken);
            }
            if (state != State.OPEN) {
                throw new RejectedExecutionException("job " + name + " does not accept new tasks: " + reason);
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Registers a task and assigns its number, blocking until it fits into the job's {@link TaskWindow}.
     *
     * @throws RejectedExecutionException as for {@link #requireOpen}, or if the thread is interrupted while waiting;
     *     the interrupt status is preserved
     */
    public SubmittedTask admit(TaskFuture<?> future) {
        lock.lock();
        try {
            awaitRoom();
            var submitted = new SubmittedTask(nextNumber, future);
            nextNumber = following(nextNumber);
            admitted++;
            singleTasks.addAndGet(isSingle(submitted) ? 1 : 0);
            counters.submitted();
            statistics.onSubmitted(unfinished.size(), submitted.isBatch(), future.handlerAttempt() != null);
            if (!submitted.isBatch()) {
                elements.onTaskSubmitted();
            }
            unfinished.put(submitted.number(), submitted);
            return submitted;
        } finally {
            lock.unlock();
        }
    }

    private static boolean isSingle(SubmittedTask task) {
        return !task.isBatch() && task.future().handlerAttempt() == null;
    }

    /** Returns whether a task that belongs to neither a mapping nor a consumer has not {@linkplain #end ended} yet. */
    public boolean hasSingleTasks() {
        return singleTasks.get() > 0;
    }

    /** Like {@link #admit}, but returns null if the task would get another number than the given one. A negative one stands for any. */
    public @Nullable SubmittedTask admitAs(TaskFuture<?> future, int number) {
        lock.lock();
        try {
            awaitRoom();
            return number >= 0 && number != nextNumber ? null : admit(future);
        } finally {
            lock.unlock();
        }
    }

    /** Counts up, and starts again at 0 after the largest {@code int}. A consumer's job can get that far within days. */
    static int following(int number) {
        return (number + 1) & Integer.MAX_VALUE;
    }

    /** Returns the number of the next task. */
    public int nextNumber() {
        lock.lock();
        try {
            return nextNumber;
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private void awaitRoom() {
        requireOpen();
        try {
            while (admitted >= window.size()) {
                window.onFull(this::wakeSubmitters);
                notFull.await();
                requireOpen();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RejectedExecutionException(
                    "interrupted while waiting to submit: " + admitted + " tasks are already unfinished", e);
        }
    }

    private void wakeSubmitters() {
        lock.lock();
        try {
            notFull.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the size of the window to a caller that limits its own submissions by it, and has reached that limit. */
    public int widenWindow() {
        window.onFull(this::wakeSubmitters);
        return window.size();
    }

    /** Returns the grid's slots as far as they are known, and counts them again in the background if that is due. */
    public long slots() {
        window.onFull(this::wakeSubmitters);
        return window.countedSlots();
    }

    /** Returns the reason that was given to {@link #abort}, or null if the job has not been aborted. */
    public @Nullable GridException abortCause() {
        return broken;
    }

    /** Returns a future that completes when the job stops accepting tasks. */
    public CompletableFuture<Void> closed() {
        return closed.copy();
    }

    /** Returns the counters of task outcomes. */
    public TaskCounters counters() {
        return counters;
    }

    /** Returns the current task counts. The lock keeps a task that is being submitted from counting as returned. */
    TaskCounters.Counts counts() {
        lock.lock();
        try {
            return counters.counts(unfinished.size(), elements.counts());
        } finally {
            lock.unlock();
        }
    }

    public ElementCounters elements() {
        return elements;
    }

    public JobStatistics statistics() {
        return statistics;
    }

    /** Returns a live view of the unfinished tasks. */
    public Collection<SubmittedTask> unfinished() {
        return unfinished.values();
    }

    /** Returns the future of the given task, or null if the task is no longer unfinished. */
    public @Nullable TaskFuture<?> future(int number) {
        SubmittedTask submitted = unfinished.get(number);
        return submitted == null ? null : submitted.future();
    }

    /** Returns the unfinished task with the given number, or null. */
    public @Nullable SubmittedTask task(int number) {
        return unfinished.get(number);
    }

    /**
     * Removes and returns the task whose result has arrived; the caller must then call {@link #end}. Returns null for
     * any further result of the same task.
     */
    public @Nullable SubmittedTask finish(int number) {
        SubmittedTask submitted = unfinished.remove(number);
        if (submitted != null && submitted.future().isAwaited()) {
            statistics.onWaitEnded();
        }
        return submitted;
    }

    /** Fails a task that will have no result. Does nothing if the task has already finished. */
    public void fail(SubmittedTask submitted, GridException why) {
        if (unfinished.remove(submitted.number(), submitted)) {
            counters.failed();
            int cause = statistics.failures().addTask(submitted.number(), why);
            if (broken == null) { // otherwise no task is to blame
                statistics.names().onFailed(submitted.future(), WorkNames.WHOLE, cause);
            }
            submitted.future().fail(why);
            end(submitted);
        }
    }

    /**
     * Forgets a task that is not in the space and whose result is no longer wanted. Does nothing if the task has
     * already finished.
     */
    public void drop(SubmittedTask submitted) {
        if (unfinished.remove(submitted.number(), submitted)) {
            counters.cancelled();
            end(submitted);
        }
    }

    /** Like {@link #drop}, for a task that has never run and that no longer counts as submitted. Cancels its future. */
    public void retract(SubmittedTask submitted) {
        if (unfinished.remove(submitted.number(), submitted)) {
            counters.retracted();
            submitted.future().cancel(false);
            end(submitted);
        }
    }

    /** Releases a task that was removed by {@link #finish}, once its future is done. */
    public void end(SubmittedTask submitted) {
        submitted.end();
        lock.lock();
        try {
            if (!submitted.isBatch()) {
                elements.onTaskEnded(submitted.future());
            }
            admitted--;
            singleTasks.addAndGet(isSingle(submitted) ? -1 : 0);
            notFull.signal();
        } finally {
            lock.unlock();
        }
        closeIfDrained();
    }

    /**
     * Fails all unfinished tasks and rejects new ones, because the space is permanently lost or lacks entries that the
     * job needs.
     */
    public void abort(GridException why) {
        lock.lock();
        try {
            if (broken != null || state == State.ENDED) {
                return;
            }
            broken = why;
            notFull.signalAll();
        } finally {
            lock.unlock();
        }
        closed.complete(null);
        unfinished.values().stream().filter(task -> !task.hasValue()).forEach(task -> fail(task, why));
    }

    /** Stops accepting tasks. */
    public void shutdown() {
        shutdown("it has been shut down; submit them before the executor or its grid is closed");
    }

    /** Stops accepting tasks. The reason is included in the exception that rejects later submissions. */
    public void shutdown(String why) {
        lock.lock();
        try {
            if (state == State.OPEN) {
                state = State.SHUT;
                reason = why;
                notFull.signalAll();
            }
        } finally {
            lock.unlock();
        }
        closed.complete(null);
        closeIfDrained();
    }

    private void closeIfDrained() {
        if (state != State.SHUT) {
            return;
        }
        lock.lock();
        try {
            if (state != State.SHUT || admitted > 0) {
                return;
            }
            state = State.LEAVING;
        } finally {
            lock.unlock();
        }
        onDrained.run();
    }

    /** Marks the job as terminated, after its cleanup has finished. */
    public void ended() {
        lock.lock();
        try {
            state = State.ENDED;
            ended.signalAll();
        } finally {
            lock.unlock();
        }
    }

    public boolean isShutdown() {
        lock.lock();
        try {
            return state != State.OPEN;
        } finally {
            lock.unlock();
        }
    }

    public boolean isTerminated() {
        lock.lock();
        try {
            return state == State.ENDED;
        } finally {
            lock.unlock();
        }
    }

    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        long left = unit.toNanos(timeout);
        lock.lockInterruptibly();
        try {
            while (state != State.ENDED) {
                if (left <= 0) {
                    return false;
                }
                left = ended.awaitNanos(left);
            }
            return true;
        } finally {
            lock.unlock();
        }
    }
}
