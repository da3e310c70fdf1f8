package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.Long2ObjectRBTreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One period of ownership of a lock, identified by its fencing token, together with the unfinished operations that the
 * token guards. When the ownership ends, a guarded transaction may be too far into its commit to be aborted. The lock
 * then stays unavailable until that transaction has committed or aborted. Confined to the engine thread.
 */
public final class LockOwnership {
    private final NamedLock lock;
    private final long token;
    private final @Nullable SessionState session;
    private final long entryId;
    private final Long2ObjectRBTreeMap<Transaction> transactions = new Long2ObjectRBTreeMap<>();
    private final Long2ObjectRBTreeMap<BlockedRequest> waits = new Long2ObjectRBTreeMap<>();

    private final Long2ObjectRBTreeMap<BlockedLockRequest> blocked = new Long2ObjectRBTreeMap<>();

    /**
     * Creates an ownership.
     *
     * @param session the owner, or null if a lingering ownership is restored from a snapshot
     * @param entryId the ID of the token entry that makes the ownership visible to clients, or 0 if there is none
     */
    public LockOwnership(NamedLock lock, long token, @Nullable SessionState session, long entryId) {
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

    /** Returns the current or former owner, or null for a lingering ownership that was restored from a snapshot. */
    public @Nullable SessionState session() {
        return session;
    }

    /** Returns the ID of the token entry, or 0 if there is none. */
    public long entryId() {
        return entryId;
    }

    /** Returns the transactions that contain an operation guarded by this ownership, by transaction ID. */
    public Long2ObjectRBTreeMap<Transaction> transactions() {
        return transactions;
    }

    /** Returns the blocked requests that this ownership guards, by queue position. */
    public Long2ObjectRBTreeMap<BlockedRequest> waits() {
        return waits;
    }

    /**
     * Returns the requests with which the thread that owns this monitor waits indefinitely for another monitor, by
     * queue position. Used to detect deadlocks.
     */
    public Long2ObjectRBTreeMap<BlockedLockRequest> blocked() {
        return blocked;
    }
}
