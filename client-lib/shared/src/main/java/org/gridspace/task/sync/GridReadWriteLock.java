package org.gridspace.task.sync;

import java.io.Serializable;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import org.gridspace.task.heap.Cell;
import org.gridspace.task.sync.Own.Hold;
import org.jspecify.annotations.Nullable;

/**
 * A {@link java.util.concurrent.locks.ReentrantReadWriteLock} for threads of all processes, which is always fair. A process that ends gives back what its threads have. Thread-safe.
 */
public final class GridReadWriteLock implements ReadWriteLock, Serializable {
    static final int READ = 1;
    static final int WRITE = 1 << 30;

    private static final long serialVersionUID = 1L;

    private final Cell cell;
    private final ReadLock reading = new ReadLock(this);
    private final WriteLock writing = new WriteLock(this);
    private transient volatile @Nullable Line line;

    /** The lock that is made of this cell. */
    public GridReadWriteLock(Cell cell) {
        this.cell = cell;
    }

    Line line() {
        Line its = line;
        if (its == null) {
            its = new Line(cell, this::isOpen);
            line = its;
        }
        return its;
    }

    private boolean isOpen(int wish) {
        for (long claim : cell.claims().values()) {
            int held = Own.held(claim);
            if (wish == READ ? held >= WRITE : held != 0) {
                return false;
            }
        }
        return true;
    }

    /** What the calling thread has. */
    Hold mine() {
        Hold hold = line().own.holds.get(Thread.currentThread());
        return hold == null ? new Hold() : hold;
    }

    /** How a thread tries to get it. */
    @FunctionalInterface
    interface Attempt<E extends Exception> {
        boolean pass(Line line) throws E;
    }

    /**
     * Gets it for the calling thread, once more if that has it so already.
     *
     * @param attempt how, if the thread has it neither so nor for writing
     */
    <E extends Exception> boolean get(int wish, Attempt<E> attempt) throws E {
        Hold hold = mine();
        Line its = line();
        boolean isHeld = hold.isHeld();
        if (isHeld && hold.losses != its.own.losses) {
            throw lost();
        }
        if (wish == READ || hold.writes == 0) { // others count each reading
            int taken = 0;
            its.enter();
            try {
                if (hold.writes > 0 || wish == READ && isHeld) {
                    its.take(wish);
                } else if (!attempt.pass(its)) {
                    return false;
                }
                if (isHeld && hold.losses != its.own.losses) {
                    its.give(wish);
                    throw lost();
                }
                hold.losses = its.own.losses;
                taken = wish;
            } finally {
                its.exitWith(taken);
            }
        }
        hold.reads = Math.addExact(hold.reads, wish == READ ? 1 : 0);
        hold.writes = Math.addExact(hold.writes, wish == READ ? 0 : 1);
        its.own.holds.put(Thread.currentThread(), hold);
        return true;
    }

    private RuntimeException lost() {
        return cell.lost("this process wasn't heard of for too long, and others could have the lock meanwhile");
    }

    /** Of a thread that is in the line's monitor: whether nobody else could have the lock since it got it. */
    void requireKept(Hold hold) {
        if (hold.losses != line().own.losses) {
            throw lost();
        }
    }

