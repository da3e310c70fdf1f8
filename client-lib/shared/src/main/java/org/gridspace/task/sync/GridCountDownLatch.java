package org.gridspace.task.sync;

import java.io.Serializable;
import java.util.concurrent.TimeUnit;
import org.gridspace.task.heap.Cell;

/** A {@link java.util.concurrent.CountDownLatch} for threads of all processes. What a process has counted stays counted when it ends. Thread-safe. */
public final class GridCountDownLatch implements Serializable {
    private static final long serialVersionUID = 1L;

    private final Cell cell;

    /** The latch that is made of this cell. Its number is the count. */
    public GridCountDownLatch(Cell cell) {
        this.cell = cell;
    }

    /**
     * What a new one is made of.
     *
     * @throws IllegalArgumentException if the count is negative
     */
    public static Cell make(int count) {
        if (count < 0) {
            throw new IllegalArgumentException("count < 0");
        }
        var cell = new Cell();
        cell.number(count);
        return cell;
    }

    /** Waits until the count is 0. */
    public void await() throws InterruptedException {
        await(Patience.interruptible());
    }

    /** Waits until the count is 0; false if it isn't in time. */
    public boolean await(long timeout, TimeUnit unit) throws InterruptedException {
        return await(Patience.of(unit.toNanos(timeout)));
    }

    private boolean await(Patience patience) throws InterruptedException {
        cell.enter();
        try {
            while (cell.number() > 0) {
                if (patience.isOver()) {
                    return false;
                }
                patience.await(cell);
            }
            return true;
        } finally {
            if (cell.isMine()) {
                cell.exit();
            }
        }
    }

    /** Counts down by one, unless the count is 0. */
    public void countDown() {
        cell.enter();
        try {
            long left = cell.number() - 1;
            if (left >= 0) {
                cell.number(left);
            }
            if (left == 0) {
                cell.signal(true);
            }
        } finally {
            cell.exit();
        }
    }

    /** The count at this moment. */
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
