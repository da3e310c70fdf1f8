package org.gridspace.worker.result;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.session.ClientName;
import org.gridspace.common.Texts;
import org.gridspace.job.JobKey;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.WorkerReportEntry;
import org.gridspace.worker.input.WorkerFault;
import org.gridspace.worker.job.JobDescriptor;
import org.gridspace.worker.result.CrashJournal.Crash;
import org.gridspace.worker.result.CrashJournal.Tasks;
import org.jspecify.annotations.Nullable;

/** Tells masters why this worker gives tasks back, and which workers of this machine have crashed. Thread-safe. */
public final class FaultReporter {
    /** The name of this machine in results and reports. */
    public static final String MACHINE = machineName();

    private static final Logger LOG = System.getLogger(FaultReporter.class.getName());
    private static final long MIN_SEARCH_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Limits the time that is spent on searching for crashes to half a percent. */
    private static final long SEARCH_PAUSE_FACTOR = 200;

    private static final long MAX_SEARCH_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final String worker;
    private final CrashJournal journal;
    private final Set<Crash> reported = ConcurrentHashMap.newKeySet();
    private final Set<Crash> awaited = ConcurrentHashMap.newKeySet();
    private volatile List<Crash> crashes;

    @GuardedBy("this")
    private long nextSearchNanos = System.nanoTime();

    public FaultReporter(String worker, CrashJournal journal) {
        this.worker = worker;
        this.journal = journal;
        this.crashes = journal.findCrashes();
    }

    private static String machineName() {
        String name = ClientName.machine();
        return name.isEmpty() ? "unnamed" : name;
    }

    /** Reports that a leased entry is given back. Must be called while the entry is still leased. */
    public void reportFault(SpaceClient client, JobDescriptor job, QueuedTaskEntry leased, String reason) {
        WorkerReportEntry report = report(tasksOf(job.id(), leased), worker, reason);
        report.attempt = leased.attempt;
        send(client, job, report);
    }

    /** Reports an unexpected error of this worker, which counts against the task just as a crash does. */
    public void reportError(SpaceClient client, JobDescriptor job, JobKey key, Crash crash, WorkerFault fault) {
        send(client, job, crashReport(crash, errorId(worker, fault.getCause()), fault.reason(), key));
    }

    /**
     * Returns the ID under which the master counts an error. A worker that lacks threads, memory or its own files fails
     * with any task, so such errors count only once for each worker.
     */
    static String errorId(String worker, @Nullable Throwable error) {
        boolean isOfWorker = error instanceof OutOfMemoryError
                || error instanceof LinkageError
                || error instanceof UncheckedIOException;
        return isOfWorker ? worker : UUID.randomUUID().toString();
    }

    /** Looks for crashed workers, unless that was done a moment ago. May block. */
    public synchronized void searchIfDue() {
        long start = System.nanoTime();
        if (start - nextSearchNanos >= 0) {
            List<Crash> found = journal.findCrashes();
            crashes = found;
            reported.retainAll(found);
            awaited.retainAll(found);
            long pause = SEARCH_PAUSE_FACTOR * (System.nanoTime() - start);
            nextSearchNanos = start + Math.max(MIN_SEARCH_PAUSE_NANOS, Math.min(MAX_SEARCH_PAUSE_NANOS, pause));
        }
    }

    /** Returns whether a worker of this machine has crashed during a task of the job. */
    public boolean knowsCrashOf(UUID job) {
        return crashes.stream().anyMatch(crash -> crash.tasks().job().equals(job));
    }

    /** Reports each crash during a task of the job once. */
    public void reportCrashes(SpaceClient client, JobDescriptor job, JobKey key) {
        for (Crash crash : crashes) {
            if (crash.tasks().job().equals(job.id()) && reported.add(crash)) {
                LOG.log(
                        Level.WARNING,
                        "Worker " + crash.worker() + " of this machine crashed while it was running task "
                                + crash.tasks().first() + " of job " + job.id() + "; telling the job's master");
                send(client, job, crashReport(crash, crash.worker(), "its process ended without shutting down", key));
            }
        }
    }

    /**
     * Returns whether the master should get time to isolate or fail these tasks, because workers of this machine have
     * crashed repeatedly during them. Returns true only once for each crash.
     */
    public boolean shouldAwaitMaster(Tasks tasks) {
        List<Crash> all = crashes;
        if (all.size() < 2) {
            return false;
        }
        List<Crash> overlapping =
                all.stream().filter(crash -> crash.tasks().overlap(tasks)).toList();
        return overlapping.size() > 1 && awaited.addAll(overlapping);
    }

    /** Returns the master's tasks for which a leased entry stands. A subtask stands for the task that it descends from. */
    public static Tasks tasksOf(UUID job, QueuedTaskEntry leased) {
        return new Tasks(
                job,
                Objects.requireNonNullElse(leased.subtask == null ? leased.number : leased.root, 0),
                Objects.requireNonNullElse(leased.count, 1),
                Objects.requireNonNullElse(leased.subtask, Tasks.NO_SUBTASK));
    }

    private static WorkerReportEntry crashReport(Crash crash, String id, String reason, JobKey key) {
        WorkerReportEntry report = report(crash.tasks(), crash.worker(), reason);
        report.crash = id;
        report.count = crash.tasks().count();
        report.subtask = crash.tasks().subtask() == Tasks.NO_SUBTASK
                ? null
                : crash.tasks().subtask();
        report.ranAlone = crash.ranAlone();
        report.proof = key.proof(report);
        return report;
    }

    private static WorkerReportEntry report(Tasks tasks, String worker, String reason) {
        WorkerReportEntry report = WorkerReportEntry.template(tasks.job());
        report.number = tasks.first();
        report.worker = worker;
        report.machine = MACHINE;
        report.reason = Texts.cleaned(reason, WorkerReportEntry.MAX_REASON);
        return report;
    }

    private static void send(SpaceClient client, JobDescriptor job, WorkerReportEntry report) {
        client.write(report, WorkerReportEntry.LEASE_MILLIS).whenComplete((lease, failure) -> {
            if (failure != null) {
                LOG.log(Level.DEBUG, "Cannot send a report to the master of job " + job.id(), failure);
            }
        });
    }
}
