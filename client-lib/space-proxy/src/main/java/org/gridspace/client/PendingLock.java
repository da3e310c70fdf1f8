package org.gridspace.client;

import java.rmi.RemoteException;
import java.util.Optional;
import org.gridspace.annotation.Internal;

/**
 * A lock request that has just been sent. The requesting thread must immediately wait for it by calling one of the
 * methods of this class. Confined to one thread.
 */
@Internal
public final class PendingLock {
    private final LockCall call;

    PendingLock(LockCall call) {
        this.call = call;
    }

    /**
     * Waits for the lock for at most the given time. On a timeout or interrupt, the request is abandoned without
     * waiting for the space to confirm; a lock that is granted later is released automatically.
     *
     * @param nanos the timeout in nanoseconds, or {@link Long#MAX_VALUE} to wait indefinitely
     * @return the lock, or empty on a timeout; if the lock and an interrupt arrive together, the lock is returned with
     *     the interrupt status set
     * @throws InterruptedException if the thread was interrupted and did not acquire the lock
     * @throws RuntimeException for the failures described in {@link TypedSpace}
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

    /**
     * Waits for the lock, ignoring interrupts. The interrupt status is restored afterwards. Other failures are the same
     * as for {@link #await}.
     */
    public Optional<HeldLock> awaitUninterruptibly() {
        return outcome();
    }

    /**
     * Waits for at most the given time like {@link #await}, but ignores interrupts. The interrupt status is restored
     * afterwards.
     */
    public Optional<HeldLock> awaitUninterruptibly(long nanos) {
        call.future.awaitUninterruptibly(nanos);
        call.giveUp();
        return outcome();
    }

    /**
     * Waits to reacquire a lock that was released to wait for a signal. An interrupt ends the wait for the signal but
     * not the wait for the lock, and the interrupt status is restored afterwards. Other failures are the same as for
     * {@link #await}.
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
            return BlockingCalls.await(call.future);
        } catch (RemoteException e) {
            throw TypedExceptionTranslator.translate(e.getCause() == null ? e : e.getCause());
        }
    }
}
