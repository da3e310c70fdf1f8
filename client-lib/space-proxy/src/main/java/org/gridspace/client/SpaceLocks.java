package org.gridspace.client;

import java.rmi.RemoteException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.annotation.Internal;
import org.gridspace.client.argument.JiniDurations;
import org.gridspace.client.session.Session;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Requests the distributed locks of one space and tracks which thread of this process holds each lock, regardless of
 * which lock object the thread used. Thread-safe.
 */
@Internal
public final class SpaceLocks {
    private final Source source;
    private final Map<Key, HeldLock> held = new ConcurrentHashMap<>();

    private record Key(String lock, Thread thread) {}

    /** Supplies the client whose session owns the locks. */
    @FunctionalInterface
    interface Source {
        SpaceClient client() throws RemoteException;
    }

    SpaceLocks(Source source) {
        this.source = source;
    }

    /** Returns the instance that this process uses for a space with the proxy's identity. */
    public static SpaceLocks of(RemoteSpace space) {
        return SpaceClients.locks(space.address(), space.identity());
    }

    /**
     * Requests a lock for this process's session.
     *
     * @param lock the name of the lock, 1 to 256 characters
     * @param timeoutMillis the maximum time that the request waits in the space, in milliseconds
     * @throws org.gridspace.failure.GridUnavailable if the space is unreachable
     */
    public PendingLock acquire(String lock, long timeoutMillis) {
        Session session;
        try {
            session = source.client().session();
        } catch (RemoteException e) {
            throw TypedExceptionTranslator.translate(e);
        }
        return LockCall.submit(
                session, lock, number -> new Request.AcquireLock(number, lock, JiniDurations.timeout(timeoutMillis)));
    }

    /**
     * Returns the calling thread's acquisition of a lock, or null if there is none. A lock that was lost is still
     * returned until the thread unlocks it.
     */
    public @Nullable HeldLock mine(String lock) {
        return held.get(new Key(lock, Thread.currentThread()));
    }

    /** Records that the calling thread holds the lock. */
    public void hold(HeldLock lock) {
        held.put(new Key(lock.name(), Thread.currentThread()), lock);
    }

    /** Records that the calling thread no longer holds the lock. */
    public void letGo(String lock) {
        held.remove(new Key(lock, Thread.currentThread()));
    }
}
