package org.gridspace.task.sync;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The process-local state of a distributed lock or semaphore: which locks or permits the local threads hold, and which
 * threads are waiting. Guarded by the monitor of the shared object behind the lock or semaphore, unless noted
 * otherwise.
 */
final class LocalLockState {
    private static final int HELD_BITS = 32;

    /** The amount that local threads hold. */
    int held;
    /** The amount that was lost with an expired session and that its holders have not yet tried to release. */
    int lost;
    /** The number of times that this process has lost its claim. */
    volatile int losses;
    /** The local waiting threads, keyed by ticket. */
    final Map<Long, Thread> waiting = new LinkedHashMap<>();
    /** The hold counts of each thread, used only by locks. Thread-safe; each thread modifies only its own entry. */
    final Map<Thread, Hold> holds = new ConcurrentHashMap<>();

    /** Amounts that threads acquired in calls that then failed. Thread-safe. */
    private final Queue<Stray> strays = new ConcurrentLinkedQueue<>();

    private long tickets;

    /** The read and write hold counts of one thread. Only that thread modifies them; other threads may read them. */
    static final class Hold {
        volatile int reads;
        volatile int writes;
        int losses;

        boolean isHeld() {
            return reads + writes > 0;
        }
    }

    /** The tickets of threads that stopped waiting while outside the monitor. Thread-safe. */
    private final Queue<Long> left = new ConcurrentLinkedQueue<>();

    private record Stray(int much, int losses) {}

    /** Records an amount that a thread acquired before its monitor exit failed. Called without the monitor. */
    void strayed(int much, int lossesBefore) {
        strays.add(new Stray(much, lossesBefore));
    }

    /**
     * Returns the total amount from failed calls that is still claimed and must be released, and clears the records.
     */
    int pollStrays() {
        int back = 0;
        for (Stray stray = strays.poll(); stray != null; stray = strays.poll()) {
            if (stray.losses == losses) {
                back += stray.much;
            } else {
                lost -= stray.much;
            }
        }
        return back;
    }

    /** Records that a thread's wait failed and that it did not reacquire the monitor. Called without the monitor. */
    void left(long ticket) {
        left.add(ticket);
    }

    /** Removes the threads whose waits failed, and returns their tickets. */
    List<Long> pollLeft() {
        List<Long> all = List.of();
        for (Long ticket = left.poll(); ticket != null; ticket = left.poll()) {
            waiting.remove(ticket);
            all = all.isEmpty() ? new ArrayList<>() : all;
            all.add(ticket);
        }
        return all;
    }

    long ticket(Thread thread) {
        tickets++;
        waiting.put(tickets, thread);
        return tickets;
    }

    /**
     * Returns this process's claim, which encodes the amount held and the number of waiting threads. The claim also
     * shows other processes that this one is alive.
     */
    long claim() {
        return ((long) waiting.size() << HELD_BITS) + held;
    }

    static int held(long claim) {
        return (int) claim;
    }

    static boolean isWaiting(long claim) {
        return claim >>> HELD_BITS != 0;
    }

    /** Marks everything that this process held as lost, because other processes may have acquired it. */
    void lose() {
        lost += held;
        held = 0;
        losses = losses + 1;
    }
}
