package org.gridspace.worker.take;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.Survey;
import org.gridspace.job.JobEntry;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.worker.job.TaskJdk;
import org.gridspace.worker.result.FaultReporter;
import org.gridspace.worker.runner.UsageMeter;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the jobs in one space for the duration of one session. It opens a {@link JobTaskSource} for each job queue
 * from which the {@link SpaceTaskFeed} does not take tasks itself. If a job's master assigns tasks to specific workers,
 * the watcher also tells the master that this worker is available. It is notified of new jobs. To learn of their end, it
 * lists the jobs again while there are any, at growing intervals. Thread-safe.
 */
public final class JobWatcher {
    private static final Logger LOG = System.getLogger(JobWatcher.class.getName());
    private static final int MAX_JOBS = 2_000;
    private static final long REFRESH_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long MAX_REFRESH_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long MIN_REFRESH_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final List<Query<JobEntry>> ALL_JOBS = List.of(Query.of(JobEntry.class));

    private final SpaceTaskFeed feed;
    private final SpaceClient client;
    private final Context shared;
    private final List<TaskJdk> javas;
    private final CreditCollector credits;

    @GuardedBy("this")
    private final Map<UUID, WatchedJob> jobs = new HashMap<>();

    @GuardedBy("this")
    private long refreshNanos = REFRESH_NANOS;

    @GuardedBy("this")
    private long readAtNanos = System.nanoTime() - REFRESH_NANOS;

    @GuardedBy("this")
    private boolean isReading;

    @GuardedBy("this")
    private boolean isTruncated;

    @GuardedBy("this")
    private boolean hasFailed;

    @GuardedBy("this")
    private boolean isClosed;

    private volatile boolean isStale = true;
    private volatile boolean isWatching;

    /**
     * The objects that all job watchers of a worker share.
     *
     * @param threads an executor for blocking work
     */
    public record Context(
            FairShareScheduler scheduler,
            OfferPublisher offers,
            UsageMeter usageMeter,
            FaultReporter reporter,
            Executor threads) {}

    /** @param javas the worker's Java installations, the default one first */
    JobWatcher(SpaceTaskFeed feed, SpaceClient client, Context shared, List<TaskJdk> javas) {
        this.feed = feed;
        this.client = client;
        this.shared = shared;
        this.javas = javas;
        this.credits = new CreditCollector(client, javas.get(0).admission(), shared.usageMeter);
    }

    /** Schedules an update. Does not block. */
    void updateSoon() {
        shared.threads.execute(this::updateAndRefill);
    }

    /** Returns whether the heartbeat needs to call {@link #update}. */
    synchronized boolean isBusy() {
        return !isClosed && (isStale || hasFailed || !jobs.isEmpty() || !isWatching);
    }

    private void updateAndRefill() {
        update();
        shared.scheduler.refill();
    }

    /** Lists the jobs if that is due, and updates their sources and offers. May read files, but waits for no reply. */
    public void update() {
        shared.reporter.searchIfDue();
        synchronized (this) {
            boolean needsPolling = !isWatching || isTruncated || hasFailed;
            for (Map.Entry<UUID, WatchedJob> job : jobs.entrySet()) {
                needsPolling |= job.getValue().hasJustRetired(job.getKey());
            }
            refreshNanos = needsPolling ? REFRESH_NANOS : refreshNanos;
            long sinceNanos = System.nanoTime() - readAtNanos;
            if (!isClosed && !isReading && sinceNanos > (isStale ? MIN_REFRESH_NANOS : refreshNanos)) {
                read();
            }
            // If the list was truncated, fair sharing among the listed jobs would starve the unlisted ones.
            boolean isShared = (!isTruncated && shared.scheduler.isContested()) || shared.scheduler.isSelective();
            jobs.values().forEach(job -> job.update(isShared));
        }
    }

    @GuardedBy("this")
    private void read() {
        var survey = new Survey(client);
        if (!isWatching) { // without permission for notifications, keep polling
            isWatching = true;
            survey.<JobEntry>watchEntries(ALL_JOBS, this::changed, () -> isWatching = false)
                    .whenComplete((lease, failure) -> isWatching = failure == null);
        }
        credits.start();
        refreshNanos = isStale ? REFRESH_NANOS : Math.min(MAX_REFRESH_NANOS, 2 * refreshNanos);
        isReading = true;
        isStale = false;
        readAtNanos = System.nanoTime();
        survey.<JobEntry>all(ALL_JOBS, MAX_JOBS).whenCompleteAsync(this::found, shared.threads);
    }

    private void changed(JobEntry entry) {
        synchronized (this) {
            WatchedJob known = jobs.get(entry.job);
            if (known != null) {
                known.onAnnounced();
            }
        }
        isStale = true;
        updateSoon();
    }

    private void found(@Nullable List<JobEntry> entries, @Nullable Throwable failure) {
        synchronized (this) {
            isReading = false;
            if (entries == null || isClosed) {
                LOG.log(Level.DEBUG, "Cannot list the jobs of " + feed, failure);
                hasFailed = true;
                return;
            }
            hasFailed = false;
            isTruncated = entries.size() >= MAX_JOBS;
            list(entries);
        }
        updateAndRefill();
    }

    @GuardedBy("this")
    private void list(List<JobEntry> entries) {
        Set<UUID> there = new HashSet<>();
        int before = jobs.size();
        for (JobEntry entry : entries) {
            // A plain entry was stored by a master up to feature level 3, whose tasks no worker runs.
            if (entry instanceof JobSpecEntry spec && spec.job != null && there.add(spec.job)) {
                jobs.computeIfAbsent(spec.job, id -> watch(id, spec));
            }
            if (entry instanceof JobSpecEntry spec && spec.job != null && spec.wantsOffersForResidents()) {
                Objects.requireNonNull(jobs.get(spec.job)).offerToResidents(); // the job may have begun without them
            }
        }
        jobs.forEach((id, job) -> {
            if (!there.contains(id)) {
                job.end();
            }
        });
        jobs.keySet().retainAll(there);
        shared.scheduler.addJobCount(jobs.size() - before);
    }

    private WatchedJob watch(UUID id, JobSpecEntry entry) {
        return new WatchedJob(feed.jobs().describe(client, id, entry), feed, client, shared, javas, this::updateSoon);
    }

    /** Returns whether this worker has an offer to any job of the space. */
    synchronized boolean hasOffer() {
        return jobs.values().stream().anyMatch(WatchedJob::hasOffer);
    }

    /** Resumes after {@link #close} in the same session, at the next {@link #update}. */
    synchronized void reopen() {
        isClosed = false;
        isStale = true;
    }

    /** Stops tracking all jobs. Called when the session is lost or the worker stops. */
    synchronized void close() {
        isClosed = true;
        credits.stop();
        jobs.values().forEach(WatchedJob::leave);
        shared.scheduler.addJobCount(-jobs.size());
        jobs.clear();
    }
}
