package org.gridspace.grid.dispatch;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.Survey;
import org.gridspace.job.OfferEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.Scheduling;
import org.jspecify.annotations.Nullable;

/** Grants the tasks of one job to the workers that offer, on a thread of its own. Looks at offers only while it has tasks. Thread-safe. */
public final class Dispatcher {
    private static final Logger LOG = System.getLogger(Dispatcher.class.getName());
    private static final long LOOK_MILLIS = 200;

    /** Workers answer an announcement within moments of each other, and the first isn't to get everything. */
    private static final long GATHERING_MILLIS = 150;

    private final SpaceClient client;
    private final UUID job;
    private final ScheduledThreadPoolExecutor thread;
    private final Docket docket; // guarded by this, as all below
    private boolean isLooking;
    private boolean isAsking;
    private boolean hasOffers;
    private boolean mayGrant;
    private boolean isClosed;

    /** For a job whose entries have that lease, in milliseconds. */
    public Dispatcher(SpaceClient client, UUID job, String name, Scheduling terms, long leaseMillis) {
        this.client = client;
        this.job = job;
        this.thread = new ScheduledThreadPoolExecutor(
                1,
                task -> {
                    var made = new Thread(task, "gridspace-grants-" + name);
                    made.setDaemon(true);
                    return made;
                },
                new ThreadPoolExecutor.DiscardPolicy());
        this.docket = new Docket(
                listener -> new SpaceGrants(client, job, leaseMillis, this::inTurn, listener),
                terms,
                this::inTurn,
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    private void inTurn(Runnable step) {
        thread.execute(() -> run(step));
    }

    private void later(long millis, Runnable step) {
        thread.schedule(() -> run(step), millis, TimeUnit.MILLISECONDS);
    }

    private synchronized void run(Runnable step) {
        try {
            if (!isClosed) {
                step.run();
            }
            if (!isClosed && mayGrant) {
                docket.grant();
            }
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "the granting of tasks goes on after", e);
        }
    }

    /** The job's inputs have so many bytes. */
    public void inputs(long bytes) {
        inTurn(() -> docket.roll().inputs(bytes));
    }

    /** A task is to be run. */
    public void submit(Errand errand) {
        inTurn(() -> {
            docket.add(errand);
            if (!isLooking) {
                isLooking = true;
                look();
            }
        });
    }

    private void look() {
        isLooking = !docket.isEmpty();
        if (!isLooking) {
            return;
        }
        later(mayGrant ? LOOK_MILLIS : LOOK_MILLIS / 4, this::look);
        docket.reconsider();
        if (!isAsking) {
            isAsking = true;
            new Survey(client)
                    .all(List.of(Query.like(OfferEntry.template(job))), Roll.MOST)
                    .whenComplete((offers, failure) -> inTurn(() -> offered(failure == null ? offers : null)));
        }
    }

    /** @param offers null if the space can't say: they stay as they were */
    private void offered(@Nullable List<OfferEntry> offers) {
        isAsking = false;
        if (offers != null) {
            docket.roll().offered(offers);
            if (!hasOffers && !offers.isEmpty()) {
                hasOffers = true;
                later(GATHERING_MILLIS, () -> mayGrant = true);
            }
        }
    }

    /**
     * A result has come.
     *
     * @param unused is run if nobody has a use for it
     */
    public void arrived(ResultEntry result, Runnable unused) {
        inTurn(() -> {
            if (!docket.arrived(result)) {
                unused.run();
            }
        });
    }

    /** Nobody waits for a task any more; says whether those who run it are to stop. */
    public void end(int number, boolean stops) {
        inTurn(() -> docket.end(number, stops));
    }

    /** Ends the tasks that no worker was granted, and answers their numbers. */
    public Set<Integer> endUnbegun() {
        var never = new CompletableFuture<Set<Integer>>();
        thread.execute(() -> {
            synchronized (this) {
                never.complete(docket.endUnbegun());
            }
        });
        return thread.isShutdown() ? Set.of() : never.join();
    }

    /** A line for each worker that has offered, and what {@link #checked} says. */
    public synchronized List<String> explain() {
        return Stream.concat(docket.roll().workerLines().stream(), docket.checked().stream())
                .toList();
    }

    /** What a quorum has checked and found, in lines; none without one. */
    public synchronized List<String> checked() {
        return docket.checked();
    }

    /** The job is over. Completes when the space has nothing of this any more. */
    public synchronized CompletableFuture<?> close() {
        isClosed = true;
        thread.shutdown();
        return docket.clear();
    }
}
