package org.gridspace.worker.slot;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import org.gridspace.client.SpaceClient;
import org.gridspace.job.JobKey;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.worker.input.WorkerFault;
import org.gridspace.worker.job.ActiveJob;
import org.gridspace.worker.job.TaskJdk;
import org.gridspace.worker.lease.LeasedTask;
import org.gridspace.worker.lease.TaskQueue;
import org.gridspace.worker.result.CrashJournal;
import org.gridspace.worker.result.CrashJournal.Crash;
import org.gridspace.worker.result.CrashJournal.Tasks;
import org.gridspace.worker.result.FaultReporter;
import org.gridspace.worker.sandbox.SandboxProcess;

/**
 * Handles the attempts that end because of this worker and not because of their task. The caller then returns the task
 * to the space. In all methods, {@code leased} is the entry that was taken, which may be a whole batch. Thread-safe.
 *
 * @param worker this worker's ID
 */
public record FaultHandler(
        String worker, TaskQueue taskQueue, WorkerHealth health, FaultReporter reporter, CrashJournal journal) {
    /** The time that a master gets to act on the reports of crashes. It starts to read reports after one second. */
    private static final long AWAIT_MASTER_MILLIS = 1_500;

    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

    /** @param onChange see {@link WorkerHealth} */
    public static FaultHandler create(String worker, TaskQueue taskQueue, CrashJournal journal, Runnable onChange) {
        return new FaultHandler(
                worker, taskQueue, new WorkerHealth(taskQueue, onChange), new FaultReporter(worker, journal), journal);
    }

    /** Returns whether the task may start. It may not if that would only repeat a fault or a crash. May block. */
    boolean admits(LeasedTask task, QueuedTaskEntry leased, SpaceClient client, ActiveJob job) {
        if (taskQueue.declines(job.id())) {
            return false;
        }
        JobKey key = task.trust().key();
        if (key != null && reporter.shouldAwaitMaster(FaultReporter.tasksOf(job.id(), leased))) {
            reporter.reportCrashes(client, job.descriptor(), key);
            taskQueue.decline(job.id(), AWAIT_MASTER_MILLIS);
            task.feed().adjust();
            return false;
        }
        WorkerFault earlier = health.persistentFault(job.id(), task.entry());
        if (earlier != null) {
            onJobFault(task, leased, job, earlier);
        }
        return earlier == null;
    }

    /** Records that the task is running, in case this worker crashes. Returns the argument for {@link CrashJournal#end}. */
    int recordStart(LeasedTask task, QueuedTaskEntry leased, UUID job) {
        return journal.begin(task.trust().key() == null ? Tasks.UNTRUSTED : FaultReporter.tasksOf(job, leased));
    }

    /** Handles a fault that may affect only the tasks of one job. */
    void onJobFault(LeasedTask task, QueuedTaskEntry leased, ActiveJob job, WorkerFault fault) {
        health.record(job.id(), job.toString(), task.entry(), fault);
        report(task, leased, job, fault);
    }

    /** Handles the failure to start a sandbox process, which has not seen any code of a job at that point. */
    void onSandboxFailure(LeasedTask task, QueuedTaskEntry leased, ActiveJob job, IOException failure) {
        TaskJdk java = task.java();
        var fault = new WorkerFault("the sandbox does not work: " + failure, failure, () -> !canStartProcess(java));
        if (java instanceof TaskJdk.DefaultJdk) {
            health.recordGeneral(fault);
            report(task, leased, job, fault);
        } else {
            onJobFault(task, leased, job, fault);
        }
    }

    private static boolean canStartProcess(TaskJdk java) {
        try {
            java.sandbox().restoreFiles();
            SandboxProcess process = java.sandbox().borrow(PROBE_TIMEOUT);
            if (process != null) {
                process.close();
            }
            return true;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Handles an unexpected exception of this worker's own code, which the task may have provoked. */
    void onError(LeasedTask task, QueuedTaskEntry leased, UUID id, Throwable error) {
        var fault = new WorkerFault("internal error in the worker: " + error, error);
        ActiveJob job = task.feed().jobs().known(id);
        health.record(id, Objects.toString(job, id.toString()), task.entry(), fault);
        SpaceClient client = task.feed().client();
        if (job == null || client == null) {
            return;
        }
        JobKey key = task.trust().key();
        if (key != null) {
            var crash =
                    new Crash(worker, FaultReporter.tasksOf(id, leased), taskQueue.size() == 1 && leased.count == null);
            reporter.reportError(client, job.descriptor(), key, crash, fault);
        }
        report(task, leased, job, fault);
    }

    private void report(LeasedTask task, QueuedTaskEntry leased, ActiveJob job, WorkerFault fault) {
        task.feed().adjust(); // otherwise another slot's take would get the same task
        SpaceClient client = task.feed().client();
        if (client != null) {
            reporter.reportFault(client, job.descriptor(), leased, fault.reason());
        }
    }
}
