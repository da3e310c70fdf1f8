package org.gridspace.worker.lease;

import org.gridspace.client.PendingMatch;
import org.jspecify.annotations.Nullable;

/**
 * The states of a {@link LeasedTask}. A task starts as {@link Single}, and any state can lead to {@link Finished}.
 *
 * <pre>
 * From           Event                                          To
 * Single         the entry turns out to be a batch              InBatch
 * InBatch        the runner starts several tasks in one call    RunningAhead
 * RunningAhead   that call returns                              InBatch
 * InBatch        the batch is split                             AwaitingLease
 * AwaitingLease  the master's entry for the task is taken       Single
 * </pre>
 */
sealed interface LeaseState {
    /** Returns the lease to commit or release, or null if the task has none since its batch was split. */
    default @Nullable RenewedLease lease() {
        return null;
    }

    /** Returns the batch that the lease covers, or null if it covers none. */
    default @Nullable BatchProgress batch() {
        return null;
    }

    /** The task has a lease of its own. */
    record Single(RenewedLease lease) implements LeaseState {}

    /** The task is the current one of a batch, and can be split off. */
    record InBatch(RenewedLease lease, BatchProgress batch) implements LeaseState {}

    /** The runner may be beyond the batch's current task, so the batch cannot be split. */
    record RunningAhead(RenewedLease lease, BatchProgress batch) implements LeaseState {}

    /**
     * The batch has been split, and the task runs on without a lease.
     *
     * @param take waits for the entry that the master writes for the task; null until it has been requested
     */
    record AwaitingLease(@Nullable PendingMatch<?> take) implements LeaseState {}

    /** The lease is no longer renewed, because it is being committed or released, or is lost. */
    record Finished(@Nullable RenewedLease lease, @Nullable BatchProgress batch) implements LeaseState {}
}
