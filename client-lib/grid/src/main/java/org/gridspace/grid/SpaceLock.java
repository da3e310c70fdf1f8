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
import org.gridspace.vocabulary.RequestLimits;
import org.jspecify.annotations.Nullable;

/** A lock that a space keeps. Every outermost acquisition is a request of its own: the space alone says who is next. Thread-safe. */
final class SpaceLock implements GridLock {
    private static final long FOREVER = Long.MAX_VALUE;
    /** How long the space may take to say that a lock isn't free. */
    private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** How much later than the time is up the space's word for it may come. */
    private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final RemoteSpace space;
    private final SpaceLocks locks;
    private final String name;
    private final AtomicInteger conditions = new AtomicInteger();

    /**
     * The lock of that name.
     *
     * @throws IllegalArgumentException if the name is empty or longer than 256 characters
     */
    SpaceLock(RemoteSpace space, String name) {
        this(space, SpaceLocks.of(space), name);
    }

    /** The lock of that name among these. */
    SpaceLock(RemoteSpace space, SpaceLocks locks, String name) {
        this.space = space;
        this.locks = locks;
        this.name = named(name);
    }

    private static String named(String name) {
        if (name.isEmpty() || name.length() > RequestLimits.LOCK_NAME) {
            throw new IllegalArgumentException(
                    "a name has 1 to " + RequestLimits.LOCK_NAME + " characters, not " + name.length());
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
                held = Optional.empty(); // and with it the place in line: anew, unless the space is out of reach
            }
        }
        locks.hold(held.get());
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
        return hold(locks.acquire(name, 0).awaitUninterruptibly(ANSWER_NANOS));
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
            long patience = left > FOREVER - GRACE_NANOS ? FOREVER : left + GRACE_NANOS;
            try {
                return hold(locks.acquire(name, millis(left)).await(left == 0 ? ANSWER_NANOS : patience));
            } catch (SessionLost e) {
                if (left == 0) {
                    throw e;
                }
            }
        }
    }

    /** Milliseconds that are never shorter: the space counts whole ones, and the first may have begun. */
    static long millis(long nanos) {
        if (nanos == FOREVER) {
            return FOREVER;
        }
        return nanos <= 0 ? 0 : TimeUnit.NANOSECONDS.toMillis(nanos) + 1;
    }

    private boolean hold(Optional<HeldLock> granted) {
        granted.ifPresent(locks::hold);
        return granted.isPresent();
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
            mine.release();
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
        throw new IllegalArgumentException("a lock of " + space + " can't guard " + guarded);
    }

    @Override
    public Condition newCondition() {
        return newCondition(Integer.toString(conditions.incrementAndGet()));
    }

    @Override
    public Condition newCondition(String condition) {
        return new SpaceCondition(this, locks, named(condition));
    }

    /** The current thread's hold, which isn't known to be lost. */
    HeldLock held() {
        HeldLock mine = mine();
        requireNotLost(mine);
        return mine;
    }

    private HeldLock mine() {
        @Nullable HeldLock mine = locks.mine(name);
        if (mine == null) {
            throw new IllegalMonitorStateException("the lock " + name + " isn't held by this thread");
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
