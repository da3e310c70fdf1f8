package org.gridspace.server.access;

import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.gridspace.access.Right;
import org.gridspace.job.TimingEntry;
import org.gridspace.server.engine.SessionView.DefinedType;
import org.gridspace.vocabulary.Refusal;

/**
 * Decides whether a worker may write a {@link TimingEntry}. Masters remove the oldest timings when there are too many,
 * so a member without {@link Right#WRITE} gets only a part of the room; otherwise it could displace those of all other
 * workers. Confined to the space's thread.
 */
final class TimingLimiter {
    /** The number of entries of a member without {@link Right#WRITE}. */
    static final int MAX_PER_MEMBER = 512;

    /** The number of entries at which the space refuses more, because no master has removed any. */
    static final int MAX_PER_SPACE = 2 * TimingEntry.MAX_PER_SPACE;

    private static final int OTHER_FIELD_BYTES = 128;

    private static final long RECOUNT_PAUSE_MILLIS = 1_000;

    private final LongSupplier clock;
    private final Map<String, Account> accounts = new HashMap<>();

    private static final class Account {
        /** The entries that were in the space at the last count, and those admitted since. */
        int entries = MAX_PER_MEMBER;

        long recountAtMillis;
    }

    /** @param clock supplies space time in milliseconds */
    TimingLimiter(LongSupplier clock) {
        this.clock = clock;
    }

    /** Counts an entry of the given type, or refuses it. */
    void admit(Caller caller, DefinedType type, EntryFields entry, long leaseMillis) throws AccessRefusedException {
        if (entry.packed().length > TimingEntry.MAX_BYTES + OTHER_FIELD_BYTES
                || leaseMillis <= 0
                || leaseMillis > TimingEntry.LEASE_MILLIS
                || !entry.isDecodable()
                || !caller.isWorkerOf(entry)) {
            throw caller.denied(
                    "write these task timings",
                    "they must name one of the member's own workers, contain valid values of at most "
                            + TimingEntry.MAX_BYTES + " bytes, and have a lease of at most " + TimingEntry.LEASE_MILLIS
                            + " ms");
        }
        if (!caller.hasLeasedFromJobOf(entry)) {
            // Not logged as a denial, because a new leader does not know an honest worker's earlier leases.
            throw new AccessRefusedException(
                    Refusal.DENIED,
                    caller.member() + " may write task timings only for a job from which it has leased a task");
        }
        if (caller.view().count(type) >= MAX_PER_SPACE || !caller.has(Right.WRITE) && !charge(caller, type)) {
            throw new AccessRefusedException(
                    Refusal.LIMIT,
                    "the space has no room for more task timings of " + caller.member() + "; the limits are "
                            + MAX_PER_MEMBER + " entries per lender and " + MAX_PER_SPACE + " in total");
        }
    }

    private boolean charge(Caller caller, DefinedType type) {
        Account account = accounts.computeIfAbsent(caller.member().name(), name -> new Account());
        long now = clock.getAsLong();
        if (account.entries >= MAX_PER_MEMBER && now >= account.recountAtMillis) {
            account.entries = caller.view().countOwn(type);
            account.recountAtMillis = now + RECOUNT_PAUSE_MILLIS;
        }
        if (account.entries >= MAX_PER_MEMBER) {
            return false;
        }
        account.entries++;
        return true;
    }
}
