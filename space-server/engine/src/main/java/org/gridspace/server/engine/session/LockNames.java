package org.gridspace.server.engine.session;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The locks that some sessions have in common, by name: all sessions that aren't scoped, or those of one scope. To nobody else they are
 * there. A lock is known while somebody holds it or waits for it. Confined to the engine's thread.
 */
public final class LockNames {
    private final int most;
    private final Map<String, NamedLock> locks = new HashMap<>();
    private final TokenCounter tokens;
    private final @Nullable SharedHeap heap;

    /** @param most how many are known at one time */
    public LockNames(int most) {
        this(most, new TokenCounter(), null);
    }

    /** The monitors of a heap, which share their tokens with those of others. */
    LockNames(int most, TokenCounter tokens, @Nullable SharedHeap heap) {
        this.most = most;
        this.tokens = tokens;
        this.heap = heap;
    }

    /** The heap whose monitors these are; null if they are locks. */
    public @Nullable SharedHeap heap() {
        return heap;
    }

    /** The lock of that name if anybody holds it or waits for it. */
    public @Nullable NamedLock get(String name) {
        return locks.get(name);
    }

    /** The lock of that name, from now on known. */
    public NamedLock obtain(String name) {
        return locks.computeIfAbsent(name, unknown -> new NamedLock(unknown, this));
    }

    /** Forgets a lock that nobody holds or waits for. */
    public void tidy(NamedLock lock) {
        if (lock.isNothing()) {
            locks.remove(lock.name(), lock);
        }
    }

    /** How many are known. */
    public int size() {
        return locks.size();
    }

    public boolean isFull() {
        return locks.size() >= most;
    }

    /** All of them, in no order. */
    public Iterable<NamedLock> all() {
        return locks.values();
    }

    /**
     * A token greater than all before, of whatever lock here, and than all that a space that knew less had granted before this moment.
     * {@code docs/design/locks.md} has the reasons.
     */
    public long nextToken(long nowMillis) {
        return tokens.next(nowMillis);
    }

    /** The last token that was granted. */
    public long lastToken() {
        return tokens.last();
    }

    /** Goes on after this token, as it was when a picture of the space was taken. */
    public void resume(long token) {
        tokens.resume(token);
    }

    /** Forgets the last token if the next one will be greater without that. */
    public void forgetToken(long nowMillis) {
        if (tokens.last() < TokenCounter.least(nowMillis)) {
            tokens.resume(0);
        }
    }

    /** Whether nobody is the worse if this is forgotten. */
    boolean isNothing() {
        return locks.isEmpty() && tokens.last() == 0;
    }
}
