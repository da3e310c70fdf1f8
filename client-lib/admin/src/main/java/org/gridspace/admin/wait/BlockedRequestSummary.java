package org.gridspace.admin.wait;

import org.gridspace.admin.finding.Finding;

/**
 * Describes a group of identical blocked requests from clients with the same name. Immutable.
 *
 * @param number the number that identifies one of the requests
 * @param count the number of requests in the group
 * @param who the client name
 * @param wanted the operation and its template
 * @param sinceMillis how long the first request has waited, or -1 if unknown
 * @param leftMillis the time until it times out, or -1 for never
 * @param level the severity: {@code bad}, {@code warn} or {@code ok}; empty if it is uncertain
 * @param says a sentence that explains the wait; empty if it has not been analyzed yet
 * @param internal whether the grid itself waits, for example for tasks and results
 */
public record BlockedRequestSummary(
        long number,
        int count,
        String who,
        String wanted,
        long sinceMillis,
        long leftMillis,
        String level,
        String says,
        boolean internal) {
    /** Requests that have waited for less than this are considered new and are not analyzed yet. */
    public static final long NEW_MILLIS = 2_000;

    /** Returns whether the grid itself waits, and nothing is known to be wrong. */
    public static boolean isRoutine(BlockedRequestSummary line) {
        return line.internal && (line.level.isEmpty() || line.level.equals(Finding.OK));
    }
}
