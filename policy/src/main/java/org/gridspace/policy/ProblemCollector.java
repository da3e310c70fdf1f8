package org.gridspace.policy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Collects the problems found while parsing and compiling one policy file, so that they are reported together. Confined
 * to one compilation.
 */
final class ProblemCollector {
    /** Maximum number of problems that are reported. A file with more is probably not a policy file. */
    static final int MAX_REPORTED = 100;

    private static final Comparator<PolicyProblem> BY_PLACE =
            Comparator.comparingInt(PolicyProblem::line).thenComparingInt(PolicyProblem::column);

    private final String file;
    private final List<PolicyProblem> found = new ArrayList<>();
    private int omitted;

    ProblemCollector(String file) {
        this.file = file;
    }

    /** Returns the name of the policy file. */
    String file() {
        return file;
    }

    /** Records a problem at a position. */
    void note(PolicyFilePosition at, String text) {
        note(new PolicyProblem(file, at.line(), at.column(), text));
    }

    /** Records a problem and those attached to it, ignoring duplicates. */
    void note(PolicyProblem problem) {
        for (PolicyProblem each : problem.all()) {
            if (found.stream()
                    .anyMatch(known -> String.valueOf(known.getMessage()).equals(each.getMessage()))) {
                continue;
            }
            if (found.size() < MAX_REPORTED) {
                found.add(each);
            } else {
                omitted++;
            }
        }
    }

    /** Throws all recorded problems, sorted by position, if there are any. */
    void throwIfAny() throws PolicyProblem {
        if (found.isEmpty()) {
            return;
        }
        found.sort(BY_PLACE);
        if (omitted > 0) {
            found.add(new PolicyProblem(file, "and " + omitted + " more problems"));
        }
        throw PolicyProblem.of(found);
    }
}
