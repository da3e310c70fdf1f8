package org.gridspace.verify.check;

import java.util.HashMap;
import java.util.Map;
import org.gridspace.verify.history.Action;
import org.gridspace.verify.history.Crash;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.Moment;
import org.gridspace.verify.history.Operation;
import org.gridspace.verify.history.Result;
import org.gridspace.verify.history.Scope;

/**
 * Which effects stay for certain. A take does if its session is in order, or if the space answered something that was asked in the same
 * session after it: the acknowledgement was sent before; or if its client lives and the space, however long it was away, has been within its reach. Under a transaction it stays with the commit.
 */
final class Settling {
    private final History history;
    /** When the last request was asked that the space answered. */
    private final Map<Span, Long> lastAnswered = new HashMap<>();

    private final Map<Long, Operation> commits = new HashMap<>();

    /**
     * A session between two losses.
     *
     * @param losses how many there were before
     */
    private record Span(long session, long losses) {}

    Settling(History history) {
        this.history = history;
        for (Operation operation : history.operations()) {
            boolean isWaitedFor = !(operation.action() instanceof Action.Begin)
                    && !(operation.action() instanceof Action.Share) // which may be asked again in the next session
                    && !(operation.action() instanceof Action.Keep); // as this
            if (isWaitedFor && operation.result().isAnswer() && !isRevocable(operation)) {
                long asked = operation.invoked().order();
                lastAnswered.merge(span(operation.session(), asked), asked, Math::max);
            }
            if (operation.action() instanceof Action.Commit commit && operation.result() instanceof Result.Done) {
                commits.put(commit.transaction(), operation);
            }
        }
    }

    private Span span(long session, long order) {
        return new Span(
                session,
                history.crashes().stream()
                        .filter(crash -> crash.at().order() < order)
                        .count());
    }

    /** Whether what this operation took never comes back. */
    boolean isFinal(Operation taker) {
        long transaction = taker.action().transaction();
        if (transaction != 0) {
            Operation commit = commits.get(transaction);
            return commit != null && !isRevocable(commit);
        }
        return isConfirmed(taker) && !isRevocable(taker);
    }

    /** Whether the space knows that the client has what it took, or the take stays with the commit of the hold with which its session ends. */
    boolean isConfirmed(Operation taker) {
        Scope scope = history.scopes().get(taker.session());
        if (scope != null && commits.containsKey(scope.hold())) {
            return true;
        }
        long arrived = taker.responded().order();
        return !history.brokenSessions().containsKey(taker.session())
                || history.heard().getOrDefault(taker.session(), -1L) > arrived
                || lastAnswered.getOrDefault(span(taker.session(), arrived), -1L)
                        > arrived; // what is asked after a loss may not say it again
    }

    /** Whether a loss that was allowed may have undone it. */
    boolean isRevocable(Operation operation) {
        for (Crash crash : history.crashes()) {
            if (operation.responded().order() > crash.since().order()
                    && operation.invoked().order() < crash.at().order()) {
                return true;
            }
        }
        return false;
    }

    /** When the last loss happened between an operation's invocation and its response; -1 if none did. */
    long lossWithinMillis(Operation operation) {
        long last = -1;
        for (Crash crash : history.crashes()) {
            if (crash.at().order() > operation.invoked().order()
                    && crash.at().order() < operation.responded().order()) {
                last = Math.max(last, crash.at().millis());
            }
        }
        return last;
    }

    /** From when on nobody else can see what this operation took for good. */
    Moment takenBy(Operation taker) {
        return taker.responded(); // under a transaction, too: it's locked from then on
    }
}
