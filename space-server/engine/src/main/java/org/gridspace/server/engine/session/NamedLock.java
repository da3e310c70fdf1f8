package org.gridspace.server.engine.session;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of one lock or heap monitor: its owner and its wait queues. It exists only while the lock is owned or
 * waited for. Confined to the engine thread.
 */
public final class NamedLock {
    private final String name;
    private final LockNamespace names;
    private final long watcher;
    private final LockWaitQueue waitQueue = new LockWaitQueue();
    private final TreeMap<String, LockWaitQueue> conditions = new TreeMap<>();
    private final List<LockOwnership> lingering = new ArrayList<>(0);
    private @Nullable LockOwnership holder;

    NamedLock(String name, LockNamespace names) {
        this(name, names, 0);
    }

    /**
     * Creates a pseudo-lock that is never granted. It serves only as the queue in which the session {@code watcher}
     * waits for heap updates.
     */
    NamedLock(String name, LockNamespace names, long watcher) {
        this.name = name;
        this.names = names;
        this.watcher = watcher;
    }

    /** Returns the number of the session that waits for heap updates in this queue, or 0 if this is a real lock. */
    public long watcher() {
        return watcher;
    }

    /** Returns the namespace that this lock belongs to. */
    public LockNamespace names() {
        return names;
    }

    public String name() {
        return name;
    }

    /** Returns the current ownership, or null if the lock has no owner. */
    public @Nullable LockOwnership holder() {
        return holder;
    }

    public void heldBy(@Nullable LockOwnership hold) {
        holder = hold;
    }

    /**
     * Returns the ownerships that have ended but guard transactions that can no longer be aborted. The lock is not
     * granted until those transactions are decided.
     */
    public List<LockOwnership> lingering() {
        return lingering;
    }

    /** Returns the queue of requests that wait for the lock. */
    public LockWaitQueue waitQueue() {
        return waitQueue;
    }

    /** Returns the queues of requests that wait for a signal, by condition name. None of the queues is empty. */
    public TreeMap<String, LockWaitQueue> conditions() {
        return conditions;
    }

    /** Returns whether the lock can be granted now. */
    public boolean isFree() {
        return holder == null && lingering.isEmpty();
    }

    /** Returns whether the lock is free and has no waiting requests, so that it can be discarded. */
    public boolean isUnused() {
        return isFree() && waitQueue.isEmpty() && conditions.isEmpty();
    }

    /** Adds a request to its condition queue if it waits for a signal, and to the lock queue otherwise. */
    public void enqueue(BlockedLockRequest wait) {
        String condition = wait.condition();
        if (wait.isAwaitingSignal() && condition != null) {
            conditions
                    .computeIfAbsent(condition, ignored -> new LockWaitQueue())
                    .add(wait);
        } else {
            waitQueue.add(wait);
        }
    }

    /** Removes a request from its queue. */
    public void dequeue(BlockedLockRequest wait) {
        LockWaitQueue queue = queueOf(wait);
        queue.remove(wait);
        if (queue != waitQueue && queue.isEmpty() && wait.condition() != null) {
            conditions.remove(wait.condition());
        }
    }

    /** Returns the queue that contains the request. */
    public LockWaitQueue queueOf(BlockedLockRequest wait) {
        String condition = wait.condition();
        LockWaitQueue queue = wait.isAwaitingSignal() && condition != null ? conditions.get(condition) : null;
        return queue == null ? waitQueue : queue;
    }
}
