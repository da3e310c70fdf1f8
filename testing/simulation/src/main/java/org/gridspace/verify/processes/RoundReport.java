package org.gridspace.verify.processes;

import java.util.Collections;
import java.util.List;
import org.gridspace.verify.check.Violation;
import org.gridspace.verify.history.History;

/**
 * What became of a round.
 *
 * @param number which, from 1
 * @param fault what happened in it
 * @param gapsMillis for each client, how long after the fault it was answered something that it had asked after it
 * @param history what the clients did and saw
 * @param violations what is wrong, the plainest first; empty if nothing is
 * @param undecided how many parts of the history could not be decided
 */
public record RoundReport(
        int number, String fault, List<Long> gapsMillis, History history, List<Violation> violations, int undecided) {
    /** Copies the lists. */
    public RoundReport {
        gapsMillis = List.copyOf(gapsMillis);
        violations = List.copyOf(violations);
    }

    /** How long nobody was served. */
    public long shortestGapMillis() {
        return gapsMillis.isEmpty() ? 0 : Collections.min(gapsMillis);
    }

    /** How long somebody wasn't served. */
    public long longestGapMillis() {
        return gapsMillis.isEmpty() ? 0 : Collections.max(gapsMillis);
    }

    /** Whether nothing is wrong. */
    public boolean isRight() {
        return violations.isEmpty() && undecided == 0;
    }
}
