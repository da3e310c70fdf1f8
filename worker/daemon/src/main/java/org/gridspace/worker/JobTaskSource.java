package org.gridspace.worker;

import java.util.concurrent.CompletableFuture;
import net.jini.core.entry.Entry;
import org.gridspace.client.Held;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.Survey;
import org.jspecify.annotations.Nullable;

/**
 * Takes one job's tasks from one task queue in the space. While tasks may be available, the source is registered with
 * its {@link FairShareScheduler}. Otherwise a blocking read waits for the next task to appear. Thread-safe.
 */
final class JobTaskSource {
    /**
     * Number of consecutive empty takes after which the source waits for the heartbeat. If a job submits one task at a
     * time, every worker would otherwise be woken for each task and usually find it gone.
     */
    private static final int MAX_EMPTY_TAKES = 3;

    private final SpaceTaskFeed feed;
    private final SpaceClient client;
    private final JobDescriptor job;
    private final TaskJdk java;
    private final Query<? extends Entry> query;
    private final FairShareScheduler scheduler;
    private @Nullable PendingMatch<?> reading; // guarded by this, as are all below
    private boolean isEmpty = true;
    private int emptyTakes;
    private boolean isClosed;

    /** Creates a source that does nothing until {@link #listen} is called. */
    JobTaskSource(
            SpaceTaskFeed feed,
            SpaceClient client,
            JobDescriptor job,
            TaskJdk java,
            Query<? extends Entry> query,
            FairShareScheduler scheduler) {
        this.feed = feed;
        this.client = client;
        this.job = job;
        this.java = java;
        this.query = query;
        this.scheduler = scheduler;
    }

    JobDescriptor job() {
        return job;
    }

    /** Takes a task and adds it to the worker's queue. The future reports whether a task was found. */
    CompletableFuture<Boolean> take() {
        long holdMillis = feed.leasePolicy().leaseForAge(0);
        return client.takeHeldBy(query, 0, holdMillis).future().handle((found, failure) -> {
            if (failure != null || found.isEmpty()) {
                emptied(failure != null || !java.isUsable());
                return false;
            }
            synchronized (this) {
                emptyTakes = 0;
            }
            Held<? extends Entry> held = found.get();
            feed.taken(new LeasedTask(feed, held, job.protocol().toTask(held.entry()), java, holdMillis));
            return true;
        });
    }

    private void emptied(boolean backOff) {
        synchronized (this) {
            scheduler.remove(this);
            isEmpty = true;
            if (backOff || ++emptyTakes > MAX_EMPTY_TAKES) {
                return;
            }
        }
        listen();
    }

    /** Starts a blocking read if the source is empty and no read is outstanding. Also called by the heartbeat. */
    void listen() {
        PendingMatch<?> match;
        synchronized (this) {
            if (!isEmpty || reading != null || isClosed || !java.isUsable()) {
                return;
            }
            match = new Survey(client).awaitAny(query);
            reading = match;
        }
        match.future().whenComplete((found, failure) -> {
            synchronized (this) {
                reading = null;
                if (failure != null || found.isEmpty() || isClosed) {
                    return;
                }
                isEmpty = false;
                scheduler.add(this);
            }
            scheduler.refill();
        });
    }

    synchronized void close() {
        isClosed = true;
        scheduler.remove(this);
        if (reading != null) {
            reading.withdraw();
        }
    }
}
