package org.gridspace.client;

import java.rmi.RemoteException;
import java.util.function.LongFunction;
import org.gridspace.client.session.Session;
import org.gridspace.failure.LeaseExpired;
import org.gridspace.failure.SessionLost;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/**
 * A lock of a space that this process holds, or has held, under one token. It is lost with the session that it was acquired in. How often the thread
 * that holds it has locked it is kept here. Confined to that thread, but for what the space is asked.
 */
public final class HeldLock {
    private final Session session;
    private final String name;
    private final long token;
    private final boolean signalled;
    private int count = 1;

    HeldLock(Session session, String name, long token, boolean signalled) {
        this.session = session;
        this.name = name;
        this.token = token;
        this.signalled = signalled;
    }

    /** The lock's name. */
    public String name() {
        return name;
    }

    /** The fencing token. */
    public long token() {
        return token;
    }

    /** Whether a signal ended the wait for a condition that came before. */
    public boolean isSignalled() {
        return signalled;
    }

    /** How often it is locked. */
    public int count() {
        return count;
    }

    /** Counts this many. */
    public void count(int times) {
        count = times;
    }

    /**
     * Whether it is still held, as far as this process knows: its session is open, and the lease of that hasn't passed since the space was last heard
     * of. It may be false for a while and true again when the space comes back into reach in time.
     */
    public boolean isAlive() {
        return session.isWithinLease();
    }

    /** Whether it is known to be lost for good. */
    public boolean isLost() {
        return session.isClosed();
    }

    /** What says that it is lost. */
    public LeaseExpired lost() {
        return new LeaseExpired("the lock " + name + " was lost: the session that held it has ended", session.over());
    }

    /**
     * Gives it back, and waits until the space knows.
     *
     * @throws LeaseExpired if it was lost before
     */
    public void release() {
        ask(Reply.Done.class, number -> new Request.ReleaseLock(number, name, token));
    }

    /**
     * Lets one or all who wait for a condition go on once they can have the lock.
     *
     * @throws LeaseExpired if it was lost before
     */
    public void signal(String condition, boolean all) {
        ask(Reply.Done.class, number -> new Request.Signal(number, name, token, condition, all));
    }

    /**
     * Gives it back to wait for a signal, and wants it again afterwards; this hold is over when that has worked. To be waited for with {@link
     * PendingLock#awaitBack}.
     *
     * @param condition the condition's name
     * @param timeoutMillis how long to wait for the signal at most, 1 or more
     */
    public PendingLock await(String condition, long timeoutMillis) {
        return LockCall.ask(
                session, name, number -> new Request.AwaitSignal(number, name, token, condition, timeoutMillis));
    }

    /**
     * The same space for changes that are only to be done while this lock is held under this token.
     *
     * @throws IllegalArgumentException if it is another space than the lock's
     */
    public RemoteSpace guard(RemoteSpace space) {
        if (!space.address().spaceId().equals(session.space().spaceId())) {
            throw new IllegalArgumentException("a lock of " + session.space() + " can't guard " + space);
        }
        return space.guarded(name, token);
    }

    private <R extends Reply> void ask(Class<R> hopedFor, LongFunction<Request> request) {
        try {
            Outcomes.await(Call.withoutResult(hopedFor).awaitedIn(session).in(session, 0, request));
        } catch (RemoteException e) {
            RuntimeException problem = TypedFailures.of(e.getCause() == null ? e : e.getCause());
            if (problem instanceof SessionLost || session.isClosed()) {
                throw new LeaseExpired("the lock " + name + " was lost: the session that held it has ended", problem);
            }
            throw problem;
        }
    }

    @Override
    public String toString() {
        return "lock " + name + " under token " + token;
    }
}
