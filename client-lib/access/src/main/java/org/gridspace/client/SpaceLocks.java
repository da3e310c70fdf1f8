package org.gridspace.client;

import java.rmi.RemoteException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.client.session.Session;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * The locks of one space as this process sees them: asks for them, and knows which thread has which, through whatever object it has locked it.
 * Thread-safe.
 */
public final class SpaceLocks {
    private final Source source;
    private final Map<Key, HeldLock> held = new ConcurrentHashMap<>();

    private record Key(String lock, Thread thread) {}

    /** Where the client is whose session holds the locks. */
    @FunctionalInterface
    interface Source {
        SpaceClient client() throws RemoteException;
    }

    SpaceLocks(Source source) {
        this.source = source;
    }

    /** Those of a space; the same for everybody in this process. */
    public static SpaceLocks of(RemoteSpace space) {
        return SpaceClients.locks(space.address());
    }

    /**
     * Asks for a lock, in the name of this process's session.
     *
     * @param lock its name, 1 to 256 characters
     * @param timeoutMillis how long the space lets the request wait
     * @throws org.gridspace.failure.GridUnavailable if the space can't be reached
     */
    public PendingLock acquire(String lock, long timeoutMillis) {
        Session session;
        try {
            session = source.client().session();
        } catch (RemoteException e) {
            throw TypedFailures.of(e);
        }
        return LockCall.ask(
                session, lock, number -> new Request.AcquireLock(number, lock, Durations.timeout(timeoutMillis)));
    }

    /** What the calling thread holds, or has held and not yet unlocked since it was lost; null if neither. */
    public @Nullable HeldLock mine(String lock) {
        return held.get(new Key(lock, Thread.currentThread()));
    }

    /** The calling thread holds it. */
    public void hold(HeldLock lock) {
        held.put(new Key(lock.name(), Thread.currentThread()), lock);
    }

    /** The calling thread no longer holds it. */
    public void letGo(String lock) {
        held.remove(new Key(lock, Thread.currentThread()));
    }
}
