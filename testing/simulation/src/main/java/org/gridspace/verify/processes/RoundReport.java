package org.gridspace.verify.processes;

import java.util.Collections;
import java.util.List;
import org.gridspace.verify.check.Violation;
import org.gridspace.verify.history.History;
import org.gridspace.verify.history.HistoryTime;
import org.gridspace.verify.history.RecordedRequest;

/**
 * The result of one round of fault injection.
 *
 * @param number the round's number, starting at 1
 * @param fault a description of the fault
 * @param gapsMillis for each client, the time from the fault to the first reply to a request sent after the fault
 * @param history the operations of the clients and their results
 * @param violations the violations found, simplest first; empty if there are none
 * @param undecided the number of history partitions that were too complex to check
 */
public record RoundReport(
        int number, String fault, List<Long> gapsMillis, History history, List<Violation> violations, int undecided) {
    /** Copies the lists. */
    public RoundReport {
        gapsMillis = List.copyOf(gapsMillis);
        violations = List.copyOf(violations);
    }

    /** Returns the time from the fault until the first client was served again. */
    public long shortestGapMillis() {
        return gapsMillis.isEmpty() ? 0 : Collections.min(gapsMillis);
    }

    /** Returns the time from the fault until all clients were served again. */
    public long longestGapMillis() {
        return gapsMillis.isEmpty() ? 0 : Collections.max(gapsMillis);
    }

    /**
     * Returns the longest time for which a request had no reply, beyond the time that it asked to wait for an entry.
     * Claims are left out, because the history lacks their timeouts.
     */
    public long longestWaitMillis() {
        return history.operations().stream()
                .filter(operation -> !operation.responded().equals(HistoryTime.NEVER))
                .filter(operation -> !(operation.action() instanceof RecordedRequest.ClaimStep step
                        && step.kind() == RecordedRequest.ClaimStep.Kind.CLAIM))
                .filter(operation -> !(operation.action() instanceof RecordedRequest.QueueStep step && step.isClaim()))
                .mapToLong(operation -> operation.responded().millis()
                        - operation.invoked().millis()
                        - (operation.action() instanceof RecordedRequest.Match match ? match.timeoutMillis() : 0))
                .reduce(0, Math::max);
    }

    /** Returns whether the whole history was checked and no violation was found. */
    public boolean passed() {
        return violations.isEmpty() && undecided == 0;
    }
}
