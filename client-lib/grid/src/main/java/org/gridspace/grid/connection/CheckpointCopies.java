package org.gridspace.grid.connection;

import static java.util.Objects.requireNonNull;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import org.gridspace.client.Query;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceLease;
import org.gridspace.client.Survey;
import org.gridspace.code.digest.Digest;
import org.gridspace.grid.dispatch.SpaceLink;
import org.gridspace.grid.state.JobContext;
import org.gridspace.grid.state.SubmittedTask;
import org.gridspace.task.TaskCheckpoint;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the latest checkpoints of the unfinished tasks of a job, and gives them to a space that lacks them. The bytes stay as
 * their worker has sealed them, and are never deserialized here. Thread-safe.
 */
public final class CheckpointCopies {
    private static final System.Logger LOG = System.getLogger(CheckpointCopies.class.getName());
    private static final long MAX_BYTES = Runtime.getRuntime().maxMemory() / 16;

    private static final long ANSWER_SECONDS = 30;

    private final JobContext job;

    @GuardedBy("this")
    private final Map<Integer, OfTask> tasks = new HashMap<>();

    @GuardedBy("this")
    private long bytes;

    @GuardedBy("this")
    private @Nullable SpaceClient watched;

    @GuardedBy("this")
    private CompletableFuture<SpaceLease> watch = new CompletableFuture<>();

    @GuardedBy("this")
    private boolean isClosed;

    /** The checkpoints of one task, by owner. Guarded by the enclosing object. */
    private static final class OfTask {
        final Set<String> owners = new HashSet<>();
        final Map<String, byte[]> states = new HashMap<>();

        /** The states with which the task has last continued after a time limit. */
        final Map<String, Digest> continuedWith = new HashMap<>();

        BiConsumer<String, byte[]> listener = (_, _) -> {};
    }

    public CheckpointCopies(JobContext job) {
        this.job = job;
    }

