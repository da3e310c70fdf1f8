package org.gridspace.grid;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import net.jini.space.JavaSpace05;
import org.gridspace.client.HeldLock;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceLocks;
import org.gridspace.failure.SessionLost;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.task.heap.MemoryOrder;
import org.gridspace.vocabulary.RequestLimits;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link GridLock} with a lock that the space manages. Every outermost acquisition is a separate request, so
 * the space alone decides the order. Thread-safe.
 */
final class SpaceLock implements GridLock {
    private static final long FOREVER = Long.MAX_VALUE;
    /** The time to wait for the reply to a non-blocking attempt. */
    private static final long REPLY_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** Extra time to wait for the space's reply after the timeout of an attempt has elapsed. */
    private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final RemoteSpace space;
    private final SpaceLocks locks;
    private final String name;
    private final AtomicInteger conditions = new AtomicInteger();

    /**
     * Creates the lock with the given name.
     *
     * @throws IllegalArgumentException if the name is empty or longer than 256 characters
     */
    SpaceLock(RemoteSpace space, String name) {
        this(space, SpaceLocks.of(space), name);
    }

    /** Creates the lock with the given name, using the given registry of held locks. */
    SpaceLock(RemoteSpace space, SpaceLocks locks, String name) {
        this.space = space;
        this.locks = locks;
        this.name = checkName(name);
    }

    private static String checkName(String name) {
        if (name.isEmpty() || name.length() > RequestLimits.LOCK_NAME) {
            throw new IllegalArgumentException("the name of a lock or condition must have 1 to "
                    + RequestLimits.LOCK_NAME + " characters, but has " + name.length());
        }
        return name;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void lock() {
        if (reenter()) {
            return;
        }
        Optional<HeldLock> held = Optional.empty();
        while (held.isEmpty()) {
            try {
                held = locks.acquire(name, FOREVER).awaitUninterruptibly();
            } catch (SessionLost e) {
                held = Optional.empty(); // queue position lost; retry unless the space is unreachable
            }
        }
        hold(held);
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        acquire(FOREVER);
    }

    @Override
    public boolean tryLock() {
        if (reenter()) {
            return true;
        }
        return hold(locks.acquire(name, 0).awaitUninterruptibly(REPLY_TIMEOUT_NANOS));
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        return acquire(Math.max(0, unit.toNanos(time)));
    }

    private boolean acquire(long nanos) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (reenter()) {
            return true;
        }
        long start = System.nanoTime();
        while (true) {
            long left = nanos == FOREVER ? FOREVER : Math.max(0, nanos - (System.nanoTime() - start));
            long timeoutNanos = left > FOREVER - GRACE_NANOS ? FOREVER : left + GRACE_NANOS;
            try {
                return hold(locks.acquire(name, millis(left)).await(left == 0 ? REPLY_TIMEOUT_NANOS : timeoutNanos));
            } catch (SessionLost e) {
                if (left == 0) {
                    throw e;
                }
            }
        }
    }

    /**
     * Converts nanoseconds to milliseconds, rounding up. The space counts whole milliseconds, and the first may have
     * partly elapsed.
     */
    static long millis(long nanos) {
        if (nanos == FOREVER) {
            return FOREVER;
        }
        return nanos <= 0 ? 0 : TimeUnit.NANOSECONDS.toMillis(nanos) + 1;
    }

    private boolean hold(Optional<HeldLock> granted) {
        if (granted.isEmpty()) {
            return false;
        }
        try {
            MemoryOrder.acquire();
        } catch (HeapFailure e) {
            granted.get().release();
            throw e;
        }
        locks.hold(granted.get());
        return true;
    }

    private boolean reenter() {
        HeldLock mine = locks.mine(name);
        if (mine == null) {
            return false;
        }
        requireNotLost(mine);
        mine.count(Math.addExact(mine.count(), 1));
        return true;
    }

    @Override
    public void unlock() {
        HeldLock mine = mine();
        mine.count(mine.count() - 1);
        if (mine.count() == 0) {
            locks.letGo(name);
            requireNotLost(mine);
            try {
                MemoryOrder.releaseLock();
            } finally {
                mine.release();
            }
        } else {
            requireNotLost(mine);
        }
    }

    @Override
    public boolean isHeldByCurrentThread() {
        HeldLock mine = locks.mine(name);
        return mine != null && mine.isAlive();
    }

    @Override
    public long token() {
        return held().token();
    }

    @Override
    public JavaSpace05 guard(JavaSpace05 guarded) {
        HeldLock mine = held();
        if (guarded instanceof RemoteSpace remote) {
            return mine.guard(remote);
        }
        throw new IllegalArgumentException("a lock of " + space + " cannot guard " + guarded
                + "; a lock can guard only the space that it belongs to");
    }

    @Override
    public Condition newCondition() {
        return newCondition(Integer.toString(conditions.incrementAndGet()));
    }

    @Override
    public Condition newCondition(String condition) {
        return new SpaceCondition(this, locks, checkName(condition));
    }

    /**
     * Returns the current thread's ownership of the lock. Throws if the thread does not hold the lock or is known to
     * have lost it.
     */
    HeldLock held() {
        HeldLock mine = mine();
        requireNotLost(mine);
        return mine;
    }

    private HeldLock mine() {
        @Nullable HeldLock mine = locks.mine(name);
        if (mine == null) {
            throw new IllegalMonitorStateException(
                    "the lock " + name + " is not held by this thread; call lock() first");
        }
        return mine;
    }

    private static void requireNotLost(HeldLock mine) {
        if (mine.isLost()) {
            throw mine.lost();
        }
    }

    @Override
    public String toString() {
        return "lock " + name + " in " + space;
    }
}
