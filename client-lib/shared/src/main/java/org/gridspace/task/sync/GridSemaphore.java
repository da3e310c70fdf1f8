package org.gridspace.task.sync;

import java.io.Serializable;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.task.heap.Cell;
import org.jspecify.annotations.Nullable;

/**
 * A {@link java.util.concurrent.Semaphore} for threads of all processes, which is always fair. A process that ends gives back the permits that it has taken and not released. Permits that are
 * released by a process that has none are new ones, as the namesake's are. Thread-safe.
 */
public final class GridSemaphore implements Serializable {
    private static final long serialVersionUID = 1L;

    private final Cell cell;
    private transient volatile @Nullable Line line;

    /** The semaphore that is made of this cell. Its number is how many permits there are. */
    public GridSemaphore(Cell cell) {
        this.cell = cell;
    }

    /** What a new one is made of. */
    public static Cell make(int permits) {
        var cell = new Cell();
        cell.number(permits);
        return cell;
    }

    private Line line() {
        Line its = line;
        if (its == null) {
            its = new Line(cell, permits -> available() >= permits);
            line = its;
        }
        return its;
    }

    private long available() {
        return cell.number()
                - cell.claims().values().stream().mapToLong(Own::held).sum();
    }

    private static int require(int permits) {
        if (permits < 0) {
            throw new IllegalArgumentException("permits are 0 or more, not " + permits);
        }
        return permits;
    }

    /** Takes one, as soon as there is one. */
    public void acquire() throws InterruptedException {
        acquire(1);
    }

    /** Takes some, as soon as there are so many. */
    public void acquire(int permits) throws InterruptedException {
        line().pass(require(permits), Patience.interruptible());
    }

    /** As {@link #acquire()}; an interrupt doesn't end it. */
    public void acquireUninterruptibly() {
        acquireUninterruptibly(1);
    }

    /** As {@link #acquire(int)}; an interrupt doesn't end it. */
    public void acquireUninterruptibly(int permits) {
        try {
            line().pass(require(permits), Patience.endless());
        } catch (InterruptedException e) {
            throw new IllegalStateException("an endless patience isn't interrupted", e);
        }
    }

    /** Takes one if there is one, whoever waits. */
    public boolean tryAcquire() {
        return tryAcquire(1);
    }

    /** Takes some if there are so many, whoever waits. */
    public boolean tryAcquire(int permits) {
        return line().passNow(require(permits));
    }

    /** Takes one if there is one in time. */
    public boolean tryAcquire(long timeout, TimeUnit unit) throws InterruptedException {
        return tryAcquire(1, timeout, unit);
    }

    /** Takes some if there are so many in time. */
    public boolean tryAcquire(int permits, long timeout, TimeUnit unit) throws InterruptedException {
        return line().pass(require(permits), Patience.of(unit.toNanos(timeout)));
    }

    /** Gives one back. */
    public void release() {
        release(1);
    }

    /**
     * Gives some back.
     *
     * @throws IllegalMonitorStateException in programs, if the process wasn't heard of for so long that others could have them; a {@link org.gridspace.task.heap.HeapFailure} in tasks
     */
    public void release(int permits) {
        require(permits);
        Line its = line();
        its.enter();
        try {
            int lost = Math.min(its.own.lost, permits);
            int back = Math.min(its.own.held, permits - lost);
            long more = (long) permits - lost - back;
            if (cell.number() + more > Integer.MAX_VALUE) {
                throw new Error("Maximum permit count exceeded");
            }
            its.own.lost -= lost;
            if (more > 0) {
                cell.number(cell.number() + more);
            }
            its.give(back);
            if (lost > 0) {
                throw cell.lost("this process wasn't heard of for too long, and others could have " + lost
                        + " of the permits that it gives back");
            }
        } finally {
            its.exit();
        }
    }

    /** How many there are at this moment. */
    public int availablePermits() {
        line().enter();
        try {
            return (int) available();
        } finally {
            line().exit();
        }
    }

    /** Takes all that there are, and answers how many. */
    public int drainPermits() {
        Line its = line();
        int all = 0;
        its.enter();
        try {
            all = (int) available();
            if (all < 0) {
                cell.number(cell.number() - all);
                its.callNext(null);
            } else {
                its.take(all);
            }
            return all;
        } finally {
            its.exitWith(all);
        }
    }

    /** Has fewer from now on, which may be less than none. */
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

    /** Whether they are given in the order of asking: always. */
    public boolean isFair() {
        return true;
    }

    /** Whether anybody waits, of whatever process. */
    public boolean hasQueuedThreads() {
        return getQueueLength() > 0;
    }

    /** How many threads wait, of all processes. */
    public int getQueueLength() {
        line().enter();
        try {
            return line().places().size();
        } finally {
            line().exit();
        }
    }

    /** Threads of this process that wait. */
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
