package org.gridspace.sandbox.runtime.grid;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.gridspace.task.JobLock;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.task.heap.MemoryOrder;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/**
 * A lock that the tasks of one job share through the space. The threads of this task queue locally and only the first
 * one waits in the space, so waiting threads can never use up the task's limit on pending requests and block the
 * holder's unlock request. Thread-safe.
 */
final class PipeLock implements JobLock {
    private final SpaceRequester requester;
    private final String name;
    private final ReentrantLock localLock = new ReentrantLock(true);
    private long token; // Guarded by the local lock.

    PipeLock(SpaceRequester requester, String name) {
        this.requester = requester;
        this.name = name;
    }

    @Override
    public void lock() {
        localLock.lock();
        acquireInSpace(() -> requester.call(number -> new Request.AcquireLock(number, name, Long.MAX_VALUE)));
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        localLock.lockInterruptibly();
        if (!acquireInSpace(
                () -> requester.callInterruptibly(number -> new Request.AcquireLock(number, name, Long.MAX_VALUE)))) {
            Thread.interrupted();
            throw new InterruptedException("interrupted while waiting for the lock");
        }
    }

    @Override
    public boolean tryLock() {
        return localLock.tryLock()
                && acquireInSpace(() -> requester.call(number -> new Request.AcquireLock(number, name, 0)));
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        long end = System.nanoTime() + unit.toNanos(time);
        if (!localLock.tryLock(time, unit)) {
            return false;
        }
        long left = Math.max(0, TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime()));
        boolean locked = acquireInSpace(
                () -> requester.callInterruptibly(number -> new Request.AcquireLock(number, name, left)));
        if (!locked && Thread.interrupted()) {
            throw new InterruptedException("interrupted while waiting for the lock");
        }
        return locked;
    }

    /** Requests the lock from the space. */
    @FunctionalInterface
    private interface LockRequest {
        Reply send();
    }

    /**
     * Acquires the lock in the space after this thread has acquired the local lock, unless the acquisition is
     * reentrant. If the space does not grant the lock, releases the local lock and returns false.
     */
    private boolean acquireInSpace(LockRequest request) {
        if (localLock.getHoldCount() > 1) {
            return true;
        }
        boolean locked = false;
        try {
            Reply reply = request.send();
            if (reply instanceof Reply.LockGranted granted) {
                token = granted.token();
                acquireMemory();
                locked = true;
            } else if (!(reply instanceof Reply.NothingFound || reply instanceof Reply.Withdrawn)) {
                throw SpaceRequester.unexpected(reply);
            }
            return locked;
        } finally {
            if (!locked) {
                localLock.unlock();
            }
        }
    }

    private void acquireMemory() {
        try {
            MemoryOrder.acquire();
        } catch (HeapFailure e) {
            releaseInSpace();
            throw e;
        }
    }

    private void releaseInSpace() {
        requester.call(number -> new Request.ReleaseLock(number, name, token));
    }

    @Override
    public void unlock() {
        token();
        try {
            if (localLock.getHoldCount() == 1) {
                try {
                    MemoryOrder.releaseLock();
                } finally {
                    releaseInSpace();
                }
            }
        } finally {
            localLock.unlock();
        }
    }

    @Override
    public long token() {
        if (!localLock.isHeldByCurrentThread()) {
            throw new IllegalMonitorStateException("this thread does not hold the lock " + name);
        }
        return token;
    }

    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("a job lock does not support conditions; wait for an entry instead");
    }

    @Override
    public String toString() {
        return "lock " + name;
    }
}
