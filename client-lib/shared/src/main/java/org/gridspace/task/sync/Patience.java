package org.gridspace.task.sync;

import java.util.concurrent.TimeUnit;
import org.gridspace.task.heap.Cell;
import org.gridspace.task.heap.HeapFailure;

/** How long a thread is ready to wait, and whether an interrupt ends that. For one call, confined to its thread. */
final class Patience {
    /** After so long a thread looks by itself, as whoever was to wake it may have ended in that moment. */
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final long start = System.nanoTime();
    private final long nanos;
    private final boolean isInterruptible;
    private boolean interrupted;

    private Patience(long nanos, boolean isInterruptible) {
        this.nanos = Math.max(0, nanos);
        this.isInterruptible = isInterruptible;
    }

    /** For ever, whatever happens. */
    static Patience endless() {
        return new Patience(Long.MAX_VALUE, false);
    }

    /** Until the thread is interrupted, which it may be already. */
    static Patience interruptible() throws InterruptedException {
        return of(Long.MAX_VALUE);
    }

    /** For so long, unless the thread is interrupted, which it may be already. */
    static Patience of(long nanos) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return new Patience(nanos, true);
    }

    /** For so long, unless it's interrupted while it waits. */
    static Patience onceWaiting(long nanos) {
        return new Patience(nanos, true);
    }

    /** What is left, in nanoseconds; it may be less than 0. */
    long left() {
        return nanos == Long.MAX_VALUE ? nanos : nanos - (System.nanoTime() - start);
    }

    boolean isOver() {
        return left() <= 0;
    }

    /** Leaves the cell's monitor until something may have changed, and is in it again afterwards. */
    void await(Cell cell) throws InterruptedException {
        try {
            cell.await(Math.max(1, Math.min(left(), LOOK_NANOS)), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            if (isInterruptible) {
                throw e;
            }
            interrupted = true;
        } catch (HeapFailure e) {
            if (e.reason() != HeapFailure.Reason.LOST || cell.isMine()) {
                throw e;
            }
            cell.enter(); // it only waited, so nothing is lost but its place
        }
    }

    /** As {@link #await}, for who can't be interrupted at this point whatever he said before. */
    void awaitOutcome(Cell cell) {
        try {
            await(cell);
        } catch (InterruptedException e) {
            interrupted = true;
        }
    }

    /** The thread was interrupted, and goes on all the same. */
    void interrupted() {
        interrupted = true;
    }

    /** Tells the thread of interrupts that it has waited through. */
    void end() {
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
