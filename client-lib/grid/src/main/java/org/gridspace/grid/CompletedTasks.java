package org.gridspace.grid;

import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The futures of tasks, each when it is done. A further task is submitted for each result that is read, and as many more as the reader would
 * have to wait for: so the grid is busy, and neither tasks nor results pile up. Read by one thread; {@link #cancel} is thread-safe.
 *
 * @param <T> what the tasks return
 */
final class CompletedTasks<T extends @Nullable Object> extends Spliterators.AbstractSpliterator<GridFuture<T>> {
    private static final int MOST_OPEN = JobLife.MOST_UNFINISHED;

    private final Spliterator<? extends Callable<T>> tasks;
    private final Function<Callable<T>, TaskFuture<T>> submission;
    private final Set<TaskFuture<T>> open = ConcurrentHashMap.newKeySet();
    private final LinkedBlockingQueue<TaskFuture<T>> done = new LinkedBlockingQueue<>();

    /** @param submission sends a task on its way */
    CompletedTasks(Spliterator<? extends Callable<T>> tasks, Function<Callable<T>, TaskFuture<T>> submission) {
        super(tasks.estimateSize(), NONNULL);
        this.tasks = tasks;
        this.submission = submission;
    }

    @Override
    public boolean tryAdvance(Consumer<? super GridFuture<T>> reader) {
        TaskFuture<T> next = done.poll();
        boolean more = submitOne();
        while (next == null) {
            if (!more && open.isEmpty()) {
                return false;
            }
            next = more ? done.poll() : await();
            more = next == null && submitOne();
        }
        open.remove(next);
        reader.accept(next);
        return true;
    }

    private boolean submitOne() {
        return open.size() < MOST_OPEN
                && tasks.tryAdvance(task -> {
                    TaskFuture<T> future = submission.apply(task);
                    open.add(future);
                    future.onDone(done::add);
                });
    }

    private TaskFuture<T> await() {
        try {
            return done.take();
        } catch (InterruptedException e) {
            cancel();
            Thread.currentThread().interrupt();
            throw new CancellationException(
                    "interrupted while waiting for " + open.size() + " tasks, which are cancelled");
        }
    }

    /** Stops the tasks whose futures nobody has read. */
    void cancel() {
        open.forEach(future -> future.cancel(true));
    }
}
