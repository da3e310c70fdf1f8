package org.gridspace.vocabulary;

/**
 * An entry that has been claimed or is dead.
 *
 * @param transaction the transaction that holds a claimed entry, or 0 for a dead one
 * @param failedAttempts the number of attempts that have failed so far
 * @param reason why the last attempt failed. A claimed entry has only the start of it
 */
public record AttemptedEntry(FoundEntry entry, long transaction, int failedAttempts, String reason) {
    /** The start of the reason for an attempt that was lost with its session. It is stored, so it must not change. */
    public static final String SESSION_EXPIRED =
            "the program that had claimed it has crashed, hung or lost its connection";

    private static final int CLAIM_REASON_CHARS = 80;

    /** Returns the part of a reason that a claim reports. */
    public static String startOf(String reason) {
        return reason.length() <= CLAIM_REASON_CHARS
                ? reason
                : reason.substring(0, reason.offsetByCodePoints(CLAIM_REASON_CHARS + 1, -1));
    }
}
