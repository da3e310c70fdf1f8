package org.gridspace.admin.space;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Tells a slow space from a silent one by its answers to a query that costs it nothing, even late ones. Thread-safe. */
final class SpaceSilence {
    private static final long SILENT_NANOS = TimeUnit.SECONDS.toNanos(8);

    private boolean isWaiting; // guarded by this, as is the next field
    private long askedNanos;

    /** Records that a query has been sent, and returns it. */
    synchronized <T> CompletableFuture<T> watch(CompletableFuture<T> query) {
        askedNanos = isWaiting ? askedNanos : System.nanoTime();
        isWaiting = true;
        return query.thenApply(this::answered);
    }

    private synchronized <T> T answered(T answer) {
        isWaiting = false;
        return answer;
    }

    /** Returns whether no query has been answered for so long that the space counts as down. */
    synchronized boolean isSilent() {
        return isWaiting && System.nanoTime() - askedNanos >= SILENT_NANOS;
    }
}
