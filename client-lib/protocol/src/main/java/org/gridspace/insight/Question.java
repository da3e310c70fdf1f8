package org.gridspace.insight;

/** What somebody who looks into a space asks. Immutable. */
public sealed interface Question {
    /** Most lines of one answer. */
    int MOST_LINES = 256;

    /** How much there is and happens. Answer: {@link Answer.Figures}. */
    record Figures() implements Question {}

    /**
     * The entries that a filter lets through, by number, which is by age. Answer: {@link Answer.Page}.
     *
     * @param filter which ones
     * @param beyond the number beyond which to go on; when newest come first 0 stands for the newest of all
     * @param newestFirst in which direction
     * @param count how many at most, 1 to {@value #MOST_LINES}
     */
    record Browse(Filter filter, long beyond, boolean newestFirst, int count) implements Question {}

    /** One entry, with 64 KiB of each field. Answer: {@link Answer.Page} of one line, or none. */
    record Inspect(long entry) implements Question {}

    /**
     * The bytes of one field, from a place in it on. Answer: {@link Answer.Piece}.
     *
     * @param entry the entry's number
     * @param field the field's place in the entry's type
     * @param from how many bytes to pass over
     */
    record ReadField(long entry, int field, int from) implements Question {}

    /** The requests that wait, those after a certain one. Answer: {@link Answer.Waiting}. */
    record Waits(long after) implements Question {}

    /** Why a request waits. Answer: {@link Answer.Explanation}, or {@link Answer.Gone} if it doesn't. */
    record Explain(long request) implements Question {}

    /** Why a take or read that nobody has made would wait. Answer: {@link Answer.Explanation}. */
    record Foresee(Filter filter, boolean takes) implements Question {}

    /** The clients' sessions, those after a certain one. Answer: {@link Answer.Clients}. */
    record Clients(long after) implements Question {}

    /** The transactions that haven't ended, those after a certain one. Answer: {@link Answer.Transactions}. */
    record Transactions(long after) implements Question {}

    /** The locks that somebody holds or waits for, in the order of their names. Answer: {@link Answer.Locks}. */
    record Locks(String after) implements Question {}

    /** What programs share: those at which threads wait, and the largest. Answer: {@link Answer.Heaps}. */
    record Heaps() implements Question {}
}
