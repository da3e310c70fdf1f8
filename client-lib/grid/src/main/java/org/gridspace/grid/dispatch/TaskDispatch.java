package org.gridspace.grid.dispatch;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.job.WorkerOfferEntry;
import org.jspecify.annotations.Nullable;

/**
 * Sends the tasks of one job to workers and reports their outcomes. {@link TaskSupervisor} handles retries and
 * deadlines. Thread-safe.
 */
interface TaskDispatch {
    /** Learns how orders end. Its methods do not block. */
    interface Listener {
        /** Called with the accepted result of an order, or the results that form its quorum. */
        void onOutcome(TaskRunRequest order, List<ResultVote> agreeing);

        /** Called when an order has ended at a time limit, and its task has a new checkpoint. */
        void onTimeUp(TaskRunRequest order, String worker);

        /** Called when the task has disappeared from the space without a result. */
        void onLost(TaskRunRequest order);
    }

    /** Runs a task whose previous order, if any, has ended. May block. */
    void submit(TaskRunRequest order);

    /** Stops dispatching a task. If {@code stops} is true, workers that are running it are told to stop. */
    void withdraw(DispatchedTask task, boolean stops);

    /** Withdraws the tasks that no worker has started, and returns their numbers. Blocks. */
    Set<Integer> withdrawUnstarted(IntPredicate isChosen);

    /** Sends the tasks that wait for their batch to fill. May block. */
    default void flush() {}

    /** Accepts a result without blocking. Returns the action that reads or discards it, which may block, or null. */
    @Nullable
    Runnable onResult(TaskResultEntry result);

    /** Returns the task with the given number, even between two attempts, or null if it has ended. */
    @Nullable
    DispatchedTask find(int number);

    /**
     * Replaces the queued entry of a task as soon as no worker leases it. Each task of that entry gets a new one of its
     * own at the end of the queue. Does not block.
     *
     * @param attempt the only attempt to replace, or null for any
     */
    default void requeueUnbatched(int number, @Nullable Long attempt) {}

    /** Accepts offers that the job's {@link ResidentDispatch} has taken. Does not block. */
    default void onOffersForResidents(List<WorkerOfferEntry> arrived) {}

    /** Called at least once per second. Does not block. */
    default void tick() {}

    /** Called during an outage if the job's entry was missing from the space. Does not block. */
    default void onJobLost() {}

    /** Returns where an unfinished task is, as a phrase such as " while waiting for a worker", or an empty string. */
    default String whereIs(DispatchedTask task) {
        return "";
    }

    /** Returns human-readable lines about the workers and the quorum. */
    default List<String> explain() {
        return List.of();
    }

    /** Returns the statistics of quorum checks as human-readable lines; empty if the job has no quorum. */
    default List<String> quorumReport() {
        return List.of();
    }

    /** Releases the resources of the finished job. */
    default CompletableFuture<?> close() {
        return CompletableFuture.completedFuture(null);
    }
}
