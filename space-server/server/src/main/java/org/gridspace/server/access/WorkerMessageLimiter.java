package org.gridspace.server.access;

import java.util.UUID;
import java.util.function.LongSupplier;
import org.gridspace.access.ResourceLimit;
import org.gridspace.vocabulary.Refusal;

/**
 * Limits the number of messages that workers write for other owners' jobs: offers to run a job, and requests for a
 * job's key or values. Confined to the space's thread.
 */
final class WorkerMessageLimiter {
    static final int MAX_BYTES = 8 << 10;
    static final long MAX_LEASE_MILLIS = 30_000;

    static final int MAX_PER_JOB = 2_000;

    static final int MAX_PER_MEMBER = 8_000;

    /** Raises both limits for a thousand workers, each of which may write an offer per job every second. */
    private static final int FLEET_FACTOR = 8;

    private final LeasedWriteCounter messages;

    /** @param clock supplies space time in milliseconds */
    WorkerMessageLimiter(LongSupplier clock) {
        this.messages = new LeasedWriteCounter(clock);
    }

    /** Counts a message, or refuses it if it exceeds a limit. */
    void admit(Caller caller, EntryFields message, long leaseMillis) throws AccessRefusedException {
        UUID job = message.job();
        if (job == null
                || message.packed().length > MAX_BYTES
                || leaseMillis <= 0
                || leaseMillis > MAX_LEASE_MILLIS
                || !message.isDecodable()) {
            throw caller.denied(
                    "write this " + message.className(),
                    "it must name a job, contain valid values of at most " + MAX_BYTES
                            + " bytes, and have a lease of at most " + MAX_LEASE_MILLIS + " ms");
        }
        int factor = ResourceLimit.mayBeFleet(caller.member()) ? FLEET_FACTOR : 1;
        if (!messages.tryAdd(caller.member(), job, leaseMillis, factor * MAX_PER_JOB, factor * MAX_PER_MEMBER)) {
            throw new AccessRefusedException(
                    Refusal.LIMIT,
                    caller.member()
                            + " has written too many offers to run tasks and requests to masters; the limits are "
                            + factor * MAX_PER_JOB + " per job and " + factor * MAX_PER_MEMBER
                            + " in total. Try again when their leases have expired");
        }
    }
}
