package org.gridspace.sandbox.runtime.grid;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.gridspace.task.JobSpaceException;
import org.gridspace.task.JobTransaction;
import org.gridspace.task.heap.MemoryOrder;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/** A transaction that a task has started, implemented over the pipe to the worker. Thread-safe. */
final class PipeTransaction extends PipeOperations implements JobTransaction {
    private final AtomicBoolean finished = new AtomicBoolean();

    PipeTransaction(TaskContext link, long number) {
        super(link, number);
    }

    @Override
    public void commit() {
        MemoryOrder.release();
        commit(List.of());
    }

    /** Writes the given entries and commits the transaction in one request. */
    void commit(List<NewEntry> lastWrites) {
        if (!finished.compareAndSet(false, true)) {
            throw new JobSpaceException(
                    JobSpaceException.Reason.REFUSED,
                    JobSpaceException.Happened.NO,
                    "the transaction is already committed or closed; begin a new one",
                    null);
        }
        Reply reply = link().requester().call(n -> new Request.Commit(n, transaction(), lastWrites));
        if (!(reply instanceof Reply.Committed)) {
            throw SpaceRequester.unexpected(reply);
        }
    }

    @Override
    public void close() {
        if (finished.compareAndSet(false, true)) {
            try {
                link().requester().call(n -> new Request.Abort(n, transaction()));
            } catch (JobSpaceException e) {
                return; // The transaction ends anyway when its lease expires or its task ends.
            }
        }
    }
}
