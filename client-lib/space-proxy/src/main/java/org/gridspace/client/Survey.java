package org.gridspace.client;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.gridspace.annotation.Internal;
import org.gridspace.client.session.EventReceiver;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.EntryUnusable;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.jspecify.annotations.Nullable;

/**
 * Runs read-only inspection queries against a space without blocking, using the session of one {@link SpaceClient}.
 * Thread-safe.
 */
@Internal
public final class Survey {
    private static final Logger LOG = System.getLogger(Survey.class.getName());
    private static final long MATCH_SET_LEASE_MILLIS = 60_000;

    private final SpaceClient client;

    /** Creates an instance that uses the given client. */
    public Survey(SpaceClient client) {
        this.client = client;
    }

    /**
     * Returns up to {@code most} entries that match any of the queries, oldest first. Entries that this process cannot
     * unpack are skipped.
     */
    public <T> CompletableFuture<List<T>> all(Collection<? extends Query<? extends T>> queries, int most) {
        QuerySet<T> wanted = QuerySet.of(queries);
        return client.contentsPacked(wanted.templates(), MATCH_SET_LEASE_MILLIS, most, 0)
                .thenCompose(open -> collectPages(open, open.first(), wanted, new ArrayList<>())
                        .whenComplete((all, failure) -> {
                            SpaceLease lease = open.lease();
                            if (lease != null) {
                                lease.cancelAsync();
                            }
                        }));
    }

    private static <T> CompletableFuture<List<T>> collectPages(
            MatchSetPager open, MatchSetPager.Page page, QuerySet<T> wanted, List<T> found) {
        long last = 0;
        for (MatchSetPager.Item item : page.items()) {
            last = item.entryId();
            try {
                found.add(wanted.unpack(item.entry()));
            } catch (EntryUnusable e) {
                LOG.log(
                        Level.DEBUG,
                        "skipping a matching entry of the space, because this process cannot unpack it",
                        e);
            }
        }
        return page.last() || page.items().isEmpty() || found.size() >= open.maxEntries()
                ? CompletableFuture.completedFuture(found)
                : open.pageAfter(last).thenCompose(next -> collectPages(open, next, wanted, found));
    }

    /** Reads a matching entry as soon as one exists, without a timeout. */
    public PendingMatch<PackedEntry> awaitAny(Query<?> query) {
        return client.matchCall(MatchKind.READ, query.template(), Long.MAX_VALUE, 0)
                .start();
    }

    /** Like {@link #watchEntries}, but does not pass the entry. */
    public CompletableFuture<SpaceLease> watch(
            Collection<? extends Query<?>> queries, Runnable written, Runnable ended) {
        return this.<Object>watchEntries(queries, entry -> written.run(), ended);
    }

    /**
     * Passes each matching entry that becomes visible to {@code written}, until the returned lease is cancelled.
     * Entries that this process cannot unpack are skipped.
     *
     * @param ended is run if no more events can be delivered
     */
    public <T> CompletableFuture<SpaceLease> watchEntries(
            Collection<? extends Query<? extends T>> queries, Consumer<T> written, Runnable ended) {
        QuerySet<T> wanted = QuerySet.of(queries);
        var receiver = new EventReceiver() {
            @Override
            public void receive(long registration, long number, boolean visibility, @Nullable PackedEntry entry) {
                try {
                    written.accept(wanted.unpack(Objects.requireNonNull(entry)));
                } catch (EntryUnusable e) {
                    LOG.log(Level.DEBUG, "skipping an event, because this process cannot unpack its entry", e);
                }
            }

            @Override
            public void ended(Exception reason) {
                ended.run();
            }
        };
        return client.registerPacked(EventKind.VISIBLE, wanted.templates(), Long.MAX_VALUE, receiver, 0)
                .thenApply(AcceptedEventRegistration::lease);
    }
}
