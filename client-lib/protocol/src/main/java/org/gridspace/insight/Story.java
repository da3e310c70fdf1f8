package org.gridspace.insight;

import java.util.List;
import org.gridspace.entry.EntryType;

/**
 * The history of one entry. Times are in milliseconds of the space's clock. Immutable.
 *
 * @param entry the entry ID
 * @param type the type ID
 * @param isGone whether the entry has been removed
 * @param cells the beginnings of the field values; empty if they are withheld
 * @param events the events, oldest first. A run of repeated attempts appears once, with the number of repetitions
 * @param omitted the number of events that were left out after the first {@value #FIRST_EVENTS}
 */
public record Story(long entry, int type, boolean isGone, List<FieldPreview> cells, List<Event> events, int omitted) {
    /** Maximum number of events in a story. */
    public static final int MOST_EVENTS = 64;

    /** The number of events that a long story keeps from its beginning. */
    public static final int FIRST_EVENTS = 8;

    /** The client ID that stands for the scoped session of any task. */
    public static final long TASK = Long.MAX_VALUE;

    /** Copies the lists. */
    public Story {
        cells = List.copyOf(cells);
        events = List.copyOf(events);
    }

    /** Returns whether a space keeps the history of a type's entries. It keeps none for the grid's own classes. */
    public static boolean isKeptFor(EntryType type) {
        return !type.isJobEntry() && !type.isBookkeeping() && !type.className().equals("org.gridspace.grid.LockToken");
    }

    /** The kinds of events of an entry. The order of the constants is part of the wire format. */
    public enum Kind {
        /** It was written, possibly under a transaction or with a delay. */
        WRITTEN,
        /** The transaction that wrote it has committed. The links are the entries that the transaction took. */
        PUBLISHED,
        /** It was read under a transaction. */
        READ,
        /** It was taken under a transaction. */
        HELD,
        /** It was claimed. */
        CLAIMED,
        /** It has returned, because its transaction was aborted. */
        ABORTED,
        /** It has returned, because the lease of its transaction has expired. */
        TIMED_OUT,
        /** It has returned, because the session that had taken it has ended. */
        ABANDONED,
        /** Its claim has ended with a failed attempt. */
        FAILED,
        /** Its claim has ended without using an attempt. */
        POSTPONED,
        /** Its claim has ended with a rejection. */
        REJECTED,
        /** It has become dead. */
        DEAD,
        /** It was dead, and has been made available again. */
        REVIVED,
        /** It was taken without a transaction, or by the transaction that wrote it. */
        TAKEN,
        /** The transaction that took it has committed. The links are the entries that the transaction wrote. */
        COMMITTED,
        /** The transaction that wrote it was aborted. */
        DISCARDED,
        /** Its lease has expired. */
        EXPIRED,
        /** Its lease was canceled, or it was removed while it was dead. */
        REMOVED;

        /** Returns whether the event ends a take or a claim without removing the entry. */
        public boolean isReturn() {
            return compareTo(ABORTED) >= 0 && compareTo(REJECTED) <= 0;
        }

        /** Returns whether the event removes the entry. */
        public boolean isRemoval() {
            return compareTo(TAKEN) >= 0;
        }
    }

    /**
     * An event, or several of one kind. All components but the first three describe the last of them.
     *
     * @param kind what has happened
     * @param times how often it has happened
     * @param firstMillis when it first happened
     * @param lastMillis when it last happened
     * @param client the client that caused it, {@link #TASK}, or 0 for the space itself
     * @param name the name that the client reported; empty if unknown
     * @param transaction the transaction; 0 for none
     * @param delayMillis for how long the event has delayed the entry
     * @param reason why a claim was released; empty for other events, and if the entry's values are withheld
     * @param links the first entries on the other side of a commit
     * @param linkCount the number of all entries on the other side of a commit
     */
    public record Event(
            Kind kind,
            int times,
            long firstMillis,
            long lastMillis,
            long client,
            String name,
            long transaction,
            long delayMillis,
            String reason,
            List<Link> links,
            int linkCount) {
        /** Copies the list. */
        public Event {
            links = List.copyOf(links);
        }
    }

    /** Refers to another entry by its ID and its type ID. */
    public record Link(long entry, int type) {}
}
