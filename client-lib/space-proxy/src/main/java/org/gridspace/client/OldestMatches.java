package org.gridspace.client;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import net.jini.core.entry.Entry;
import net.jini.core.entry.UnusableEntryException;
import org.gridspace.annotation.Internal;

/** Reads a few entries with a single request, which leaves no match set in the space. Stateless. */
@Internal
public final class OldestMatches {
    private static final Logger LOG = System.getLogger(OldestMatches.class.getName());
    private static final long LEASE_MILLIS = 1_000;

    private OldestMatches() {}

    /**
     * Reads the oldest entries that match a query, and skips those that cannot be unpacked. Dependent stages of the
     * future must not block.
     *
     * @param maxEntries 1 to 256
     */
    public static <E extends Entry> CompletableFuture<List<E>> read(
            SpaceClient client, Query<E> query, int maxEntries) {
        return client.contentsPacked(List.of(query.template()), LEASE_MILLIS, maxEntries, 0)
                .thenApply(pager -> unpack(pager.first(), query.type()));
    }

    private static <E> List<E> unpack(MatchSetPager.Page page, Class<E> type) {
        List<E> entries = new ArrayList<>();
        for (MatchSetPager.Item item : page.items()) {
            try {
                entries.add(type.cast(UnreadEntry.unpack(SpaceClients.codec(), item.entry())));
            } catch (UnusableEntryException e) {
                LOG.log(Level.DEBUG, "Skipping an entry of the class " + type.getName() + " that cannot be unpacked");
            }
        }
        return entries;
    }
}
