package org.gridspace.worker;

import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.gridspace.client.Held;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClient;
import org.gridspace.job.LaterTaskEntry;
import org.jspecify.annotations.Nullable;

/**
 * Asks one space for tasks of other jobs than those that take all of a worker's places by waiting: their masters may be dead, or they may wait for one
 * another for ever. One take is out as long as that is so. Thread-safe.
 */
final class GuestFeed {
    private static final int MOST_JOBS = 16;

    private final SpaceFeed feed;
    private final Supplier<Optional<Query<LaterTaskEntry>>> wanted;
    private final ChildJava java;
    private final TaskLine line;
    private final long holdMillis;
    private @Nullable PendingMatch<Held<LaterTaskEntry>> asking; // guarded by this, as all below
    private Set<UUID> without = Set.of();

    /** @param wanted what that Java can run just now */
    GuestFeed(
            SpaceFeed feed,
            Supplier<Optional<Query<LaterTaskEntry>>> wanted,
            ChildJava java,
            TaskLine line,
            long holdMillis) {
        this.feed = feed;
        this.wanted = wanted;
        this.java = java;
        this.line = line;
        this.holdMillis = holdMillis;
    }

    /** Has a take out if it is to have one. */
    void adjust(SpaceClient at) {
        Set<UUID> crowding = line.crowding();
        PendingMatch<Held<LaterTaskEntry>> match;
        synchronized (this) {
            if (crowding.equals(without) && (asking != null || crowding.isEmpty())) {
                return;
            }
            stop();
            if (crowding.isEmpty() || crowding.size() > MOST_JOBS) {
                return;
            }
            Optional<Query<LaterTaskEntry>> others = wanted.get().map(all -> without(crowding, all));
            if (others.isEmpty()) {
                return;
            }
            match = at.takeHeldBy(others.get(), Long.MAX_VALUE, holdMillis);
            asking = match;
            without = crowding;
        }
        match.future().whenComplete((found, failure) -> answered(match, found));
    }

    private static Query<LaterTaskEntry> without(Set<UUID> crowding, Query<LaterTaskEntry> all) {
        Query<LaterTaskEntry> query = all;
        for (UUID job : crowding) {
            query = query.where("job").isNot(job);
        }
        return query;
    }

    private void answered(PendingMatch<?> match, @Nullable Optional<Held<LaterTaskEntry>> found) {
        synchronized (this) {
            asking = asking == match ? null : asking;
        }
        if (found != null && found.isPresent()) {
            var task = new HeldTask(feed, found.get(), found.get().entry().asTask(), java);
            if (!line.offerGuest(task)) {
                task.release();
            }
        }
    }

    /** It is no longer asked for. */
    synchronized void stop() {
        without = Set.of();
        if (asking != null) {
            asking.withdraw();
            asking = null;
        }
    }
}
