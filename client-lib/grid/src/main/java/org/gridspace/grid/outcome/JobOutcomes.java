package org.gridspace.grid.outcome;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gridspace.failure.GridException;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.connection.JobConnection;
import org.gridspace.grid.connection.SpaceStateUse;
import org.gridspace.grid.report.CreditReporter;
import org.gridspace.grid.result.JobSharedHeap;
import org.gridspace.grid.result.ResultReader;
import org.gridspace.grid.space.SpaceFailures;
import org.gridspace.grid.space.SpaceOutage;
import org.gridspace.grid.state.JobContext;
import org.gridspace.grid.state.JobLifecycle;
import org.gridspace.grid.state.TaskCounters;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.grid.state.TrustedWorkers;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.task.heap.HeapFailure;

/** Reads the results of a job's tasks, after showing their output and fetching their shared objects. Thread-safe. */
public final class JobOutcomes implements JobTasks.Outcomes {
    private final JobLifecycle lifecycle;
    private final TrustedWorkers trusted;
    private final SpaceOutage outage;
    private final SpaceStateUse state;
    private final Supplier<JobConnection> connection;
    private final ResultReader reader;
    private final JobSharedHeap heap;
    private final CreditReporter credits;
    private final Consumer<ResultEntry> onWorker;

    public JobOutcomes(
            JobContext job,
            SpaceStateUse state,
            Supplier<JobConnection> connection,
            ResultReader reader,
            JobSharedHeap heap,
            CreditReporter credits,
            Consumer<ResultEntry> onWorker) {
        this.lifecycle = job.lifecycle();
        this.trusted = job.trusted();
        this.outage = job.outage();
        this.state = state;
        this.connection = connection;
        this.reader = reader;
        this.heap = heap;
        this.credits = credits;
        this.onWorker = onWorker;
    }

    @Override
    public void read(
            TaskResultEntry result,
            boolean isTrusted,
            long arrivedNanos,
            TaskFuture<?> printsTo,
            TaskFuture<?> into,
            Consumer<TaskFuture<?>> then) {
        if (trusted.needsProof()
                && !isTrusted
                && !ResultEntry.Kind.CANCELLED.toString().equals(result.kind)) {
            discard(result);
            into.fail(new TaskFailed(
                    "the job is for trusted workers only, but an untrusted worker has returned a result"));
            then.accept(into);
            return;
        }
        reader.schedule(result, () -> {
            boolean isReady = false;
            try {
                if (catchUp(arrivedNanos)) {
                    connection.get().output().complete(result, printsTo);
                    isReady = true;
                } else {
                    into.fail(state.lost("was unreachable for too long"));
                }
            } catch (HeapFailure e) {
                into.fail(new TaskFailed("the task has finished, but its changes to shared objects cannot be fetched: "
                        + e.getMessage() + ". Run the job again"));
            } finally {
                if (!isReady) {
                    then.accept(into);
                }
            }
            if (isReady) {
                reader.complete(into, result, isTrusted, then);
            }
        });
    }

    /**
     * Fetches the changes to shared objects, and waits for the end of an outage if necessary. Returns false if they are
     * lost, in which case the program would see the result without the task's other effects.
     *
     * @throws HeapFailure if the space refuses the request
     */
    private boolean catchUp(long arrivedNanos) {
        try {
            do {
                try {
                    return heap.catchUp(arrivedNanos);
                } catch (HeapFailure e) {
                    if (e.reason() != HeapFailure.Reason.UNREACHABLE) {
                        throw e;
                    }
                    outage.report(e);
                }
            } while (outage.awaitEnd());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    /** Releases a result that will not be read. May block. */
    public void discard(TaskResultEntry result) {
        connection.get().output().discard(result);
        reader.discard(result, trusted.haveProduced(result));
    }

    /** Shows the output and credits the time of an attempt after which its task continues. May block. */
    public void onContinued(TaskResultEntry result) {
        TaskFuture<?> future = lifecycle.future(Objects.requireNonNull(result.number));
        if (future == null) {
            discard(result);
            return;
        }
        connection.get().output().complete(result, future);
        credits.recordTime(result);
    }

    @Override
    public void onAccepted(ResultEntry result) {
        if (TaskCounters.hasReturned(result.kind)) {
            credits.recordTime(result);
        }
        onWorker.accept(result);
    }

    @Override
    public GridException toFailure(Throwable why) {
        return SpaceFailures.ofTask(connection.get().client().address(), why);
    }
}
