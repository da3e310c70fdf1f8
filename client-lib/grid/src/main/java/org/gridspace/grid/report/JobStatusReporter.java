package org.gridspace.grid.report;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceLease;
import org.gridspace.client.SpaceQueries;
import org.gridspace.grid.state.ElementCounters;
import org.gridspace.grid.state.JobContext;
import org.gridspace.grid.state.JobStatistics;
import org.gridspace.grid.state.TaskCounters;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.StatusEntry;
import org.gridspace.vocabulary.DualClockTime;
import org.jspecify.annotations.Nullable;

/**
 * Publishes a job's status, details and log to the space, and watches for a request from another process to cancel the
 * job. A job that finishes within {@value #FIRST_MILLIS} ms and prints nothing makes no request for these, except after
 * {@link #reportShortJobs}; any other job makes a few small requests per second. Thread-safe.
 */
public final class JobStatusReporter {
    /**
     * Minimum time for which the status and log of a finished job stay in the space. The maximum is 1.5 times as long.
     */
    static final long KEPT_MILLIS = 3_600_000;

    private static final long LEASE_MILLIS = KEPT_MILLIS * 3 / 2;
    private static final long FIRST_MILLIS = StatusEntry.MIN_JOB_MILLIS;
    private static final long PERIOD_MILLIS = 1_000;
    private static final long RENEWAL_NANOS = TimeUnit.MILLISECONDS.toNanos(LEASE_MILLIS) / 3;
    private static final long TRIM_NANOS = TimeUnit.SECONDS.toNanos(4);

    private static volatile boolean reportsShortJobs;

    private final SpaceClient client;
    private final UUID job;
    private final String name;
    private final Supplier<TaskCounters.Counts> taskCounts;
    private final JobStatistics statistics;
    private final ReplacedEntry status;
    private final ReplacedEntry elementCounts;
    private final JobDetailsWriter details;
    private final JobRetention retention;
    private final JobLogWriter log;
    private final Executor threads;
    private final Runnable onCancelled;
    private final ReentrantLock lock = new ReentrantLock();
    private final AtomicReference<@Nullable PendingMatch<ControlEntry>> cancelWatch = new AtomicReference<>();
    private volatile int java = QueuedTaskEntry.OLDEST_JAVA;
    private volatile long sinceMillis;

    @GuardedBy("lock")
    private @Nullable ScheduledFuture<?> tickTask;

    @GuardedBy("lock")
    private TaskCounters.@Nullable Counts lastReported;

    @GuardedBy("lock")
    private DualClockTime lastReportedAt = DualClockTime.now();

    @GuardedBy("lock")
    private DualClockTime renewedAt = lastReportedAt;

    @GuardedBy("lock")
    private DualClockTime trimmedAt = lastReportedAt;

    @GuardedBy("lock")
    private CompletableFuture<?> trimming = CompletableFuture.completedFuture(null);

    @GuardedBy("lock")
    private boolean over;

    /**
     * Creates the reporter for one job.
     *
     * @param log the job's log, which is flushed together with the status
     * @param onCancelled called when another process cancels the job; must not block
     */
    public JobStatusReporter(SpaceClient client, JobContext context, JobLogWriter log, Runnable onCancelled) {
        this.client = client;
        this.job = context.id();
        this.name = context.name();
        this.taskCounts = context::taskCounts;
        this.statistics = context.lifecycle().statistics();
        this.threads = context.grid().callbacks();
        this.status = new ReplacedEntry(client, LEASE_MILLIS);
        this.elementCounts = new ReplacedEntry(client, LEASE_MILLIS);
        this.details = new JobDetailsWriter(client, job, statistics, threads, LEASE_MILLIS);
        this.retention = new JobRetention(client, job);
        this.log = log;
        this.onCancelled = onCancelled;
    }

    /** Creates a job log whose entries have the same lease as the job's status entry. */
    public static JobLogWriter log(SpaceClient client, UUID job) {
        return new JobLogWriter(client, job, LEASE_MILLIS);
    }

