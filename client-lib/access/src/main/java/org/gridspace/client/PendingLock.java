package org.gridspace.client;

import java.rmi.RemoteException;
import java.util.Optional;

/** A request for a lock that has just been made; whoever made it waits for it at once, in one of these ways. Confined to one thread. */
public final class PendingLock {
    private final LockCall call;

    PendingLock(LockCall call) {
        this.call = call;
    }

    /**
     * Waits for at most this long. When the time is up or the thread is interrupted the request is given up without asking the space: a lock that comes
     * later goes back by itself.
     *
     * @param nanos {@link Long#MAX_VALUE} for ever
     * @return the lock, with the interrupt flag set if it came together with an interrupt; empty if it didn't come in time
     * @throws InterruptedException if the thread was interrupted and doesn't have the lock
     * @throws RuntimeException as {@link TypedSpace} throws them
     */
    public Optional<HeldLock> await(long nanos) throws InterruptedException {
        try {
            call.future.await(nanos);
        } catch (InterruptedException e) {
            if (call.giveUp()) {
                throw e;
            }
            Thread.currentThread().interrupt();
        }
        call.giveUp();
        return outcome();
    }

    /** Waits however often the thread is interrupted; the flag is set again afterwards. Throws as {@link #await}. */
    public Optional<HeldLock> awaitUninterruptibly() {
        return outcome();
    }

    /** Waits for at most this long, as {@link #await}, however often the thread is interrupted; the flag is set again afterwards. */
    public Optional<HeldLock> awaitUninterruptibly(long nanos) {
        call.future.awaitUninterruptibly(nanos);
        call.giveUp();
        return outcome();
    }

    /**
     * Waits for a lock that was given back to wait for a signal. An interrupt ends the wait for the signal, not that for the lock; the flag is set
     * again afterwards. Throws as {@link #await}.
     */
    public Optional<HeldLock> awaitBack() {
        try {
            call.future.await(Long.MAX_VALUE);
        } catch (InterruptedException e) {
            call.withdraw();
            try {
                return outcome();
            } finally {
                Thread.currentThread().interrupt();
            }
        }
        return outcome();
    }

    private Optional<HeldLock> outcome() {
        try {
            return Outcomes.await(call.future);
        } catch (RemoteException e) {
            throw TypedFailures.of(e.getCause() == null ? e : e.getCause());
        }
    }
}
