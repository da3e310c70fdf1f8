package org.gridspace.task.heap;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.Lock;

/** What all threads of this process have under way in one heap. Thread-safe; what says so is guarded by the heap's lock. */
final class Turns {
    private final Lock lock;
    private final Map<Thread, Turn> turns = new HashMap<>(); // guarded by lock
    private final ThreadLocal<Turn> own = ThreadLocal.withInitial(this::begin);

    Turns(Lock lock) {
        this.lock = lock;
    }

    private Turn begin() {
        lock.lock();
        try {
            turns.values().removeIf(turn -> !turn.thread.isAlive() && !turn.hasTouched());
            return of(Thread.currentThread());
        } finally {
            lock.unlock();
        }
    }

    /** The calling thread's. */
    Turn own() {
        return own.get();
    }

    /** Any thread's. Under the lock. */
    Turn of(Thread thread) {
        return turns.computeIfAbsent(thread, Turn::new);
    }

    /** Everybody's. Under the lock. */
    Collection<Turn> all() {
        return turns.values();
    }

    /** Whether threads have touched something outside of all monitors that they haven't given up by themselves. */
    boolean hasLoose() {
        lock.lock();
        try {
            return turns.values().stream()
                    .anyMatch(turn -> turn.hasTouched() && turn.inside().isEmpty());
        } finally {
            lock.unlock();
        }
    }

    /** Whether threads of the program's other than the calling one have worked here. */
    boolean isCrowded() {
        lock.lock();
        try {
            return turns.values().stream()
                    .anyMatch(turn -> turn.isActive && turn.thread != Thread.currentThread() && turn.thread.isAlive());
        } finally {
            lock.unlock();
        }
    }

    /** Touches of an object by any thread that may have written to it. Under the lock. */
    boolean isMarked(ObjectNode node, int field) {
        for (Turn turn : turns.values()) {
            Touch touch = turn.touched(node);
            if (touch != null && touch.hasWritten(field)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a thread is writing it, whatever was there before. Under the lock. */
    boolean isThrough(ObjectNode node, int field) {
        return turns.values().stream()
                .map(turn -> turn.touched(node))
                .anyMatch(touch -> touch != null && touch.isThrough(field));
    }
}