    /** Starts periodic reporting. Called when the first task is submitted. */
    public void start(ScheduledExecutorService timer) {
        lock.lock();
        try {
            sinceMillis = sinceMillis == 0 ? System.currentTimeMillis() : sinceMillis;
            tickTask = timer.scheduleWithFixedDelay(this::tick, FIRST_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
        } finally {
            lock.unlock();
        }
    }

    /** Continues the reports of the same job in another space. Called before {@link #start}. */
    public void continueFrom(JobStatusReporter previous) {
        sinceMillis = previous.sinceMillis;
        recordJavaVersion(previous.java);
    }

    /** Records the Java feature version that a task requires. Called for every task, from any thread. */
    public void recordJavaVersion(int feature) {
        if (feature > java) {
            java = feature; // a lost update is corrected by the next task
        }
    }

    /** Schedules a report if one is due. Never blocks the timer thread on a write in progress. */
    private void tick() {
        if (lock.tryLock()) {
            try {
                if (isDue(DualClockTime.now())) {
                    threads.execute(this::publish);
                }
            } finally {
                lock.unlock();
            }
        }
    }

    @GuardedBy("lock")
    private boolean isDue(DualClockTime now) {
        TaskCounters.Counts present = taskCounts.get();
        return !over
                && (cancelWatch.get() == null
                        || log.isDue(now)
                        || isStatusDue(present, now)
                        || details.isDue(present, now)
                        || now.nanosSince(renewedAt) > RENEWAL_NANOS);
    }

    @GuardedBy("lock")
    private boolean isStatusDue(TaskCounters.Counts present, DualClockTime now) {
        return status.isOutdated() || !present.equals(lastReported) || now.nanosSince(lastReportedAt) > RENEWAL_NANOS;
    }

    private void publish() {
        lock.lock();
        try {
            if (over) {
                return;
            }
            DualClockTime now = DualClockTime.now();
            if (cancelWatch.get() == null) {
                watchForCancellation();
            }
            log.flush(now);
            maintainHistory(now);
            TaskCounters.Counts present = taskCounts.get();
            if (isStatusDue(present, now)) {
                write(present, now);
            }
            if (details.isDue(present, now)) {
                details.write(present, false, now);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Trims at the start, because killed programs do not clean up, and then while workers add timings. */
    @GuardedBy("lock")
    private void maintainHistory(DualClockTime now) {
        if (lastReported == null || trimming.isDone() && now.nanosSince(trimmedAt) > TRIM_NANOS) {
            trimmedAt = now;
            trimming = retention.trim();
        }
        if (now.nanosSince(renewedAt) > RENEWAL_NANOS) {
            renewedAt = now;
            retention.renewTimings();
        }
    }

    /** Writes a new status entry and then removes the previous one. */
    @GuardedBy("lock")
    private CompletableFuture<SpaceLease> write(TaskCounters.Counts present, DualClockTime now) {
        ElementCounters.Counts elements = present.elements();
        if (elements != null) { // first, so that a reader of the status finds counts that are at least as new
            elementCounts.write((over ? elements.closed() : elements).toEntry(job));
        }
        StatusEntry entry = StatusEntry.template(job);
        entry.name = name;
        entry.client = SpaceQueries.ownName();
        entry.sinceMillis = sinceMillis;
        entry.submitted = present.submitted();
        entry.returned = present.returned();
        entry.failed = present.failed();
        entry.cancelled = present.cancelled();
        entry.java = java > QueuedTaskEntry.OLDEST_JAVA ? java : null;
        entry.endMillis = over ? System.currentTimeMillis() : null;
        entry.over = over ? true : null;
        lastReported = present;
        lastReportedAt = now;
        return status.write(entry);
    }

    private void watchForCancellation() {
        PendingMatch<ControlEntry> match = client.read(ControlEntry.cancelJob(job), Long.MAX_VALUE);
        cancelWatch.set(match);
        match.future().whenComplete((found, failure) -> {
            if (failure == null && found.isPresent()) {
                onCancelled.run();
            } else {
                onWatchEnded(match);
            }
        });
    }

    /**
     * Clears a watch that ended without a match, for example because the session expired. The next report starts a new
     * watch.
     */
    private void onWatchEnded(PendingMatch<ControlEntry> match) {
        cancelWatch.compareAndSet(match, null);
    }

    /**
     * Writes the final status and the rest of the log. The future completes when they have been written or writing has
     * failed.
     */
    public CompletableFuture<?> end() {
        lock.lock();
        try {
            over = true;
            if (tickTask != null) {
                tickTask.cancel(false);
            }
            PendingMatch<ControlEntry> match = cancelWatch.get();
            if (match != null) {
                match.withdraw();
            }
            boolean isOld = statistics.ageMillis() >= FIRST_MILLIS; // the first tick may be late
            boolean isDue = tickTask != null && (isOld || reportsShortJobs);
            return lastReported != null || isDue || log.isUsed() ? last() : CompletableFuture.completedFuture(null);
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private CompletableFuture<?> last() {
        DualClockTime now = DualClockTime.now();
        CompletableFuture<?> lines = log.flush(now);
        TaskCounters.Counts present = taskCounts.get();
        return CompletableFuture.allOf(lines, details.write(present, true, now), write(present, now))
                .thenRun(retention::trim);
    }

    /** Makes even the shortest jobs of this process leave a status from now on, for a user who watches it in a console. */
    public static void reportShortJobs() {
        reportsShortJobs = true;
    }
}
