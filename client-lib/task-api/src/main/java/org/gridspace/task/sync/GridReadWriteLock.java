package org.gridspace.task.sync;

import java.io.Serializable;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.function.Consumer;
import org.gridspace.annotation.Internal;
import org.gridspace.annotation.PublicApi;
import org.gridspace.task.heap.Cell;
import org.gridspace.task.sync.LocalLockState.Hold;
import org.jspecify.annotations.Nullable;

/**
 * A distributed {@link java.util.concurrent.locks.ReentrantReadWriteLock} that threads in all processes can acquire.
 * The lock is always fair. When a process exits, the locks held by its threads are released. Thread-safe.
 */
@PublicApi
public final class GridReadWriteLock implements ReadWriteLock, Serializable {
    static final int READ = 1;
    static final int WRITE = 1 << 30;

    private static final long serialVersionUID = 1L;

    private final Cell cell;
    private final ReadLock reading = new ReadLock(this);
    private final WriteLock writing = new WriteLock(this);

    /** Creates a lock without a name. */
    public GridReadWriteLock() {
        this(new Cell());
    }

    /** Creates a lock without a name, which is fair whatever {@code fair} says. */
    public GridReadWriteLock(boolean fair) {
        this();
    }

    /** Creates a lock whose state is stored in the given cell. */
    @Internal
    public GridReadWriteLock(Cell cell) {
        this.cell = cell;
    }

    WaitQueue line() {
        return new WaitQueue(cell, this::isAvailable, this::warnIfHeld);
    }

    private void warnIfHeld(Consumer<String> warnings) {
        if (cell.isInTask() && !line().own.holds.isEmpty()) {
            warnings.accept("ends while it holds a read-write lock of the grid, so the lock is released. A thread would"
                    + " keep it. Call unlock() in a finally block, or use a semaphore to pass a lock on");
        }
    }

