package org.gridspace.task.sync;

import java.io.Serializable;
import java.util.Date;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.task.sync.LocalLockState.Hold;
import org.gridspace.task.sync.WaitQueue.Place;

/**
 * A {@code Condition} of the write lock of a {@link GridReadWriteLock}. Waiting threads form a separate group in the
 * lock's queue, and a signal moves them to the group that is waiting for the lock. Thread-safe.
 *
 * @param group the number of the condition, which is the same in all processes
 */
record WriteCondition(GridReadWriteLock lock, long group) implements Condition, Serializable {
    @Override
    public void await() throws InterruptedException {
        await(WaitDeadline.interruptible());
    }

    @Override
    public void awaitUninterruptibly() {
        try {
            await(WaitDeadline.uninterruptible());
        } catch (InterruptedException e) {
            throw new IllegalStateException("an uninterruptible wait was interrupted", e);
        }
    }

    @Override
    public long awaitNanos(long nanos) throws InterruptedException {
        WaitDeadline waitLimit = WaitDeadline.of(nanos);
        await(waitLimit);
        return waitLimit.remainingNanos();
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        return await(WaitDeadline.of(unit.toNanos(time)));
    }

    @Override
    public boolean awaitUntil(Date deadline) throws InterruptedException {
        return await(WaitDeadline.of(TimeUnit.MILLISECONDS.toNanos(deadline.getTime() - System.currentTimeMillis())));
    }

    /** Waits for a signal, and returns false if the wait timed out. */
    private boolean await(WaitDeadline waitLimit) throws InterruptedException {
        Hold hold = lock.requireWriting();
        WaitQueue line = lock.line();
        int writes = hold.writes;
        WaitDeadline back = WaitDeadline.uninterruptible();
        line.enter();
        try {
            lock.requireNotLost(hold);
            long ticket = line.enqueue(GridReadWriteLock.WRITE, group);
            line.releaseOrDequeue(GridReadWriteLock.WRITE, ticket);
            hold.writes = 0;
            boolean isBack = false;
            try {
                boolean signalled;
                try {
                    signalled = awaitSignal(line, ticket, waitLimit);
                } finally {
                    if (line.cell.isMine()) {
                        isBack = line.await(ticket, GridReadWriteLock.WRITE, back);
                    } else {
                        line.dequeueAfterFailure(ticket);
                    }
                }
                return signalled;
            } finally {
                hold.losses = line.own.losses - (isBack ? 0 : 1); // unlock reports the loss
                hold.writes = writes;
            }
        } finally {
            line.exit();
            waitLimit.restoreInterrupt();
            back.restoreInterrupt();
        }
    }

    private boolean awaitSignal(WaitQueue line, long ticket, WaitDeadline waitLimit) throws InterruptedException {
        Place called = null;
        while (isWaiting(line, ticket)) {
            called = line.signalNext(called); // forward a signal that was meant for another thread
            if (waitLimit.hasExpired()) {
                moveToLockQueue(line, place -> line.isMine(place, ticket));
                return false;
            }
            try {
                line.sleep(ticket, GridReadWriteLock.WRITE, waitLimit);
            } catch (InterruptedException e) {
                if (isWaiting(line, ticket)) {
                    moveToLockQueue(line, place -> line.isMine(place, ticket));
                    throw e;
                }
                waitLimit.interrupted(); // the signal arrived before the interrupt
            } catch (HeapFailure e) {
                if (line.cell.isMine()) { // the thread goes on to wait for the lock
                    moveToLockQueue(line, place -> line.isMine(place, ticket));
                }
                throw e;
            }
        }
        return true;
    }

    private boolean isWaiting(WaitQueue line, long ticket) {
        return line.places().stream().anyMatch(place -> line.isMine(place, ticket) && place.group() == group);
    }

    /** Moves the selected threads, in order, from this condition to the end of the queue for the lock. */
    private void moveToLockQueue(WaitQueue line, java.util.function.Predicate<Place> selector) {
        List<Place> places = line.places();
        List<Place> called = places.stream()
                .filter(place -> place.group() == group)
                .filter(selector)
                .toList();
        places.removeAll(called);
        for (Place place : called) {
            places.add(new Place(place.process(), place.ticket(), WaitQueue.FRONT, place.wish()));
        }
        line.places(places);
    }

    @Override
    public void signal() {
        signal(false);
    }

    @Override
    public void signalAll() {
        signal(true);
    }

    private void signal(boolean all) {
        Hold hold = lock.requireWriting();
        WaitQueue line = lock.line();
        line.enter();
        try {
            lock.requireNotLost(hold);
            List<Place> waiting = line.places().stream()
                    .filter(place -> place.group() == group)
                    .toList();
            if (!waiting.isEmpty()) {
                Place first = waiting.get(0);
                moveToLockQueue(line, place -> all || place.equals(first));
            }
        } finally {
            line.exit();
        }
    }

    @Override
    public String toString() {
        return "condition " + group + " of " + lock;
    }
}
