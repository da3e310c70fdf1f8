package org.gridspace.task.sync;

import java.io.Serializable;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gridspace.annotation.Internal;
import org.gridspace.annotation.PublicApi;
import org.gridspace.task.heap.Cell;

/**
 * A distributed {@link java.util.concurrent.Semaphore} whose permits are shared by threads in all processes. The
 * semaphore is always fair.
 *
 * <p>As with the JDK class, a permit stays acquired after its task has returned or thrown, and any task or program may
 * release it. When a program exits or a task is killed, the permits that it still holds are returned. Thread-safe.
 */
@PublicApi
public final class GridSemaphore implements Serializable {
    private static final long serialVersionUID = 1L;

    private final Cell cell;

    /** Creates a semaphore without a name. */
    public GridSemaphore(int permits) {
        this(make(permits));
    }

    /** Creates a semaphore without a name, which is fair whatever {@code fair} says. */
    public GridSemaphore(int permits, boolean fair) {
        this(permits);
    }

    /**
     * Creates a semaphore whose state is stored in the given cell. The cell's number is the total number of permits.
     */
    @Internal
    public GridSemaphore(Cell cell) {
        this.cell = cell;
    }

    /**
     * Creates the cell that stores the state of a new semaphore.
     *
     * @param permits the initial number of permits
     */
    @Internal
    public static Cell make(int permits) {
        var cell = new Cell();
        cell.number(permits);
        return cell;
    }

    private WaitQueue line() {
        return new WaitQueue(cell, permits -> available() >= permits, this::leave);
    }

    /** Leaves a task's permits acquired, as a thread would. A program gives up those that tasks have released. */
    private void leave(Consumer<String> unusedWarnings) {
        WaitQueue queue = line();
        if (queue.own.held > 0) {
            queue.enter();
            try {
                if (cell.isInTask()) {
                    queue.disown(queue.own.held);
                }
            } finally {
                queue.exit();
            }
        }
    }

    private long available() {
        return cell.number()
                - cell.claims().values().stream()
                        .mapToLong(LocalLockState::held)
                        .sum();
    }

    private static int require(int permits) {
        if (permits < 0) {
            throw new IllegalArgumentException("the number of permits must not be negative, but is " + permits);
        }
        return permits;
    }

    /**
     * Acquires a permit, waiting until one is available.
     *
     * @throws InterruptedException if the calling thread is interrupted
     */
    public void acquire() throws InterruptedException {
        acquire(1);
    }

    /**
     * Acquires the given number of permits, waiting until all are available.
     *
     * @throws InterruptedException if the calling thread is interrupted
     * @throws IllegalArgumentException if {@code permits} is negative
     */
    public void acquire(int permits) throws InterruptedException {
        line().acquire(require(permits), WaitDeadline.interruptible());
    }

    /** Acquires a permit like {@link #acquire()}, but keeps waiting if the thread is interrupted. */
    public void acquireUninterruptibly() {
        acquireUninterruptibly(1);
    }

    /** Acquires permits like {@link #acquire(int)}, but keeps waiting if the thread is interrupted. */
    public void acquireUninterruptibly(int permits) {
        try {
            line().acquire(require(permits), WaitDeadline.uninterruptible());
        } catch (InterruptedException e) {
            throw new IllegalStateException("an uninterruptible wait was interrupted", e);
        }
    }

    /**
     * Acquires a permit if one is available now, even if other threads are waiting.
     *
     * @return true if a permit was acquired
     */
    public boolean tryAcquire() {
        return tryAcquire(1);
    }

    /**
     * Acquires the given number of permits if they are available now, even if other threads are waiting.
     *
     * @return true if the permits were acquired
     * @throws IllegalArgumentException if {@code permits} is negative
     */
    public boolean tryAcquire(int permits) {
        return line().tryAcquire(require(permits));
    }

