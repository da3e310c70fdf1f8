package org.gridspace.grid.connection;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceLease;
import org.gridspace.client.Survey;
import org.gridspace.code.digest.Digest;
import org.gridspace.grid.dispatch.SpaceLink;
import org.gridspace.grid.state.JobContext;
import org.gridspace.grid.state.SubmittedTask;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.task.TaskCheckpoint;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the latest checkpoint of each unfinished task of a job, and gives it to a space that has lost it. The bytes stay as
 * their worker has sealed them, and are never deserialized here. Thread-safe.
 */
public final class CheckpointCopies {
    private static final System.Logger LOG = System.getLogger(CheckpointCopies.class.getName());
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 16;

    private static final long ANSWER_SECONDS = 30;

    private final JobContext job;

    @GuardedBy("this")
    private final Map<Integer, byte[]> states = new HashMap<>();

    /** The checkpoints with which tasks have last continued after a time limit. */
    private final Map<Integer, Digest> continuedWith = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private long bytes;

    @GuardedBy("this")
    private @Nullable SpaceClient watched;

    @GuardedBy("this")
    private CompletableFuture<SpaceLease> watch = new CompletableFuture<>();

    @GuardedBy("this")
    private boolean isClosed;

    public CheckpointCopies(JobContext job) {
        this.job = job;
    }

    /** Starts to copy from a space, unless that has been done, and forgets finished tasks. Does not block. */
    void follow(SpaceClient client) {
        var registered = new CompletableFuture<SpaceLease>();
        synchronized (this) {
            states.entrySet().removeIf(each -> job.lifecycle().future(each.getKey()) == null);
            bytes = states.values().stream().mapToLong(state -> state.length).sum();
            if (client.equals(watched) || isClosed) {
                return;
            }
            watch.thenAccept(SpaceLease::cancelAsync);
            watched = client;
            watch = registered;
        }
        var template = new TaskCheckpoint();
        template.job = job.id();

        new Survey(client)
                .<TaskCheckpoint>watchEntries(List.of(Query.like(template)), this::keep, () -> onEnded(client))
                .whenComplete((lease, failure) -> {
                    if (failure == null) {
                        registered.complete(lease);
                    } else if (SpaceLink.isOutage(failure)) {
                        onEnded(client);
                    } else {
                        LOG.log(Level.DEBUG, "Cannot copy the checkpoints of a job", failure);
                    }
                });
    }

    private synchronized void onEnded(SpaceClient client) {
        watched = client.equals(watched) ? null : watched;
    }

    /** An older checkpoint is as valid as a newer one, so a full store keeps what it has. */
    private synchronized void keep(TaskCheckpoint checkpoint) {
        TaskFuture<?> future = checkpoint.task == null ? null : job.lifecycle().future(checkpoint.task);
        if (checkpoint.task == null || checkpoint.state == null || future == null) {
            return;
        }
        byte[] older = states.get(checkpoint.task);
        long growth = checkpoint.state.length - (older == null ? 0 : older.length);
        if (bytes + growth <= MAX_BYTES) {
            states.put(checkpoint.task, checkpoint.state);
            bytes += growth;
            if (older == null) {
                future.addHistory("the program has a copy of its checkpoint");
            }
        }
    }

    /**
     * Asks the space whether a task has another checkpoint than at its previous time limit. An outage counts as progress,
     * because it must not fail the task.
     */
    public CompletableFuture<Boolean> hasAdvanced(int task) {
        SpaceLink link = job.outage().link();
        if (link == null) {
            return CompletableFuture.completedFuture(true);
        }
        return link.client()
                .readIfExists(TaskCheckpoint.template(job.id(), task), TimeUnit.SECONDS.toMillis(ANSWER_SECONDS))
                .future()
                .handleAsync(
                        (found, failure) -> failure == null
                                ? found.map(checkpoint -> checkpoint.state)
                                        .filter(state -> isNew(task, state))
                                        .isPresent()
                                : SpaceLink.isOutage(failure),
                        job.grid().callbacks());
    }

    private boolean isNew(int number, byte[] state) {
        SubmittedTask task = job.lifecycle().task(number);
        if (task == null) {
            return false;
        }
        Digest now = Digest.of(state);
        Digest before = continuedWith.put(number, now);
        if (before == null) {
            task.future().addHistory("continues from its checkpoint after a time limit");
            task.atEnd(() -> continuedWith.remove(number));
        }
        return !now.equals(before);
    }

    /** Writes the checkpoints that a space lacks. The job's entry must have been sent. */
    public void restore(SpaceClient client) throws InterruptedException, ExecutionException, TimeoutException {
        follow(client);
        Map<Integer, byte[]> all;
        synchronized (this) {
            all = Map.copyOf(states);
        }
        List<CompletableFuture<?>> writes = new ArrayList<>();
        all.forEach((task, state) -> {
            TaskCheckpoint entry = TaskCheckpoint.template(job.id(), task);
            entry.state = state;
            writes.add(client.readIfExists(TaskCheckpoint.template(job.id(), task), 0)
                    .future()
                    .thenCompose(found -> found.isPresent()
                            ? CompletableFuture.completedFuture(null)
                            : client.write(entry, Long.MAX_VALUE).thenAccept(lease -> {}))
                    .exceptionally(failure -> {
                        if (SpaceLink.isOutage(failure)) {
                            throw new CompletionException(failure);
                        }
                        job.print("Task " + task + " starts again without its checkpoint, which the space has refused: "
                                + failure.getMessage());
                        return null;
                    }));
        });
        CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new)).get(ANSWER_SECONDS, TimeUnit.SECONDS);
    }

    synchronized void close() {
        isClosed = true;
        states.clear();
        watch.thenAccept(SpaceLease::cancelAsync);
    }
}
