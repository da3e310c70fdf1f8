package org.gridspace.task.heap;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.Lock;

/**
 * Holds the {@link ThreadHeapState} of every local thread that uses one shared heap. Thread-safe, but some methods require the
 * heap lock, as noted.
 */
final class ThreadStateTable {
    private final Lock lock;
    private final Map<Thread, ThreadHeapState> states = new HashMap<>(); // guarded by lock
    private final ThreadLocal<ThreadHeapState> own = ThreadLocal.withInitial(this::begin);

    ThreadStateTable(Lock lock) {
        this.lock = lock;
    }

    private ThreadHeapState begin() {
        lock.lock();
        try {
            states.values().removeIf(state -> !state.thread.isAlive() && !state.hasDirtyFields());
            return of(Thread.currentThread());
        } finally {
            lock.unlock();
        }
    }

    /** Returns the state of the calling thread. */
    ThreadHeapState own() {
        return own.get();
    }

    /** Returns the state of the given thread. Requires the heap lock. */
    ThreadHeapState of(Thread thread) {
        return states.computeIfAbsent(thread, ThreadHeapState::new);
    }

    /** Returns the states of all threads. Requires the heap lock. */
    Collection<ThreadHeapState> all() {
        return states.values();
    }

    /** Returns whether any thread that holds no monitor has unpublished changes. */
    boolean hasWritesOutsideMonitors() {
        lock.lock();
        try {
            return states.values().stream()
                    .anyMatch(state ->
                            state.hasDirtyFields() && state.heldMonitors().isEmpty());
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether another live thread of the program has used this heap. */
    boolean hasOtherActiveThreads() {
        lock.lock();
        try {
            return states.values().stream()
                    .anyMatch(state ->
                            state.isActive && state.thread != Thread.currentThread() && state.thread.isAlive());
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether any thread may have modified the field. Requires the heap lock. */
    boolean isDirty(ObjectNode node, int field) {
        for (ThreadHeapState state : states.values()) {
            DirtyFields dirtyFields = state.findDirtyFields(node);
            if (dirtyFields != null && dirtyFields.hasWritten(field)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns whether a thread is writing the volatile field, regardless of its previous value. Requires the heap lock.
     */
    boolean isWriteThrough(ObjectNode node, int field) {
        return states.values().stream()
                .map(state -> state.findDirtyFields(node))
                .anyMatch(dirtyFields -> dirtyFields != null && dirtyFields.isWriteThrough(field));
    }
}