    /** Gives back what the calling thread has no more of. */
    void give(Hold hold, int much) {
        Line its = line();
        if (!hold.isHeld()) {
            its.own.holds.remove(Thread.currentThread());
        }
        its.enter();
        try {
            if (hold.losses != its.own.losses) {
                hold.reads = 0;
                hold.writes = 0;
                its.own.holds.remove(Thread.currentThread());
                throw lost();
            }
            its.give(much);
        } finally {
            its.exit();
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

    /** Whether it is given in the order of asking: always. */
    public boolean isFair() {
        return true;
    }

    /** How often threads have it for reading, of all processes. */
    public int getReadLockCount() {
        Line its = line();
        its.enter();
        try {
            return cell.claims().values().stream()
                    .mapToInt(claim -> Own.held(claim) & (WRITE - 1))
                    .sum();
        } finally {
            its.exit();
        }
    }

    /** The thread of this process that has it for writing; null for none. */
    public @Nullable Thread getOwner() {
        for (Map.Entry<Thread, Hold> hold : line().own.holds.entrySet()) {
            if (hold.getValue().writes > 0) {
                return hold.getKey();
            }
        }
        return null;
    }

    /** Whether any thread has it for writing. */
    public boolean isWriteLocked() {
        line().enter();
        try {
            return !isOpen(READ);
        } finally {
            line().exit();
        }
    }

    /** Whether the calling thread has it for writing, and this process doesn't know that it was lost. */
    public boolean isWriteLockedByCurrentThread() {
        Hold hold = mine();
        return hold.writes > 0 && hold.losses == line().own.losses;
    }

    /** How often the calling thread has it for writing. */
    public int getWriteHoldCount() {
        return mine().writes;
    }

    /** How often the calling thread has it for reading. */
    public int getReadHoldCount() {
        return mine().reads;
    }

    /** Whether anybody waits for it, of whatever process. */
    public boolean hasQueuedThreads() {
        return getQueueLength() > 0;
    }

    /** Whether this thread, of this process, waits for it. */
    public boolean hasQueuedThread(Thread thread) {
        return getQueuedThreads().contains(thread);
    }

    /** How many threads wait for it, of all processes. */
    public int getQueueLength() {
        return waiting(Line.FRONT);
    }

    /** Threads of this process that wait for it. */
    public Collection<Thread> getQueuedThreads() {
        return threads(Line.FRONT, 0);
    }

    /** Threads of this process that wait in a group, for that or, if it's 0, for anything. */
    List<Thread> threads(long group, int wish) {
        Line its = line();
        its.enter();
        try {
            return its.places().stream()
                    .filter(place -> place.process() == cell.process() && place.group() == group)
                    .filter(place -> wish == 0 || place.wish() == wish)
                    .map(place -> its.own.waiting.get(place.ticket()))
                    .toList();
        } finally {
            its.exit();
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

    /** Whether threads wait for a signal, of whatever process; for who has the lock for writing. */
    public boolean hasWaiters(Condition condition) {
        return getWaitQueueLength(condition) > 0;
    }

    /** How many threads wait for a signal, of all processes; for who has the lock for writing. */
    public int getWaitQueueLength(Condition condition) {
        return waiting(groupOf(condition));
    }

    /** Threads of this process that wait for a signal; for who has the lock for writing. */
    public Collection<Thread> getWaitingThreads(Condition condition) {
        return threads(groupOf(condition), 0);
    }

    private long groupOf(Condition condition) {
        if (!(condition instanceof WriteCondition its) || its.lock().cell != cell) {
            throw new IllegalArgumentException("not a condition of this lock");
        }
        requireWriting();
        return its.group();
    }

    Hold requireWriting() {
        Hold hold = mine();
        if (hold.writes == 0) {
            throw new IllegalMonitorStateException("the current thread doesn't have the lock for writing");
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

    /** For who only reads: many may have it at once. Thread-safe. */
    public static final class ReadLock implements Lock, Serializable {
        private static final long serialVersionUID = 1L;

        private final GridReadWriteLock lock;

        private ReadLock(GridReadWriteLock lock) {
            this.lock = lock;
        }

        @Override
        public void lock() {
            try {
                lock(Patience.endless());
            } catch (InterruptedException e) {
                throw new IllegalStateException("an endless patience isn't interrupted", e);
            }
        }

        @Override
        public void lockInterruptibly() throws InterruptedException {
            lock(Patience.interruptible());
        }

        @Override
        public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
            return lock(Patience.of(unit.toNanos(time)));
        }

        private boolean lock(Patience patience) throws InterruptedException {
            return lock.get(READ, line -> line.pass(READ, patience));
        }

        @Override
        public boolean tryLock() {
            return lock.get(READ, line -> line.passNow(READ));
        }

        @Override
        public void unlock() {
            Hold hold = lock.mine();
            if (hold.reads == 0) {
                throw new IllegalMonitorStateException("attempt to unlock read lock, not locked by current thread");
            }
            hold.reads = hold.reads - 1;
            lock.give(hold, READ);
        }

        /** There are none: only who writes can wait for a signal. */
        @Override
        public Condition newCondition() {
            throw new UnsupportedOperationException("read locks have no conditions");
        }

        @Override
        public String toString() {
            return super.toString() + "[Read locks = " + lock.getReadLockCount() + "]";
        }
    }

    /** For who writes: nobody else has it meanwhile. Thread-safe. */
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
                lock(Patience.endless());
            } catch (InterruptedException e) {
                throw new IllegalStateException("an endless patience isn't interrupted", e);
            }
        }

        @Override
        public void lockInterruptibly() throws InterruptedException {
            lock(Patience.interruptible());
        }

        @Override
        public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
            return lock(Patience.of(unit.toNanos(time)));
        }

        private boolean lock(Patience patience) throws InterruptedException {
            return lock.get(WRITE, line -> line.pass(WRITE, patience));
        }

        @Override
        public boolean tryLock() {
            return lock.get(WRITE, line -> line.passNow(WRITE));
        }

        @Override
        public void unlock() {
            Hold hold = lock.requireWriting();
            hold.writes = hold.writes - 1;
            if (hold.writes == 0) {
                lock.give(hold, WRITE);
            }
        }

        /** The first is the same for all processes that share the lock, so is the second, and so on. */
        @Override
        public Condition newCondition() {
            synchronized (this) {
                return new WriteCondition(lock, ++conditions);
            }
        }

        /** Whether the calling thread has it. */
        public boolean isHeldByCurrentThread() {
            return lock.isWriteLockedByCurrentThread();
        }

        /** How often the calling thread has it. */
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
