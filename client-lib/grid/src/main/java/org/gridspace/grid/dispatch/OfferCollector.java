package org.gridspace.grid.dispatch;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gridspace.client.BatchTake;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClient;
import org.gridspace.job.WorkerOfferEntry;
import org.jspecify.annotations.Nullable;

/** Takes a job's offers from the space, so that the master reads each offer once. Guarded by its dispatch. */
final class OfferCollector {
    private static final int MAX_PER_TAKE = 1_000;

    private final Supplier<@Nullable SpaceLink> links;
    private final Query<WorkerOfferEntry> offers;
    private final Consumer<List<WorkerOfferEntry>> handler;
    private final Executor now;
    private final Executor afterPause;
    private @Nullable PendingMatch<?> take;
    private @Nullable SpaceClient takingFrom;

    /**
     * @param now runs an action under the lock of the dispatch, unless the dispatch is closed
     * @param afterPause does the same after a pause, in which further offers accumulate
     */
    OfferCollector(
            Supplier<@Nullable SpaceLink> links,
            UUID job,
            Consumer<List<WorkerOfferEntry>> handler,
            Executor now,
            Executor afterPause) {
        var template = new WorkerOfferEntry();
        template.job = job;
        this.links = links;
        this.offers = Query.like(template);
        this.handler = handler;
        this.now = now;
        this.afterPause = afterPause;
    }

    /** Starts a take unless one is pending. Called periodically, so that a failed take is repeated. */
    void listen() {
        SpaceLink link = links.get();
        if (link == null || take != null && takingFrom == link.client()) {
            return;
        }
        PendingMatch<List<WorkerOfferEntry>> next = BatchTake.start(link.client(), offers, MAX_PER_TAKE);
        take = next; // a take in a space that has been replaced ends with its session
        takingFrom = link.client();
        next.future()
                .whenComplete((found, failure) ->
                        now.execute(() -> onEnded(next, failure == null ? found.orElse(null) : null)));
    }

    private void onEnded(PendingMatch<?> ended, @Nullable List<WorkerOfferEntry> found) {
        if (!ended.equals(take)) {
            return;
        }
        take = null;
        if (found != null) {
            afterPause.execute(this::listen);
            handler.accept(found);
        }
    }

    void close() {
        if (take != null) {
            take.withdraw();
        }
    }
}
