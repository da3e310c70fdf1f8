package org.gridspace.worker.slot;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.gridspace.common.Backoff;
import org.gridspace.common.Texts;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.worker.input.WorkerFault;
import org.gridspace.worker.job.FileDamageDetector;
import org.gridspace.worker.lease.TaskQueue;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the {@linkplain WorkerFault faults} of a worker, and keeps the worker from taking the tasks that it cannot run.
 * A fault that depends on what a job needs stops only that job, so that no job can stop the worker for others.
 * Thread-safe.
 */
public final class WorkerHealth {
    private static final Logger LOG = System.getLogger(WorkerHealth.class.getName());
    private static final Backoff PAUSE_MILLIS = new Backoff(1_000, 30_000);

    /** The pause after a check has shown that a fault persists, which costs far less than an attempt. */
    private static final long RECHECK_MILLIS = 5_000;

    private static final long FORGET_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final int MAX_TASKS_PER_JOB = 1_000;
    private static final int MAX_LISTED_JOBS = 5;
    private static final int MAX_TEXT = 500;

    private final TaskQueue taskQueue;
    private final Runnable onChange;
    private final Map<UUID, JobFaults> jobs = new ConcurrentHashMap<>();
    private final AtomicBoolean isReviewing = new AtomicBoolean();
    private volatile @Nullable WorkerFault general;
    private volatile Set<UUID> reported = Set.of();

    @GuardedBy("this")
    private long generalPauseMillis;

    /** The faults that have stopped the tasks of one job. Guarded by the enclosing object. */
    private static final class JobFaults {
        final String name;
        final Map<String, WorkerFault> byTask = new HashMap<>();
        volatile @Nullable WorkerFault latest; // null once the worker has recovered
        long pauseMillis;
        long recordedAtNanos;

        JobFaults(String name) {
            this.name = Texts.cleaned(name, MAX_TEXT);
        }
    }

    /** @param onChange called when {@link #generalFault} or {@link #declinedJobs} has changed; never with a lock held */
    WorkerHealth(TaskQueue taskQueue, Runnable onChange) {
        this.taskQueue = taskQueue;
        this.onChange = onChange;
    }

    /** Pauses the worker because of a fault that affects all jobs. Running tasks continue. */
    void recordGeneral(WorkerFault fault) {
        synchronized (this) {
            if (general == null) {
                LOG.log(Level.ERROR, "Giving tasks back until the worker has recovered: " + fault.reason());
            }
            if (general == null || taskQueue.isOpen()) {
                generalPauseMillis = PAUSE_MILLIS.after(generalPauseMillis);
                taskQueue.pause(generalPauseMillis);
            }
            general = fault;
        }
        onChange.run();
    }

    /** Takes no tasks of a job for a while, because one of them has met a fault. */
    void record(UUID job, String name, QueuedTaskEntry task, WorkerFault fault) {
        decline(job, name, task, fault);
        reportDeclinedJobs();
    }

    private synchronized void decline(UUID job, String name, QueuedTaskEntry task, WorkerFault fault) {
        JobFaults faults = jobs.computeIfAbsent(job, id -> new JobFaults(name));
        if (faults.latest == null) {
            LOG.log(
                    Level.WARNING,
                    "Giving tasks of job " + faults.name + " back until the worker has recovered: " + text(fault));
        }
        if (faults.byTask.size() >= MAX_TASKS_PER_JOB) {
            faults.byTask.clear();
        }
        boolean isRecheck = fault.equals(faults.byTask.put(FileDamageDetector.keyOf(task), fault));
        faults.latest = fault;
        faults.recordedAtNanos = System.nanoTime();
        if (!taskQueue.declines(job)) { // several slots may meet the same fault
            faults.pauseMillis = isRecheck ? faults.pauseMillis : PAUSE_MILLIS.after(faults.pauseMillis);
            taskQueue.decline(job, isRecheck ? RECHECK_MILLIS : faults.pauseMillis);
        }
    }

