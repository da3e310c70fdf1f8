package org.gridspace.verify.processes;

import java.nio.file.Path;
import java.util.Set;

/**
 * What is to be tried.
 *
 * @param seed chooses work and faults; what comes of them also depends on the machine
 * @param rounds how many faults one after the other, 1 or more
 * @param faults of which kinds, at least one
 * @param clients how many client processes, 2 to 64
 * @param release what is tried
 * @param before the release that the hosts begin with; they are upgraded in the first round, one by one. The same, if that isn't to be tried
 * @param folder where the logs and the history go if something is wrong
 */
public record Plan(
        long seed, int rounds, Set<FaultKind> faults, int clients, Release release, Release before, Path folder) {
    private static final int MOST_CLIENTS = 64;

    /** Checks the bounds above. */
    public Plan {
        if (rounds < 1) {
            throw new IllegalArgumentException(rounds + " rounds: 1 or more");
        }
        if (clients < 2 || clients > MOST_CLIENTS) {
            throw new IllegalArgumentException(clients + " clients: 2 to " + MOST_CLIENTS);
        }
        if (faults.isEmpty()) {
            throw new IllegalArgumentException("no fault to try");
        }
        faults = Set.copyOf(faults);
    }
}
