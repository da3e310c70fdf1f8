package org.gridspace.worker;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import net.jini.core.entry.Entry;
import org.gridspace.client.Held;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClient;
import org.gridspace.job.TaskEntry;
import org.jspecify.annotations.Nullable;

/**
 * Asks one space for tasks of a rarer kind, for one of this worker's Javas: one take is out, and stays out while there's no room, so that other tasks cost nothing
 * more. What comes at such a moment goes back, and the next take waits for room. Thread-safe.
 *
 * @param <E> the entries of such tasks
 */
final class LaterFeed<E extends Entry> {
    private final SpaceFeed feed;
    private final ChildJava java;
    private final Supplier<Optional<Query<E>>> wanted;
    private final Function<E, TaskEntry> asTask;
    private final long holdMillis;
    private @Nullable PendingMatch<Held<E>> asking; // guarded by this
    private volatile boolean turnedAway;

    /**
     * For one kind.
     *
     * @param java on which they run
     * @param wanted what to ask for just now; empty for nothing
     * @param asTask what such an entry says of its task
     */
    LaterFeed(
            SpaceFeed feed,
            ChildJava java,
            Supplier<Optional<Query<E>>> wanted,
            Function<E, TaskEntry> asTask,
            long holdMillis) {
        this.feed = feed;
        this.java = java;
        this.wanted = wanted;
        this.asTask = asTask;
        this.holdMillis = holdMillis;
    }

    /** Whether its last task found that another had come first: the next time it's its turn. */
    boolean isFirst() {
        return turnedAway;
    }

    /** There is room for a task: sees to it that one is asked for. */
    void ask(SpaceClient at) {
        PendingMatch<Held<E>> match;
        synchronized (this) {
            Optional<Query<E>> query = asking == null ? wanted.get() : Optional.empty();
            if (query.isEmpty()) {
                return;
            }
            match = at.takeHeldBy(query.get(), Long.MAX_VALUE, holdMillis);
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
            turnedAway = !feed.taken(new HeldTask(feed, held, asTask.apply(held.entry()), java));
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
