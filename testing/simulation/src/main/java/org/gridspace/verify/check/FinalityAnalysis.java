package org.gridspace.verify.check;

import java.util.HashMap;
import java.util.Map;
import org.gridspace.verify.history.AllowedDataLoss;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.HistoryTime;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedRequest;
import org.gridspace.verify.history.ScopedSessionInfo;

/**
 * Determines which effects in a history are final, that is, can no longer be undone. A take is final if any of the
 * following holds:
 *
 * <ul>
 *   <li>its session did not fail;
 *   <li>the space replied to a later request of the same session, and had therefore received the client's
 *       acknowledgement of the take;
 *   <li>the client stayed alive and could reach the space for long enough to acknowledge the take, however long the
 *       space was down in between.
 * </ul>
 *
 * <p>A take under a transaction becomes final with the commit.
 */
final class FinalityAnalysis {
    private final History history;
    /** Position in the history of the last request that the space replied to. */
    private final Map<Span, Long> lastAnswered = new HashMap<>();

    private final Map<Long, Operation> commits = new HashMap<>();

    /**
     * The part of a session between two data losses.
     *
     * @param losses the number of earlier data losses
     */
    private record Span(long session, long losses) {}

    FinalityAnalysis(History history) {
        this.history = history;
        for (Operation operation : history.operations()) {
            boolean isWaitedFor = !(operation.action() instanceof RecordedRequest.Begin)
                    && !(operation.action() instanceof RecordedRequest.Share) // may be retried in the next session
                    && !(operation.action() instanceof RecordedRequest.Keep); // likewise
            if (isWaitedFor && operation.result().isSuccess() && !isRevocable(operation)) {
                long asked = operation.invoked().order();
                lastAnswered.merge(span(operation.session(), asked), asked, Math::max);
            }
            if (operation.action() instanceof RecordedRequest.Commit commit
                    && operation.result() instanceof OperationResult.Done) {
                commits.put(commit.transaction(), operation);
            }
        }
    }

    private Span span(long session, long order) {
        return new Span(
                session,
                history.dataLosses().stream()
                        .filter(crash -> crash.at().order() < order)
                        .count());
    }

    /** Returns whether the entries that this operation took can never return to the space. */
    boolean isFinal(Operation taker) {
        long transaction = taker.action().transaction();
        if (transaction != 0) {
            Operation commit = commits.get(transaction);
            return commit != null && !isRevocable(commit);
        }
        return isConfirmed(taker) && !isRevocable(taker);
    }

    /**
     * Returns whether the space knows that the client received the entries, or the take was made in a scoped session
     * whose transaction committed.
     */
    boolean isConfirmed(Operation taker) {
        ScopedSessionInfo scope = history.scopes().get(taker.session());
        if (scope != null && commits.containsKey(scope.hold())) {
            return true;
        }
        long arrived = taker.responded().order();
        return !history.brokenSessions().containsKey(taker.session())
                || history.acknowledgedUpTo().getOrDefault(taker.session(), -1L) > arrived
                || lastAnswered.getOrDefault(span(taker.session(), arrived), -1L)
                        > arrived; // requests after a data loss may not repeat the acknowledgement
    }

    /** Returns whether an allowed data loss may have undone the operation. */
    boolean isRevocable(Operation operation) {
        for (AllowedDataLoss crash : history.dataLosses()) {
            if (operation.responded().order() > crash.since().order()
                    && operation.invoked().order() < crash.at().order()) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the time of the last data loss between an operation's invocation and its response, or -1 if there was
     * none.
     */
    long lossWithinMillis(Operation operation) {
        long last = -1;
        for (AllowedDataLoss crash : history.dataLosses()) {
            if (crash.at().order() > operation.invoked().order()
                    && crash.at().order() < operation.responded().order()) {
                last = Math.max(last, crash.at().millis());
            }
        }
        return last;
    }

    /** Returns the moment from which other operations can no longer see the entries that this final take removed. */
    HistoryTime takenBy(Operation taker) {
        return taker.responded(); // also under a transaction, which locks the entry from then on
    }
}
