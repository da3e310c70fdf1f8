package org.gridspace.insight;

import java.util.List;

/** A read-only query that an inspection client sends to a space. Immutable. */
public sealed interface Question {
    /** Maximum number of rows in one result. */
    int MOST_LINES = 256;

    /** Returns the protocol version that the release of the answering host must support, at any feature level. */
    default int hostVersion() {
        return this instanceof Accounts || this instanceof Throttles || this instanceof Term ? 9 : 1;
    }

    /** A query whose result can show the values of job entries. */
    sealed interface OfValues extends Question {}

    /**
     * Asks a query as a member who may read only the jobs of one owner. The contents of other jobs are
     * {@linkplain FieldPreview#HIDDEN hidden}, and match no condition. A space does the same for each member without the right
     * {@code read-jobs}.
     *
     * @param owner the name of the owner, or empty for none
     */
    record AsOwner(String owner, OfValues question) implements Question {
        /** The first protocol version in which a client may send this query. */
        public static final int SINCE_VERSION = 9;
    }

    /** Requests size and activity statistics. Result: {@link Answer.Figures}. */
    record Figures() implements Question {}

    /**
     * Requests the entries that match a filter, ordered by ID and thus by age. Result: {@link Answer.Page}.
     *
     * @param filter selects the entries
     * @param beyond the entry ID after which to continue; with {@code newestFirst}, 0 starts at the newest entry
     * @param newestFirst whether to return the newest entries first
     * @param count the maximum number of entries, from 1 to {@value #MOST_LINES}
     */
    record Browse(Filter filter, long beyond, boolean newestFirst, int count) implements OfValues {}

    /** Requests one entry with up to 64 KiB of each field. Result: an {@link Answer.Page} with at most one row. */
    record Inspect(long entry) implements OfValues {}

    /**
     * Requests the bytes of one field, starting at an offset. Result: {@link Answer.FieldChunk}.
     *
     * @param entry the entry ID
     * @param field the index of the field in the entry's type
     * @param from the number of bytes to skip
     */
    record ReadField(long entry, int field, int from) implements OfValues {}

    /** Lists the blocked requests that follow the given one. Result: {@link Answer.Waiting}. */
    record Waits(long after) implements Question {}

    /**
     * Asks why a request is blocked. Result: {@link Answer.Explanation}, or {@link Answer.Gone} if it is not blocked.
     */
    record Explain(long request) implements OfValues {}

    /** Asks why a hypothetical take or read would block. Result: {@link Answer.Explanation}. */
    record Foresee(Filter filter, boolean takes) implements OfValues {}

    /** Asks which entries on disk a hypothetical take or read would move into the heap. Result: {@link Answer.Load}. */
    record Load(Filter filter, boolean takes) implements Question {}

    /** Lists the client sessions that follow the given one. Result: {@link Answer.Clients}. */
    record Clients(long after) implements Question {}

    /** Lists the open transactions that follow the given one. Result: {@link Answer.Transactions}. */
    record Transactions(long after) implements Question {}

    /** Lists the locks that are held or waited for, ordered by name. Result: {@link Answer.Locks}. */
    record Locks(String after) implements Question {}

    /** Lists the heaps of shared objects that have waiting threads or are the largest. Result: {@link Answer.Heaps}. */
    record Heaps() implements Question {}

    /**
     * Asks who else consumes the class of a type, in any version. Needs the right {@code take}. Result: {@link Answer.Consumption}.
     *
     * @param slots the number of handlers that the asking consumer can run at once, or 0; {@link Accounts} reports it
     */
    record Consumption(int type, int slots) implements Question {}

    /**
     * Asks what the entries of up to {@value #MOST_LINES} classes wait for, how they flow, and whether the space is full. Result:
     * {@link Answer.Accounts}.
     *
     * @param after 0 for the first page, or {@link Answer.Accounts#next}
     */
    record Accounts(int after) implements Question {}

    /** Requests the start of the leader's term. Result: {@link Answer.Time}. */
    record Term() implements Question {}

    /** Stands for a query that only the previous release sends. The space refuses it, and keeps the session. */
    record Retired(int kind, List<Long> arguments) implements Question {}

    /** Lists the pauses and limits of classes. Result: {@link Answer.Throttles}. */
    record Throttles() implements Question {}

    /** Groups the next dead entries of exactly one type by reason. Result: {@link Answer.Deaths}. */
    record Deaths(int type, long after) implements Question {}

    /**
     * Requests the histories of the newest matching entries, including removed ones. Result: {@link Answer.History}.
     *
     * @param filter selects the entries
     * @param first the lowest entry ID
     * @param last the highest entry ID
     * @param showsRemoved whether to show and match the values of removed entries. The space does so only for a member
     *     with the right {@code administer}
     */
    record History(Filter filter, long first, long last, boolean showsRemoved) implements Question {
        /** Maximum number of entries in one result. */
        public static final int MOST_STORIES = 25;
    }

    /** Requests the figures from which to tell when the space will be full. Result: {@link Answer.Room}. */
    record Room() implements Question {}

    /** Requests the time of the space's clock. This query needs no right. Result: {@link Answer.Time}. */
    record Time() implements Question {}

    /**
     * Requests the space's time of day, which is the leader's wall clock without a step that has not lasted yet. This
     * query needs no right. Result: {@link Answer.Time}, in milliseconds since the epoch.
     */
    record TimeOfDay() implements Question {}
}
