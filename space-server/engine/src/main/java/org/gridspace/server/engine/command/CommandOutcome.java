package org.gridspace.server.engine.command;

import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.EntryCounts;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.TransactionState;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapStretch;
import org.gridspace.wire.Operation;
import org.jspecify.annotations.Nullable;

/**
 * The result of a {@link Command}. Times are in milliseconds on the space's clock ({@link SpaceTime}). The arrays in an
 * outcome must not be modified.
 */
public sealed interface CommandOutcome permits CommandOutcome.Transient, CommandOutcome.Retained {
    /** Returns this outcome if it is a {@link StateChange}, or null otherwise. */
    default @Nullable Retained asStateChange() {
        return null;
    }

    /** An outcome that the session does not store, because the command changed nothing or is safe to repeat. */
    sealed interface Transient extends CommandOutcome {}

    /**
     * An outcome that the session may have to store as a receipt until the client acknowledges it. It therefore has an
     * encoding in snapshots.
     */
    sealed interface Retained extends CommandOutcome {
        /** Returns the size of the outcome's variable-length data, in bytes. */
        long bytes();

        /** Calls the visitor's method for this outcome. */
        <R> R accept(Visitor<R> visitor);
    }

    /** A retained outcome without variable-length data. */
    sealed interface FixedSize extends Retained {
        @Override
        default long bytes() {
            return 0;
        }
    }

    /** The outcome of a {@linkplain Operation.Deduplicated request that must be executed only once}. */
    sealed interface StateChange extends Retained {
        @Override
        default Retained asStateChange() {
            return this;
        }
    }

    /** A visitor for the {@linkplain Retained retained} outcomes. */
    interface Visitor<R> {
        /** See {@link Written}. */
        R written(Written outcome);

        /** See {@link WrittenBatch}. */
        R writtenBatch(WrittenBatch outcome);

        /** See {@link Found}. */
        R found(Found outcome);

        /** See {@link FoundBatch}. */
        R foundBatch(FoundBatch outcome);

        /** See {@link Attempted}. */
        R attempted(Attempted outcome);

        /** See {@link ContentsPage}. */
        R contentsPage(ContentsPage outcome);

        /** See {@link Registered}. */
        R registered(Registered outcome);

        /** See {@link Inherited}. */
        R inherited(Inherited outcome);

        /** See {@link Begun}. */
        R begun(Begun outcome);

        /** See {@link Committed}. */
        R committed(Committed outcome);

        /** See {@link Settled}. */
        R settled(Settled outcome);

        /** See {@link LockGranted}. */
        R lockGranted(LockGranted outcome);

        /** See {@link Done}. */
        R done(Done outcome);

        /** See {@link NothingFound}. */
        R nothingFound(NothingFound outcome);

        /** See {@link Withdrawn}. */
        R withdrawn(Withdrawn outcome);
    }

    /**
     * The session is open and a client is attached.
     *
     * @param session the session's number
     * @param attachment the number of this attachment to the session, starting at 1
     * @param leaseMillis the duration of the session's lease
     */
    record SessionOpened(long session, long attachment, long leaseMillis) implements Transient {}

    /** The ID of a type that was defined. */
    record TypeDefined(int typeId) implements Transient {}

    /** The type that has the requested ID. */
    record TypeIs(EntryType type) implements Transient {}

    /** The number of visible entries of each type, including types without entries. */
    record Census(List<TypeCount> counts) implements Transient {}

    /** The number of visible entries of one type. */
    record TypeCount(EntryType type, long entries) {}

