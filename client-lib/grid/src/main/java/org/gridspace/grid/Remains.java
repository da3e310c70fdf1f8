package org.gridspace.grid;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import net.jini.core.entry.Entry;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.TypeCount;
import org.gridspace.job.LogEntry;
import org.gridspace.job.StatusEntry;

/** What jobs leave in a space, all together: no more than it has room for, whoever left it. Immutable. */
final class Remains {
    /** Most reports, of the jobs that are going on as well. */
    static final int MOST_REPORTS = 2_000;
    /** Most entries with lines: 64 MiB if all of them are full. */
    static final int MOST_LOGS = 64 * (JobLog.MOST / JobLog.PART);

    private static final int MOST_AT_ONCE = 100;

    private final SpaceClient client;

    Remains(SpaceClient client) {
        this.client = client;
    }

    /** The oldest go if there's too much; doesn't wait. */
    void trim() {
        client.census().thenAccept(census -> {
            clear(census, StatusEntry.ended(), MOST_REPORTS);
            clear(census, new LogEntry(), MOST_LOGS);
        });
    }

    private CompletableFuture<Integer> clear(List<TypeCount> census, Entry template, int most) {
        long there = census.stream()
                .filter(line ->
                        line.type().className().equals(template.getClass().getName()))
                .mapToLong(TypeCount::entries)
                .sum();
        return there <= most
                ? CompletableFuture.completedFuture(0)
                : client.clear(template, (int) Math.min(MOST_AT_ONCE, there - most));
    }
}