    /** Returns the fault that has stopped this task before and would stop it again, or null. May block. */
    @Nullable
    WorkerFault persistentFault(UUID job, QueuedTaskEntry task) {
        JobFaults faults = jobs.get(job);
        if (faults == null) {
            return null;
        }
        WorkerFault earlier;
        synchronized (this) {
            earlier = faults.byTask.get(FileDamageDetector.keyOf(task));
        }
        return earlier != null && earlier.persists() ? earlier : null;
    }

    /** Records that a task of the job has run without a fault. May block. */
    void recordSuccess(UUID job) {
        JobFaults faults = jobs.get(job);
        if (faults == null || taskQueue.declines(job)) {
            return;
        }
        WorkerFault latest = faults.latest;
        if (latest != null && !latest.persists()) {
            recovered(faults, latest);
            reportDeclinedJobs();
        }
        synchronized (this) {
            faults.pauseMillis = 0;
        }
    }

    /** Returns whether {@link #review} has anything to do. */
    public boolean needsReview() {
        return general != null || !jobs.isEmpty();
    }

    /** Finds the faults that have ended. May block. */
    public void review() {
        if (!isReviewing.compareAndSet(false, true)) {
            return;
        }
        try {
            reviewGeneral();
            synchronized (this) {
                jobs.values().removeIf(faults -> System.nanoTime() - faults.recordedAtNanos > FORGET_NANOS);
            }
            jobs.forEach((job, faults) -> {
                WorkerFault latest = faults.latest;
                if (latest != null && !taskQueue.declines(job) && latest.isOver()) {
                    recovered(faults, latest);
                }
            });
            reportDeclinedJobs();
        } finally {
            isReviewing.set(false);
        }
    }

    private void reviewGeneral() {
        WorkerFault fault = general;
        if (fault == null || fault.persists()) {
            return;
        }
        synchronized (this) {
            general = null;
            generalPauseMillis = 0;
            taskQueue.pause(0);
        }
        LOG.log(Level.INFO, "The worker has recovered and accepts tasks again");
        onChange.run();
    }

    private synchronized void recovered(JobFaults faults, WorkerFault from) {
        if (from.equals(faults.latest)) {
            faults.latest = null;
            LOG.log(Level.INFO, "The worker has recovered and accepts tasks of job " + faults.name + " again");
        }
    }

    /** Returns why the worker can run no task at all, or an empty string if it can run tasks. */
    public String generalFault() {
        WorkerFault fault = general;
        return fault == null ? "" : text(fault);
    }

    /** Describes the faults that have recently stopped tasks of single jobs and have not ended, one line for each job. */
    public synchronized List<String> jobFaults() {
        return jobs.values().stream()
                .<String>mapMulti((faults, lines) -> {
                    WorkerFault latest = faults.latest;
                    if (latest != null) {
                        lines.accept("the worker has given back tasks of job " + faults.name + ": " + text(latest));
                    }
                })
                .limit(MAX_LISTED_JOBS)
                .toList();
    }

    /** Returns the value of the registration attribute {@link org.gridspace.job.JobNeeds#DECLINES}. */
    public String declinedJobs() {
        return unresolved().entrySet().stream()
                .map(job -> job.getKey() + " " + text(job.getValue()))
                .collect(Collectors.joining("\n"));
    }

    private Map<UUID, WorkerFault> unresolved() {
        Map<UUID, WorkerFault> latestByJob = new HashMap<>();
        jobs.forEach((job, faults) -> {
            WorkerFault latest = faults.latest;
            if (latest != null && latestByJob.size() < MAX_LISTED_JOBS) {
                latestByJob.put(job, latest);
            }
        });
        return latestByJob;
    }

    /** Reports a change of the set of jobs, but not each repetition of a fault. */
    private void reportDeclinedJobs() {
        Set<UUID> declined = unresolved().keySet();
        if (!declined.equals(reported)) {
            reported = declined;
            onChange.run();
        }
    }

    private static String text(WorkerFault fault) {
        return Texts.cleaned(fault.reason(), MAX_TEXT);
    }
}
