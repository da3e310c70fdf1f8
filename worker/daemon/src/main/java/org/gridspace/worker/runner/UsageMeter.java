package org.gridspace.worker.runner;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.gridspace.job.Owner;
import org.gridspace.job.ThanksEntry;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.worker.job.ActiveJob;
import org.gridspace.worker.job.TaskAdmissionPolicy;
import org.gridspace.worker.lease.LeasedTask;
import org.gridspace.worker.lease.TaskQueue;
import org.gridspace.worker.share.UsageLedger;
import org.jspecify.annotations.Nullable;

/**
 * Records in a worker's {@link UsageLedger} the CPU time that jobs use, and the time that other owners have contributed to
 * this worker's owner. Thread-safe.
 */
public final class UsageMeter {
    /** A sleeping task still occupies a slot, so it is charged its elapsed time divided by this factor. */
    private static final int SLEEP_DISCOUNT = 4;

    /**
     * Minimum duration of a task that is reported to the ledger. Shorter tasks are too numerous to report individually
     * and too short to matter.
     */
    private static final long MIN_REPORTED_TASK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long MAX_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final double NANOS_PER_MILLI = 1e6;

    private final UsageLedger ledger;
    private final TaskQueue taskQueue;
    private final TaskRunnerProvider runners;
    private final AtomicBoolean isChanged = new AtomicBoolean();
    private final AtomicBoolean isMetering = new AtomicBoolean();

    /** Maps the proof of each {@link ThanksEntry} that has been counted to the time at which the entry was issued. */
    private final Map<ByteBuffer, Long> countedThanks = new ConcurrentHashMap<>();

    private volatile long meteredAtNanos = System.nanoTime();
    private volatile boolean wasRunning;

    public UsageMeter(UsageLedger ledger, TaskQueue taskQueue, TaskRunnerProvider runners) {
        this.ledger = ledger;
        this.taskQueue = taskQueue;
        this.runners = runners;
    }

    /** Returns whether {@link #meter} may have any usage to record. */
    public boolean isBusy() {
        return wasRunning || taskQueue.size() > 0 || runners.mayHaveUsed();
    }

    /** Charges the usage since the previous call. Queries the operating system. */
    public void meter() {
        if (isMetering.getAndSet(true)) {
            return;
        }
        try {
            long nanos = System.nanoTime();
            double slotNanos = (double) Math.min(MAX_INTERVAL_NANOS, nanos - meteredAtNanos) / SLEEP_DISCOUNT;
            meteredAtNanos = nanos;
            Map<ActiveJob, Integer> running = running(nanos);
            Map<ActiveJob, Long> used = new HashMap<>(runners.used());
            running.forEach((job, tasks) -> used.merge(job, (long) (tasks * slotNanos), Math::max));
            long now = System.currentTimeMillis();
            used.forEach((job, usedNanos) ->
                    ledger.charge(job.descriptor().owner(), job.id(), usedNanos / NANOS_PER_MILLI, now));
            Map<Owner, Integer> byOwner = new HashMap<>();
            running.forEach((job, tasks) -> byOwner.merge(job.descriptor().owner(), tasks, Integer::sum));
            ledger.running(byOwner, now);
            wasRunning = !running.isEmpty();
            isChanged.compareAndSet(false, !used.isEmpty());
        } finally {
            isMetering.set(false);
        }
    }

    private Map<ActiveJob, Integer> running(long nanos) {
        Map<ActiveJob, Integer> running = new HashMap<>();
        for (LeasedTask task : taskQueue.leasedTasks()) {
            UUID id = task.entry().job;
            ActiveJob job = id == null || task.ranNanos(nanos) == 0
                    ? null
                    : task.feed().jobs().known(id);
            if (job != null) {
                running.merge(job, 1, Integer::sum);
            }
        }
        return running;
    }

    /**
     * Records that a process of the job has replaced that of another job. If the job has run here before, the jobs are
     * replacing each other's processes.
     */
    public void replacedProcess(ActiveJob job) {
        Long taskMillis = job.taskMillis();
        if (taskMillis != null) {
            ledger.beginTurn(job.descriptor().owner(), job.id(), taskMillis, System.currentTimeMillis());
        }
    }

    /** Records the duration of a finished task. */
    public void ended(ActiveJob job, long nanos) {
        job.recordTaskDuration(nanos);
        if (nanos >= MIN_REPORTED_TASK_NANOS) {
            ledger.ended(job.descriptor().owner(), nanos / NANOS_PER_MILLI);
        }
    }

    /**
     * Credits the time in a {@link ThanksEntry} to the owner who contributed it. An entry counts only once, and only if
     * this worker's owner issued it.
     */
    public void creditThanks(
            ThanksEntry thanks, TaskAdmissionPolicy admission, @Nullable MemberCredentials credentials) {
        long now = System.currentTimeMillis();
        countedThanks.values().removeIf(at -> now - at > 2 * ThanksEntry.LEASE_MILLIS);
        if (thanks.millis != null
                && thanks.atMillis != null
                && thanks.proof != null
                && now - thanks.atMillis < 2 * ThanksEntry.LEASE_MILLIS
                && admission.isOwn(thanks)
                && countedThanks.putIfAbsent(ByteBuffer.wrap(thanks.proof), thanks.atMillis) == null) {
            ledger.credit(Owner.of(thanks.giver).byKey(credentials), thanks.millis, now);
            isChanged.set(true);
        }
    }

    /** Returns whether anything has been recorded since the previous call. */
    public boolean hasChanged() {
        return isChanged.getAndSet(false);
    }
}
