package org.gridspace.verify.history;

/**
 * A client request and its result.
 *
 * @param number the operation's index in the history, in invocation order
 * @param client the client's number
 * @param session the session's number, unique in the history
 * @param action the request
 * @param invoked when the client made the request
 * @param responded when the client received the result; {@link HistoryTime#NEVER} if the outcome is unknown
 * @param result the result
 */
public record Operation(
        int number,
        int client,
        long session,
        RecordedRequest action,
        HistoryTime invoked,
        HistoryTime responded,
        OperationResult result) {
    /** Returns whether the client knows the outcome. */
    public boolean isKnown() {
        return !(result instanceof OperationResult.Unknown);
    }

    /** Returns whether this operation had responded before the other one was invoked. */
    public boolean precedes(Operation other) {
        return responded.order() < other.invoked.order();
    }

    @Override
    public String toString() {
        return "op " + number + " of client " + client + " at " + invoked.millis() + " ms: " + action + " → " + result;
    }
}
