package org.gridspace.verify.check;

import java.util.List;

/**
 * What the checker says of a history.
 *
 * @param violations what is wrong, the plainest first
 * @param undecided how many parts of the history were too tangled to be decided within the limit
 * @param states how many states the search has seen
 */
public record Verdict(List<Violation> violations, int undecided, long states) {
    /** Copies the list. */
    public Verdict {
        violations = List.copyOf(violations);
    }

    /** Whether nothing is wrong, as far as could be decided. */
    public boolean isRight() {
        return violations.isEmpty();
    }
}
