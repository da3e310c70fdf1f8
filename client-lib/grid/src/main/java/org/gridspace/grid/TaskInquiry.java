package org.gridspace.grid;

import java.rmi.RemoteException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import net.jini.core.entry.Entry;
import net.jini.core.entry.UnusableEntryException;
import net.jini.core.transaction.TransactionException;
import net.jini.space.MatchSet;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.task.TaskAttempt;
import org.gridspace.task.TaskProgress;

/** Asks the space what it has about a job's tasks beside their results. Thread-safe. */
final class TaskInquiry {
    /** Others hold what they replace for moments only. */
    private static final long PATIENCE_MILLIS = 5_000;

    private static final long MOST_SIGNS = 1_000;

    private final SpaceClient client;
    private final UUID job;

    TaskInquiry(SpaceClient client, UUID job) {
        this.client = client;
        this.job = job;
    }

    /** What the task said last about how far it is. Throws as {@link GridFuture#progress}. */
    Optional<TaskProgress> progress(int task) {
        return read(TaskProgress.template(job, task));
    }

    /** How many signs of attempts there are. Throws as {@link GridFuture#attempts}. */
    int attempts(int task) {
        try {
            MatchSet signs = new RemoteSpace(client.address())
                    .contents(List.of(TaskAttempt.template(job, task)), null, PATIENCE_MILLIS, MOST_SIGNS);
            int count = 0;
            while (signs.next() != null) {
                count++;
            }
            return count;
        } catch (UnusableEntryException | TransactionException | RemoteException e) {
            throw unavailable(e);
        }
    }

    private <E extends Entry> Optional<E> read(E template) {
        try {
            return client.readIfExists(template, PATIENCE_MILLIS).future().join();
        } catch (CompletionException e) {
            throw unavailable(e.getCause() == null ? e : e.getCause());
        }
    }

    private GridUnavailable unavailable(Throwable cause) {
        return new GridUnavailable("the space " + client.address() + " can't be asked: " + cause.getMessage(), cause);
    }
}
