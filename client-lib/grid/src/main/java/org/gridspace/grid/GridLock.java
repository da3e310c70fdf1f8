package org.gridspace.grid;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import net.jini.space.JavaSpace05;

/**
 * A lock that excludes threads of all processes from each other: the {@linkplain java.util.concurrent.locks.ReentrantLock reentrant lock} of a space's
 * name. Each hold has a <em>fencing token</em>, by which the space, and anybody else who is shown it, can tell an old holder from the present one.
 * Thread-safe; two objects of one name in one space are the same lock.
 *
 * {@snippet :
 * GridLock lock = grid.lock("scene");
 * lock.lock();
 * try {
 *   JavaSpace05 guarded = lock.guard(grid.space());
 *   Scene scene = (Scene) guarded.take(template, null, 0);
 *   guarded.write(scene.next(), null, Lease.FOREVER);      // refused if the lock was lost meanwhile
 * } finally {
 *   lock.unlock();
 * }
 * }
 *
 * <p><b>Like {@code ReentrantLock}</b> within one process: reentrant for a thread, first come first served among all processes (a fair one), {@code tryLock()}
 * takes what is free, {@code unlock()} by a thread that doesn't hold it is an {@link IllegalMonitorStateException}. An interrupted or timed-out attempt either
 * has the lock and returns, or doesn't have it and never will.
 *
 * <p><b>Unlike it</b>, each outermost {@code lock()} and {@code unlock()} is a round trip, and a hold can be lost. It belongs to this process's session with
 * the space, which ends when the process dies, and when the space hears nothing of it for 30 s, because it is cut off or stopped. Then the lock is free and
 * the first in line has it. The thread that had it finds out as soon as it asks: {@link #isHeldByCurrentThread} is false; {@code unlock()}, {@code lock()} while
 * it still counts as inside, {@link #token}, {@link #guard} and the conditions' methods throw {@link org.gridspace.failure.LeaseExpired}. After the outermost {@code unlock()} it
 * may lock anew.
 *
 * <p><b>Without a guard</b> the lock promises nothing to a process that was stopped: between its last look and its next step any time may pass, and it may then
 * change what somebody else has locked by now. Only who checks the token can prevent that. What is done through {@link #guard} is checked by the space, in
 * the very step in which it is done; a file server or database has to be given {@link #token} and refuse those below the highest that it has seen.
 *
 * <p>When the space can't be reached, methods throw {@link org.gridspace.failure.GridUnavailable}, or {@link org.gridspace.failure.RequestDenied} when it has too
 * many locks: then this thread doesn't hold the lock. While a connection is broken and the session not yet lost, {@code lock()}, {@code unlock()} and
 * waiting for a condition wait.
 */
public interface GridLock extends Lock {
    /** The lock's name. */
    String name();

    /**
     * Takes the lock if it is free, or this thread has it. A round trip; gives up after 5 s if the space doesn't answer.
     */
    @Override
    boolean tryLock();

    /** As {@link Lock#tryLock(long, TimeUnit)}; in line with everybody else, for at most that long. */
    @Override
    boolean tryLock(long time, TimeUnit unit) throws InterruptedException;

    /**
     * Gives the lock back if this thread has locked it as often as it has unlocked it. Whatever was begun under a {@link #guard} and isn't committed by then is
     * undone.
     *
     * @throws org.gridspace.failure.LeaseExpired if the hold had been lost
     * @throws IllegalMonitorStateException if this thread doesn't hold it
     */
    @Override
    void unlock();

    /**
     * Whether the current thread holds it, as far as this process can know: the space has answered it within the lease of its session. False says that it
     * may be lost, true that it wasn't when the space was last heard of.
     */
    boolean isHeldByCurrentThread();

    /**
     * The fencing token of this thread's hold: greater than that of every hold before, of this lock or any other of the space, also after the space was
     * restarted. It changes when a condition was waited for.
     *
     * @throws org.gridspace.failure.LeaseExpired if the hold was lost
     * @throws IllegalMonitorStateException if this thread doesn't hold it
     */
    long token();

    /**
     * The space, for changes that may only happen while this very hold lasts, by whichever thread or process: writes, takes, transactions under which something was
     * written or taken this way, and renewals and cancellations of leases that it hands out. Otherwise they throw {@link org.gridspace.failure.LeaseExpired}, and
     * nothing has happened; a transaction is aborted. Reads and registrations aren't checked. Its {@link org.gridspace.client.TypedSpace} is guarded, too, and so is
     * the guard of another lock over it, by both.
     *
     * @param space a proxy of the space that the lock is in
     * @throws org.gridspace.failure.LeaseExpired if the hold was lost
     * @throws IllegalMonitorStateException if this thread doesn't hold it
     * @throws IllegalArgumentException if it is no proxy of that space
     */
    JavaSpace05 guard(JavaSpace05 space);

    /**
     * A condition for which threads of all processes can wait. The first one of each {@code GridLock} object is the one named "1", the next "2", and so on: processes that
     * make theirs in the same order mean the same ones.
     */
    @Override
    Condition newCondition();

    /**
     * The condition of this name, 1 to 256 characters. Waiting gives the lock back, however often it is locked, and returns with a hold that has a new token;
     * {@code signal} wakes the one that has waited longest, in whatever process, and is another one's if that one's session ends before it has the lock.
     */
    Condition newCondition(String name);
}
