package org.gridspace.child.grid;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.gridspace.task.JobSpaceException;
import org.gridspace.task.JobTransaction;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/** A transaction of a task's. Thread-safe. */
final class PipeTransaction extends Operations implements JobTransaction {
    private final AtomicBoolean over = new AtomicBoolean();

    PipeTransaction(Link link, long number) {
        super(link, number);
    }

    @Override
    public void commit() {
        commit(List.of());
    }

    /** Commits it together with what is written last. */
    void commit(List<NewEntry> lastWrites) {
        if (!over.compareAndSet(false, true)) {
            throw new JobSpaceException(
                    JobSpaceException.Reason.REFUSED,
                    JobSpaceException.Happened.NO,
                    "the transaction is committed or closed already",
                    null);
        }
        Reply reply = link().asker().ask(n -> new Request.Commit(n, transaction(), lastWrites));
        if (!(reply instanceof Reply.Committed)) {
            throw Asker.unexpected(reply);
        }
    }

    @Override
    public void close() {
        if (over.compareAndSet(false, true)) {
            try {
                link().asker().ask(n -> new Request.Abort(n, transaction()));
            } catch (JobSpaceException e) {
                return; // over with its lease, or with its task
            }
        }
    }
}
