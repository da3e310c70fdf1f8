package org.gridspace.task.sync;

import java.io.Serializable;
import java.util.concurrent.TimeUnit;
import org.gridspace.annotation.Internal;
import org.gridspace.annotation.PublicApi;
import org.gridspace.task.heap.Cell;

/**
 * A distributed {@link java.util.concurrent.CountDownLatch} that threads in all processes can count down and wait for.
 * Decrements are not undone when the process that made them exits. Thread-safe.
 */
@PublicApi
public final class GridCountDownLatch implements Serializable {
    private static final long serialVersionUID = 1L;

    private final Cell cell;

    /**
     * Creates a latch without a name.
     *
     * @throws IllegalArgumentException if the count is negative
     */
    public GridCountDownLatch(int count) {
        this(make(count));
    }

    /** Creates a latch whose count is stored in the given cell. */
    @Internal
    public GridCountDownLatch(Cell cell) {
        this.cell = cell;
    }

    /**
     * Creates the cell that stores the state of a new latch.
     *
     * @param count the initial count
     * @throws IllegalArgumentException if the count is negative
     */
    @Internal
    public static Cell make(int count) {
        if (count < 0) {
            throw new IllegalArgumentException("the count must not be negative, but is " + count);
        }
        var cell = new Cell();
        cell.number(count);
        return cell;
    }

    /**
     * Waits until the count reaches zero.
     *
     * @throws InterruptedException if the calling thread is interrupted
     */
    public void await() throws InterruptedException {
        await(WaitDeadline.interruptible());
    }

    /**
     * Waits until the count reaches zero or the timeout elapses.
     *
     * @return true if the count reached zero, false if the wait timed out
     * @throws InterruptedException if the calling thread is interrupted
     */
    public boolean await(long timeout, TimeUnit unit) throws InterruptedException {
        return await(WaitDeadline.of(unit.toNanos(timeout)));
    }

    private boolean await(WaitDeadline waitLimit) throws InterruptedException {
        cell.enter();
        try {
            while (cell.number() > 0) {
                if (waitLimit.hasExpired()) {
                    return false;
                }
                waitLimit.await(cell);
            }
            return true;
        } finally {
            if (cell.isMine()) {
                cell.exit();
            }
        }
    }

    /**
     * Decrements the count, and wakes all waiting threads if it reaches zero. Does nothing if the count is already
     * zero.
     */
    public void countDown() {
        cell.enter();
        try {
            long left = cell.number() - 1;
            if (left >= 0) {
                cell.number(left);
                cell.endSection();
            }
            if (left == 0) {
                cell.signal(true);
            }
        } finally {
            cell.exit();
        }
    }

    /** Returns the current count. */
    public long getCount() {
        cell.enter();
        try {
            return cell.number();
        } finally {
            cell.exit();
        }
    }

    @Override
    public String toString() {
        return super.toString() + "[Count = " + getCount() + "]";
    }
}
