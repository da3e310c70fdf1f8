package org.gridspace.worker;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import net.jini.core.entry.Entry;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.StandingLock;
import org.gridspace.job.TaskEntry;
import org.jspecify.annotations.Nullable;

/**
 * What makes one running task the parent of others: entries for its subtasks, which say all that they may do and are proven as its own is; and a
 * lock as its sign of life, behind which whoever runs one of them stands in line. {@code docs/design/subtasks.md} has the reasons. Confined to the slot's thread.
 */
final class Subtasks {
    /** Longest line of tasks of which each is a subtask of the one before. What is submitted beyond that its parent has to run itself. */
    static final int MOST_DEPTH = 100;

    private static final int MOST_AT_ONCE = 1_000;
    private static final String LOCK = "subtasks of ";

    private final HeldTask held;
    private final TaskEntry parent;
    private final Admission admission;
    private final @Nullable SpaceClient client;
    private final TaskLine line;
    private final long family = random();
    private @Nullable StandingLock life;

    /** @param parent the task that runs */
    Subtasks(HeldTask parent, @Nullable SpaceClient client, TaskLine line) {
        this.held = parent;
        this.parent = parent.entry();
        this.admission = parent.java().admission();
        this.client = client;
        this.line = line;
    }

    private static long random() {
        return UUID.randomUUID().getMostSignificantBits() >>> 1;
    }

    /** The lock that is held as long as the parent of a subtask runs. */
    static StandingLock afterParent(SpaceClient client, long parent) {
        return StandingLock.of(client, LOCK + parent);
    }

    /** Whether others may run subtasks of the parent. Under a quorum not: one of them could spoil every copy. */
    boolean areAllowed() {
        return client != null && depth() < MOST_DEPTH && !held.isOfQuorum();
    }

    private int depth() {
        return parent.depth == null ? 0 : parent.depth;
    }

    /**
     * The parent has subtasks from now on: completed, with a lock's token, when others can see that it lives. Its worker takes no further tasks ahead, and gives back
     * those that wait for a slot: the parent might wait for one of them.
     */
    CompletableFuture<Long> begin() {
        StandingLock own = life;
        if (own == null) {
            if (client == null) {
                return CompletableFuture.failedFuture(new IllegalStateException("without a space"));
            }
            line.parentBegins().forEach(HeldTask::release);
            own = afterParent(client, family);
            life = own;
        }
        return own.held();
    }

    /** A subtask as it goes into the space, and the number that it has there. */
    record Subtask(Entry entry, long number) {}

    /** A new one. */
    Subtask make(byte[] task) {
        long number = random() & -2 | (held.isLater() ? 1 : 0);
        return new Subtask(held.alike(entry(task, number)), number);
    }

    private TaskEntry entry(byte[] task, long number) {
        var entry = new TaskEntry();
        entry.job = parent.job;
        entry.root = parent.root == null ? parent.number : parent.root;
        entry.subtask = number;
        entry.parent = family;
        entry.depth = depth() + 1;
        entry.owner = parent.owner;
        entry.sandbox = parent.sandbox;
        entry.runsAtOs = parent.runsAtOs;
        entry.runsAtJvm = parent.runsAtJvm;
        entry.runsAtProcess = parent.runsAtProcess;
        entry.code = parent.code;
        entry.task = task;
        admission.prove(entry, parent);
        return entry;
    }

    /** The parent is over: its subtasks are stopped, wherever they are. */
    void end() {
        if (life != null) {
            line.parentEnds();
            life.close();
            clear();
        }
    }

    /** Takes those out of the space that nobody runs: whoever took one would only find that its parent is over. */
    private void clear() {
        if (client == null) {
            return;
        }
        var template = new TaskEntry();
        template.job = parent.job;
        template.parent = family;
        client.clear(held.alike(template), MOST_AT_ONCE).whenComplete((taken, failure) -> {
            if (failure == null && taken > 0) {
                clear();
            }
        });
    }
}
