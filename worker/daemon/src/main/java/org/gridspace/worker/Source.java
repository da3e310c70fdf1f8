package org.gridspace.worker;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import net.jini.core.entry.Entry;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.Survey;
import org.jspecify.annotations.Nullable;

/**
 * One job's tasks of one kind in a space. While it may have some it is among its {@link Picker}'s; else a read is out that says when it has. Thread-safe.
 *
 * @param <E> their entries
 */
final class Source<E extends Entry> {
    /** Of a job that has one task at a time, every worker would hear each and find most gone. */
    private static final int MOST_IN_VAIN = 3;

    private final SpaceFeed feed;
    private final SpaceClient client;
    private final JobCard job;
    private final TaskKind<E> kind;
    private final Query<E> query;
    private final Picker picker;
    private @Nullable PendingMatch<?> reading; // guarded by this, as all below
    private boolean isEmpty;
    private int inVain;
    private boolean isClosed;

    private Source(SpaceFeed feed, SpaceClient client, JobCard job, TaskKind<E> kind, Query<E> query, Picker picker) {
        this.feed = feed;
        this.client = client;
        this.job = job;
        this.kind = kind;
        this.query = query;
        this.picker = picker;
    }

    /** One that may have tasks; empty if this worker wants none of that kind. */
    static <E extends Entry> Optional<Source<?>> open(
            SpaceFeed feed, SpaceClient client, JobCard job, TaskKind<E> kind, Picker picker) {
        Optional<Source<?>> source = kind.wanted()
                .get()
                .map(all ->
                        new Source<>(feed, client, job, kind, all.where("job").is(job.id()), picker));
        source.ifPresent(picker::add);
        return source;
    }

    JobCard job() {
        return job;
    }

    /** Takes a task, and puts it in line. Answers whether there was one. */
    CompletableFuture<Boolean> take() {
        long holdMillis = feed.holds().after(0);
        return client.takeHeldBy(query, 0, holdMillis).future().handle((found, failure) -> {
            if (failure != null || found.isEmpty()) {
                emptied(failure != null || !kind.java().isUsable());
                return false;
            }
            synchronized (this) {
                inVain = 0;
            }
            var task = new HeldTask(
                    feed, found.get(), kind.asTask().apply(found.get().entry()), kind.java());
            task.heldFor(holdMillis);
            feed.taken(task);
            return true;
        });
    }

    private void emptied(boolean rests) {
        synchronized (this) {
            picker.remove(this);
            isEmpty = true;
            if (rests || ++inVain > MOST_IN_VAIN) {
                return;
            }
        }
        listen();
    }

    /** Sees to it that a read is out, if it's empty. The heartbeat calls it, too. */
    void listen() {
        PendingMatch<?> match;
        synchronized (this) {
            if (!isEmpty || reading != null || isClosed || !kind.java().isUsable()) {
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
                picker.add(this);
            }
            picker.refill();
        });
    }

    synchronized void close() {
        isClosed = true;
        picker.remove(this);
        if (reading != null) {
            reading.withdraw();
        }
    }
}
