package org.gridspace.grid;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import net.jini.core.entry.Entry;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.TypeCount;
import org.gridspace.job.LogEntry;
import org.gridspace.job.StatusEntry;

/**
 * Deletes the oldest job status and log entries from a space when there are too many, regardless of which program wrote
 * them. Immutable.
 */
final class JobRetention {
    private static final int MAX_REMOVED_AT_ONCE = 100;

    private final SpaceClient client;

    JobRetention(SpaceClient client) {
        this.client = client;
    }

    /** Removes the oldest entries if a limit is exceeded. Does not block. */
    void trim() {
        client.census().thenAccept(census -> {
            clear(census, StatusEntry.ended(), StatusEntry.MAX_PER_SPACE);
            clear(census, new LogEntry(), LogEntry.MAX_PER_SPACE);
        });
    }

    private CompletableFuture<Integer> clear(List<TypeCount> census, Entry template, int limit) {
        long count = census.stream()
                .filter(line ->
                        line.type().className().equals(template.getClass().getName()))
                .mapToLong(TypeCount::entries)
                .sum();
        return count <= limit
                ? CompletableFuture.completedFuture(0)
                : client.clear(template, (int) Math.min(MAX_REMOVED_AT_ONCE, count - limit));
    }
}
