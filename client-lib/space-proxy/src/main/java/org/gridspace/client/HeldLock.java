package org.gridspace.client;

import java.rmi.RemoteException;
import java.util.function.LongFunction;
import org.gridspace.annotation.Internal;
import org.gridspace.client.session.Session;
import org.gridspace.failure.LeaseExpired;
import org.gridspace.failure.SessionLost;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/**
 * One acquisition of a distributed lock by this process, identified by its fencing token. The lock is lost when the
 * session in which it was acquired ends. This object also stores the owning thread's reentrant hold count, which is
 * confined to that thread; requests to the space may be made from any thread.
 */
@Internal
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

    /** Returns the name of the lock. */
    public String name() {
        return name;
    }

    /** Returns the fencing token of this acquisition. */
    public long token() {
        return token;
    }

    /** Returns whether the lock was reacquired after a condition wait that was ended by a signal. */
    public boolean isSignalled() {
        return signalled;
    }

    /** Returns the reentrant hold count. */
    public int count() {
        return count;
    }

    /** Sets the reentrant hold count. */
    public void count(int times) {
        count = times;
    }

    /**
     * Returns whether the lock is still held, as far as this process knows: the session is open, and less than one
     * session lease has passed since the last message from the space. The result can change from false back to true if
     * the space becomes reachable again in time.
     */
    public boolean isAlive() {
        return session.isWithinLease();
    }

    /** Returns whether the lock is known to be permanently lost. */
    public boolean isLost() {
        return session.isClosed();
    }

    /** Creates the exception that reports the loss of this lock. */
    public LeaseExpired lost() {
        return new LeaseExpired(
                "the lock " + name + " was lost: the session that held it has ended; acquire it again",
                session.endReason());
    }

    /**
     * Releases the lock and waits for the space to confirm.
     *
     * @throws LeaseExpired if the lock had already been lost
     */
    public void release() {
        sendAndAwait(Reply.Done.class, number -> new Request.ReleaseLock(number, name, token));
    }

    /**
     * Wakes one or all threads that are waiting on a condition. Each continues once it has reacquired the lock.
     *
     * @throws LeaseExpired if the lock had already been lost
     */
    public void signal(String condition, boolean all) {
        sendAndAwait(Reply.Done.class, number -> new Request.Signal(number, name, token, condition, all));
    }

    /**
     * Releases the lock, waits for a signal, and then requests the lock again. Once the release succeeds, this
     * acquisition has ended. Call {@link PendingLock#awaitBack} on the result to wait for the new one.
     *
     * @param condition the name of the condition
     * @param timeoutMillis the maximum time to wait for the signal, in milliseconds; at least 1
     */
    public PendingLock await(String condition, long timeoutMillis) {
        return LockCall.submit(
                session, name, number -> new Request.AwaitSignal(number, name, token, condition, timeoutMillis));
    }

    /**
     * Returns a proxy of the space that makes changes only while this lock is held with this fencing token.
     *
     * @throws IllegalArgumentException if the lock belongs to a different space
     */
    public RemoteSpace guard(RemoteSpace space) {
        if (!space.address().spaceId().equals(session.space().spaceId())) {
            throw new IllegalArgumentException("a lock of " + session.space() + " cannot guard " + space
                    + "; a lock can guard only the space that it belongs to");
        }
        return space.guarded(name, token);
    }

    private <R extends Reply> void sendAndAwait(Class<R> expectedReply, LongFunction<Request> request) {
        try {
            BlockingCalls.await(
                    SimpleCall.withoutResult(expectedReply).awaitedIn(session).send(session, 0, request));
        } catch (RemoteException e) {
            RuntimeException problem = TypedExceptionTranslator.translate(e.getCause() == null ? e : e.getCause());
            if (problem instanceof SessionLost || session.isClosed()) {
                throw new LeaseExpired(
                        "the lock " + name + " was lost: the session that held it has ended; acquire it again",
                        problem);
            }
            throw problem;
        }
    }

    @Override
    public String toString() {
        return "lock " + name + " with fencing token " + token;
    }
}
