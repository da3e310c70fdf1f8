package org.gridspace.grid.state;

import java.rmi.RemoteException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import net.jini.core.entry.Entry;
import net.jini.core.entry.UnusableEntryException;
import net.jini.core.transaction.TransactionException;
import net.jini.space.MatchSet;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.task.TaskAttempt;
import org.gridspace.task.TaskProgress;

/** Reads the progress and the attempt count of a job's tasks from the space. Thread-safe. */
public final class TaskStatusReader {
    /**
     * The time to wait for an entry that another process holds while replacing it, which normally takes only a moment.
     */
    private static final long TIMEOUT_MILLIS = 5_000;

    private static final long MAX_ATTEMPT_MARKERS = 1_000;

    private final Supplier<SpaceClient> client;
    private final UUID job;

    public TaskStatusReader(Supplier<SpaceClient> client, UUID job) {
        this.client = client;
        this.job = job;
    }

    /** Returns the progress that the task last reported. Throws the same exceptions as {@code GridFuture.progress}. */
    Optional<TaskProgress> progress(int task) {
        return read(TaskProgress.template(job, task));
    }

    /** Returns the number of attempt markers of the task. Throws the same exceptions as {@code GridFuture.attempts}. */
    int attempts(int task) {
        try {
            MatchSet markers = new RemoteSpace(
                            client.get().address(), null, client.get().identity())
                    .contents(List.of(TaskAttempt.template(job, task)), null, TIMEOUT_MILLIS, MAX_ATTEMPT_MARKERS);
            int count = 0;
            while (markers.next() != null) {
                count++;
            }
            return count;
        } catch (UnusableEntryException | TransactionException | RemoteException e) {
            throw unavailable(e);
        }
    }

    private <E extends Entry> Optional<E> read(E template) {
        try {
            return client.get().readIfExists(template, TIMEOUT_MILLIS).future().join();
        } catch (CompletionException e) {
            throw unavailable(e.getCause() == null ? e : e.getCause());
        }
    }

    private GridUnavailable unavailable(Throwable cause) {
        return new GridUnavailable(
                "cannot query the space " + client.get().address() + ": " + cause.getMessage(), cause);
    }
}
