package org.gridspace.worker.lease;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.gridspace.client.HoldLost;
import org.gridspace.client.RequestRefused;
import org.gridspace.client.SpaceClient;
import org.gridspace.job.ResultEntry.Kind;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.worker.job.TaskOutcomeCounters;
import org.gridspace.worker.result.ResultAssembler;
import org.gridspace.worker.result.ResultEntryFactory;
import org.jspecify.annotations.Nullable;

/**
 * Commits finished tasks and their results to their spaces asynchronously. A slot blocks only if too many commits are
 * in flight. Thread-safe.
 */
public final class TaskCommitter {
    private static final Logger LOG = System.getLogger(TaskCommitter.class.getName());
    private static final int MAX_IN_FLIGHT = 256;

    private final String worker;
    private final TaskOutcomeCounters counters;
    private final Executor threads;
    private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);

    /**
     * Creates a committer.
     *
     * @param worker this worker's name, which is recorded in results
     * @param threads an executor for blocking work
     */
    public TaskCommitter(String worker, TaskOutcomeCounters counters, Executor threads) {
        this.worker = worker;
        this.counters = counters;
        this.threads = threads;
    }

    /** Atomically removes the task from the space and writes its result. */
    public void finish(LeasedTask task, @Nullable TaskResultEntry result, long leaseMillis) {
        finish(task, result, () -> commit(task, result, leaseMillis));
    }

    /** Atomically removes a batch from the space and writes the values of its finished tasks. */
    public void finishBatch(LeasedTask batch) {
        finish(batch, null, batch::commitBatch);
    }

    private void finish(LeasedTask task, @Nullable TaskResultEntry result, Supplier<CompletableFuture<Void>> commit) {
        SpaceClient client = task.feed().client();
        inFlight.acquireUninterruptibly();
        Optional<Kind> kind =
                result == null || task.timer().isContinued(result) ? Optional.empty() : Kind.of(result.kind);
        long startNanos = System.nanoTime();
        CompletableFuture<Void> committed = commit.get();
        task.timer().onCommit(result, committed);
        task.feed().countCommits(1);
        committed.whenComplete((done, failure) -> {
            task.feed().countCommits(-1);
            inFlight.release();
            if (failure == null) {
                task.feed().recordRoundTrip(System.nanoTime() - startNanos);
                kind.ifPresent(counters::ended);
                return;
            }
            counters.lost();
            task.feed().leasePolicy().lost();
            logLoss(task, failure);
            if (client != null && isUnwritten(failure)) {
                ResultAssembler.drop(result, client.blobClient(), threads);
            }
        });
    }

    /**
     * Commits the result. If the result cannot be encoded as an entry, commits a failure that says so instead. Never
     * throws.
     */
    private CompletableFuture<Void> commit(LeasedTask task, @Nullable TaskResultEntry result, long leaseMillis) {
        CompletableFuture<Void> committed;
        try {
            committed = task.commit(result == null ? List.of() : List.of(result), leaseMillis);
        } catch (RuntimeException e) {
            committed = CompletableFuture.failedFuture(e);
        }
        return committed.exceptionallyCompose(failure -> failure instanceof IllegalArgumentException
                ? task.commit(List.of(unwritable(task, failure)), leaseMillis)
                : CompletableFuture.failedFuture(failure));
    }

    private TaskResultEntry unwritable(LeasedTask task, Throwable why) {
        return new ResultEntryFactory(task.entry(), worker)
                .failure(Kind.FAILED, "the task's result cannot be written to the space: " + why.getMessage());
    }

    /**
     * Returns whether the result was definitely not written. After other failures, only the reply may have been lost.
     */
    private static boolean isUnwritten(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof HoldLost || cause instanceof RequestRefused;
    }

    private static void logLoss(LeasedTask task, Throwable failure) {
        if (failure instanceof HoldLost || failure.getCause() instanceof HoldLost) {
            LOG.log(
                    Level.INFO,
                    "Task " + task.entry().number + " of job " + task.entry().job + " was given to another worker");
        } else {
            LOG.log(Level.WARNING, "Cannot write a task's result to " + task.feed() + ": " + failure.toString());
        }
    }
}