    /** The entry was written to the space or to its transaction. */
    record Written(long entryId, long expiresAtMillis) implements StateChange, FixedSize {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.written(this);
        }
    }

    /**
     * A matching entry.
     *
     * @param transaction the transaction that holds the entry if one was requested, otherwise 0
     */
    record Found(FoundEntry entry, long transaction) implements Retained {
        /** Creates the outcome for an entry with all its values. */
        public Found(long entryId, int typeId, byte[] fields, long transaction) {
            this(new FoundEntry(entryId, typeId, fields), transaction);
        }

        /** Returns the entry's ID, which also reflects the order of writing. */
        public long entryId() {
            return entry.entryId();
        }

        public int typeId() {
            return entry.typeId();
        }

        /** Returns the entry's packed fields, which must have all their values. */
        public byte[] fields() {
            return entry.wholeFields();
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.found(this);
        }

        @Override
        public long bytes() {
            return entry.length();
        }
    }

    /** No entry matched before the timeout. */
    record NothingFound() implements FixedSize {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.nothingFound(this);
        }
    }

    /** The request is blocked. Its outcome is delivered later through {@link Completions}. */
    record Blocked() implements Transient {}

    /** The request was withdrawn before it found a match. */
    record Withdrawn() implements FixedSize {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.withdrawn(this);
        }
    }

    /** The entries were written to the space or to their transaction. Both arrays have one element per entry. */
    record WrittenBatch(long[] entryIds, long[] expiresAtMillis) implements StateChange {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.writtenBatch(this);
        }

        @Override
        public long bytes() {
            return 2L * Long.BYTES * entryIds.length;
        }
    }

    private static long bytesOf(List<FoundEntry> entries) {
        long bytes = 0;
        for (FoundEntry entry : entries) {
            bytes += entry.bytes();
        }
        return bytes;
    }

    /** One or more entries that were taken together, oldest first. */
    record FoundBatch(List<FoundEntry> entries) implements Retained {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.foundBatch(this);
        }

        @Override
        public long bytes() {
            return bytesOf(entries);
        }
    }

    /** The entries that were claimed, or a page of dead entries. */
    record Attempted(List<AttemptedEntry> entries) implements Retained {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.attempted(this);
        }

        @Override
        public long bytes() {
            long bytes = 0;
            for (AttemptedEntry each : entries) {
                bytes += each.entry().bytes();
            }
            return bytes;
        }
    }

    /**
     * One page of a match set, oldest entry first.
     *
     * @param contents the ID of the match set, or 0 if this page is the whole result and the space stores no match set
     * @param expiresAtMillis the time at which the match set's lease expires
     * @param last whether this is the last page
     * @param entries the entries, possibly none
     */
    record ContentsPage(long contents, long expiresAtMillis, boolean last, List<FoundEntry> entries)
            implements Retained {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.contentsPage(this);
        }

        @Override
        public long bytes() {
            return bytesOf(entries);
        }
    }

    /** A registration was created. Its events have sequence numbers greater than {@code sequenceNumber}. */
    record Registered(long registration, long sequenceNumber, long expiresAtMillis) implements StateChange, FixedSize {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.registered(this);
        }
    }

    /** The session took over these registrations, in ascending order, from another session. */
    record Inherited(long[] registrations) implements StateChange {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.inherited(this);
        }

        @Override
        public long bytes() {
            return (long) Long.BYTES * registrations.length;
        }
    }

    /** The numbers of the matching entries. */
    record Counted(EntryCounts counts) implements Transient {}

    /** The new expiry time of a lease. */
    record Granted(long expiresAtMillis) implements Transient {}

    /** A transaction was started. */
    record Begun(long transaction, long expiresAtMillis) implements StateChange, FixedSize {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.begun(this);
        }
    }

    /** The transaction was committed. {@code entryIds} are the IDs of the entries written with the commit, or of the dead
     * entries that were revived or removed. */
    record Committed(long[] entryIds) implements StateChange {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.committed(this);
        }

        @Override
        public long bytes() {
            return (long) Long.BYTES * entryIds.length;
        }
    }

    /** The space has joined an external transaction, which requests can refer to by this ID. */
    record Enlisted(long transaction) implements Transient {}

    /** The current state of a transaction. */
    record StateIs(TransactionState state) implements Transient {}

    /**
     * The state of a transaction after a commit or abort request. {@code complete} is true if all participants have
     * received the decision.
     */
    record Settled(TransactionState state, boolean complete) implements StateChange, FixedSize {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.settled(this);
        }
    }

    /** The space's vote in the two-phase commit of an external transaction. */
    record Promised(TwoPhaseCommitCommand.Vote vote) implements Transient {}

    /**
     * The session owns the lock, with this fencing token. {@code signalled} is true if a signal ended a wait for a
     * condition.
     */
    record LockGranted(long token, boolean signalled) implements StateChange, FixedSize {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.lockGranted(this);
        }
    }

    /** The result of a step in a shared heap. */
    record Synced(HeapNews news) implements Transient {}

    /** A range of the contents of a heap node. */
    record HeapRead(HeapStretch stretch) implements Transient {}

    /** The heap that has the requested name. */
    record HeapIs(HeapId heap) implements Transient {}

    /** The command succeeded and has no other result. */
    record Done() implements StateChange, FixedSize {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.done(this);
        }
    }

    /** The command was refused and changed nothing. Users see the detail, which is not stored and may change. */
    record Refused(Refusal reason, String detail) implements Transient {
        public static final Refused TOO_MANY_ENTRIES = new Refused(
                Refusal.BAD_REQUEST,
                "the request has more entries than the space accepts at once; split it into several requests");
        public static final Refused TOO_MANY_TYPES = new Refused(
                Refusal.LIMIT,
                "the space has reached its limit on the number of entry classes; use a class that it already has, or another space");
        public static final Refused TOO_MANY_SESSIONS = new Refused(
                Refusal.LIMIT, "the space has reached its limit on the sessions of clients and tasks; try again later");
        public static final Refused TOO_MANY_TRANSACTIONS = new Refused(
                Refusal.LIMIT,
                "the space has reached its limit on open transactions and held entries; try again when some have ended");
        public static final Refused TOO_MANY_WAITING = new Refused(
                Refusal.LIMIT, "the space has reached its limit on waiting requests; try again when some have ended");
        public static final Refused LEASE_NOT_POSITIVE =
                new Refused(Refusal.BAD_REQUEST, "the lease duration must be positive");
        public static final Refused TRANSACTION_ID_UNAVAILABLE =
                new Refused(Refusal.BAD_REQUEST, "the requested transaction ID is already in use or is out of range");
        public static final Refused NEEDS_TWO_PHASE_COMMIT = new Refused(
                Refusal.BAD_REQUEST,
                "the transaction uses two-phase commit, so it must be committed through its transaction manager");
        public static final Refused SESSION_ENDED =
                new Refused(Refusal.SESSION_ENDED, "the client's session with the space has expired or was closed");
    }
}
