package org.gridspace.worker;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gridspace.client.SpaceClient;
import org.gridspace.job.OutputEntry;
import org.gridspace.job.OwnerSecret;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.ResultEntry.Kind;
import org.gridspace.job.ResultProof;
import org.gridspace.job.TaskEntry;
import org.gridspace.worker.sandbox.ChildDied;
import org.gridspace.worker.sandbox.TaskReply;
import org.gridspace.worker.sandbox.TaskRunner;
import org.jspecify.annotations.Nullable;

/** One of the places where a worker runs tasks, one after the other, on a thread of its own. */
final class Slot implements Runnable {
    private static final Logger LOG = System.getLogger(Slot.class.getName());
    private static final long NO_CHILD_PAUSE_MILLIS = 5_000;
    private static final long REFUSAL_LEASE_MILLIS = 60_000;

    private final Shared shared;

    /**
     * What a worker's slots share.
     *
     * @param worker the worker's name, for results
     * @param standstills lets others run while tasks wait
     * @param commits ends tasks
     * @param accounts hears how long they took
     * @param answers writes answers to tasks' requests, and may be kept waiting
     * @param refill asks for more tasks, as there's room again
     */
    record Shared(
            String worker,
            TaskLine line,
            Runners runners,
            OutputLog log,
            Tally tally,
            Standstills standstills,
            Commits commits,
            Accounts accounts,
            Executor answers,
            Runnable refill) {}

    Slot(Shared shared) {
        this.shared = shared;
    }

