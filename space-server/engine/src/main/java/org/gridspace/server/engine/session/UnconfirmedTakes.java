package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.util.function.LongPredicate;
import org.gridspace.server.engine.entries.EntryLockOwner;

/**
 * Holds the entries that a session has taken but not acknowledged, for as long as the session's client is disconnected.
 * This object locks the entries as a transaction would, but is not a transaction.
 */
public final class UnconfirmedTakes extends EntryLockOwner {
    private static final long NO_TRANSACTION = 0;

    private final SessionState session;
    private final LongOpenHashSet entries = new LongOpenHashSet(0);

    UnconfirmedTakes(SessionState session) {
        super(NO_TRANSACTION);
        this.session = session;
    }

    /** Returns the session that took the entries. */
    public SessionState session() {
        return session;
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    public boolean holds(long entry) {
        return entries.contains(entry);
    }

    public void hold(long entry) {
        entries.add(entry);
    }

    /**
     * Stops holding an entry because it was acknowledged, returned to the space or removed. Returns whether the entry
     * was held.
     */
    public boolean release(long entry) {
        return entries.remove(entry);
    }

    /** Stops holding every entry that the predicate rejects. */
    public void retain(LongPredicate wanted) {
        entries.removeIf(entry -> !wanted.test(entry));
    }
}
