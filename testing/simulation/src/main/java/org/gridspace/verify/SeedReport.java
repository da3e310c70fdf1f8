package org.gridspace.verify;

import java.util.List;
import org.gridspace.verify.check.Violation;
import org.gridspace.verify.history.History;
import org.gridspace.verify.simulation.Settings;

/**
 * What became of one seed.
 *
 * @param seed which
 * @param settings at what size
 * @param history what the clients did and saw
 * @param violations what is wrong, the plainest first; empty if nothing is
 * @param undecided how many parts of the history could not be decided
 */
public record SeedReport(long seed, Settings settings, History history, List<Violation> violations, int undecided) {
    /** Copies the list. */
    public SeedReport {
        violations = List.copyOf(violations);
    }

    /** What lives through it again. */
    public String command() {
        return "gridspace verify --seed " + seed + " --steps " + settings.steps() + " --clients " + settings.clients()
                + " --replicas " + settings.replicas();
    }

    /** Whether nothing is wrong. */
    public boolean isRight() {
        return violations.isEmpty();
    }
}
