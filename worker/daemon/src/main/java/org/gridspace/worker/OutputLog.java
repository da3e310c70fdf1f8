package org.gridspace.worker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.gridspace.failure.DeathCertificate;
import org.jspecify.annotations.Nullable;

/**
 * The worker's log of what tasks print, a line each, under a logger of its own. Only so much a second: tasks, a stranger's too, mustn't fill the disk
 * where the log is. Thread-safe.
 */
final class OutputLog {
    static final long BYTES_PER_SECOND = 16 << 10;

    private static final Logger LOG = System.getLogger("org.gridspace.tasks");
    private static final int HEADING = 60;

    private final Allowance allowance = new Allowance(BYTES_PER_SECOND, System.nanoTime());
    private long leftOut; // guarded by this: lines

    /** A task of that job has printed these lines. */
    synchronized void add(JobRun job, @Nullable Integer task, String lines) {
        if (!LOG.isLoggable(Level.INFO)) {
            return;
        }
        String name = DeathCertificate.cleaned(job.toString(), HEADING);
        lines.lines().forEach(line -> {
            String clean = DeathCertificate.cleaned(line, DeathCertificate.MAX_LINE);
            if (!allowance.tryTake(clean.length() + HEADING, System.nanoTime())) {
                leftOut++;
                return;
            }
            if (leftOut > 0) {
                LOG.log(Level.INFO, leftOut + " lines of tasks are left out here, as they came too fast");
                leftOut = 0;
            }
            LOG.log(Level.INFO, name + " " + task + ": " + clean);
        });
    }
}
