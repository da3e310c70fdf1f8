package org.gridspace.server.engine.heap;

/**
 * A process that may have nodes of a heap.
 *
 * @param number that of a program; of a task, its session's with a minus
 * @param session in which it was told something last; 0 if it never was, or has closed that
 * @param joined the heap's last change when it was first heard of
 * @param told up to which change it may know the heap
 * @param answered the last collection to which it has said what it has, or needn't
 * @param isMissed whether it has closed its session or a collection went on without it, and it hasn't been heard of since
 * @param expiresAtMillis when it's forgotten, unless it's heard of
 */
public record Holder(
        long number, long session, long joined, long told, long answered, boolean isMissed, long expiresAtMillis) {
    /** As how much one counts. */
    static final int BYTES = 128;

    Holder heard(long in, long epoch, long until) {
        return new Holder(number, in, joined, epoch, answered, false, until);
    }

    Holder answer(long round) {
        return new Holder(number, session, joined, told, round, isMissed, expiresAtMillis);
    }

    Holder miss() {
        return new Holder(number, session, joined, told, answered, true, expiresAtMillis);
    }

    Holder leave(long until) {
        return new Holder(number, 0, joined, told, answered, true, until);
    }

    /** Whether it has closed its session. */
    boolean hasLeft() {
        return isMissed && session == 0;
    }

    Holder until(long millis) {
        return new Holder(number, session, joined, told, answered, isMissed, millis);
    }
}