    /**
     * Acquires a permit if one becomes available within the timeout.
     *
     * @return true if a permit was acquired, false if the wait timed out
     * @throws InterruptedException if the calling thread is interrupted
     */
    public boolean tryAcquire(long timeout, TimeUnit unit) throws InterruptedException {
        return tryAcquire(1, timeout, unit);
    }

    /**
     * Acquires the given number of permits if they become available within the timeout.
     *
     * @return true if the permits were acquired, false if the wait timed out
     * @throws InterruptedException if the calling thread is interrupted
     * @throws IllegalArgumentException if {@code permits} is negative
     */
    public boolean tryAcquire(int permits, long timeout, TimeUnit unit) throws InterruptedException {
        return line().acquire(require(permits), WaitDeadline.of(unit.toNanos(timeout)));
    }

    /** Releases a permit. */
    public void release() {
        release(1);
    }

    /**
     * Releases the given number of permits.
     *
     * @throws IllegalArgumentException if {@code permits} is negative
     * @throws IllegalMonitorStateException if the permits were lost because this process was unreachable for too long.
     *     In a task, a {@link org.gridspace.task.heap.HeapFailure} is thrown instead
     */
    public void release(int permits) {
        require(permits);
        WaitQueue queue = line();
        queue.enter();
        try {
            int lost = Math.min(queue.own.lost, permits);
            int back = Math.min(queue.own.held, permits - lost);
            long more = (long) permits - lost - back;
            if (cell.number() + more > Integer.MAX_VALUE) {
                throw new Error("Maximum permit count exceeded");
            }
            queue.own.lost -= lost;
            if (more > 0) {
                cell.number(cell.number() + more);
                if (cell.isInTask()) {
                    queue.surplus(queue.surplus() + more);
                } else if (queue.surplus() < 0) {
                    queue.surplus(Math.min(0, queue.surplus() + more));
                }
            }
            queue.release(back);
            if (lost > 0) {
                throw cell.lost(
                        lost + " of the released permits had been lost because this process was unreachable for too"
                                + " long; other processes may have acquired them in the meantime");
            }
        } finally {
            queue.exit();
        }
    }

    /** Returns the number of permits that are currently available. */
    public int availablePermits() {
        line().enter();
        try {
            return (int) available();
        } finally {
            line().exit();
        }
    }

    /** Acquires all available permits and returns their number. If the number is negative, it is reset to zero. */
    public int drainPermits() {
        WaitQueue queue = line();
        int all = 0;
        queue.enter();
        try {
            all = (int) available();
            if (all < 0) {
                cell.number(cell.number() - all);
                queue.signalNext(null);
            } else {
                queue.take(all);
            }
            return all;
        } finally {
            queue.exitWith(all);
        }
    }

    /**
     * Reduces the number of available permits without waiting. The number may become negative.
     *
     * @throws IllegalArgumentException if {@code reduction} is negative
     */
    public void reducePermits(int reduction) {
        require(reduction);
        line().enter();
        try {
            if (available() - reduction < Integer.MIN_VALUE) {
                throw new Error("Permit count underflow");
            }
            cell.number(cell.number() - reduction);
        } finally {
            line().exit();
        }
    }

    /** Returns true, because permits are always granted in the order of the requests. */
    public boolean isFair() {
        return true;
    }

    /** Returns whether a thread in any process is waiting for permits. */
    public boolean hasQueuedThreads() {
        return getQueueLength() > 0;
    }

    /** Returns the number of threads in all processes that are waiting for permits. */
    public int getQueueLength() {
        line().enter();
        try {
            return line().places().size();
        } finally {
            line().exit();
        }
    }

    /** Returns the threads of this process that are waiting for permits. */
    public Collection<Thread> getQueuedThreads() {
        line().enter();
        try {
            return List.copyOf(line().own.waiting.values());
        } finally {
            line().exit();
        }
    }

    @Override
    public String toString() {
        return super.toString() + "[Permits = " + availablePermits() + "]";
    }
}
