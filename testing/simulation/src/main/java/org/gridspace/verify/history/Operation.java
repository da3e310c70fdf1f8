package org.gridspace.verify.history;

/**
 * One thing that a client asked, and what came of it.
 *
 * @param number its place in the history, by invocation
 * @param client who asked
 * @param session in which session, unique in the history
 * @param action what
 * @param invoked when it was asked
 * @param responded when the client knew the result; {@link Moment#NEVER} if that is unknown
 * @param result what came of it
 */
public record Operation(
        int number, int client, long session, Action action, Moment invoked, Moment responded, Result result) {
    /** Whether the client knows what came of it. */
    public boolean isKnown() {
        return !(result instanceof Result.Unknown);
    }

    @Override
    public String toString() {
        return "op " + number + " of client " + client + " at " + invoked.millis() + " ms: " + action + " → " + result;
    }
}
