package org.gridspace.server.engine.session;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A namespace of locks, which maps names to locks. All ordinary sessions share one namespace. Each scope (such as the
 * tasks of one job) has its own namespace, as do the monitors of each shared heap. A lock is not visible outside its
 * namespace, and exists only while it is owned or waited for. Confined to the engine thread.
 */
public final class LockNamespace {
    private final int maxLocks;
    private final Map<String, NamedLock> locks = new HashMap<>();
    private final FencingTokenCounter tokens;
    private final @Nullable HeapState heap;

    /**
     * Creates an empty namespace.
     *
     * @param maxLocks the maximum number of locks that can exist at the same time
     */
    public LockNamespace(int maxLocks) {
        this(maxLocks, new FencingTokenCounter(), null);
    }

    /** Creates the namespace for the monitors of a heap. All heaps share one fencing token counter. */
    LockNamespace(int maxLocks, FencingTokenCounter tokens, @Nullable HeapState heap) {
        this.maxLocks = maxLocks;
        this.tokens = tokens;
        this.heap = heap;
    }

    /** Returns the heap whose monitors this namespace contains, or null if it contains ordinary locks. */
    public @Nullable HeapState heap() {
        return heap;
    }

    /** Returns the lock with the given name, or null if it is neither owned nor waited for. */
    public @Nullable NamedLock get(String name) {
        return locks.get(name);
    }

    /** Returns the lock with the given name, creating it if necessary. */
    public NamedLock getOrCreate(String name) {
        return locks.computeIfAbsent(name, unknown -> new NamedLock(unknown, this));
    }

    /** Removes the lock if it is neither owned nor waited for. */
    public void removeIfUnused(NamedLock lock) {
        if (lock.isUnused()) {
            locks.remove(lock.name(), lock);
        }
    }

    /** Returns the number of locks. */
    public int size() {
        return locks.size();
    }

    public boolean isFull() {
        return locks.size() >= maxLocks;
    }

    /** Returns all locks in no particular order. */
    public Iterable<NamedLock> all() {
        return locks.values();
    }

    /**
     * Issues a fencing token that is greater than every earlier token in this namespace, even tokens that the space
     * issued at an earlier time and has since lost. See {@code docs/internals/locks.md}.
     */
    public long nextToken(long nowMillis) {
        return tokens.next(nowMillis);
    }

    /** Returns the last fencing token that was issued. */
    public long lastToken() {
        return tokens.last();
    }

    /** Restores the last issued fencing token from a snapshot. */
    public void resume(long token) {
        tokens.resume(token);
    }

    /** Resets the last fencing token if the current time alone guarantees that the next token will be greater. */
    public void forgetToken(long nowMillis) {
        if (tokens.last() < FencingTokenCounter.minTokenAt(nowMillis)) {
            tokens.resume(0);
        }
    }

    /** Returns whether this namespace has no state and can be discarded. */
    boolean isUnused() {
        return locks.isEmpty() && tokens.last() == 0;
    }
}
