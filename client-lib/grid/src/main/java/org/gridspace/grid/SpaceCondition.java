package org.gridspace.grid;

import java.util.Date;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import org.gridspace.client.HeldLock;
import org.gridspace.client.PendingLock;
import org.gridspace.client.SpaceLocks;
import org.gridspace.failure.GridException;
import org.gridspace.failure.LeaseExpired;
import org.gridspace.task.heap.MemoryOrder;

/**
 * A {@link Condition} of a distributed lock. When a thread awaits the condition, the space releases the lock, holds the
 * thread's request until the wait ends, and then queues the request for the lock again. The thread itself only waits
 * for the reply. Thread-safe.
 */
final class SpaceCondition implements Condition {
    private static final long FOREVER = Long.MAX_VALUE;

    private final SpaceLock lock;
    private final SpaceLocks locks;
    private final String name;

    SpaceCondition(SpaceLock lock, SpaceLocks locks, String name) {
        this.lock = lock;
        this.locks = locks;
        this.name = name;
    }

    @Override
    public void await() throws InterruptedException {
        awaitMillis(FOREVER);
    }

    @Override
    public void awaitUninterruptibly() {
        reacquire(FOREVER, false);
    }

    @Override
    public long awaitNanos(long nanos) throws InterruptedException {
        long start = System.nanoTime();
        boolean signalled = awaitMillis(Math.max(1, SpaceLock.millis(nanos)));
        long left = nanos - (System.nanoTime() - start);
        return signalled ? left : Math.min(0, left);
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        return awaitMillis(Math.max(1, SpaceLock.millis(unit.toNanos(time))));
    }

    @Override
    public boolean awaitUntil(Date deadline) throws InterruptedException {
        return awaitMillis(Math.max(1, deadline.getTime() - System.currentTimeMillis()));
    }

    @Override
    public void signal() {
        lock.held().signal(name, false);
    }

    @Override
    public void signalAll() {
        lock.held().signal(name, true);
    }

    /** Waits for at most the given time and returns whether the thread was signalled. */
    private boolean awaitMillis(long millis) throws InterruptedException {
        lock.held();
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        boolean signalled = reacquire(millis, true).isSignalled();
        if (!signalled && Thread.interrupted()) {
            throw new InterruptedException();
        }
        return signalled;
    }

    /**
     * Waits on the condition and reacquires the lock with the previous hold count.
     *
     * @param interruptibly whether an interrupt ends the wait for the signal; the interrupt status is preserved in
     *     either case
     * @throws LeaseExpired if the lock cannot be reacquired because the session has expired
     */
    private HeldLock reacquire(long millis, boolean interruptibly) {
        HeldLock before = lock.held();
        MemoryOrder.releaseLock();
        try {
            PendingLock wait = before.await(name, millis);
            Optional<HeldLock> reacquire = interruptibly ? wait.awaitBack() : wait.awaitUninterruptibly();
            HeldLock after = reacquire.orElseThrow(
                    () -> new LeaseExpired("the space did not grant the lock again after waiting for a condition"));
            after.count(before.count());
            locks.hold(after);
            MemoryOrder.acquire();
            return after;
        } catch (GridException e) {
            if (before.isLost()) {
                throw new LeaseExpired(
                        "the lock " + before.name() + " was lost while waiting for a condition; acquire it again", e);
            }
            throw e;
        }
    }

    @Override
    public String toString() {
        return "condition " + name + " of " + lock;
    }
}
