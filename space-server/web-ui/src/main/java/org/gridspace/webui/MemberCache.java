package org.gridspace.webui;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.FoundMember;

/**
 * Shares one list of a grid's members among the pollers of all spaces. A query takes seconds if any tracker is silent,
 * which must not make the spaces look slow. Thread-safe.
 */
final class MemberCache {
    private static final long FRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The time that callers wait for a query before they use the previous list. */
    private static final long WAIT_MILLIS = 500;

    private final Supplier<List<FoundMember>> trackers;
    private volatile List<FoundMember> members = List.of();
    private volatile boolean isCurrent = true;
    private CompletableFuture<?> query = CompletableFuture.completedFuture(null); // guarded by this, as are the next
    private CompletableFuture<?> awaited = query;
    private long startedNanos = System.nanoTime() - FRESH_NANOS;

    MemberCache(Supplier<List<FoundMember>> trackers) {
        this.trackers = trackers;
    }

    /** Returns the members that the trackers have listed last. */
    List<FoundMember> members() {
        refresh().join();
        return members;
    }

    private synchronized CompletableFuture<?> refresh() {
        if (query.isDone() && System.nanoTime() - startedNanos >= FRESH_NANOS) {
            startedNanos = System.nanoTime();
            boolean hasList = !members.isEmpty();
            query = CompletableFuture.runAsync(this::ask, action -> DaemonThreads.start("gridspace-members", action));
            awaited = hasList ? query.copy().completeOnTimeout(null, WAIT_MILLIS, TimeUnit.MILLISECONDS) : query;
        }
        return awaited;
    }

    private void ask() {
        List<FoundMember> listed = trackers.get(); // a tracker that answers lists at least itself
        isCurrent = !listed.isEmpty();
        members = listed.isEmpty() ? members : listed;
    }

    /** Returns whether a tracker has answered the last query. */
    boolean isCurrent() {
        return isCurrent;
    }
}
