package org.gridspace.client;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.function.Predicate;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Row;
import org.gridspace.wire.LeaseKind;

/**
 * Renews the leases of entries that match a template. This class is for entries that other clients wrote, whose lease
 * objects this process does not have. Stateless.
 */
@Internal
public final class Renewals {
    private static final System.Logger LOG = System.getLogger(Renewals.class.getName());

    private static final long MATCH_SET_LEASE_MILLIS = 60_000;

    private Renewals() {}

    /**
     * Asynchronously renews the leases of all matching entries that have not been taken. Entries that cannot
     * be renewed are skipped.
     *
     * @param leaseMillis the new lease duration from now, in milliseconds; at least 1
     */
    public static void renewAll(SpaceClient client, Entry template, long leaseMillis) {
        client.contentsPacked(
                        List.of(new PackedTemplate(client.pack(template))), MATCH_SET_LEASE_MILLIS, Long.MAX_VALUE, 0)
                .thenAccept(contents -> renewFrom(client, contents, contents.first(), leaseMillis));
    }

    private static void renewFrom(
            SpaceClient client, MatchSetPager contents, MatchSetPager.Page page, long leaseMillis) {
        page.items().forEach(item -> renew(client, item.entryId(), leaseMillis));
        if (!page.last() && !page.items().isEmpty()) {
            contents.pageAfter(page.items().getLast().entryId())
                    .thenAccept(next -> renewFrom(client, contents, next, leaseMillis));
        }
    }

    /**
     * Asynchronously renews the entries of a class that are still needed, and removes the others, without fetching their large
     * values. One that cannot be unpacked expires. The space scans the whole class, so this suits few, large entries.
     *
     * @param field the name of the field that selects the entries by having the given value
     * @param isNeeded receives each entry with null in place of its large values
     */
    @SuppressWarnings("checkstyle:IllegalCatch") // unpacking declares Exception
    public static <E extends Entry> void renewOrRemove(
            SpaceClient client, Class<E> type, String field, Object value, long leaseMillis, Predicate<E> isNeeded) {
        var test = new Filter.Test(
                field, Filter.Comparison.IS, SpaceClients.codec().encode(value));
        client.queries().rows(new Filter(type.getName(), List.of(test))).whenComplete((rows, failure) -> {
            if (failure != null) {
                LOG.log(Level.DEBUG, "Cannot list the entries to renew; they last until the next attempt", failure);
                return;
            }
            for (Row row : rows) {
                try {
                    if (row.cells().stream().anyMatch(FieldPreview::isHidden)
                            || isNeeded.test(client.<E>unpack(withoutLargeValues(type, row)))) {
                        renew(client, row.entry(), leaseMillis);
                    } else {
                        client.queries().leaseOf(row.entry()).cancelAsync();
                    }
                } catch (Exception e) {
                    LOG.log(Level.DEBUG, "Not renewing an unreadable entry", e);
                }
            }
        });
    }

    private static PackedEntry withoutLargeValues(Class<? extends Entry> type, Row row) {
        byte[][] values = row.cells().stream()
                .map(cell -> cell.isWhole() ? cell.shown() : null)
                .toArray(byte[][]::new);
        return new PackedEntry(SpaceClients.codec().typeOf(type), PackedFields.pack(values));
    }

    private static void renew(SpaceClient client, long entryId, long leaseMillis) {
        LeaseCalls.renew(client, LeaseKind.ENTRY, entryId, leaseMillis, null);
    }
}
