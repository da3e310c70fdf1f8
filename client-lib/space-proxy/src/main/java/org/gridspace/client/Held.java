package org.gridspace.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.gridspace.client.argument.BatchArguments;
import org.gridspace.client.argument.JiniDurations;
import org.gridspace.client.session.Session;
import org.gridspace.entry.PackedEntry;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.RenewTransactions;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/**
 * An entry that has been taken provisionally, under a lease. Unless {@link #commit} is called first, the entry returns
 * to its original position in the space when the lease expires or the client's session ends. Thread-safe.
 *
 * @param <E> the type of the entry
 */
@Internal
public final class Held<E extends Entry> {
    private final SpaceClient client;
    private final Session session;
    private final long transaction;
    private final long entryId;
    private final E entry;

    Held(SpaceClient client, Session session, long transaction, long entryId, E entry) {
        this.entryId = entryId;
        this.client = client;
        this.session = session;
        this.transaction = transaction;
        this.entry = entry;
    }

    /**
     * Runs an action and sends all asynchronous requests that it makes through this entry's client in a single network
     * write at the end, for example a commit and the next take.
     *
     * @param asking the action; it must not wait for the result of any request that it makes
     */
    public void together(Runnable asking) {
        session.batch(asking);
    }

    /** Returns the entry that was taken. */
    public E entry() {
        return entry;
    }

    /**
     * Renews the lease on the entry. The future fails with {@link HoldLost} if the entry is no longer held.
     *
     * @param leaseMillis the new lease duration from now, in milliseconds; at least 1
     * @throws IllegalArgumentException if {@code leaseMillis} is not positive
     */
    public CompletableFuture<Void> renew(long leaseMillis) {
        if (leaseMillis <= 0) {
            throw new IllegalArgumentException("the lease of a held entry must be positive: " + leaseMillis + " ms");
        }
        if (session.isClosed()) {
            return lost();
        }
        return SimpleCall.withoutResult(Reply.Granted.class)
                .send(
                        session,
                        0,
                        sequence -> new Request.RenewLease(sequence, LeaseKind.TRANSACTION, transaction, leaseMillis));
    }

    /** Returns a key that is equal for entries that {@link #renewAll} can renew together: those of one session. */
    public Object renewalGroup() {
        return session;
    }

    /**
     * Renews the leases on several entries in one request. If the future fails, any of the leases may have been renewed,
     * and {@link #renew} tells which entries are still held.
     *
     * @param leaseMillis the new lease durations in milliseconds, for two or more entries of one {@link #renewalGroup}
     */
    public static CompletableFuture<Void> renewAll(Map<Held<?>, Long> leaseMillis) {
        Session session = leaseMillis.keySet().iterator().next().session;
        if (session.isClosed()) {
            return lost();
        } else if (leaseMillis.size() > RenewTransactions.MAX_RENEWALS) {
            return CompletableFuture.failedFuture(new RequestRefused(
                    "too many leases for one request; the maximum is " + RenewTransactions.MAX_RENEWALS));
        }
        var renewals = new ArrayList<RenewTransactions.Renewal>(leaseMillis.size());
        leaseMillis.forEach((held, millis) -> renewals.add(new RenewTransactions.Renewal(held.transaction, millis)));
        return SimpleCall.withoutResult(Reply.Done.class)
                .send(session, 0, sequence -> new RenewTransactions(sequence, renewals));
    }

    /**
     * Renews the lease with which the entry was written. That lease keeps running while the entry is held.
     *
     * @param leaseMillis the new lease duration from now, in milliseconds; at least 1
     */
    public CompletableFuture<Void> renewEntry(long leaseMillis) {
        if (session.isClosed()) {
            return lost();
        }
        return SimpleCall.withoutResult(Reply.Granted.class)
                .send(session, 0, sequence -> new Request.RenewLease(sequence, LeaseKind.ENTRY, entryId, leaseMillis));
    }

    /**
     * Atomically writes the given entries and makes the take permanent. If the entry is no longer held, the future
     * fails with {@link HoldLost} and nothing is written.
     *
     * @param writes the entries to write; may be empty
     * @param leaseMillis their lease duration, as for {@link SpaceClient#write}, but not 0
     * @throws IllegalArgumentException if an element is not a valid entry, the entries total more than 15 MiB, or the
     *     lease duration is 0, or negative and not {@code Lease.ANY}
     */
    public CompletableFuture<Void> commit(List<? extends Entry> writes, long leaseMillis) {
        long lease = JiniDurations.lease(leaseMillis);
        if (leaseMillis == 0) {
            throw new IllegalArgumentException("the lease duration must not be 0 ms");
        }
        var packed = new ArrayList<PackedEntry>(writes.size());
        for (Entry write : writes) {
            packed.add(client.pack(BatchArguments.requireEntry(write)));
        }
        return new CommitCall(packed, lease).send(session, transaction, null, false);
    }

    /** Returns the entry to the space. Also succeeds if the entry is no longer held. */
    public CompletableFuture<Void> release() {
        if (session.isClosed()) {
            return CompletableFuture.completedFuture(null);
        }
        return SimpleCall.withoutResult(Reply.class)
                .send(session, 0, sequence -> new Request.Abort(sequence, transaction));
    }

    /**
     * Opens a scoped session for the code that processes this entry. The scoped session can access only entries that
     * have the same value in the given field as this entry. It ends when this entry is no longer held: the entries that
     * it has taken stay taken if this take is committed, and return to the space otherwise.
     *
     * <p>The future fails with {@link HoldLost} if this entry is no longer held. It fails with {@link RequestRefused}
     * if the entry has no such field, the field is null, or the client's session has too many scoped sessions.
     *
     * @param field the name of the field
     * @param longestLeaseMillis the maximum lease duration of entries written in the scoped session, in milliseconds;
     *     at least 1
     * @throws IllegalArgumentException if {@code longestLeaseMillis} is not positive
     */
    public CompletableFuture<ScopedSession> openScope(String field, long longestLeaseMillis) {
        if (longestLeaseMillis <= 0) {
            throw new IllegalArgumentException(
                    "the maximum lease duration must be positive: " + longestLeaseMillis + " ms");
        }
        if (session.isClosed()) {
            return lost();
        }
        Session.Name name = Session.Name.random(client.environment());
        long lease = client.sessionLeaseMillis();
        return SimpleCall.withoutResult(Reply.Done.class)
                .send(
                        session,
                        0,
                        sequence -> new Request.OpenScope(
                                sequence, name.high(), name.low(), lease, transaction, field, longestLeaseMillis))
                .thenApply(opened -> client.attach(name));
    }

    static <T> CompletableFuture<T> lost() {
        return CompletableFuture.failedFuture(new HoldLost("the session that held the entry has ended"));
    }
}
