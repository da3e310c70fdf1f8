package org.gridspace.worker.job;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.gridspace.common.Texts;
import org.gridspace.common.TokenBucket;
import org.gridspace.failure.DeathCertificate;
import org.jspecify.annotations.Nullable;

/**
 * Writes the output of tasks to the worker's log, line by line, under a separate logger. The rate is limited so that
 * tasks, which may be untrusted, cannot fill the disk that holds the log. Thread-safe.
 */
public final class TaskOutputLog {
    static final long BYTES_PER_SECOND = 16 << 10;

    private static final Logger LOG = System.getLogger("org.gridspace.tasks");
    private static final int HEADING = 60;

    private final TokenBucket bucket = new TokenBucket(BYTES_PER_SECOND, System.nanoTime());

    @GuardedBy("this")
    private long droppedLines;

    /** Logs lines that a task of the given job has printed. */
    @SuppressWarnings("GuardedBy") // the lambda runs at once, under the lock
    public synchronized void add(ActiveJob job, @Nullable Integer task, String lines) {
        if (!LOG.isLoggable(Level.INFO)) {
            return;
        }
        String name = Texts.cleaned(job.toString(), HEADING);
        lines.lines().forEach(line -> {
            String clean = Texts.cleaned(line, DeathCertificate.MAX_LINE);
            if (!bucket.tryTake(clean.length() + HEADING, System.nanoTime())) {
                droppedLines++;
                return;
            }
            if (droppedLines > 0) {
                LOG.log(
                        Level.INFO,
                        "Dropped " + droppedLines + " lines of task output because they exceeded the log's rate limit");
                droppedLines = 0;
            }
            LOG.log(Level.INFO, name + " " + task + ": " + clean);
        });
    }
}
