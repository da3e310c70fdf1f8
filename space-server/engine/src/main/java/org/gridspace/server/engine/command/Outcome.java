package org.gridspace.server.engine.command;

import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.TransactionState;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapStretch;
import org.gridspace.wire.Operation;
import org.jspecify.annotations.Nullable;

/** What came of a {@link Command}. Times are space time in milliseconds. Nobody changes the arrays in here. */
public sealed interface Outcome permits Outcome.Fleeting, Outcome.Kept {
    /** Itself if it is an {@link Effect}, otherwise null. */
    default @Nullable Kept effect() {
        return null;
    }

    /** Nothing that a session keeps: nothing was changed, or nothing that a repetition would change once more. */
    sealed interface Fleeting extends Outcome {}

    /** What a session may have to keep until its client has it; so it has a form in images. */
    sealed interface Kept extends Outcome {
        /** How much it weighs: what in it has no small bound. */
        long bytes();

        /** Calls the visitor's method for this outcome. */
        <R> R accept(Visitor<R> visitor);
    }

    /** Kept, and of no weight. */
    sealed interface Small extends Kept {
        @Override
        default long bytes() {
            return 0;
        }
    }

    /** What a {@linkplain Operation.Once request that is done once} has brought about. */
    sealed interface Effect extends Kept {
        @Override
        default Kept effect() {
            return this;
        }
    }

    /** Does something with each outcome that is {@linkplain Kept kept}. */
    interface Visitor<R> {
        /** See {@link Written}. */
        R written(Written outcome);

        /** See {@link WrittenBatch}. */
        R writtenBatch(WrittenBatch outcome);

        /** See {@link Found}. */
        R found(Found outcome);

        /** See {@link FoundBatch}. */
        R foundBatch(FoundBatch outcome);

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
     * A session is open and attached.
     *
     * @param session its number
     * @param attachment which attachment of this session it is, counted from 1
     * @param leaseMillis its lease
     */
    record SessionOpened(long session, long attachment, long leaseMillis) implements Fleeting {}

    /** A type has this number. */
    record TypeDefined(int typeId) implements Fleeting {}

    /** This is the type. */
    record TypeIs(EntryType type) implements Fleeting {}

    /** Visible entries by type, types without any included. */
    record Census(List<TypeCount> counts) implements Fleeting {}

    /** One line of a census. */
    record TypeCount(EntryType type, long entries) {}

    /** The entry is in the space, or in its transaction. */
    record Written(long entryId, long expiresAtMillis) implements Effect, Small {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.written(this);
        }
    }

    /**
     * A match.
     *
     * @param entryId the entry's number, which also is its place in line
     * @param typeId its type
     * @param fields its packed fields
     * @param transaction the transaction that holds it if one was asked for, otherwise 0
     */
    record Found(long entryId, int typeId, byte[] fields, long transaction) implements Kept {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.found(this);
        }

        @Override
        public long bytes() {
            return fields.length;
        }
    }

    /** No match in the given time. */
    record NothingFound() implements Small {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.nothingFound(this);
        }
    }

    /** The match waits; its outcome comes later through {@link Completions}. */
    record Blocked() implements Fleeting {}

    /** The match was withdrawn before it found anything. */
    record Withdrawn() implements Small {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.withdrawn(this);
        }
    }

    /** The entries are in the space, or in their transaction; both arrays are as long as the batch. */
    record WrittenBatch(long[] entryIds, long[] expiresAtMillis) implements Effect {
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

    /** Entries that were taken together, oldest first, at least one. */
    record FoundBatch(List<FoundEntry> entries) implements Kept {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.foundBatch(this);
        }

        @Override
        public long bytes() {
            return bytesOf(entries);
        }
    }

    /**
     * Entries of a match set, oldest first.
     *
     * @param contents the match set; 0 if this is all of it, and the space keeps nothing
     * @param expiresAtMillis when its lease ends
     * @param last whether nothing comes after these
     * @param entries maybe none
     */
    record ContentsPage(long contents, long expiresAtMillis, boolean last, List<FoundEntry> entries) implements Kept {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.contentsPage(this);
        }

        @Override
        public long bytes() {
            return bytesOf(entries);
        }
    }

    /** A registration has this number; its last event so far, of whatever it comes after, has that one. */
    record Registered(long registration, long sequenceNumber, long expiresAtMillis) implements Effect, Small {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.registered(this);
        }
    }

    /** The session has these registrations of another one, ascending. */
    record Inherited(long[] registrations) implements Effect {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.inherited(this);
        }

        @Override
        public long bytes() {
            return (long) Long.BYTES * registrations.length;
        }
    }

    /** A lease now ends then. */
    record Granted(long expiresAtMillis) implements Fleeting {}

    /** A transaction began. */
    record Begun(long transaction, long expiresAtMillis) implements Effect, Small {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.begun(this);
        }
    }

    /** A transaction is committed; the entries written last have these numbers. */
    record Committed(long[] entryIds) implements Effect {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.committed(this);
        }

        @Override
        public long bytes() {
            return (long) Long.BYTES * entryIds.length;
        }
    }

    /** Requests may be made under a foreign transaction by this number. */
    record Enlisted(long transaction) implements Fleeting {}

    /** A transaction is so far. */
    record StateIs(TransactionState state) implements Fleeting {}

    /** A transaction is so far; {@code complete} says whether all its participants know the decision. */
    record Settled(TransactionState state, boolean complete) implements Effect, Small {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.settled(this);
        }
    }

    /** What the space promises the manager of a foreign transaction. */
    record Promised(OutsideCommand.Vote vote) implements Fleeting {}

    /** The session has the lock under this token; {@code signalled} says whether a signal ended the wait for a condition. */
    record LockGranted(long token, boolean signalled) implements Effect, Small {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.lockGranted(this);
        }
    }

    /** What came of a step in a heap. */
    record Synced(HeapNews news) implements Fleeting {}

    /** A stretch of a heap's node. */
    record HeapRead(HeapStretch stretch) implements Fleeting {}

    /** This heap has the name. */
    record HeapIs(HeapId heap) implements Fleeting {}

    /** It is so. */
    record Done() implements Effect, Small {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.done(this);
        }
    }

    /** Nothing was done. */
    record Refused(Refusal reason, String detail) implements Fleeting {}
}
