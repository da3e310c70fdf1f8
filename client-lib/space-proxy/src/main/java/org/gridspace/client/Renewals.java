package org.gridspace.client;

import java.util.List;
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
        client.contentsPacked(
                        List.of(new PackedTemplate(client.pack(template))), MATCH_SET_LEASE_MILLIS, Long.MAX_VALUE, 0)
                .thenAccept(contents -> renew(client, contents, contents.first(), leaseMillis));
    }

    private static void renew(SpaceClient client, MatchSetPager contents, MatchSetPager.Page page, long leaseMillis) {
        for (MatchSetPager.Item item : page.items()) {
            LeaseCalls.renew(client, LeaseKind.ENTRY, item.entryId(), leaseMillis, null);
        }
        if (!page.last() && !page.items().isEmpty()) {
            long last = page.items().get(page.items().size() - 1).entryId();
            contents.pageAfter(last).thenAccept(next -> renew(client, contents, next, leaseMillis));
        }
    }
}
