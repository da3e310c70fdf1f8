package org.gridspace.grid;

import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.gridspace.grid.state.TaskWindow;
import org.jspecify.annotations.Nullable;

/**
 * Submits tasks lazily and yields their futures in order of completion. One task is submitted for each result that is
 * read, and more are submitted while no result is available. This keeps the grid busy without accumulating tasks or
 * results. Must be read by one thread; {@link #cancel} is thread-safe.
 *
 * @param <T> the result type of the tasks
 */
final class CompletedTaskSpliterator<T extends @Nullable Object>
        extends Spliterators.AbstractSpliterator<GridFuture<T>> {
    private static final long WINDOW_CHECK_SECONDS = 1;

    private final Spliterator<? extends Callable<T>> tasks;
    private final Function<Callable<T>, ExecutorFuture<T>> submission;
    private final Set<ExecutorFuture<T>> pending = ConcurrentHashMap.newKeySet();
    private final LinkedBlockingQueue<ExecutorFuture<T>> done = new LinkedBlockingQueue<>();
    private final AtomicLong unsubmitted;
    private final IntSupplier window;
    private final long maxPending;

    /** Creates a spliterator whose window never grows. */
    CompletedTaskSpliterator(
            Spliterator<? extends Callable<T>> tasks, Function<Callable<T>, ExecutorFuture<T>> submission) {
        this(tasks, submission, () -> TaskWindow.MIN_TASKS, Runtime.getRuntime().maxMemory());
    }

    /**
     * Creates a spliterator that has not submitted any task yet.
     *
     * @param submission submits a task and returns its future
     * @param window see {@code JobLifecycle.widenWindow}
     * @param heapBytes the maximum size of the heap
     */
    CompletedTaskSpliterator(
            Spliterator<? extends Callable<T>> tasks,
            Function<Callable<T>, ExecutorFuture<T>> submission,
            IntSupplier window,
            long heapBytes) {
        super(tasks.estimateSize(), NONNULL);
        this.window = window;
        this.maxPending = heapBytes / TaskWindow.HEAP_BYTES_PER_TASK;
        this.tasks = tasks;
        this.submission = submission;
        this.unsubmitted = new AtomicLong(tasks.getExactSizeIfKnown());
    }

    /** Returns the number of tasks that are still to be submitted, or -1 if it is unknown. Thread-safe. */
    long unsubmitted() {
        return unsubmitted.get();
    }

    @Override
    public boolean tryAdvance(Consumer<? super GridFuture<T>> reader) {
        ExecutorFuture<T> next = done.poll();
        boolean more = submitOne();
        while (next == null) {
            if (!more && pending.isEmpty()) {
                return false;
            }
            next = more ? done.poll() : await();
            more = next == null && submitOne();
        }
        pending.remove(next);
        reader.accept(next);
        return true;
    }

    private boolean submitOne() {
        if (pending.size() >= maxPending
                || pending.size() >= TaskWindow.MIN_TASKS && pending.size() >= window.getAsInt()) {
            return false;
        }
        boolean hasSubmitted = tasks.tryAdvance(task -> {
            ExecutorFuture<T> future = submission.apply(task);
            pending.add(future);
            future.onDone(unused -> done.add(future));
        });
        unsubmitted.updateAndGet(left -> !hasSubmitted ? 0 : left > 0 ? left - 1 : left);
        return hasSubmitted;
    }

    /** May return null after a while, because a full window may have grown. */
    private @Nullable ExecutorFuture<T> await() {
        try {
            return pending.size() < TaskWindow.MIN_TASKS
                    ? done.take()
                    : done.poll(WINDOW_CHECK_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            cancel();
            Thread.currentThread().interrupt();
            throw new CancellationException(
                    "interrupted while waiting for " + pending.size() + " tasks; these tasks were cancelled");
        }
    }

    /** Cancels the tasks whose futures have not been read. */
    void cancel() {
        unsubmitted.set(0);
        pending.forEach(future -> future.cancel(true));
    }
}
