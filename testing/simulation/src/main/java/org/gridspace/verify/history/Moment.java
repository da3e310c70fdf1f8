package org.gridspace.verify.history;

/**
 * A point on a history's time line. No two events of one history have the same order.
 *
 * @param order which event of the history it is, counted from 0
 * @param millis when it was, in milliseconds since the history's beginning
 */
public record Moment(long order, long millis) {
    /** After everything. */
    public static final Moment NEVER = new Moment(Long.MAX_VALUE, Long.MAX_VALUE);
}
