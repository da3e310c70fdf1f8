package org.gridspace.client;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.wire.LeaseKind;

/**
 * Renews the leases of entries that match a template. This class is for entries that other clients wrote, whose lease
 * objects this process does not have. Stateless.
 */
@Internal
public final class Renewals {
    private static final long MATCH_SET_LEASE_MILLIS = 60_000;

    private Renewals() {}

    /**
     * Asynchronously renews the leases of all matching entries that have not been taken. Entries that cannot
     * be renewed are skipped.
     *
     * @param leaseMillis the new lease duration from now, in milliseconds; at least 1
     */
    public static void renewAll(SpaceClient client, Entry template, long leaseMillis) {
        forEach(client, template, item -> renew(client, item, leaseMillis));
    }

    /** Like {@link #renewAll}, but removes the entries that are no longer needed. One that cannot be unpacked expires. */
    @SuppressWarnings("checkstyle:IllegalCatch") // unpacking declares Exception
    public static <E extends Entry> void renewOrRemove(
            SpaceClient client, E template, long leaseMillis, Predicate<E> isNeeded) {
        forEach(client, template, item -> {
            try {
                if (isNeeded.test(client.<E>unpack(item.entry()))) {
                    renew(client, item, leaseMillis);
                } else {
                    new SpaceLease(client, LeaseKind.ENTRY, item.entryId(), 0).cancelAsync();
                }
            } catch (Exception e) {
                System.getLogger(Renewals.class.getName()).log(Level.DEBUG, "Not renewing an unreadable entry", e);
            }
        });
    }

    private static void renew(SpaceClient client, MatchSetPager.Item item, long leaseMillis) {
        LeaseCalls.renew(client, LeaseKind.ENTRY, item.entryId(), leaseMillis, null);
    }

    private static void forEach(SpaceClient client, Entry template, Consumer<MatchSetPager.Item> action) {
        client.contentsPacked(
                        List.of(new PackedTemplate(client.pack(template))), MATCH_SET_LEASE_MILLIS, Long.MAX_VALUE, 0)
                .thenAccept(contents -> forEach(contents, contents.first(), action));
    }

    private static void forEach(MatchSetPager contents, MatchSetPager.Page page, Consumer<MatchSetPager.Item> action) {
        page.items().forEach(action);
        if (!page.last() && !page.items().isEmpty()) {
            long last = page.items().get(page.items().size() - 1).entryId();
            contents.pageAfter(last).thenAccept(next -> forEach(contents, next, action));
        }
    }
}
