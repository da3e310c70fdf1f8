package org.gridspace.grid.report;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import net.jini.core.entry.Entry;
import org.gridspace.client.SpaceClient;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.entry.TypeCount;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Row;
import org.gridspace.job.ElementCountEntry;
import org.gridspace.job.JobDetailsEntry;
import org.gridspace.job.LogEntry;
import org.gridspace.job.StatusEntry;
import org.gridspace.job.TimingEntry;

/**
 * Deletes the oldest status, details, log and timing entries from a space when there are too many, regardless of which
 * program wrote them. Also keeps the timings of one job from expiring. No method blocks. Immutable.
 */
final class JobRetention {
    private static final int MAX_REMOVED_AT_ONCE = 100;

    private final SpaceClient client;
    private final UUID job;

    JobRetention(SpaceClient client, UUID job) {
        this.client = client;
        this.job = job;
    }

    /** Removes the oldest entries if a limit is exceeded. */
    CompletableFuture<?> trim() {
        return client.census()
                .thenCompose(census -> CompletableFuture.allOf(
                        clear(StatusEntry.ended(), count(census, StatusEntry.class) - StatusEntry.MAX_PER_SPACE),
                        clear(new LogEntry(), count(census, LogEntry.class) - LogEntry.MAX_PER_SPACE),
                        clear(
                                new JobDetailsEntry(),
                                count(census, JobDetailsEntry.class) - JobDetailsEntry.MAX_PER_SPACE),
                        clear(
                                new ElementCountEntry(),
                                count(census, ElementCountEntry.class) - StatusEntry.MAX_PER_SPACE),
                        trimTimings(count(census, TimingEntry.class))));
    }

    private static long count(List<TypeCount> census, Class<?> type) {
        return census.stream()
                .filter(line -> line.type().className().equals(type.getName()))
                .mapToLong(TypeCount::entries)
                .sum();
    }

    /** Trims the job's own timings first, so that a large job displaces no more of other jobs than it must. */
    private CompletableFuture<?> trimTimings(long inSpace) {
        if (inSpace <= TimingEntry.MAX_PER_JOB) {
            return CompletableFuture.completedFuture(null);
        }
        return timingIds()
                .thenCompose(own -> trimOwnTimings(own.size() - TimingEntry.MAX_PER_JOB))
                .thenCompose(done -> trimAllTimings());
    }

    private CompletableFuture<Integer> trimOwnTimings(int excess) {
        return clear(TimingEntry.template(job), excess)
                .thenCompose(removed ->
                        removed > 0 ? trimOwnTimings(excess - removed) : CompletableFuture.completedFuture(0));
    }

    /** Counts again after each step, because other masters remove the same excess. */
    private CompletableFuture<Integer> trimAllTimings() {
        return client.census().thenCompose(census -> {
            long excess = count(census, TimingEntry.class) - TimingEntry.MAX_PER_SPACE;
            return clear(new TimingEntry(), excess)
                    .thenCompose(removed -> removed > 0 && removed < excess
                            ? trimAllTimings()
                            : CompletableFuture.completedFuture(removed));
        });
    }

    /** Removes some of the oldest matching entries, at most {@code excess}, and returns their number. */
    private CompletableFuture<Integer> clear(Entry template, long excess) {
        if (excess <= 0) {
            return CompletableFuture.completedFuture(0);
        }
        return client.clear(template, (int) Math.min(MAX_REMOVED_AT_ONCE, excess));
    }

    /** Renews the leases of the job's timings, whose workers may be gone. */
    CompletableFuture<?> renewTimings() {
        return timingIds()
                .thenCompose(ids -> CompletableFuture.allOf(ids.stream()
                        .map(id -> client.queries().leaseOf(id).renewAsync(TimingEntry.LEASE_MILLIS))
                        .toArray(CompletableFuture[]::new)));
    }

    /** Lists the job's timing entries without fetching their content. */
    private CompletableFuture<List<Long>> timingIds() {
        byte[] id = FieldValueTextConverter.parse(UUID.class.getName(), job.toString());
        var filter =
                new Filter(TimingEntry.class.getName(), List.of(new Filter.Test("ofJob", Filter.Comparison.IS, id)));
        return client.queries()
                .rows(filter)
                .thenApply(rows -> rows.stream().map(Row::entry).toList());
    }
}
