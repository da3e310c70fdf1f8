package org.gridspace.grid.report;

import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.clock.SpaceClockEstimate;
import org.gridspace.grid.naming.JobNames;
import org.gridspace.grid.state.JobStatistics;
import org.gridspace.grid.state.TaskCounters;
import org.gridspace.job.JobDetails;
import org.gridspace.job.JobDetailsEntry;
import org.gridspace.job.ResidentReport;
import org.gridspace.vocabulary.DualClockTime;
import org.jspecify.annotations.Nullable;

/** Writes a job's {@link JobDetails} and {@link JobNames} to the space. Confined by the lock of its {@link JobStatusReporter}. */
final class JobDetailsWriter {
    /** Both pauses are a little shorter than meant, because they are checked once per second. */
    private static final long CHANGE_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private static final long REFRESH_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(JobDetails.REFRESH_MILLIS - 500);

    /** The size from which changes wait for the longer pause. */
    private static final int LARGE_BYTES = 8 << 10;

    private final SpaceClient client;
    private final UUID job;
    private final JobStatistics statistics;
    private final Executor threads;
    private final long leaseMillis;
    private final ReplacedEntry entry;
    private final ReplacedEntry names;
    private final SpaceClockEstimate clock = new SpaceClockEstimate();
    private volatile boolean isLarge;
    private CompletableFuture<?> writing = CompletableFuture.completedFuture(null);
    private TaskCounters.@Nullable Counts lastCounts;
    private long lastFailures;
    private long lastNames;
    private @Nullable ResidentReport lastResidents;
    private DualClockTime writtenAt = DualClockTime.now();

    /** @param threads runs the writes, which may block */
    JobDetailsWriter(SpaceClient client, UUID job, JobStatistics statistics, Executor threads, long leaseMillis) {
        this.client = client;
        this.job = job;
        this.statistics = statistics;
        this.threads = threads;
        this.leaseMillis = leaseMillis;
        this.entry = new ReplacedEntry(client, leaseMillis);
        this.names = new ReplacedEntry(client, leaseMillis);
    }

    boolean isDue(TaskCounters.Counts counts, DualClockTime now) {
        if (!writing.isDone()) {
            return false;
        }
        long nanos = now.nanosSince(writtenAt);
        boolean hasChanged = !counts.equals(lastCounts)
                || statistics.failures().total() != lastFailures
                || statistics.names().version() != lastNames
                || !Objects.equals(statistics.residents(), lastResidents);
        if (hasChanged && !isLarge) {
            return lastCounts == null || nanos > CHANGE_PAUSE_NANOS;
        }
        boolean isNeeded = hasChanged || counts.unfinished() > 0 || writing.isCompletedExceptionally();
        return nanos > (isNeeded ? REFRESH_PAUSE_NANOS : TimeUnit.MILLISECONDS.toNanos(leaseMillis) / 3);
    }

    /** Writes the details after any earlier write has ended. The future completes normally even if writing fails. */
    CompletableFuture<?> write(TaskCounters.Counts counts, boolean isFinal, DualClockTime now) {
        lastCounts = counts;
        lastFailures = statistics.failures().total();
        lastNames = statistics.names().version();
        lastResidents = statistics.residents();
        writtenAt = now;
        writing = writing.handle((done, failure) -> true)
                .thenComposeAsync(ready -> clock.update(client), threads)
                .thenComposeAsync(known -> send(counts, isFinal), threads);
        return writing.handle((done, failure) -> true);
    }

    private CompletableFuture<?> send(TaskCounters.Counts counts, boolean isFinal) {
        JobDetails details = statistics.details(job, counts.unfinished(), isFinal, clock);
        JobDetailsEntry ofDetails = details.toEntry();
        CompletableFuture<?> written = entry.write(ofDetails); // first, because the names may take a while
        JobNames current = statistics.names().current();
        JobDetailsEntry ofNames = current.toEntry(job, details.writtenMillis());
        isLarge = Objects.requireNonNull(ofDetails.data).length + Objects.requireNonNull(ofNames.data).length
                > LARGE_BYTES;
        return current.equals(JobNames.NONE) ? written : CompletableFuture.allOf(names.write(ofNames), written);
    }
}
