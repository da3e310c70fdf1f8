package org.gridspace.grid;

import java.util.UUID;
import java.util.function.Consumer;
import org.gridspace.failure.DeathCertificate;

/**
 * The parts of a job's master that do not depend on a particular space.
 *
 * @param standardError prints to the program's standard error, above the progress bar if there is one
 */
record JobContext(
        UUID id,
        String name,
        JobSettings options,
        GridContext grid,
        TrustedWorkers trusted,
        JobLifecycle lifecycle,
        SpaceOutage outage,
        Consumer<String> standardError) {

    long leaseMillis() {
        return options.lease().toMillis();
    }

    TaskCounters.Counts taskCounts() {
        return lifecycle.counts();
    }

    /** Prints a line for the user, after the name of the job. */
    void print(String line) {
        standardError.accept("[" + DeathCertificate.cleaned(name, DeathCertificate.MAX_LINE) + "] "
                + DeathCertificate.cleanedLines(line, line.length()) + System.lineSeparator());
    }
}
