package org.gridspace.worker.slot;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import net.jini.core.entry.Entry;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.StandingLock;
import org.gridspace.job.JobKey;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.worker.lease.LeasedTask;
import org.gridspace.worker.lease.TaskQueue;
import org.jspecify.annotations.Nullable;

/**
 * Manages the subtasks of one running task. Creates their entries, which inherit the parent's permissions and proof of
 * ownership, and holds a lock that shows that the parent is alive. Each worker that runs a subtask queues for that lock
 * to learn when the parent ends. See {@code docs/internals/subtasks.md} for the rationale. Confined to the slot's thread.
 */
final class SubtaskManager {
    /** Maximum nesting depth of subtasks. A parent must run any deeper subtask itself. */
    static final int MAX_DEPTH = 100;

    private static final String LOCK = "subtasks of ";

    private final LeasedTask held;
    private final QueuedTaskEntry parent;

    private final @Nullable SpaceClient client;
    private final TaskQueue taskQueue;
    private final long parentId = random();
    private @Nullable StandingLock livenessLock;

    /** @param parent the running task */
    SubtaskManager(LeasedTask parent, @Nullable SpaceClient client, TaskQueue taskQueue) {
        this.held = parent;
        this.parent = parent.entry();

        this.client = client;
        this.taskQueue = taskQueue;
    }

    private static long random() {
        return UUID.randomUUID().getMostSignificantBits() >>> 1;
    }

    /** Requests the lock that is held for as long as the given parent task runs. */
    static StandingLock parentLock(SpaceClient client, long parent) {
        return StandingLock.of(client, LOCK + parent);
    }

    /**
     * Returns whether other workers may run the parent's subtasks. This is not allowed under a quorum, because a single
     * worker could then corrupt every copy of the result.
     */
    boolean areAllowed() {
        return client != null && depth() < MAX_DEPTH && !held.isOfQuorum();
    }

    private int depth() {
        return parent.depth == null ? 0 : parent.depth;
    }

    /**
     * Prepares the parent for having subtasks. The future completes with the lock's fencing token once other workers
     * can see that the parent is alive. This worker stops prefetching and returns its queued tasks to the space,
     * because the parent might wait for one of them.
     */
    CompletableFuture<Long> begin() {
        StandingLock own = livenessLock;
        if (own == null) {
            if (client == null) {
                return CompletableFuture.failedFuture(
                        new IllegalStateException("cannot handle the subtask: the worker is not connected to a space"));
            }
            taskQueue.parentBegins().forEach(LeasedTask::release);
            own = parentLock(client, parentId);
            livenessLock = own;
        }
        return own.held();
    }

    /** A subtask's entry and its number in the space. */
    record Subtask(Entry entry, long number) {}

    /** Creates the entry for a new subtask. */
    Subtask make(byte[] task) {
        long number = random() | 1; // never 0, which tells a task that its subtask was not written
        return new Subtask(entry(task, number), number);
    }

    private QueuedTaskEntry entry(byte[] task, long number) {
        QueuedTaskEntry entry = parent.withoutTask();
        entry.queue = held.subtaskQueue();
        entry.root = parent.root == null ? parent.number : parent.root;
        entry.subtask = number;
        entry.parent = parentId;
        entry.depth = depth() + 1;

        entry.task = task;
        JobKey key = held.trust().key();
        entry.proof = key == null ? null : key.proof(entry);
        return entry;
    }

    /** Stops all subtasks, on whichever worker they run. Called when the parent has ended. */
    void end() {
        if (livenessLock != null) {
            taskQueue.parentEnds();
            livenessLock.close();
            clear();
        }
    }

    /**
     * Removes unstarted subtasks from the space. A worker that took one would only find that its parent has ended. A
     * lender may do this only until the parent is committed, so the first request takes as many as possible.
     */
    private void clear() {
        if (client == null) {
            return;
        }
        var template = new QueuedTaskEntry();
        template.job = parent.job;
        template.parent = parentId;
        template.queue = held.subtaskQueue();
        client.clear(template, RequestLimits.BATCH_ENTRIES).whenComplete((taken, failure) -> {
            if (failure == null && taken == RequestLimits.BATCH_ENTRIES) {
                clear();
            }
        });
    }
}
