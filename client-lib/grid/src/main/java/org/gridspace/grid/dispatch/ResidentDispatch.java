package org.gridspace.grid.dispatch;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gridspace.common.DaemonThreads;
import org.gridspace.grid.dispatch.ResidentProcess.Tenant;
import org.gridspace.grid.resident.ResidentState;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResidentReport;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.job.WorkerOfferEntry;
import org.gridspace.travel.ResidentStep.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Places the residents of one job on the workers that have made offers, and gives each its turns in its process.
 * docs/internals/residents.md describes the design. Runs on a dedicated thread. Thread-safe.
 */
public final class ResidentDispatch {
    private static final System.Logger LOG = System.getLogger(ResidentDispatch.class.getName());
    private static final long TICK_MILLIS = 200;

    /** The time after the first offer for which residents wait for more workers rather than share a process. */
    private static final long OFFER_WAIT_TICKS = 5_000 / TICK_MILLIS;

    /** The time for which a worker may be unavailable if it has a resident that could not be recovered. */
    private static final long PATIENCE_TICKS = 30_000 / TICK_MILLIS;

    private static final long MIN_HISTORY_BYTES = 64 << 10;
    private static final long MAX_HISTORY_BYTES = 64 << 20;

    private final Job job;
    private final Parts parts;
    private final ScheduledThreadPoolExecutor thread;
    private final Map<Long, ResidentExchange> byAttempt = new ConcurrentHashMap<>();
    private final ResidentExchange.Link exchanges;
    private final WorkerSelector selector; // guarded by this, as are the fields below
    private final OfferCollector offers;
    private final Map<CandidateWorker, List<ResidentProcess>> processes = new LinkedHashMap<>();
    private final SequencedSet<Tenant> tenants = new LinkedHashSet<>();
    private final SequencedSet<Tenant> unplaced = new LinkedHashSet<>();
    private final ResidentSampler sampler = new ResidentSampler(TICK_MILLIS);
    private long gridSlots = Long.MAX_VALUE;
    private long ticksWithOffers;
    private boolean isClosed;

    /** The parts of the master that serialize steps and read their results. Thread-safe. */
    public interface Job {
        /** Returns an entry without a task for the latest code of the residents, and makes sure that the space has it. */
        QueuedTaskEntry newAttempt();

        /** Returns the oldest Java feature version on which that code runs. */
        int java();

        /** Returns whether the job's workers run batches. */
        boolean mayBatch();

        /** Returns the number of slots that take the job's tasks. May block. */
        long slots();

        /** Passes the state of the residents to those who watch the job. */
        void report(ResidentReport residents);

        /** Serializes a request of the master, without static fields. May block. */
        ResidentCall.Packed pack(Object request);

        /** Reads a result for which no future waits. May block. */
        CompletableFuture<ResultVote> read(TaskResultEntry result, boolean isTrusted);
    }

    /**
     * The parts that this dispatch shares with the job's other tasks.
     *
     * @param slotsEach the number of slots that one task occupies
     * @param onOffers gets the offers that this dispatch takes
     */
    record Parts(
            Supplier<@Nullable SpaceLink> links,
            UUID id,
            TaskChannel channel,
            DispatchContext context,
            int slotsEach,
            Consumer<List<WorkerOfferEntry>> onOffers,
            Executor threads) {}

    /** The program's side of one resident. Thread-safe. */
    public final class Handle {
        private final Tenant tenant;

        private Handle(Tenant tenant) {
            this.tenant = tenant;
        }

        /** Adds a call after all earlier ones. */
        public void add(ResidentCall call) {
            change(() -> tenant.state.add(call));
        }

        /** Ends the resident after its calls. */
        public void close() {
            change(tenant.state::close);
        }

        private void change(Runnable action) {
            enqueue(() -> {
                action.run();
                if (tenant.process != null) {
                    advance(tenant.process);
                } else if (tenants.contains(tenant) && unplaced.add(tenant)) {
                    place();
                }
            });
        }
    }

