package org.gridspace.grid.dispatch;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gridspace.common.DaemonThreads;
import org.gridspace.job.OfferEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.job.WorkerOfferEntry;
import org.jspecify.annotations.Nullable;

/**
 * Assigns the tasks of one job to the workers that have offered to run them. Runs on a dedicated thread.
 * Thread-safe.
 */
final class AssignmentDispatch implements TaskDispatch {
    private static final int MAX_CLEARED = 10_000;
    private static final Logger LOG = System.getLogger(AssignmentDispatch.class.getName());
    private static final long POLL_MILLIS = 200;
    private static final long OFFER_PAUSE_MILLIS = 25;

    /**
     * The time to wait for more offers after the first. Workers respond to an announcement at almost the same time, and
     * the first should not get all tasks.
     */
    private static final long OFFER_WAIT_MILLIS = 150;

    private final Supplier<@Nullable SpaceLink> links;
    private final UUID job;
    private final ScheduledThreadPoolExecutor thread;
    private final TaskScheduler scheduler; // guarded by this, as are the fields below
    private final OfferCollector offers;
    private boolean isPolling;
    private boolean hasOffers;
    private boolean mayAssign;
    private boolean isClosed;

    /**
     * @param links returns the current link to the space, or null during an outage
     * @param alsoTo gets the offers that this dispatch takes
     * @param schedulerFactory creates the scheduler from an executor that runs actions under this object's lock
     */
    AssignmentDispatch(
            Supplier<@Nullable SpaceLink> links,
            UUID job,
            String name,
            Consumer<List<WorkerOfferEntry>> alsoTo,
            Function<Executor, TaskScheduler> schedulerFactory) {
        this.links = links;
        this.job = job;
        this.thread = new ScheduledThreadPoolExecutor(
                1, DaemonThreads.named("gridspace-assignments-" + name), new ThreadPoolExecutor.DiscardPolicy());
        this.scheduler = schedulerFactory.apply(this::enqueue);
        this.offers = new OfferCollector(
                links, job, alsoTo.andThen(this::onOffers), this::enqueue, step -> schedule(OFFER_PAUSE_MILLIS, step));
    }

    private void enqueue(Runnable step) {
        thread.execute(() -> run(step));
    }

    private void schedule(long millis, Runnable step) {
        thread.schedule(() -> run(step), millis, TimeUnit.MILLISECONDS);
    }

    private synchronized void run(Runnable step) {
        try {
            if (!isClosed) {
                step.run();
            }
            if (!isClosed && mayAssign && links.get() != null) {
                scheduler.grant();
            }
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "Unexpected error while assigning tasks; the dispatcher continues", e);
        }
    }

    @Override
    public void submit(TaskRunRequest order) {
        enqueue(() -> {
            scheduler.add(order);
            if (!isPolling) {
                isPolling = true;
                poll();
            }
        });
    }

    private void poll() {
        isPolling = !scheduler.isEmpty();
        if (!isPolling) {
            scheduler.recorder().flush();
            return;
        }
        schedule(POLL_MILLIS, this::poll);
        if (links.get() == null) {
            return;
        }
        offers.listen();
        scheduler.selector().endSilentOffers();
        if (mayAssign) {
            scheduler.reconsider();
        }
    }

    @Override
    public void onOffersForResidents(List<WorkerOfferEntry> arrived) {
        enqueue(() -> onOffers(arrived));
    }

    private void onOffers(List<WorkerOfferEntry> arrived) {
        scheduler.selector().updateOffers(arrived);
        if (!hasOffers) {
            hasOffers = true;
            schedule(OFFER_WAIT_MILLIS, () -> mayAssign = true);
        }
    }

    /** The offers have disappeared with the job, so no decision is made until workers have made new ones. */
    @Override
    public void onJobLost() {
        enqueue(() -> {
            scheduler.selector().endOffers();
            hasOffers = false;
            mayAssign = false;
        });
    }

    @Override
    public @Nullable Runnable onResult(TaskResultEntry result) {
        enqueue(() -> scheduler.onResult(result));
        return null;
    }

    @Override
    public void withdraw(DispatchedTask task, boolean stops) {
        enqueue(() -> scheduler.end(task.number(), stops));
        task.withdrawn();
    }

    @Override
    public synchronized @Nullable DispatchedTask find(int number) {
        return scheduler.find(number);
    }

    @Override
    public synchronized String whereIs(DispatchedTask task) {
        return scheduler.whereIs(task.number());
    }

    @Override
    public Set<Integer> withdrawUnstarted(IntPredicate isChosen) {
        var cancelled = new CompletableFuture<Set<Integer>>();
        thread.execute(() -> {
            synchronized (this) {
                cancelled.complete(scheduler.cancelUnassigned(isChosen));
            }
        });
        return thread.isShutdown() ? Set.of() : cancelled.join();
    }

    @Override
    public synchronized List<String> explain() {
        return Stream.concat(scheduler.selector().workerLines().stream(), scheduler.quorumReport().stream())
                .toList();
    }

    @Override
    public synchronized List<String> quorumReport() {
        return scheduler.quorumReport();
    }

    /**
     * Stops the dispatcher. The future completes when the votes have been saved, and the job's results and offers have been removed from the space.
     */
    @Override
    public synchronized CompletableFuture<?> close() {
        isClosed = true;
        thread.shutdown();
        offers.close();
        CompletableFuture<?> saved = scheduler.recorder().flush();
        SpaceLink link = links.get();
        return link == null
                ? saved
                : CompletableFuture.allOf(
                        saved,
                        link.client().clear(ResultEntry.template(job), MAX_CLEARED),
                        link.client().clear(OfferEntry.template(job), MAX_CLEARED));
    }
}
