package org.gridspace.worker;

import java.util.Optional;
import net.jini.core.entry.Entry;
import org.gridspace.client.Held;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClient;
import org.jspecify.annotations.Nullable;

/**
 * Asks one space for tasks of a rarer kind, for one of this worker's Javas: one take is out, and stays out while there's no room, so that other tasks cost nothing
 * more. What comes at such a moment goes back, and the next take waits for room. Thread-safe.
 *
 * @param <E> the entries of such tasks
 */
final class LaterFeed<E extends Entry> {
    private final SpaceFeed feed;
    private final TaskKind<E> kind;
    private @Nullable PendingMatch<Held<E>> asking; // guarded by this
    private volatile boolean turnedAway;

    LaterFeed(SpaceFeed feed, TaskKind<E> kind) {
        this.feed = feed;
        this.kind = kind;
    }

    /** Whether its last task found that another had come first: the next time it's its turn. */
    boolean isFirst() {
        return turnedAway;
    }

    /** There is room for a task: sees to it that one is asked for. */
    void ask(SpaceClient at) {
        PendingMatch<Held<E>> match;
        synchronized (this) {
            Optional<Query<E>> query = asking == null ? kind.wanted().get() : Optional.empty();
            if (query.isEmpty()) {
                return;
            }
            match = at.takeHeldBy(query.get(), Long.MAX_VALUE, feed.holds().longest());
            asking = match;
        }
        match.future().whenComplete((found, failure) -> {
            feed.unanswered(at, failure);
            answered(match, found);
        });
    }

    private void answered(PendingMatch<?> match, @Nullable Optional<Held<E>> found) {
        synchronized (this) {
            asking = asking == match ? null : asking;
        }
        if (found != null && found.isPresent()) {
            Held<E> held = found.get();
            turnedAway = false; // before others are asked for
            turnedAway = !feed.taken(new HeldTask(feed, held, kind.asTask().apply(held.entry()), kind.java()));
        }
    }

    /** The space is lost, or the worker ends. */
    synchronized void stop() {
        if (asking != null) {
            asking.withdraw();
            asking = null;
        }
    }
}
