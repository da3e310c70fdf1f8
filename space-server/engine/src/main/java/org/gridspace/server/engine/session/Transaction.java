package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.Long2ObjectRBTreeMap;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.TreeMap;
import org.gridspace.server.engine.entries.AttemptTable;
import org.gridspace.server.engine.entries.EntryLockOwner;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.jspecify.annotations.Nullable;

/**
 * The state of an unfinished transaction: its owner, its lease and the entries that it has locked.
 *
 * <p>There are three kinds. A session's own transaction ends with the session. A shared transaction can be used by any
 * session that knows its ID. An external transaction is coordinated by another transaction manager, with the space as a
 * participant.
 */
public final class Transaction extends EntryLockOwner {
    /** The phase of a transaction. */
    public enum State {
        /** The space has not joined the external transaction yet. */
        JOINING,
        /** The transaction accepts requests. */
        ACTIVE,
        /** The participants are being asked whether they can commit. */
        VOTING,
        /** The space has promised the external manager that it can commit. */
        PREPARED,
        /** The transaction is committed, but some participants have not been notified yet. */
        COMMITTED,
        /** The transaction is aborted, but some participants have not been notified yet. */
        ABORTED
    }

    /**
     * Drives a transaction that involves remote parties and therefore is not simply aborted when its deadline passes.
     */
    public interface CommitProtocol {
        /** Called when the transaction's deadline has passed. Either sets a new deadline or ends the transaction. */
        void onDeadline(Transaction transaction);

        /** Emits the transaction's pending side effects (calls to remote managers or participants) again. */
        void resendEffects(Transaction transaction);
    }

    /**
     * The entry that a transaction was started to claim, and the policy for a failed attempt.
     *
     * @param aheadSinceMillis the time at which the entry was claimed ahead, or {@link #NOT_AHEAD}
     */
    public record Claim(long entryId, RetryPolicy retry, long aheadSinceMillis) {
        /** Marks a claim whose handler is taken to have started. */
        public static final long NOT_AHEAD = -1;

        public boolean isAhead() {
            return aheadSinceMillis != NOT_AHEAD;
        }

        /** Returns the state of the entry after this claim has been released. */
        public AttemptTable.Row after(
                AttemptTable.Row before,
                ClaimRequest.Release.Kind kind,
                long delayMillis,
                String reason,
                long nowMillis) {
            boolean counts = kind.usesAttempt();
            int failed = (int) Math.min(Integer.MAX_VALUE - 1L, before.failedAttempts() + (counts ? 1L : 0));
            if (kind == ClaimRequest.Release.Kind.REJECTED || counts && failed >= retry.attempts()) {
                return new AttemptTable.Row(failed, reason, AttemptTable.Row.DEAD);
            }
            long delay = kind == ClaimRequest.Release.Kind.FAILED ? retry.delayMillis(failed, entryId) : delayMillis;
            return new AttemptTable.Row(
                    failed, counts ? reason : before.postponedFor(reason), AttemptTable.Row.dueAfter(nowMillis, delay));
        }
    }

    private final @Nullable SessionState session;
    private @Nullable Claim claim;
    private long leaseMillis;
    private long expiresAtMillis;
    private State state = State.ACTIVE;
    private @Nullable CommitProtocol commitProtocol;
    private @Nullable ExternalTransaction external;
    private @Nullable TwoPhaseCommitState commitState;
    private final Set<SessionState> scopes = new LinkedHashSet<>(0);
    private final Long2ObjectRBTreeMap<BlockedRequest> waits = new Long2ObjectRBTreeMap<>();
    private final TreeMap<Long, LockOwnership> guards = new TreeMap<>();

    public Transaction(long id, @Nullable SessionState session, long expiresAtMillis) {
        super(id);
        this.session = session;
        this.expiresAtMillis = expiresAtMillis;
    }

    /** Returns the session whose end also ends this transaction, or null if there is none. */
    public @Nullable SessionState session() {
        return session;
    }

    /**
     * Returns the time at which the transaction expires or, if it has a {@link CommitProtocol}, the time of the next protocol
     * step.
     */
    public long expiresAtMillis() {
        return expiresAtMillis;
    }

    void expireAt(long millis) {
        expiresAtMillis = millis;
    }

    /**
     * Returns the duration of the last lease granted, or 0 for an external transaction, which has no lease in this
     * space.
     */
    public long leaseMillis() {
        return leaseMillis;
    }

    public void lease(long millis) {
        leaseMillis = millis;
    }

    /** Returns what this transaction claims, or null if it is an ordinary transaction. */
    public @Nullable Claim claim() {
        return claim;
    }

    /** Returns whether this transaction has claimed the given entry ahead. */
    public boolean hasClaimedAhead(long id) {
        return claim != null && claim.isAhead() && claim.entryId() == id;
    }

    public void claim(Claim claimed) {
        claim = claimed;
    }

    public State state() {
        return state;
    }

    public void enter(State next) {
        state = next;
    }

    /** Returns whether requests may use this transaction. */
    public boolean isActive() {
        return state == State.ACTIVE;
    }

    /**
     * Returns whether the transaction is committed or aborted and is kept only until its participants have been
     * notified.
     */
    public boolean isDecided() {
        return state == State.COMMITTED || state == State.ABORTED;
    }

    public @Nullable CommitProtocol commitProtocol() {
        return commitProtocol;
    }

    /** Makes the space a participant in this transaction, which an external manager coordinates. */
    public void participate(ExternalTransaction part, CommitProtocol decides) {
        external = part;
        commitProtocol = decides;
    }

    /** Makes the space the coordinator of remote participants in this transaction. */
    public void coordinate(TwoPhaseCommitState votes, CommitProtocol decides) {
        commitState = votes;
        commitProtocol = decides;
    }

    /** Returns the space's state as a participant if this is an external transaction, and null otherwise. */
    public @Nullable ExternalTransaction external() {
        return external;
    }

    /** Returns the two-phase commit state, or null if no remote participant has ever asked to join. */
    public @Nullable TwoPhaseCommitState commitState() {
        return commitState;
    }

    /** Returns the blocked requests that use this transaction, by queue position. */
    public Long2ObjectRBTreeMap<BlockedRequest> waits() {
        return waits;
    }

    /** Returns the scoped sessions that end with this transaction, in the order in which they were opened. */
    public Set<SessionState> scopes() {
        return scopes;
    }

    /**
     * Makes this transaction depend on a lock ownership. If the ownership ends first, the transaction is aborted where
     * that is still possible.
     */
    public void guardBy(LockOwnership hold) {
        guards.put(hold.token(), hold);
        hold.transactions().put(id(), this);
    }

    /** Returns the lock ownerships that must last until this transaction is decided, by fencing token. */
    public TreeMap<Long, LockOwnership> guards() {
        return guards;
    }
}
