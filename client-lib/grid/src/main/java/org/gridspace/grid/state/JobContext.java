package org.gridspace.grid.state;

import java.util.UUID;
import java.util.function.Consumer;
import org.gridspace.common.Texts;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.grid.space.SpaceOutage;

/**
 * The parts of a job's master that do not depend on a particular space.
 *
 * @param standardError prints to the program's standard error, above the progress bar if there is one
 */
public record JobContext(
        UUID id,
        String name,
        JobSettings options,
        GridContext grid,
        TrustedWorkers trusted,
        JobLifecycle lifecycle,
        SpaceOutage outage,
        Consumer<String> standardError) {

    public long leaseMillis() {
        return options.lease().toMillis();
    }

    public TaskCounters.Counts taskCounts() {
        return lifecycle.counts();
    }

    /** Prints a line for the user, after the name of the job. */
    public void print(String line) {
        standardError.accept("[" + Texts.cleaned(name, DeathCertificate.MAX_LINE) + "] "
                + Texts.cleanedLines(line, line.length()) + System.lineSeparator());
    }
}
