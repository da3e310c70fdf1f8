package org.gridspace.server.engine.session;

import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.SpaceTime;
import org.jspecify.annotations.Nullable;

/** A request that stands in line for a lock, or first for one of its conditions. Confined to the engine's thread. */
public final class LockWait {
    private final NamedLock lock;
    private final Command.Origin origin;
    private final Session session;
    private final @Nullable String condition;
    private final @Nullable HeapDemand demand;
    private long attachment;
    private long order;
    private long deadlineMillis;
    private boolean awaitingSignal;
    private boolean signalled;

    /**
     * A wait in no line yet.
     *
     * @param condition the condition that it waits for first, null if it wants the lock at once
     * @param attachment for which attachment of its session the request was made
     * @param order its place
     * @param deadlineMillis until when it waits in its first line
     */
    public LockWait(
            NamedLock lock,
            Command.Origin origin,
            Session session,
            @Nullable String condition,
            long attachment,
            long order,
            long deadlineMillis) {
        this(lock, origin, session, condition, null, attachment, order, deadlineMillis);
    }

    /** As the other one, but of a step in a heap, with what it brings along. */
    public LockWait(
            NamedLock lock,
            Command.Origin origin,
            Session session,
            @Nullable String condition,
            @Nullable HeapDemand demand,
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

    public Session session() {
        return session;
    }

    /** For which attachment of its session the request was last made. */
    public long attachment() {
        return attachment;
    }

    /** The request was made for that attachment. */
    public void madeFor(long which) {
        attachment = which;
    }

    /** Whether a client waits for it at present, as {@link Wait#isWanted}. */
    public boolean isWanted() {
        return session.isAttachedAs(attachment);
    }

    /** The condition that it waits or has waited for, null if it only wants the lock. */
    public @Nullable String condition() {
        return condition;
    }

    /** What it brings along if it is a step in a heap; null if it is about a lock. */
    public @Nullable HeapDemand demand() {
        return demand;
    }

    /** Its place in its line; another one once it has come from a condition's line to that of the lock. */
    public long order() {
        return order;
    }

    /** Until when it waits; without end in the line of the lock if it came from a condition's. */
    public long deadlineMillis() {
        return deadlineMillis;
    }

    /** Whether it stands in its condition's line, not yet in that of the lock. */
    public boolean isAwaitingSignal() {
        return awaitingSignal;
    }

    /** Whether a signal has moved it to the lock's line. */
    public boolean isSignalled() {
        return signalled;
    }

    /** From now on it stands in the lock's line, at that place. */
    public void wantLock(long place, boolean bySignal) {
        order = place;
        deadlineMillis = SpaceTime.NEVER;
        awaitingSignal = false;
        signalled = bySignal;
    }

    /** As it was when a picture of the space was taken. */
    public void restore(boolean waitsForSignal, boolean hadSignal) {
        awaitingSignal = waitsForSignal;
        signalled = hadSignal;
    }
}
