package org.gridspace.client;

import java.util.List;
import net.jini.core.entry.Entry;
import org.gridspace.wire.LeaseKind;

/** Renews entries by what they are: those that others have written, whose leases nobody here has. No state. */
public final class Renewals {
    private static final long READING_MILLIS = 60_000;
    private static final long MOST = 10_000;

    private Renewals() {}

    /**
     * Renews the leases of all entries that match and nobody has taken, up to {@value #MOST}; doesn't wait. What can't be renewed is passed over.
     *
     * @param leaseMillis from now on, 1 or more
     */
    public static void renewAll(SpaceClient client, Entry template, long leaseMillis) {
        client.contentsPacked(List.of(new PackedTemplate(client.pack(template))), READING_MILLIS, MOST, 0)
                .thenAccept(contents -> renew(client, contents, contents.first(), leaseMillis));
    }

    private static void renew(SpaceClient client, OpenContents contents, OpenContents.Page page, long leaseMillis) {
        for (OpenContents.Item item : page.items()) {
            client.renewLease(LeaseKind.ENTRY, item.entryId(), leaseMillis, null);
        }
        if (!page.last() && !page.items().isEmpty()) {
            long last = page.items().get(page.items().size() - 1).entryId();
            contents.after(last).thenAccept(next -> renew(client, contents, next, leaseMillis));
        }
    }
}
