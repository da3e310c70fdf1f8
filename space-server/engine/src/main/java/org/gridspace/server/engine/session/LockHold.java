package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.Long2ObjectRBTreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A lock held under one token, and what was left open with that token as a guard. It is over before that is: what can't be undone any
 * more lingers. Confined to the engine's thread.
 */
public final class LockHold {
    private final NamedLock lock;
    private final long token;
    private final @Nullable Session session;
    private final long entryId;
    private final Long2ObjectRBTreeMap<Transaction> transactions = new Long2ObjectRBTreeMap<>();
    private final Long2ObjectRBTreeMap<Wait> waits = new Long2ObjectRBTreeMap<>();

    private final Long2ObjectRBTreeMap<LockWait> blocked = new Long2ObjectRBTreeMap<>();

    /** A hold of that session, which the entry with this number shows, if not 0; of none and shown by none if it was over when a picture was taken. */
    public LockHold(NamedLock lock, long token, @Nullable Session session, long entryId) {
        this.lock = lock;
        this.token = token;
        this.session = session;
        this.entryId = entryId;
    }

    public NamedLock lock() {
        return lock;
    }

    public long token() {
        return token;
    }

    /** Whose it is or was; null if nobody needs to know any more. */
    public @Nullable Session session() {
        return session;
    }

    /** The token entry, 0 if there is none. */
    public long entryId() {
        return entryId;
    }

    /** Transactions under which something was done that this hold guards, by number. */
    public Long2ObjectRBTreeMap<Transaction> transactions() {
        return transactions;
    }

    /** Blocked requests that this hold guards, by order. */
    public Long2ObjectRBTreeMap<Wait> waits() {
        return waits;
    }

    /** Requests of the thread that is in this monitor and waits for another one without end, by order. */
    public Long2ObjectRBTreeMap<LockWait> blocked() {
        return blocked;
    }
}
