package org.gridspace.task.sync;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** What this process alone knows of a cell that its threads take something of. Guarded by the cell's monitor, unless said otherwise. */
final class Own {
    private static final int HELD_BITS = 32;

    /** What its threads have. */
    int held;
    /** What they had when others could have it, and don't know yet. */
    int lost;
    /** How often that happened. */
    volatile int losses;
    /** Its threads that wait, by their tickets. */
    final Map<Long, Thread> waiting = new LinkedHashMap<>();
    /** What each thread has, for who counts that. Thread-safe; each thread changes its own. */
    final Map<Thread, Hold> holds = new ConcurrentHashMap<>();

    /** What threads took that were told they hadn't. Thread-safe. */
    private final Queue<Stray> strays = new ConcurrentLinkedQueue<>();

    private long tickets;

    /** How often a thread has a lock. Confined to that thread but for looks. */
    static final class Hold {
        volatile int reads;
        volatile int writes;
        int losses;

        boolean isHeld() {
            return reads + writes > 0;
        }
    }

    /** Tickets of threads that stopped waiting outside of the monitor. Thread-safe. */
    private final Queue<Long> left = new ConcurrentLinkedQueue<>();

    private record Stray(int much, int losses) {}

    /** A thread took something, and couldn't leave the monitor with it. Called outside of that. */
    void strayed(int much, int lossesBefore) {
        strays.add(new Stray(much, lossesBefore));
    }

    /** What is to be given back for such threads, as others can't have it yet. */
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

    /** A thread no longer waits, and isn't in the monitor again, as its wait has failed. Called outside of that. */
    void left(long ticket) {
        left.add(ticket);
    }

    /** Forgets such threads, and answers their tickets. */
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

    /** What this process claims: others read what it has, and that it lives. */
    long claim() {
        return ((long) waiting.size() << HELD_BITS) + held;
    }

    static int held(long claim) {
        return (int) claim;
    }

    static boolean isWaiting(long claim) {
        return claim >>> HELD_BITS != 0;
    }

    /** Others may have had all of it meanwhile. */
    void lose() {
        lost += held;
        held = 0;
        losses = losses + 1;
    }
}
