package org.gridspace.server.engine.session;

import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.SpaceTime;
import org.jspecify.annotations.Nullable;

/**
 * A request that waits to acquire a lock. The request may first wait for a signal on one of the lock's conditions.
 * Confined to the engine thread.
 */
public final class BlockedLockRequest {
    private final NamedLock lock;
    private final Command.Origin origin;
    private final SessionState session;
    private final @Nullable String condition;
    private final @Nullable HeapWaitParameters demand;
    private long attachment;
    private long order;
    private long deadlineMillis;
    private boolean awaitingSignal;
    private boolean signalled;

    /**
     * Creates a request that is not in any queue yet.
     *
     * @param condition the condition that the request waits for first, or null if it only waits for the lock
     * @param attachment the attachment of the session for which the request was sent
     * @param order the queue position
     * @param deadlineMillis the time at which the request stops waiting in its first queue
     */
    public BlockedLockRequest(
            NamedLock lock,
            Command.Origin origin,
            SessionState session,
            @Nullable String condition,
            long attachment,
            long order,
            long deadlineMillis) {
        this(lock, origin, session, condition, null, attachment, order, deadlineMillis);
    }

    /**
     * Creates a request that may be a heap step. {@code demand} holds the parameters of the step, and is null for an
     * ordinary lock.
     */
    public BlockedLockRequest(
            NamedLock lock,
            Command.Origin origin,
            SessionState session,
            @Nullable String condition,
            @Nullable HeapWaitParameters demand,
            long attachment,
            long order,
            long deadlineMillis) {
        this.lock = lock;
        this.origin = origin;
        this.session = session;
        this.condition = condition;
        this.demand = demand;
        this.attachment = attachment;
        this.order = order;
        this.deadlineMillis = deadlineMillis;
        this.awaitingSignal = condition != null;
    }

    public NamedLock lock() {
        return lock;
    }

    public Command.Origin origin() {
        return origin;
    }

    public SessionState session() {
        return session;
    }

    /** Returns the attachment of the session for which the request was last sent. */
    public long attachment() {
        return attachment;
    }

    /** Records that the request was sent again for the given attachment. */
    public void setAttachment(long which) {
        attachment = which;
    }

    /** Returns whether a connected client currently waits for the reply; see {@link BlockedRequest#isActive}. */
    public boolean isActive() {
        return session.isAttachedAs(attachment);
    }

    /** Returns the condition that the request waits or has waited for, or null if it only waits for the lock. */
    public @Nullable String condition() {
        return condition;
    }

    /** Returns the parameters of the heap step, or null if this request is for an ordinary lock. */
    public @Nullable HeapWaitParameters demand() {
        return demand;
    }

    /** Returns the queue position. It changes when the request moves from a condition queue to the lock queue. */
    public long order() {
        return order;
    }

    /**
     * Returns the time at which the request times out. A request that has moved from a condition queue to the lock
     * queue never times out.
     */
    public long deadlineMillis() {
        return deadlineMillis;
    }

    /** Returns whether the request is still in a condition queue rather than in the lock queue. */
    public boolean isAwaitingSignal() {
        return awaitingSignal;
    }

    /** Returns whether a signal moved the request to the lock queue. */
    public boolean isSignalled() {
        return signalled;
    }

    /** Records that the request is now in the lock queue, at the given position. */
    public void moveToLockQueue(long place, boolean bySignal) {
        order = place;
        deadlineMillis = SpaceTime.NEVER;
        awaitingSignal = false;
        signalled = bySignal;
    }

    /** Restores the signal state from a snapshot. */
    public void restore(boolean waitsForSignal, boolean hadSignal) {
        awaitingSignal = waitsForSignal;
        signalled = hadSignal;
    }
}
