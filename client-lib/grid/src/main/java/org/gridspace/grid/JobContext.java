package org.gridspace.grid;

import java.util.UUID;
import org.gridspace.failure.DeathCertificate;

/**
 * The parts of a job's master that do not depend on a particular space.
 *
 * @param statusLine prints to the program's standard error
 */
record JobContext(
        UUID id,
        String name,
        JobOptions options,
        GridContext grid,
        TrustedWorkers trusted,
        JobLifecycle lifecycle,
        SpaceOutage outage,
        StatusLine statusLine) {

    long leaseMillis() {
        return options.lease().toMillis();
    }

    TaskCounters.Counts taskCounts() {
        return lifecycle.counts();
    }

    /** Prints a line for the user, after the name of the job. */
    void print(String line) {
        statusLine.print("[" + DeathCertificate.cleaned(name, DeathCertificate.MAX_LINE) + "] "
                + DeathCertificate.cleanedLines(line, line.length()) + System.lineSeparator());
    }
}