    ResidentDispatch(Job job, Parts parts) {
        this.job = job;
        this.parts = parts;
        this.thread = new ScheduledThreadPoolExecutor(
                1, DaemonThreads.named("gridspace-residents"), new ThreadPoolExecutor.DiscardPolicy());
        this.selector = new WorkerSelector(
                parts.slotsEach, parts.context, _ -> null, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        this.offers = new OfferCollector(
                parts.links, parts.id, parts.onOffers.andThen(this::onOffers), this::enqueue, this::enqueue);
        this.exchanges = new ResidentExchange.Link(
                job, parts, selector, byAttempt, this::enqueue, this::onExchangeEnded, this::onNoRoom);
    }

    void start() {
        thread.scheduleWithFixedDelay(() -> run(this::tick), 0, TICK_MILLIS, TimeUnit.MILLISECONDS);
        CompletableFuture.supplyAsync(job::slots, parts.threads)
                .thenAcceptAsync(slots -> gridSlots = slots, this::enqueue);
    }

    private void enqueue(Runnable step) {
        thread.execute(() -> run(step));
    }

    /** After an unexpected error, no resident's state can be relied on. */
    private synchronized void run(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "Unexpected error while calling a resident; all residents are lost", e);
            tenants.forEach(tenant -> tenant.state.lose("an internal error has occurred: " + e));
        }
    }

    /** Creates a resident. */
    public Handle create(String name, ResidentCall factory) {
        var save = new ResidentCall(Kind.SAVE, factory.number());
        var tenant = new Tenant(new ResidentState<>(
                name, save, () -> ThreadLocalRandom.current().nextLong(), this::maxHistoryBytes));
        enqueue(() -> tenants.add(tenant));
        var handle = new Handle(tenant);
        handle.add(factory);
        return handle;
    }

    /** The histories share an eighth of the heap. */
    private long maxHistoryBytes() {
        long share = Runtime.getRuntime().maxMemory() / 8 / Math.max(1, tenants.size());
        return Math.clamp(share, MIN_HISTORY_BYTES, MAX_HISTORY_BYTES);
    }

    /** Accepts offers, also those that the job's other dispatch has taken. */
    void onOffers(List<WorkerOfferEntry> arrived) {
        enqueue(() -> {
            selector.updateOffers(arrived);
            place();
        });
    }

    /** Records that the offers have disappeared with the job's entry. */
    void onJobLost() {
        enqueue(() -> {
            selector.endOffers();
            ticksWithOffers = 0;
        });
    }

    /** Accepts a result, unless it belongs to another task. Does not block. */
    boolean tryAccept(TaskResultEntry result) {
        Long attempt = result.attempt;
        if (attempt == null || !byAttempt.containsKey(attempt)) {
            return false;
        }
        enqueue(() -> {
            ResidentExchange exchange = byAttempt.get(attempt);
            if (exchange == null) {
                parts.threads.execute(() -> parts.context.discard(result));
            } else {
                exchange.onResult(result);
            }
        });
        return true;
    }

    private void tick() {
        if (isClosed || parts.links.get() == null) {
            return;
        }
        job.report(sampler.sample(tenants));
        offers.listen();
        selector.endSilentOffers();
        ticksWithOffers += selector.present().isEmpty() ? 0 : 1;
        for (List<ResidentProcess> ofWorker : List.copyOf(processes.values())) {
            ofWorker.forEach(this::review);
        }
        place();
    }

    /** Moves the residents of a worker that has left or is silent. */
    private void review(ResidentProcess process) {
        process.pausedTicks = Math.max(0, process.pausedTicks - 1);
        process.tenants.forEach(tenant -> tenant.state.onTimePassed(TICK_MILLIS));
        process.unavailableTicks = process.worker.isAvailable() ? 0 : process.unavailableTicks + 1;
        boolean isGivenUp = process.unavailableTicks > PATIENCE_TICKS
                || process.unavailableTicks > 0
                        && process.tenants.stream().allMatch(tenant -> tenant.state.isRecoverable());
        if (!isGivenUp) {
            advance(process);
        } else if (process.exchange != null) {
            process.exchange.recall();
        } else {
            for (Tenant tenant : List.copyOf(process.tenants)) {
                process.garbage.add(tenant.state.copy());
                tenant.state.onCopyLost(null);
                evict(tenant, process);
            }
        }
    }

    private void evict(Tenant tenant, ResidentProcess from) {
        from.remove(tenant);
        unplaced.add(tenant);
    }

    private void onNoRoom(Tenant tenant, ResidentProcess process) {
        evict(tenant, process);
        process.isFull = true;
        if (candidates().isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "A resident waits, because no worker has enough free memory for it; add a worker, close other residents or raise the limit memory");
        }
    }

    private void place() {
        while (!unplaced.isEmpty()) {
            Tenant tenant = unplaced.getFirst();
            if (tenant.state.next(1).isEmpty()) { // its next call brings it back
                unplaced.remove(tenant);
                if (tenant.state.isOver()) {
                    tenants.remove(tenant);
                }
                continue;
            }
            List<ResidentProcess> candidates = candidates();
            ResidentProcess chosen = ResidentProcess.choose(candidates, tenant.bytes);
            boolean awaitsOffers =
                    (long) candidates.size() * parts.slotsEach < gridSlots && ticksWithOffers < OFFER_WAIT_TICKS;
            if (chosen == null || awaitsOffers && !chosen.tenants.isEmpty()) {
                return;
            }
            unplaced.remove(tenant);
            tenant.process = chosen;
            chosen.tenants.add(tenant);
            if (!chosen.worker.isConfined()) {
                tenant.state.onUnconfined();
            }
            advance(chosen);
        }
    }

    private List<ResidentProcess> candidates() {
        List<ResidentProcess> candidates = new ArrayList<>();
        for (CandidateWorker worker : selector.present()) {
            List<ResidentProcess> ofWorker = processes.computeIfAbsent(worker, _ -> new ArrayList<>());
            while (ofWorker.size() < Math.max(1, worker.slots() / parts.slotsEach)) {
                ofWorker.add(new ResidentProcess(worker, ofWorker.size()));
            }
            if (worker.supportsJava(job.java())) {
                ofWorker.stream().filter(process -> !process.isFull).forEach(candidates::add);
            }
        }
        return candidates;
    }

    /** Starts the next exchange of an idle process. Freeing memory goes first, and the residents take turns. */
    private void advance(ResidentProcess process) {
        if (process.exchange != null
                || process.pausedTicks > 0
                || !process.worker.isAvailable()
                || isClosed
                || parts.links.get() == null) {
            return;
        }
        for (int left = process.tenants.size(); left > 0 && process.garbage.isEmpty(); left--) {
            Tenant tenant = process.tenants.getFirst();
            process.tenants.addLast(tenant);
            List<ResidentCall> calls = tenant.state.next(tenant.batchLimit);
            if (!calls.isEmpty()) {
                begin(process, new ResidentExchange(exchanges, process, tenant, tenant.state.copy(), calls));
                return;
            } else if (tenant.state.isOver()) {
                process.remove(tenant);
                process.garbage.add(tenant.state.copy());
                tenants.remove(tenant);
            }
        }
        if (!process.garbage.isEmpty()) {
            var discard = List.of(new ResidentCall(Kind.DISCARD, 0));
            begin(process, new ResidentExchange(exchanges, process, null, process.garbage.element(), discard));
        }
    }

    private static void begin(ResidentProcess process, ResidentExchange exchange) {
        process.exchange = exchange;
        exchange.start();
    }

    private void onExchangeEnded(ResidentProcess process) {
        process.exchange = null;
        advance(process);
        place();
    }

    /** Returns a human-readable line about each resident that has not ended. */
    synchronized List<String> explain() {
        return tenants.stream()
                .map(tenant -> tenant.state
                        + (tenant.process != null
                                ? "; on " + tenant.process.worker
                                : unplaced.contains(tenant)
                                        ? "; waiting for a worker with free memory"
                                        : "; rebuilt at its next call"))
                .toList();
    }

    /** Frees the histories of the finished job's residents. The workers drop their copies with the job. */
    void close() {
        enqueue(() -> {
            isClosed = true;
            offers.close();
            tenants.forEach(tenant -> tenant.state.lose("its job has ended"));
            thread.shutdown();
        });
    }
}