    private boolean isAvailable(int mode) {
        for (long claim : cell.claims().values()) {
            int held = LocalLockState.held(claim);
            if (mode == READ ? held >= WRITE : held != 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns the hold counts of the calling thread. */
    Hold currentThreadHold() {
        Hold hold = line().own.holds.get(Thread.currentThread());
        return hold == null ? new Hold() : hold;
    }

    /** A way of trying to acquire the lock, such as with or without waiting. */
    @FunctionalInterface
    interface Attempt<E extends Exception> {
        boolean pass(WaitQueue line) throws E;
    }

    /**
     * Acquires the lock for the calling thread, or increments its hold count.
     *
     * @param attempt acquires the lock if the thread holds it neither in the requested mode nor for writing
     */
    <E extends Exception> boolean get(int mode, Attempt<E> attempt) throws E {
        Hold hold = currentThreadHold();
        WaitQueue queue = line();
        boolean isHeld = hold.isHeld();
        if (isHeld && hold.losses != queue.own.losses) {
            throw lost();
        }
        if (mode == READ || hold.writes == 0) { // every read hold is visible to other processes
            int taken = 0;
            queue.enter();
            try {
                if (hold.writes > 0 || mode == READ && isHeld) {
                    queue.take(mode);
                } else if (!attempt.pass(queue)) {
                    return false;
                }
                if (isHeld && hold.losses != queue.own.losses) {
                    queue.release(mode);
                    throw lost();
                }
                hold.losses = queue.own.losses;
                taken = mode;
            } finally {
                queue.exitWith(taken);
            }
        }
        hold.reads = Math.addExact(hold.reads, mode == READ ? 1 : 0);
        hold.writes = Math.addExact(hold.writes, mode == READ ? 0 : 1);
        queue.own.holds.put(Thread.currentThread(), hold);
        return true;
    }

    private RuntimeException lost() {
        return cell.lost("the lock was lost because this process was unreachable for too long;"
                + " other processes may have acquired it in the meantime");
    }

    /**
     * Throws an exception if the lock has been lost since the thread acquired it. The thread must hold the cell's
     * monitor.
     */
    void requireNotLost(Hold hold) {
        if (hold.losses != line().own.losses) {
            throw lost();
        }
    }

    /** Releases a read or write hold that the calling thread has already subtracted from its hold counts. */
    void release(Hold hold, int amount) {
        WaitQueue queue = line();
        if (!hold.isHeld()) {
            queue.own.holds.remove(Thread.currentThread());
        }
        queue.enter();
        try {
            if (hold.losses != queue.own.losses) {
                hold.reads = 0;
                hold.writes = 0;
                queue.own.holds.remove(Thread.currentThread());
                throw lost();
            }
            queue.release(amount);
        } finally {
            queue.exit();
        }
    }

    @Override
    public ReadLock readLock() {
        return reading;
    }

    @Override
    public WriteLock writeLock() {
        return writing;
    }

    /** Returns true, because the lock is always granted in the order of the requests. */
    public boolean isFair() {
        return true;
    }

    /** Returns the number of read locks held by threads in all processes. */
    public int getReadLockCount() {
        WaitQueue queue = line();
        queue.enter();
        try {
            return cell.claims().values().stream()
                    .mapToInt(claim -> LocalLockState.held(claim) & (WRITE - 1))
                    .sum();
        } finally {
            queue.exit();
        }
    }

    /** Returns the thread of this process that holds the write lock, or null if there is none. */
    public @Nullable Thread getOwner() {
        for (Map.Entry<Thread, Hold> hold : line().own.holds.entrySet()) {
            if (hold.getValue().writes > 0) {
                return hold.getKey();
            }
        }
        return null;
    }

    /** Returns whether a thread in any process holds the write lock. */
    public boolean isWriteLocked() {
        line().enter();
        try {
            return !isAvailable(READ);
        } finally {
            line().exit();
        }
    }

    /**
     * Returns whether the calling thread holds the write lock. The result is false if this process knows that the lock
     * was lost.
     */
    public boolean isWriteLockedByCurrentThread() {
        Hold hold = currentThreadHold();
        return hold.writes > 0 && hold.losses == line().own.losses;
    }

    /** Returns the number of reentrant write holds of the calling thread. */
    public int getWriteHoldCount() {
        return currentThreadHold().writes;
    }

    /** Returns the number of reentrant read holds of the calling thread. */
    public int getReadHoldCount() {
        return currentThreadHold().reads;
    }

    /** Returns whether a thread in any process is waiting to acquire the lock. */
    public boolean hasQueuedThreads() {
        return getQueueLength() > 0;
    }

    /** Returns whether the given thread of this process is waiting to acquire the lock. */
    public boolean hasQueuedThread(Thread thread) {
        return getQueuedThreads().contains(thread);
    }

    /** Returns the number of threads in all processes that are waiting to acquire the lock. */
    public int getQueueLength() {
        return waiting(WaitQueue.FRONT);
    }

    /** Returns the threads of this process that are waiting to acquire the lock. */
    public Collection<Thread> getQueuedThreads() {
        return threads(WaitQueue.FRONT, 0);
    }

    /** Returns the local threads that are waiting in a group for the given lock mode. Mode 0 matches both modes. */
    List<Thread> threads(long group, int mode) {
        WaitQueue queue = line();
        queue.enter();
        try {
            return queue.places().stream()
                    .filter(place -> place.process() == cell.process() && place.group() == group)
                    .filter(place -> mode == 0 || place.wish() == mode)
                    .map(place -> queue.own.waiting.get(place.ticket()))
                    .toList();
        } finally {
            queue.exit();
        }
    }

    private int waiting(long group) {
        line().enter();
        try {
            return (int) line().places().stream()
                    .filter(place -> place.group() == group)
                    .count();
        } finally {
            line().exit();
        }
    }

    /**
     * Returns whether a thread in any process is waiting on the given condition.
     *
     * @throws IllegalMonitorStateException if the calling thread does not hold the write lock
     * @throws IllegalArgumentException if the condition does not belong to this lock
     */
    public boolean hasWaiters(Condition condition) {
        return getWaitQueueLength(condition) > 0;
    }

    /**
     * Returns the number of threads in all processes that are waiting on the given condition.
     *
     * @throws IllegalMonitorStateException if the calling thread does not hold the write lock
     * @throws IllegalArgumentException if the condition does not belong to this lock
     */
    public int getWaitQueueLength(Condition condition) {
        return waiting(groupOf(condition));
    }

    /**
     * Returns the threads of this process that are waiting on the given condition.
     *
     * @throws IllegalMonitorStateException if the calling thread does not hold the write lock
     * @throws IllegalArgumentException if the condition does not belong to this lock
     */
    public Collection<Thread> getWaitingThreads(Condition condition) {
        return threads(groupOf(condition), 0);
    }

    private long groupOf(Condition condition) {
        if (!(condition instanceof WriteCondition writeCondition) || writeCondition.lock().cell != cell) {
            throw new IllegalArgumentException("the condition was not created by this lock");
        }
        requireWriting();
        return writeCondition.group();
    }

    Hold requireWriting() {
        Hold hold = currentThreadHold();
        if (hold.writes == 0) {
            throw new IllegalMonitorStateException("the current thread does not hold the write lock");
        }
        return hold;
    }

    @Override
    public String toString() {
        return super.toString() + "[Write locks = " + (isWriteLocked() ? Math.max(1, writes()) : 0) + ", Read locks = "
                + getReadLockCount() + "]";
    }

    private int writes() {
        return line().own.holds.values().stream().mapToInt(hold -> hold.writes).sum();
    }

    /** The read lock of a {@link GridReadWriteLock}, which many threads can hold at the same time. Thread-safe. */
    public static final class ReadLock implements Lock, Serializable {
        private static final long serialVersionUID = 1L;

        private final GridReadWriteLock lock;

        private ReadLock(GridReadWriteLock lock) {
            this.lock = lock;
        }

        @Override
        public void lock() {
            try {
                lock(WaitDeadline.uninterruptible());
            } catch (InterruptedException e) {
                throw new IllegalStateException(
                        "internal error: an uninterruptible wait for the lock was interrupted", e);
            }
        }

        @Override
        public void lockInterruptibly() throws InterruptedException {
            lock(WaitDeadline.interruptible());
        }

        @Override
        public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
            return lock(WaitDeadline.of(unit.toNanos(time)));
        }

        private boolean lock(WaitDeadline waitLimit) throws InterruptedException {
            return lock.get(READ, line -> line.acquire(READ, waitLimit));
        }

        @Override
        public boolean tryLock() {
            return lock.get(READ, line -> line.tryAcquire(READ));
        }

        @Override
        public void unlock() {
            Hold hold = lock.currentThreadHold();
            if (hold.reads == 0) {
                throw new IllegalMonitorStateException("attempt to unlock read lock, not locked by current thread");
            }
            hold.reads = hold.reads - 1;
            lock.release(hold, READ);
        }

        /**
         * Throws an exception because only the write lock supports conditions.
         *
         * @throws UnsupportedOperationException always
         */
        @Override
        public Condition newCondition() {
            throw new UnsupportedOperationException("read locks have no conditions; use writeLock().newCondition()");
        }

        @Override
        public String toString() {
            return super.toString() + "[Read locks = " + lock.getReadLockCount() + "]";
        }
    }

    /** The write lock of a {@link GridReadWriteLock}, which excludes all other readers and writers. Thread-safe. */
    public static final class WriteLock implements Lock, Serializable {
        private static final long serialVersionUID = 1L;

        private final GridReadWriteLock lock;
        private long conditions; // guarded by this

        private WriteLock(GridReadWriteLock lock) {
            this.lock = lock;
        }

        @Override
        public void lock() {
            try {
                lock(WaitDeadline.uninterruptible());
            } catch (InterruptedException e) {
                throw new IllegalStateException(
                        "internal error: an uninterruptible wait for the lock was interrupted", e);
            }
        }

        @Override
        public void lockInterruptibly() throws InterruptedException {
            lock(WaitDeadline.interruptible());
        }

        @Override
        public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
            return lock(WaitDeadline.of(unit.toNanos(time)));
        }

        private boolean lock(WaitDeadline waitLimit) throws InterruptedException {
            return lock.get(WRITE, line -> line.acquire(WRITE, waitLimit));
        }

        @Override
        public boolean tryLock() {
            return lock.get(WRITE, line -> line.tryAcquire(WRITE));
        }

        @Override
        public void unlock() {
            Hold hold = lock.requireWriting();
            hold.writes = hold.writes - 1;
            if (hold.writes == 0) {
                lock.release(hold, WRITE);
            }
        }

        /**
         * Returns a new condition. Conditions are matched by creation order: the first one created in each process is
         * the same condition, as is the second, and so on.
         */
        @Override
        public Condition newCondition() {
            synchronized (this) {
                return new WriteCondition(lock, ++conditions);
            }
        }

        /** Returns whether the calling thread holds this lock. */
        public boolean isHeldByCurrentThread() {
            return lock.isWriteLockedByCurrentThread();
        }

        /** Returns the number of reentrant holds that the calling thread has on this lock. */
        public int getHoldCount() {
            return lock.getWriteHoldCount();
        }

        @Override
        public String toString() {
            return super.toString() + owner();
        }

        private String owner() {
            Thread owner = lock.getOwner();
            if (owner != null) {
                return "[Locked by thread " + owner.getName() + "]";
            }
            return lock.isWriteLocked() ? "[Locked by another process]" : "[Unlocked]";
        }
    }
}
