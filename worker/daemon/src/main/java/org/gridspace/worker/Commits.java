package org.gridspace.worker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.gridspace.client.HoldLost;
import org.gridspace.client.RequestRefused;
import org.gridspace.client.SpaceClient;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.ResultEntry.Kind;
import org.jspecify.annotations.Nullable;

/** Ends tasks at their spaces. Slots go on meanwhile, unless too many results are on their way. Thread-safe. */
final class Commits {
    private static final Logger LOG = System.getLogger(Commits.class.getName());
    private static final int MOST = 256;

    private final String worker;
    private final Tally tally;
    private final Executor threads;
    private final Semaphore onTheirWay = new Semaphore(MOST);

    /**
     * None yet.
     *
     * @param worker this worker's name, for results
     * @param threads may be kept waiting
     */
    Commits(String worker, Tally tally, Executor threads) {
        this.worker = worker;
        this.tally = tally;
        this.threads = threads;
    }

    /** Takes the task out of the space for good, and puts the result there in the same moment. */
    void finish(HeldTask task, @Nullable ResultEntry result, long leaseMillis) {
        SpaceClient client = task.feed().client();
        onTheirWay.acquireUninterruptibly();
        Optional<Kind> kind = result == null ? Optional.empty() : Kind.of(result.kind);
        commit(task, result, leaseMillis).whenComplete((done, failure) -> {
            onTheirWay.release();
            if (failure == null) {
                kind.ifPresent(tally::ended);
                return;
            }
            tally.lost();
            task.feed().holds().lost();
            logLoss(task, failure);
            if (client != null && isUnwritten(failure)) {
                ResultParts.drop(result, client.pieces(), threads);
            }
        });
    }

    /** What can't be an entry, whatever a task has put into it, is told as that. Never throws. */
    private CompletableFuture<Void> commit(HeldTask task, @Nullable ResultEntry result, long leaseMillis) {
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

    private ResultEntry unwritable(HeldTask task, Throwable why) {
        return new TaskResults(task.entry(), worker)
                .failure(Kind.FAILED, "its result can't be written into the space: " + why.getMessage());
    }

    /** Whether it's certain that the space doesn't have it: an answer may be lost as well. */
    private static boolean isUnwritten(Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        return cause instanceof HoldLost || cause instanceof RequestRefused;
    }

    private static void logLoss(HeldTask task, Throwable failure) {
        if (failure instanceof HoldLost || failure.getCause() instanceof HoldLost) {
            LOG.log(
                    Level.INFO,
                    "Task " + task.entry().number + " of job " + task.entry().job + " was given to another worker");
        } else {
            LOG.log(
                    Level.WARNING,
                    "The result of a task could not be written into " + task.feed() + ": " + failure.toString());
        }
    }
}
