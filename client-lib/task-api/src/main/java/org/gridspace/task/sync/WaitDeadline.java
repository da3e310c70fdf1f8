package org.gridspace.task.sync;

import java.util.concurrent.TimeUnit;
import org.gridspace.task.heap.Cell;
import org.gridspace.task.heap.HeapFailure;

/** The timeout and interrupt policy of one blocking call. Confined to the calling thread. */
final class WaitDeadline {
    /**
     * Maximum time between checks by a waiting thread. The process that should have woken it may have exited just
     * before doing so.
     */
    private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final long start = System.nanoTime();
    private final long nanos;
    private final boolean isInterruptible;
    private boolean interrupted;

    private WaitDeadline(long nanos, boolean isInterruptible) {
        this.nanos = Math.max(0, nanos);
        this.isInterruptible = isInterruptible;
    }

    /** Returns a policy that has no timeout and ignores interrupts. */
    static WaitDeadline uninterruptible() {
        return new WaitDeadline(Long.MAX_VALUE, false);
    }

    /** Returns an interruptible policy without a timeout. Throws if the thread is already interrupted. */
    static WaitDeadline interruptible() throws InterruptedException {
        return of(Long.MAX_VALUE);
    }

    /** Returns an interruptible policy with the given timeout. Throws if the thread is already interrupted. */
    static WaitDeadline of(long nanos) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return new WaitDeadline(nanos, true);
    }

    /**
     * Returns an interruptible policy with the given timeout, without checking whether the thread is already
     * interrupted.
     */
    static WaitDeadline withoutInterruptCheck(long nanos) {
        return new WaitDeadline(nanos, true);
    }

    /** Returns the remaining time in nanoseconds, which may be negative. */
    long remainingNanos() {
        return nanos == Long.MAX_VALUE ? nanos : nanos - (System.nanoTime() - start);
    }

    boolean hasExpired() {
        return remainingNanos() <= 0;
    }

    /** Releases the cell's monitor, waits until the state may have changed, and reacquires the monitor. */
    void await(Cell cell) throws InterruptedException {
        try {
            cell.await(Math.max(1, Math.min(remainingNanos(), LOOK_NANOS)), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            if (isInterruptible) {
                throw e;
            }
            interrupted = true;
        } catch (HeapFailure e) {
            if (e.reason() != HeapFailure.Reason.LOST || cell.isMine()) {
                throw e;
            }
            cell.enter(); // the thread was only waiting, so it has lost only its queue position
        }
    }

    /** Waits like {@link #await}, but defers an interrupt even if the call is interruptible. */
    void awaitUninterruptibly(Cell cell) {
        try {
            await(cell);
        } catch (InterruptedException e) {
            interrupted = true;
        }
    }

    /** Records an interrupt that is deferred until the call ends. */
    void interrupted() {
        interrupted = true;
    }

    /** Sets the thread's interrupt flag again if an interrupt was deferred. */
    void restoreInterrupt() {
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
