package org.gridspace.client;

import java.rmi.NoSuchObjectException;
import java.rmi.RemoteException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import net.jini.core.entry.Entry;
import net.jini.core.entry.UnusableEntryException;
import net.jini.core.lease.Lease;
import net.jini.core.lease.UnknownLeaseException;
import net.jini.space.MatchSet;
import org.gridspace.client.MatchSetPager.Item;
import org.gridspace.client.MatchSetPager.Page;
import org.gridspace.entry.PackedEntry;
import org.jspecify.annotations.Nullable;

/**
 * A {@link MatchSet} of the entries that were visible when it was opened, fetched in pages, oldest first. Without a
 * transaction, the next page is prefetched when half of the current one remains. Under a transaction, each entry is
 * fetched only when {@link #next} needs it, so that no other entries are locked.
 *
 * <p>Thread-safe: concurrent callers get different entries.
 */
final class RemoteMatchSet implements MatchSet {
    private final RemoteSpace space;
    private final MatchSetPager contents;
    private final Deque<Item> ready;
    /** The id of the entry that was returned last, or that would have been returned if it had been usable. */
    private long position;

    private long remaining;
    private boolean last;
    private boolean exhausted;
    private @Nullable CompletableFuture<Page> prefetchedPage;
    private @Nullable PackedEntry lastReturned;
    private @Nullable NoSuchObjectException invalid;

    RemoteMatchSet(RemoteSpace space, MatchSetPager contents) {
        this.space = space;
        this.contents = contents;
        this.remaining = contents.maxEntries();
        Page first = contents.first();
        this.ready = new ArrayDeque<>(first.items());
        this.last = first.last();
    }

    @Override
    public synchronized @Nullable Entry next() throws RemoteException, UnusableEntryException {
        PackedEntry packed = nextPacked();
        if (packed == null) {
            return null;
        }
        Entry entry = UnreadEntry.unpack(SpaceClients.codec(), packed);
        lastReturned = packed;
        return entry;
    }

    /** Like {@link #next}, but returns the entry in packed form and makes no snapshot available. */
    synchronized @Nullable PackedEntry nextPacked() throws RemoteException {
        lastReturned = null;
        if (invalid != null) {
            throw new NoSuchObjectException(invalid.getMessage());
        }
        if (exhausted || remaining == 0) {
            return null;
        }
        if (hasMaybeEnded()) {
            ready.clear(); // ask the space; if the set is still open, it resends these
            prefetchedPage = null;
            return read();
        }
        if (ready.isEmpty() && last && !contents.isUnderTransaction()) {
            exhausted = true;
            return null;
        }
        return ready.isEmpty() ? read() : pop();
    }

    private boolean hasMaybeEnded() {
        SpaceLease lease = contents.lease();
        return lease != null && (lease.isCancelled() || lease.getExpiration() <= contents.nowMillis());
    }

    private @Nullable PackedEntry read() throws RemoteException {
        CompletableFuture<Page> asked = prefetchedPage == null ? contents.pageAfter(position) : prefetchedPage;
        prefetchedPage = null;
        Page page;
        try {
            page = BlockingCalls.awaitLease(asked);
        } catch (UnknownLeaseException e) {
            ready.clear();
            invalid = new NoSuchObjectException(
                    "the match set has expired or was cancelled; call contents again, with a longer lease");
            throw invalid;
        }
        SpaceLease lease = contents.lease();
        if (lease != null) {
            lease.renewedUntil(page.leaseEnds());
        }
        ready.addAll(page.items());
        last = page.last();
        if (ready.isEmpty()) {
            exhausted = true;
            return null;
        }
        return pop();
    }

    private PackedEntry pop() {
        Item item = ready.remove();
        position = item.entryId();
        remaining--;
        if (!last
                && prefetchedPage == null
                && ready.size() <= MatchSetPager.PAGE_SIZE / 2
                && !contents.isUnderTransaction()) {
            prefetchedPage = contents.pageAfter(
                    ready.isEmpty() ? position : ready.getLast().entryId());
        }
        return item.entry();
    }

    /** Returns the id of the entry that {@link #next} last removed from the match set, whether or not it was usable. */
    synchronized long lastEntryId() {
        if (remaining == contents.maxEntries()) {
            throw new IllegalStateException("next() has not returned an entry yet; call it first");
        }
        return position;
    }

    @Override
    public @Nullable Lease getLease() {
        return contents.lease();
    }

    @Override
    public synchronized Entry getSnapshot() {
        if (lastReturned == null) {
            throw new IllegalStateException("next() has not been called, or its last call returned no entry");
        }
        return space.snapshotOf(lastReturned);
    }
}
