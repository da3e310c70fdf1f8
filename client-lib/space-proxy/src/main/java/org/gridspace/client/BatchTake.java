package org.gridspace.client;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.annotation.Internal;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.EntryUnusable;

/** Takes many entries with one request, without blocking a thread. */
@Internal
public final class BatchTake {
    private static final Logger LOG = System.getLogger(BatchTake.class.getName());

    private BatchTake() {}

    /**
     * Takes up to {@code most} matching entries, oldest first, as soon as there is one. Entries that this process
     * cannot unpack are dropped.
     */
    public static <T> PendingMatch<List<T>> start(SpaceClient client, Query<T> query, int most) {
        QuerySet<T> wanted = QuerySet.of(query);
        PendingMatch<List<PackedEntry>> take = client.takeAllPacked(wanted.templates(), Long.MAX_VALUE, most, 0);
        return new PendingMatch<>(
                take.future().thenApply(found -> found.map(entries -> unpack(wanted, entries))), take.call);
    }

    private static <T> List<T> unpack(QuerySet<T> wanted, List<PackedEntry> entries) {
        List<T> usable = new ArrayList<>();
        for (PackedEntry entry : entries) {
            try {
                usable.add(wanted.unpack(entry));
            } catch (EntryUnusable e) {
                LOG.log(Level.DEBUG, "dropping a taken entry, because this process cannot unpack it", e);
            }
        }
        return usable;
    }
}
