package org.gridspace.worker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import net.jini.core.entry.Entry;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.Survey;
import org.gridspace.job.AnnouncementEntry;
import org.gridspace.job.JobEntry;
import org.gridspace.job.ThanksEntry;
import org.jspecify.annotations.Nullable;

/**
 * The jobs that there are in one space, for as long as one session lasts: has {@link Source}s of those that compete, and answers announcements. Hears of
 * new ones, and asks the space only while there are any. Thread-safe.
 */
final class JobBoard {
    private static final Logger LOG = System.getLogger(JobBoard.class.getName());
    private static final int MOST_JOBS = 2_000;
    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long SOONEST_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final SpaceFeed feed;
    private final SpaceClient client;
    private final Shared shared;
    private final List<TaskKind<?>> pulled;
    private final List<ChildJava> javas;
    private final List<Query<? extends Entry>> wanted = new ArrayList<>();
    private final Map<UUID, Listed> jobs = new HashMap<>(); // guarded by this, as all below
    private long readAtNanos = System.nanoTime() - AGAIN_NANOS;
    private boolean isReading;
    private boolean isCutShort;
    private boolean isClosed;
    private volatile boolean isStale = true;
    private volatile boolean isWatching;

    /**
     * What the boards of a worker share.
     *
     * @param threads may be kept waiting
     */
    record Shared(Picker picker, Offers offers, Accounts accounts, Executor threads) {}

    private static final class Listed {
        private final JobCard card;
        private final List<Source<?>> sources = new ArrayList<>();
        private Offers.@Nullable Offer offer;

        Listed(JobCard card) {
            this.card = card;
        }
    }

    /** @param javas the usual one first */
    JobBoard(SpaceFeed feed, SpaceClient client, Shared shared, List<ChildJava> javas) {
        this.feed = feed;
        this.client = client;
        this.shared = shared;
        this.javas = javas;
        this.pulled = new ArrayList<>(TaskKind.rarer(javas.get(0), javas.subList(1, javas.size())));
        pulled.add(TaskKind.usual(javas.get(0)));
        wanted.add(Query.of(JobEntry.class));
        wanted.add(Query.like(ThanksEntry.template(javas.get(0).admission().owner())));
    }

    /** Called by the heartbeat; doesn't wait. */
    void beat() {
        shared.threads.execute(this::tend);
    }

    /** Whether the heartbeat has anything to do here. */
    synchronized boolean isBusy() {
        return !isClosed && (isStale || !jobs.isEmpty() || !isWatching);
    }

    private void tend() {
        synchronized (this) {
            long sinceNanos = System.nanoTime() - readAtNanos;
            if (!isClosed && !isReading && sinceNanos > (isStale ? SOONEST_NANOS : AGAIN_NANOS)) {
                read();
            }
            jobs.values().forEach(this::tend);
        }
        shared.picker.refill();
    }

    private void read() {
        var survey = new Survey(client);
        if (!isWatching) { // without the right to be notified it goes on asking
            isWatching = true;
            survey.watch(wanted, this::changed, () -> isWatching = false)
                    .whenComplete((lease, failure) -> isWatching = failure == null);
        }
        isReading = true;
        isStale = false;
        readAtNanos = System.nanoTime();
        List<Query<? extends Entry>> all = new ArrayList<>(wanted);
        all.add(Query.of(AnnouncementEntry.class));
        survey.<Entry>all(all, 2 * MOST_JOBS).whenCompleteAsync(this::found, shared.threads);
    }

    private void changed() {
        isStale = true;
        tend();
    }

    private void found(@Nullable List<Entry> entries, @Nullable Throwable failure) {
        synchronized (this) {
            isReading = false;
            if (entries == null || isClosed) {
                LOG.log(Level.DEBUG, "the jobs of " + feed + " aren't known", failure);
                return;
            }
            isCutShort = entries.size() >= 2 * MOST_JOBS;
            list(entries);
        }
        entries.stream()
                .filter(ThanksEntry.class::isInstance)
                .forEach(thanks -> client.take((ThanksEntry) thanks, 0)
                        .future()
                        .thenAccept(taken -> taken.ifPresent(each ->
                                shared.accounts.thanked(each, javas.get(0).admission()))));
        tend();
    }

    /** The oldest first: an announcement comes before its job. */
    private void list(List<Entry> entries) {
        Map<UUID, AnnouncementEntry> announced = new HashMap<>();
        Set<UUID> there = new HashSet<>();
        int before = jobs.size();
        for (Entry entry : entries) {
            if (entry instanceof AnnouncementEntry announcement && announcement.job != null) {
                announced.putIfAbsent(announcement.job, announcement);
            } else if (entry instanceof JobEntry job && job.job != null && there.add(job.job)) {
                jobs.computeIfAbsent(job.job, id -> new Listed(new JobCard(id, job, announced.get(id))));
            }
        }
        jobs.values().stream().filter(job -> !there.contains(job.card.id())).forEach(this::leave);
        jobs.keySet().retainAll(there);
        shared.picker.known(jobs.size() - before);
    }

    private void tend(Listed job) {
        if (job.card.needs() != null && job.offer == null) {
            job.offer = shared.offers.to(job.card, feed, client, javas);
        }
        Offers.Offer offer = job.offer;
        // Jobs that aren't on a list that was cut short would starve behind those that are.
        if (offer == null ? isCutShort || !shared.picker.isContested() : !offer.isPossible()) {
            leave(job);
            return;
        }
        if (job.sources.isEmpty()) {
            job.card.owner(); // checks its signature here, and not while a slot waits
            List<TaskKind<?>> kinds = offer == null ? pulled : offer.kinds();
            kinds.forEach(kind ->
                    Source.open(feed, client, job.card, kind, shared.picker).ifPresent(job.sources::add));
        }
        job.sources.forEach(Source::listen);
        if (offer != null) {
            offer.renew();
        }
    }

    private void leave(Listed job) {
        job.sources.forEach(Source::close);
        job.sources.clear();
        if (job.offer != null) {
            job.offer.withdraw();
        }
    }

    /** The session is lost, or the worker ends. */
    synchronized void close() {
        isClosed = true;
        jobs.values().forEach(this::leave);
        shared.picker.known(-jobs.size());
        jobs.clear();
    }
}
