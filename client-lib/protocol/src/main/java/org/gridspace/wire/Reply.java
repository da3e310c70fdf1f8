package org.gridspace.wire;

import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.PieceName;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.TransactionState;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapStretch;
import org.jspecify.annotations.Nullable;

/**
 * What a server answers. Leases travel as what is left of them in milliseconds, {@link Long#MAX_VALUE} for ever, because the
 * two sides' clocks have nothing to do with each other.
 */
public sealed interface Reply {
    /** The request that this answers; 0 if none. */
    long sequence();

    /** Calls the visitor's method for this message. */
    <R> R accept(Visitor<R> visitor);

    /** It is so. */
    record Done(long sequence) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.done(this);
        }
    }

    /** Nothing was done. */
    record Refused(long sequence, Refusal reason, String detail) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.refused(this);
        }
    }

    /** The session is open, and this connection is attached to it. */
    record SessionOpened(long sequence, long leaseMillis) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.sessionOpened(this);
        }
    }

    /** The type has this number, for as long as the space exists. */
    record TypeDefined(long sequence, int typeId) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.typeDefined(this);
        }
    }

    /** This is the type. */
    record TypeIs(long sequence, EntryType type) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.typeIs(this);
        }
    }

    /** Visible entries by type. */
    record Census(long sequence, List<Line> lines) implements Reply {
        /** One type's entries. */
        public record Line(EntryType type, long entries) {}

        /** Copies the list. */
        public Census {
            lines = List.copyOf(lines);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.census(this);
        }
    }

    /** What somebody wanted to know who looks into the space. */
    record Told(long sequence, Answer answer) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.told(this);
        }
    }

    /** The entry is in the space. */
    record Written(long sequence, long entryId, long leaseMillis) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.written(this);
        }
    }

    /** A match; {@code transaction} is the one that holds it if a hold was asked for, otherwise 0. */
    record Found(long sequence, long entryId, int typeId, byte[] fields, long transaction) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.found(this);
        }
    }

    /** No match in the given time. */
    record NothingFound(long sequence) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.nothingFound(this);
        }
    }

    /** The match was withdrawn before it found anything. */
    record Withdrawn(long sequence) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.withdrawn(this);
        }
    }

    /** This is left of the lease now. */
    record Granted(long sequence, long leaseMillis) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.granted(this);
        }
    }

    /**
     * The entries are in the space. Both arrays are as long as the batch.
     */
    record WrittenBatch(long sequence, long[] entryIds, long[] leaseMillis) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.writtenBatch(this);
        }
    }

    /**
     * What a batch take found, at least one.
     */
    record FoundBatch(long sequence, List<FoundEntry> entries) implements Reply {
        /** Copies the list. */
        public FoundBatch {
            entries = List.copyOf(entries);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.foundBatch(this);
        }
    }

    /**
     * Entries of a match set, oldest first.
     *
     * @param sequence which request
     * @param contents the match set; 0 if this is all of it, and the space keeps nothing
     * @param leaseMillis what is left of its lease
     * @param last whether nothing comes after these
     * @param entries may be none
     */
    record ContentsPage(long sequence, long contents, long leaseMillis, boolean last, List<FoundEntry> entries)
            implements Reply {
        /** Copies the list. */
        public ContentsPage {
            entries = List.copyOf(entries);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.contentsPage(this);
        }
    }

    /** A transaction began. */
    record Begun(long sequence, long transaction, long leaseMillis) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.begun(this);
        }
    }

    /** The transaction is committed; the entries written last have these numbers. */
    record Committed(long sequence, long[] entryIds) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.committed(this);
        }
    }

    /** Requests may be made under another manager's transaction by this number. */
    record Enlisted(long sequence, long transaction) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.enlisted(this);
        }
    }

    /** A transaction is so far. */
    record StateIs(long sequence, TransactionState state) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.stateIs(this);
        }
    }

    /** A transaction is so far; {@code complete} says whether all who take part in it know the decision. */
    record Settled(long sequence, TransactionState state, boolean complete) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.settled(this);
        }
    }

    /**
     * A registration for events.
     *
     * @param sequence which request
     * @param registration its number: the event id
     * @param sequenceNumber of the last event before the first that this registration brings
     * @param leaseMillis what is left of its lease
     */
    record Registered(long sequence, long registration, long sequenceNumber, long leaseMillis) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.registered(this);
        }
    }

    /**
     * The session has registrations of an earlier one.
     *
     * @param sequence which request
     * @param registrations which
     */
    record Inherited(long sequence, long[] registrations) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.inherited(this);
        }
    }

    /**
     * The session has the lock.
     *
     * @param sequence which request
     * @param token greater than every token that the space has granted before
     * @param signalled whether a signal has ended the wait for a condition
     */
    record LockGranted(long sequence, long token, boolean signalled) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.lockGranted(this);
        }
    }

    /** These of the pieces that were asked for aren't there. */
    record PiecesMissing(long sequence, List<PieceName> names) implements Reply {
        /** Copies the list. */
        public PiecesMissing {
            names = List.copyOf(names);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.piecesMissing(this);
        }
    }

    /** This is the piece. Who has asked for it checks that it has its name. */
    record PieceIs(long sequence, byte[] bytes) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.pieceIs(this);
        }
    }

    /** The input is there, under this path, as long as the task runs. Said by a worker to its task's process. */
    record InputIs(long sequence, String path) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.inputIs(this);
        }
    }

    /** Who may do what in the space. */
    record AccessIs(long sequence, String text) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.accessIs(this);
        }
    }

    /**
     * Something happened. {@code sequence} is 0. Comes again on the next connection unless acknowledged.
     *
     * @param sequence 0
     * @param number grows by one an event of this session
     * @param registration which registration this is for
     * @param sequenceNumber grows by one an event of this registration
     * @param visibility whether the entry has become visible, not only available
     * @param entry the entry for {@link EventKind#AVAILABLE} and {@link EventKind#VISIBLE}
     */
    record Event(
            long sequence,
            long number,
            long registration,
            long sequenceNumber,
            boolean visibility,
            @Nullable FoundEntry entry)
            implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.event(this);
        }
    }

    /** A step in a heap is done, and what it waited for has come, or nobody waits for it any more. */
    record Synced(long sequence, HeapNews news) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.synced(this);
        }
    }

    /** A stretch of a node. */
    record HeapRead(long sequence, HeapStretch stretch) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.heapRead(this);
        }
    }

    /** The heap that has a name. */
    record HeapIs(long sequence, HeapId heap) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.heapIs(this);
        }
    }

    /** The server closes this connection after this message. {@code sequence} is 0. */
    record Farewell(long sequence, FarewellCode reason, String detail) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.farewell(this);
        }
    }

    /**
     * Where the space's replicas are. Said after a session was opened, when it changes, and before {@link FarewellCode#ELSEWHERE}.
     *
     * @param sequence 0
     * @param places all of them, as far as the replica that says so knows; at most {@link WireLimits#PLACES}
     */
    record Places(long sequence, List<Place> places) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.places(this);
        }
    }

    /**
     * The space speaks this version from here on, for good. Said to clients that speak it, too: before a session is opened, and when the space's
     * level rises.
     *
     * @param sequence 0
     * @param version 2 or more; without this it is 1
     */
    record Version(long sequence, int version) implements Reply {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.version(this);
        }
    }

    /** One method a message. */
    interface Visitor<R> {
        R done(Done reply);

        R refused(Refused reply);

        R sessionOpened(SessionOpened reply);

        R typeDefined(TypeDefined reply);

        R typeIs(TypeIs reply);

        R census(Census reply);

        R told(Told reply);

        R written(Written reply);

        R found(Found reply);

        R nothingFound(NothingFound reply);

        R withdrawn(Withdrawn reply);

        R granted(Granted reply);

        R writtenBatch(WrittenBatch reply);

        R foundBatch(FoundBatch reply);

        R contentsPage(ContentsPage reply);

        R begun(Begun reply);

        R committed(Committed reply);

        R enlisted(Enlisted reply);

        R stateIs(StateIs reply);

        R settled(Settled reply);

        R registered(Registered reply);

        R inherited(Inherited reply);

        R lockGranted(LockGranted reply);

        R synced(Synced reply);

        R heapRead(HeapRead reply);

        R heapIs(HeapIs reply);

        R piecesMissing(PiecesMissing reply);

        R pieceIs(PieceIs reply);

        R inputIs(InputIs reply);

        R accessIs(AccessIs reply);

        R farewell(Farewell reply);

        R event(Event reply);

        R places(Places reply);

        R version(Version reply);
    }
}