    @Override
    public void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                handle(shared.line().take());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the worker ends
        }
    }

    private void handle(HeldTask task) throws InterruptedException {
        long start = System.nanoTime();
        Runnable ending = task::release;
        try {
            ending = process(task);
        } catch (RuntimeException | OutOfMemoryError | StackOverflowError e) { // a slot outlives its tasks
            LOG.log(Level.ERROR, "A task could not be handled", e);
        } finally {
            leave(task, ending, System.nanoTime() - start);
        }
    }

    /** The space hears of this task's end and is asked for the next one in one write. */
    private void leave(HeldTask task, Runnable ending, long nanos) {
        task.together(() -> {
            try {
                ending.run();
            } catch (RuntimeException | OutOfMemoryError | StackOverflowError e) {
                LOG.log(Level.ERROR, "A task could not be ended", e);
                task.release();
            } finally {
                shared.line().done(task, nanos);
                shared.refill().run();
            }
        });
    }

    /** Answers what ends the task's hold. */
    private Runnable process(HeldTask task) throws InterruptedException {
        TaskEntry entry = task.entry();
        UUID jobId = entry.job;
        Integer number = task.numberOfMaster();
        SpaceClient client = task.feed().client();
        if (client == null || task.stopped() != null || shared.line().isSuspended()) {
            return disposing(task);
        }
        if (jobId == null || number == null) {
            return committing(task, null, REFUSAL_LEASE_MILLIS); // no master could ask for its result
        }
        Optional<String> refusal = task.java().admission().refusal(entry, task.owner() != null);
        if (refusal.isPresent()) {
            LOG.log(Level.WARNING, "Refuses task " + number + " of job " + jobId + ": " + refusal.get());
            return committing(task, results(task).failure(Kind.REFUSED, refusal.get()), REFUSAL_LEASE_MILLIS);
        }
        try {
            Optional<JobRun> job = task.feed().jobs().find(jobId);
            if (job.isEmpty()) {
                return committing(task, null, REFUSAL_LEASE_MILLIS); // its master is gone
            }
            Long parent = entry.parent;
            if (parent != null) {
                task.endsWith(Subtasks.afterParent(client, parent));
            }
            return run(task, client, job.get());
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(Level.WARNING, "Space " + task.feed() + " doesn't answer: " + e.toString());
            return task::release;
        }
    }

    private Runnable run(HeldTask task, SpaceClient client, JobRun job) throws InterruptedException {
        Runners.Loan loan;
        try {
            loan = shared.runners().borrow(task, client, job);
        } catch (CodeCache.CodeMissing e) {
            return committing(
                    task,
                    results(task).failure(Kind.FAILED, "its code can't be had: " + e.getMessage()),
                    job.resultLeaseMillis());
        } catch (ChildDied e) {
            return committing(task, results(task).death("no child takes its code: ", e), job.resultLeaseMillis());
        } catch (IOException e) {
            LOG.log(
                    Level.ERROR,
                    "No child can be started, taking no tasks for " + NO_CHILD_PAUSE_MILLIS + " ms: " + e.toString());
            shared.line().pause(NO_CHILD_PAUSE_MILLIS);
            return task::release;
        }
        try {
            return task.begin(loan.runner()) ? runIn(loan.runner(), task, client, job) : disposing(task);
        } finally {
            loan.giveBack().run();
            job.use();
        }
    }

    private Runnable runIn(TaskRunner child, HeldTask task, SpaceClient client, JobRun job)
            throws InterruptedException {
        ResultEntry result = resultIn(child, task, client, job);
        long nanos = task.ranNanos(System.nanoTime());
        shared.accounts().ended(job, nanos);
        if (task.end() == null) {
            OwnerSecret owner = task.owner();
            if (owner != null) { // its master is to know that a worker of its own user's says so
                ResultProof.add(owner, result);
            } else if (result.ranMillis == null) { // its master is to know what it owes
                result.ranMillis = TimeUnit.NANOSECONDS.toMillis(nanos);
            }
            return committing(task, result, job.resultLeaseMillis());
        }
        ResultParts.drop(result, client.pieces(), shared.answers());
        return disposing(task);
    }

    private ResultEntry resultIn(TaskRunner child, HeldTask task, SpaceClient client, JobRun job)
            throws InterruptedException {
        byte[] bytes = task.entry().task;
        boolean ended = false;
        try {
            Printout printout = new Printout(task.entry(), shared.worker(), reader(task, client, job));
            task.printsTo(printout);
            Standstill standstill = shared.standstills().begins(task, child);
            var parts = new ResultParts(client.pieces(), shared.answers(), task.entry().subtask != null);
            try {
                TaskGateway gateway = gateway(task, client, job, printout, standstill, parts);
                TaskReply reply = child.run(bytes == null ? new byte[0] : bytes, gateway);
                ended = true;
                return results(task).of(reply, parts);
            } finally {
                shared.standstills().ends(task);
                parts.close();
            }
        } catch (ChildDied e) {
            return results(task).death("the child process that ran the task died: ", e);
        } catch (RuntimeException e) { // it would fail so at each worker: its master is to know
            LOG.log(Level.ERROR, "Task " + task.entry().number + " of job " + job + " could not be handled", e);
            return results(task).failure(Kind.FAILED, "its worker could not handle what it did: " + e);
        } finally {
            if (!ended) {
                child.close(); // the task may go on in there
            }
        }
    }

    private TaskResults results(HeldTask task) {
        return new TaskResults(task.entry(), shared.worker());
    }

    /** The task's own way to the grid. */
    private TaskGateway gateway(
            HeldTask task,
            SpaceClient client,
            JobRun job,
            Printout printout,
            Standstill standstill,
            ResultParts parts) {
        Integer number = task.numberOfMaster();
        return new TaskGateway(
                job.id(),
                number == null ? 0 : number,
                () -> task.openScope(job.resultLeaseMillis()),
                reading -> shared.runners().read(client, reading),
                new Subtasks(task, client, shared.line()),
                shared.runners().inputs(client, job.id()),
                parts,
                printout,
                standstill,
                shared.answers());
    }

    private Printout.Reader reader(HeldTask task, SpaceClient client, JobRun job) {
        return new Printout.Reader() {
            @Override
            public CompletableFuture<Boolean> isMaster() {
                return job.wantsOutput(client);
            }

            @Override
            public void send(OutputEntry entry) {
                task.sends(entry);
                client.write(entry, job.resultLeaseMillis());
            }

            @Override
            public void log(String lines) {
                shared.log().add(job, task.numberOfMaster(), lines);
            }
        };
    }

    /** What ends a task that was stopped, as the reason demands. */
    private Runnable disposing(HeldTask task) {
        HeldTask.Stop why = task.stopped();
        if (why == null) {
            return task::release;
        }
        return switch (why) {
            case CANCELLED ->
                committing(
                        task, results(task).failure(Kind.CANCELLED, "cancelled by its master"), REFUSAL_LEASE_MILLIS);
            case JOB_OVER -> committing(task, null, REFUSAL_LEASE_MILLIS);
            case LOST ->
                () -> {
                    shared.tally().lost();
                    task.finish();
                };
            case WORKER_ENDS -> task::release;
        };
    }

    private Runnable committing(HeldTask task, @Nullable ResultEntry result, long leaseMillis) {
        return () -> shared.commits().finish(task, result, leaseMillis);
    }
}
