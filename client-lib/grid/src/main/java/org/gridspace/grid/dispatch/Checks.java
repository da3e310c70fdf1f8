package org.gridspace.grid.dispatch;

import java.util.List;
import java.util.Locale;

/** Counts what a quorum has cost and found. */
final class Checks {
    private final int quorum;
    private long agreed;
    private long believed;
    private long disputed;
    private long undecided;
    private long runs;

    Checks(int quorum) {
        this.quorum = quorum;
    }

    void ran() {
        runs++;
    }

    void undecided() {
        undecided++;
    }

    /** A task has its result by these; who said so and who didn't is remembered. */
    void decided(List<Case.Ballot> agreeing, List<Case.Ballot> outvoted) {
        if (agreeing.size() < quorum) {
            believed++;
            agreeing.forEach(ballot -> ballot.from().reputation().believed());
            return;
        }
        agreed++;
        if (agreeing.get(0).vote().isOfTheTask()) {
            disputed += outvoted.isEmpty() ? 0 : 1;
            agreeing.forEach(ballot -> ballot.from().reputation().agreed());
            outvoted.forEach(ballot -> ballot.from().reputation().outvoted());
        }
    }

    /** One line for people. */
    @Override
    public String toString() {
        long tasks = agreed + believed + undecided;
        return String.format(
                Locale.ROOT,
                "quorum %d: %d of %d tasks were checked; %d had a wrong result among theirs, %d found no majority. Runs: %d, %.0f %% more than one each",
                quorum,
                agreed + undecided,
                tasks,
                disputed,
                undecided,
                runs,
                tasks == 0 ? 0 : 100.0 * (runs - tasks) / tasks);
    }
}
