package org.gridspace.verify;

import java.util.List;
import org.gridspace.verify.check.Violation;
import org.gridspace.verify.history.History;
import org.gridspace.verify.simulation.SimulationSettings;

/**
 * The result of running and checking the simulation for one random seed.
 *
 * @param seed the seed
 * @param settings the size of the simulation
 * @param history the operations of the clients and their results
 * @param violations the violations found, simplest first; empty if there are none
 * @param undecided the number of history partitions that were too complex to check
 */
public record SeedReport(
        long seed, SimulationSettings settings, History history, List<Violation> violations, int undecided) {
    /** Copies the list. */
    public SeedReport {
        violations = List.copyOf(violations);
    }

    /** Returns the command line that reproduces this simulation. */
    public String command() {
        return "gridspace verify " + (settings.hasConsumers() ? "--consumers " : "") + "--seed " + seed + " --steps "
                + settings.steps() + " --clients " + settings.clients() + " --replicas " + settings.replicas();
    }

    /** Returns whether no violation was found. */
    public boolean passed() {
        return violations.isEmpty();
    }
}
