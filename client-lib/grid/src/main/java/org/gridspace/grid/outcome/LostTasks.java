package org.gridspace.grid.outcome;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import net.jini.core.entry.Entry;
import org.gridspace.client.SpaceClient;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.connection.JobConnection;
import org.gridspace.grid.dispatch.DispatchedTask;
import org.gridspace.grid.result.JobSharedHeap;
import org.gridspace.grid.state.JobContext;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.task.SharedEntry;
import org.gridspace.task.heap.ReferencedSharedObjects;
import org.gridspace.travel.ChangeMarks;
import org.gridspace.travel.TaskLineage;
import org.jspecify.annotations.Nullable;

/**
 * The master's part in keeping tasks from running twice on shared state. It removes the {@linkplain ChangeMarks marks} of
 * attempts that have ended, and ends the job's waits when a task with a mark is lost. Thread-safe; no method blocks.
 */
public final class LostTasks {
    private static final int MAX_MARKS = 10_000;
    private static final long ANSWER_SECONDS = 10;
    private static final long POLL_SECONDS = 2;
    /** The lease of a shared value, in leases of the job. */
    private static final int LEASES = 5;

    private final JobContext job;
    private final Supplier<JobConnection> connection;
    private final JobSharedHeap heap;
    private final AtomicBoolean hasLostPartner = new AtomicBoolean();
    private final AtomicBoolean isPolling = new AtomicBoolean();
    /** The unfinished tasks that may leave marks, by number. */
    private final Map<Integer, DispatchedTask> watched = new ConcurrentHashMap<>();

    public LostTasks(JobContext job, Supplier<JobConnection> connection, JobSharedHeap heap) {
        this.job = job;
        this.connection = connection;
        this.heap = heap;
    }

    /**
     * Removes the mark of an attempt that has failed. The future tells whether the attempt has changed shared state since its
     * start or last checkpoint. Without an answer from the space, it assumes so.
     */
    CompletableFuture<Boolean> takeMark(int task) {
        return client().clear(ChangeMarks.of(job.id(), task, ChangeMarks.TOP_LEVEL), MAX_MARKS)
                .orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS)
                .handleAsync(
                        (taken, failure) -> failure != null || taken > 0,
                        job.grid().callbacks());
    }

    /** Like {@link #takeMark}, for a task that a worker could still start. Without an answer, it assumes no change. */
    CompletableFuture<Boolean> hasMark(int task) {
        return read(ChangeMarks.of(job.id(), task, ChangeMarks.TOP_LEVEL))
                .handleAsync(
                        (mark, failure) -> failure == null && mark.isPresent(),
                        job.grid().callbacks());
    }

    /** Fails the task when it is found in the queue with a mark. Its partners may leave no worker room to start it. */
    void watch(DispatchedTask task) {
        watched.put(task.number(), task);
        pollLater();
    }

    /** Stops watching a task that has ended, and removes its marks unless they must keep a worker from starting it. */
    void forget(int task, boolean keepsMarks) {
        watched.remove(task);
        if (!keepsMarks) {
            client().clear(ChangeMarks.ofTree(job.id(), task), MAX_MARKS);
        }
    }

    private void pollLater() {
        if (!watched.isEmpty() && !isPolling.getAndSet(true)) {
            Executor later = CompletableFuture.delayedExecutor(
                    POLL_SECONDS, TimeUnit.SECONDS, job.grid().callbacks());
            CompletableFuture.runAsync(() -> {}, later)
                    .thenCompose(due -> poll())
                    .whenComplete((done, failure) -> {
                        isPolling.set(false);
                        pollLater();
                    });
        }
    }

    /** A task that has lost its lease returns to its place in the queue, before all that have never started. */
    private CompletableFuture<Void> poll() {
        if (watched.isEmpty() || job.outage().isOngoing()) {
            return CompletableFuture.completedFuture(null);
        }
        return read(QueuedTaskEntry.template(job.id()))
                .thenCompose(oldest -> oldest.map(this::failIfMarked).orElse(CompletableFuture.completedFuture(null)));
    }

    /** Reads the task again after its mark, which a first attempt may have written in the meantime. */
    private CompletableFuture<Void> failIfMarked(QueuedTaskEntry queued) {
        Integer number = queued.subtask == null ? queued.number : queued.root;
        DispatchedTask task = number == null ? null : watched.get(number);
        if (task == null || queued.task == null) {
            return CompletableFuture.completedFuture(null);
        }
        QueuedTaskEntry same = QueuedTaskEntry.template(job.id());
        same.attempt = queued.attempt;
        same.subtask = queued.subtask;
        return read(ChangeMarks.of(
                        job.id(), task.number(), TaskLineage.of(queued.task).id()))
                .thenCompose(
                        mark -> mark.isPresent() ? read(same) : CompletableFuture.completedFuture(Optional.empty()))
                .thenAccept(still ->
                        still.ifPresent(lost -> task.fail(new TaskFailed(ChangeMarks.refusalOf(task.number())))));
    }

    private <E extends Entry> CompletableFuture<Optional<E>> read(E template) {
        return client().read(template, 0).future().copy().orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS);
    }

    /**
     * Ends the waits on shared state in the job's tasks and in this program.
     *
     * @param captured the shared objects and synchronizers of the lost task
     */
    void onLost(int task, @Nullable ReferencedSharedObjects captured) {
        if (!hasLostPartner.getAndSet(true)) {
            SharedEntry lost = ChangeMarks.lostPartner(job.id());
            lost.value = task;
            client().write(lost, LEASES * job.leaseMillis());
        }
        heap.endWaits(ChangeMarks.lossOf(task), captured);
    }

    private SpaceClient client() {
        return connection.get().client();
    }
}