    /** Starts to copy from a space, unless that has been done. Does not block. */
    void follow(SpaceClient client) {
        var registered = new CompletableFuture<SpaceLease>();
        synchronized (this) {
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

    /** Returns the record of an unfinished task, which is dropped when the task ends. */
    @GuardedBy("this")
    private OfTask recordOf(SubmittedTask task) {
        OfTask known = tasks.get(task.number());
        if (known == null) {
            known = new OfTask();
            tasks.put(task.number(), known);
            task.atEnd(() -> forget(task.number()));
        }
        return known;
    }

    private synchronized void forget(int task) {
        OfTask known = tasks.remove(task);
        if (known != null) {
            bytes -= known.states.values().stream()
                    .mapToLong(state -> state.length)
                    .sum();
        }
    }

    /** An older checkpoint is as valid as a newer one, so a full store keeps what it has. */
    private synchronized void keep(TaskCheckpoint checkpoint) {
        SubmittedTask task = checkpoint.task == null ? null : job.lifecycle().task(checkpoint.task);
        if (task == null || checkpoint.owner == null || checkpoint.state == null) {
            return;
        }
        OfTask known = recordOf(task);
        known.owners.add(checkpoint.owner);
        known.listener.accept(checkpoint.owner, checkpoint.state);
        byte[] older = known.states.get(checkpoint.owner);
        long growth = checkpoint.state.length - (older == null ? 0 : older.length);
        if (bytes + growth <= MAX_BYTES && tasks.containsKey(task.number())) {
            if (known.states.isEmpty()) {
                task.future().addHistory("the program has a copy of its checkpoint");
            }
            known.states.put(checkpoint.owner, checkpoint.state);
            bytes += growth;
        }
    }

    /** Returns the owners of which a checkpoint of a task has been seen. */
    public synchronized Set<String> ownersOf(int task) {
        OfTask known = tasks.get(task);
        return known == null ? Set.of() : Set.copyOf(known.owners);
    }

    /**
     * Asks the space whether a task has another checkpoint than at its previous time limit. An outage counts as progress,
     * because it must not fail the task.
     */
    public CompletableFuture<Boolean> hasAdvanced(int task, String owner) {
        SpaceLink link = job.outage().link();
        if (link == null) {
            return CompletableFuture.completedFuture(true);
        }
        return link.client()
                .readIfExists(TaskCheckpoint.template(job.id(), task, owner), TimeUnit.SECONDS.toMillis(ANSWER_SECONDS))
                .future()
                .handleAsync(
                        (found, failure) -> failure == null
                                ? found.map(checkpoint -> checkpoint.state)
                                        .filter(state -> isNew(task, owner, Digest.of(state)))
                                        .isPresent()
                                : SpaceLink.isOutage(failure),
                        job.grid().callbacks());
    }

    private synchronized boolean isNew(int number, String owner, Digest state) {
        SubmittedTask task = job.lifecycle().task(number);
        if (task == null) {
            return false;
        }
        Map<String, Digest> continuedWith = recordOf(task).continuedWith;
        if (continuedWith.isEmpty()) {
            task.future().addHistory("continues from its checkpoint after a time limit");
        }
        return !state.equals(continuedWith.put(owner, state));
    }

    /**
     * Writes the checkpoints with which a task starts, and waits for the end of an outage if there are any.
     *
     * @param listener receives the owner and the state of each of the task's checkpoints; must not block
     */
    public void resume(SubmittedTask task, List<TaskCheckpoint> earlier, BiConsumer<String, byte[]> listener) {
        synchronized (this) {
            recordOf(task).listener = listener;
        }
        SpaceLink link = job.outage().link();
        if (link != null) {
            follow(link.client()); // nothing else does so for a space that belongs to this program
        }
        if (earlier.isEmpty()) {
            return;
        }
        task.future().addHistory("continues from a checkpoint in the cache");
        earlier.forEach(this::keep);
        try {
            while (!tryWrite(earlier) && job.outage().awaitEnd()) {
                LOG.log(Level.DEBUG, "Sending the checkpoints of a task again after an outage");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RejectedExecutionException("interrupted while sending a checkpoint; nothing was submitted", e);
        }
    }

    private boolean tryWrite(List<TaskCheckpoint> entries) throws InterruptedException {
        SpaceLink link = job.outage().link();
        try {
            if (link != null) {
                writeMissing(link.client(), entries);
            }
            return link != null;
        } catch (ExecutionException | TimeoutException e) {
            job.outage().report(e);
            return false;
        }
    }

    /** Writes the checkpoints that a space lacks. The job's entry must have been sent. */
    public void restore(SpaceClient client) throws InterruptedException, ExecutionException, TimeoutException {
        follow(client);
        List<TaskCheckpoint> all = new ArrayList<>();
        synchronized (this) {
            tasks.forEach((task, known) -> known.states.forEach((owner, state) -> {
                TaskCheckpoint entry = TaskCheckpoint.template(job.id(), task, owner);
                entry.state = state;
                all.add(entry);
            }));
        }
        writeMissing(client, all);
    }

    private void writeMissing(SpaceClient client, List<TaskCheckpoint> entries)
            throws InterruptedException, ExecutionException, TimeoutException {
        CompletableFuture.allOf(entries.stream()
                        .map(entry -> writeIfMissing(client, entry))
                        .toArray(CompletableFuture[]::new))
                .get(ANSWER_SECONDS, TimeUnit.SECONDS);
    }

    private CompletableFuture<?> writeIfMissing(SpaceClient client, TaskCheckpoint entry) {
        return client.readIfExists(
                        TaskCheckpoint.template(job.id(), requireNonNull(entry.task), requireNonNull(entry.owner)), 0)
                .future()
                .thenCompose(found -> found.isPresent()
                        ? CompletableFuture.completedFuture(null)
                        : client.write(entry, JobLeaseRenewer.SHARED_LEASES * job.leaseMillis())
                                .thenAccept(lease -> {}))
                .exceptionally(failure -> {
                    if (SpaceLink.isOutage(failure)) {
                        throw new CompletionException(failure);
                    }
                    job.print(
                            "Task " + entry.task + " starts again without its checkpoint, which the space has refused: "
                                    + failure.getMessage());
                    return null;
                });
    }

    synchronized void close() {
        isClosed = true;
        tasks.clear();
        watch.thenAccept(SpaceLease::cancelAsync);
    }
}
