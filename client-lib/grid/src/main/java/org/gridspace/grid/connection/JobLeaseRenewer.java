package org.gridspace.grid.connection;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import net.jini.core.lease.UnknownLeaseException;
import org.gridspace.client.Renewals;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceLease;
import org.gridspace.grid.state.JobContext;
import org.gridspace.grid.state.JobLifecycle;
import org.gridspace.task.SharedEntry;
import org.gridspace.task.TaskAttempt;
import org.gridspace.task.TaskCheckpoint;
import org.gridspace.vocabulary.DualClockTime;
import org.jspecify.annotations.Nullable;

/**
 * Renews the leases of all entries of a job except its task entries, for as long as the job's master is running. See
 * {@code org.gridspace.job} for durations and intervals. Renewals are sent by the grid's lease thread, which never
 * blocks in this class. All other methods may be called from any thread.
 */
final class JobLeaseRenewer {

    /**
     * Lease of shared entries, checkpoints and attempt markers, in job leases. Tasks write them with the same lease as results; the
     * master renews them because only it knows whether they are still needed.
     */
    static final int SHARED_LEASES = 5;

    private final SpaceClient client;

    private final long leaseMillis;
    private final Consumer<Throwable> onExpired;
    private final ConcurrentLinkedQueue<JobEntryLease> jobEntryLeases = new ConcurrentLinkedQueue<>();

    private final SharedEntry shared = new SharedEntry();
    private final TaskAttempt attempts = new TaskAttempt();
    private final UUID jobId;
    private final JobLifecycle tasks;
    private DualClockTime sharedRenewed = DualClockTime.now(); // confined to the lease thread

    @GuardedBy("this")
    private @Nullable ScheduledFuture<?> tickTask;

    private volatile boolean stopped;

    /**
     * The lease of an entry that belongs to the job rather than to a task. After construction, the renewal time is
     * confined to the lease thread.
     */
    private final class JobEntryLease {
        final SpaceLease lease;
        DualClockTime renewed = DualClockTime.now();
        volatile boolean renewalFailed;

        JobEntryLease(SpaceLease lease) {
            this.lease = lease;
        }

        void renew(DualClockTime now) {
            renewed = now;
            renewalFailed = false;
            lease.renewAsync(leaseMillis).whenComplete((done, failure) -> {
                if (failure != null && !isUnknownLease(failure)) {
                    renewalFailed = true;
                } else if (failure != null && jobEntryLeases.remove(this)) {
                    onExpired.accept(failure);
                }
            });
        }
    }

    /** @param onExpired called when one of the entries has disappeared; must not block */
    JobLeaseRenewer(SpaceClient client, JobContext job, Consumer<Throwable> onExpired) {
        this.onExpired = onExpired;
        this.client = client;

        this.leaseMillis = job.leaseMillis();
        this.tasks = job.lifecycle();
        shared.job = job.id();
        attempts.job = job.id();
        jobId = job.id();
    }

    /** Starts renewing leases on the lease thread, until {@link #cancelAll} is called. */
    synchronized void start(ScheduledExecutorService timer) {
        if (!stopped) {
            long tick = tickMillis();
            tickTask = timer.scheduleWithFixedDelay(this::tick, tick, tick, TimeUnit.MILLISECONDS);
        }
    }

    private long tickMillis() {
        return Math.min(1000, leaseMillis / 8);
    }

    /** Adds a lease to be renewed until {@link #cancelAll} is called. */
    void keep(SpaceLease lease) {
        jobEntryLeases.add(new JobEntryLease(lease));
        if (stopped) {
            cancelAll();
        }
    }

    /** Cancels a lease if it is being renewed. */
    void cancel(@Nullable SpaceLease lease) {
        if (lease != null && jobEntryLeases.removeIf(entry -> entry.lease == lease)) {
            lease.cancelAsync();
        }
    }

    private void tick() {
        DualClockTime now = DualClockTime.now();
        // All entries are renewed together, so that none of them expires before the job's entry.
        if (jobEntryLeases.stream()
                .anyMatch(
                        entry -> entry.renewalFailed || now.nanosSince(entry.renewed) >= leaseMillis * 1_000_000 / 3)) {
            jobEntryLeases.forEach(entry -> entry.renew(now));
        }
        if (now.nanosSince(sharedRenewed) >= leaseMillis * 1_000_000) {
            sharedRenewed = now;
            Renewals.renewAll(client, shared, SHARED_LEASES * leaseMillis);
            Renewals.renewAll(client, attempts, SHARED_LEASES * leaseMillis);
            Renewals.renewOrRemove(
                    client,
                    TaskCheckpoint.class,
                    "job",
                    jobId,
                    SHARED_LEASES * leaseMillis,
                    each -> each.task != null && tasks.task(each.task) != null);
        }
    }

    private static boolean isUnknownLease(Throwable failure) {
        return failure instanceof UnknownLeaseException
                || (failure instanceof CompletionException && failure.getCause() instanceof UnknownLeaseException);
    }

    /**
     * Cancels the leases of all job-level entries. The future completes when the space has responded or cannot be
     * reached.
     */
    CompletableFuture<Void> cancelAll() {
        stopped = true;
        synchronized (this) {
            if (tickTask != null) {
                tickTask.cancel(false);
            }
        }
        return cancelKept();
    }

    /** Like {@link #cancelAll}, but leases that are added later are renewed. */
    CompletableFuture<Void> cancelKept() {
        List<CompletableFuture<?>> answers = new ArrayList<>();
        for (JobEntryLease entry = jobEntryLeases.poll(); entry != null; entry = jobEntryLeases.poll()) {
            answers.add(entry.lease.cancelAsync().exceptionally(gone -> null));
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new));
    }
}
