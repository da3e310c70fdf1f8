package org.gridspace.verify.check;

import java.util.List;

/**
 * The result of checking a recorded history of client operations for violations of the space's guarantees.
 *
 * @param violations the violations found, simplest first
 * @param undecided the number of partitions that were too complex to check within the state limit
 * @param states the number of states that the search visited
 */
public record CheckResult(List<Violation> violations, int undecided, long states) {
    /** Copies the list. */
    public CheckResult {
        violations = List.copyOf(violations);
    }

    /** Returns whether no violation was found. Undecided partitions do not count as violations. */
    public boolean passed() {
        return violations.isEmpty();
    }
}
