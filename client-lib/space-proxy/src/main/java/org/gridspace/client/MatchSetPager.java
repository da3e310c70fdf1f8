package org.gridspace.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.gridspace.client.argument.JiniDurations;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.client.session.ReplyFuture;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the pages of a match set that is open in a space. Without a transaction, a page has many entries. Under a
 * transaction it has only one, because every entry that is read is locked. Immutable except for the lease.
 */
final class MatchSetPager {
    /** Number of entries per page when there is no transaction. */
    static final int PAGE_SIZE = 256;

    private final SpaceClient client;
    private final Session session;
    private final boolean underTransaction;
    private final long maxEntries;
    private final Page first;
    private final @Nullable SpaceLease lease;

    /** An entry of the match set. */
    record Item(long entryId, PackedEntry entry) {}

    /**
     * One page of the match set.
     *
     * @param items the entries, oldest first
     * @param last whether this is the last page
     * @param leaseEnds the wall-clock time, in milliseconds, at which the match set expires unless it is renewed
     */
    record Page(List<Item> items, boolean last, long leaseEnds) {}

    private MatchSetPager(
            SpaceClient client,
            Session session,
            boolean underTransaction,
            long maxEntries,
            Page first,
            @Nullable SpaceLease lease) {
        this.client = client;
        this.session = session;
        this.underTransaction = underTransaction;
        this.maxEntries = maxEntries;
        this.first = first;
        this.lease = lease;
    }

    static CompletableFuture<MatchSetPager> open(
            SpaceClient client,
            Session session,
            List<PackedTemplate> templates,
            long leaseMillis,
            long maxEntries,
            long transaction) {
        var call = new SimpleCall<>(Reply.ContentsPage.class, (Reply.ContentsPage page, long sent) -> {
            Page first = page(session, page, sent);
            SpaceLease lease = page.contents() == 0
                    ? null
                    : new SpaceLease(client, LeaseKind.CONTENTS, page.contents(), first.leaseEnds());
            return new MatchSetPager(client, session, transaction != 0, maxEntries, first, lease);
        });
        session.typeIds()
                .withAll(
                        PackedTemplate.types(templates),
                        (Map<EntryType, Integer> typeIds) -> call.send(
                                session,
                                0,
                                number -> new Request.OpenContents(
                                        number,
                                        transaction,
                                        PackedTemplate.numbered(PackedTemplate.unordered(templates), typeIds, session),
                                        leaseMillis,
                                        maxEntries,
                                        transaction == 0 ? PAGE_SIZE : 0)),
                        call::failed);
        return ReplyFuture.wrap(session, call.future());
    }

    private static Page page(Session session, Reply.ContentsPage page, long sent) {
        List<PackedEntry> entries = TakeBatchCall.packed(session, page.entries());
        var items = new ArrayList<Item>(entries.size());
        for (int i = 0; i < entries.size(); i++) {
            items.add(new Item(page.entries().get(i).entryId(), entries.get(i)));
        }
        return new Page(items, page.last(), JiniDurations.expiration(sent, page.leaseMillis()));
    }

    /** Returns the page that was received when the match set was opened. */
    Page first() {
        return first;
    }

    /** Returns the lease, or null if the first page contains the whole match set, which then cannot expire. */
    @Nullable
    SpaceLease lease() {
        return lease;
    }

    /** Returns the current time on the clock against which the lease expires. */
    long nowMillis() {
        return client.environment().currentTimeMillis();
    }

    /** Returns the maximum number of entries in the match set. */
    long maxEntries() {
        return maxEntries;
    }

    boolean isUnderTransaction() {
        return underTransaction;
    }

    /** Requests the page that follows the given entry. */
    CompletableFuture<Page> pageAfter(long entryId) {
        if (lease == null) {
            return CompletableFuture.completedFuture(new Page(List.of(), true, Long.MAX_VALUE));
        }
        Session target = session.isClosed() ? client.session() : session;
        return new SimpleCall<>(
                        Reply.ContentsPage.class, (Reply.ContentsPage page, long sent) -> page(target, page, sent))
                .send(
                        target,
                        0,
                        number -> new Request.ReadContents(
                                number, lease.id(), entryId, underTransaction ? 1 : PAGE_SIZE));
    }
}
