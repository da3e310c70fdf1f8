package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Collects the IDs of the entries that are added or restored while an incremental scan is in progress, so that the scan
 * can examine them too. Supports one subscriber at a time, and costs nothing when there is none.
 */
public final class AddedEntryFeed {
    private static final int MAX_PENDING = 1 << 15;

    private @Nullable Subscription subscription;

    /** Collects the IDs of the entries added since the subscription started. */
    public static final class Subscription {
        private final LongArrayList numbers = new LongArrayList();
        private boolean complete = true;

        /**
         * Returns whether no entry was missed. Entries are missed if another subscriber takes over or too many IDs
         * accumulate.
         */
        public boolean isComplete() {
            return complete;
        }

        /** Returns the IDs of the entries added since the previous call. */
        public long[] drain() {
            long[] drain = numbers.toLongArray();
            numbers.clear();
            return drain;
        }
    }

    /** Starts a subscription, which replaces the current one. */
    public Subscription subscribe() {
        if (subscription != null) {
            subscription.complete = false;
        }
        subscription = new Subscription();
        return subscription;
    }

    /** Ends the subscription if it is still the current one. */
    public void unsubscribe(Subscription listener) {
        if (subscription == listener) {
            subscription = null;
        }
    }

    /** Records that an entry was added to one of the sets. */
    void onAdded(long id) {
        if (subscription != null) {
            enqueue(subscription, id);
        }
    }

    private void enqueue(Subscription listener, long id) {
        if (listener.numbers.size() < MAX_PENDING) {
            listener.numbers.add(id);
        } else {
            listener.complete = false; // drops the subscription and its pending IDs
            subscription = null;
        }
    }
}
