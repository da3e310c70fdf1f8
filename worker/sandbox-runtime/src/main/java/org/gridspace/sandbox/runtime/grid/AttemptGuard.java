package org.gridspace.sandbox.runtime.grid;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import net.jini.core.entry.Entry;
import org.gridspace.sandbox.runtime.protocol.TaskRequestChannel;
import org.gridspace.task.SharedEntry;
import org.gridspace.task.TaskCheckpoint;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.task.heap.TaskGuard;
import org.gridspace.travel.ChangeMarks;
import org.gridspace.travel.TaskLineage;
import org.gridspace.vocabulary.MatchKind;
import org.jspecify.annotations.Nullable;

/**
 * Writes and checks the {@linkplain ChangeMarks marks} of one attempt of a task or subtask. A task that uses no shared state
 * and has no subtasks sends no request for this. Thread-safe.
 */
public final class AttemptGuard implements TaskGuard {
    private final PipeSpace space;
    private final TaskRequestChannel port;
    private final TaskLineage lineage;
    private final AtomicLong changes = new AtomicLong();
    /** The subtasks whose outcome this attempt has not received. */
    private final Set<Long> unfinished = ConcurrentHashMap.newKeySet();
    /** The subtasks that run in this attempt, and whose marks are checked at its first access. Guarded by this. */
    private final List<Long> unchecked = new ArrayList<>();

    private volatile boolean hasAccess; // written under this, as are the next fields
    private volatile boolean isMarked;
    private boolean isChecked;
    private boolean hasCheckpointedChanges;

    AttemptGuard(PipeSpace space, TaskRequestChannel port) {
        this.space = space;
        this.port = port;
        this.lineage = port.lineage();
    }

    @Override
    public void beforeAccess() {
        if (!hasAccess && !lineage.isIdempotent()) {
            synchronized (this) {
                checkOwnMark();
                unchecked.forEach(this::checkSubtask);
                hasAccess = true;
            }
        }
    }

    private synchronized void checkOwnMark() {
        if (isChecked || lineage.isIdempotent()) {
            return;
        }
        if (!lineage.subtasks().isEmpty()) {
            checkSubtask(lineage.id());
        } else if (exists(ChangeMarks.ofTree(space.jobId(), space.taskNumber()))) {
            hasCheckpointedChanges = exists(mark(ChangeMarks.CHECKPOINTED));
            if (exists(mark(ChangeMarks.TOP_LEVEL))) {
                throw failAsRerun();
            } else if (!exists(space.checkpointTemplate())) {
                onCheckpointUnusable();
            }
        }
        isChecked = true;
    }

    private void checkSubtask(long id) {
        if (exists(mark(id))) {
            throw failAsRerun();
        }
    }

    /** Called when the task would start from the beginning, because its checkpoint has expired or is not trusted. */
    synchronized void onCheckpointUnusable() {
        if (hasCheckpointedChanges || !isChecked && !lineage.isIdempotent() && exists(mark(ChangeMarks.CHECKPOINTED))) {
            throw failAsRerun();
        }
    }

    /** Makes this attempt fail even if its code catches the returned exception, and ends the waits of its partners. */
    public HeapFailure failAsRerun() {
        var failure = new HeapFailure(HeapFailure.Reason.RERUN, ChangeMarks.refusalOf(space.taskNumber()), null);
        port.failWith(failure);
        if (lostPartner() == null) {
            SharedEntry lost = ChangeMarks.lostPartner(space.jobId());
            lost.value = space.taskNumber();
            space.replace(List.of(), List.of(lost));
        }
        return failure;
    }

    @Override
    public void beforeChange() {
        if (lineage.isIdempotent()) {
            return;
        }
        changes.incrementAndGet();
        if (!isMarked) {
            writeMarks();
        }
    }

    @Override
    public void countWaits(int more) {
        port.countWaits(more);
    }

    /** Returns a number that grows with each change that an attempt must not repeat. */
    public long changes() {
        return changes.get();
    }

    /** A change of a subtask is also one of its ancestors, whose next attempts would submit it again. */
    private synchronized void writeMarks() {
        if (port.hasQuorum()) {
            var failure = new IllegalStateException("a task cannot change shared state under a quorum, because each of"
                    + " its attempts would do so. If that is harmless, set the job option idempotent()");
            port.failWith(failure);
            throw failure;
        }
        beforeAccess();
        if (!isMarked) {
            List<Long> ids = new ArrayList<>(lineage.subtasks());
            ids.add(0, ChangeMarks.TOP_LEVEL);
            List<Entry> missing = new ArrayList<>(List.of(mark(lineage.id())));
            for (int at = ids.size() - 2; at >= 0 && !exists(mark(ids.get(at))); at--) {
                missing.add(mark(ids.get(at)));
            }
            space.replace(List.of(), missing);
            isMarked = true;
        }
    }

    /** Replaces the checkpoint. The task's marks go with it, unless it omits a running subtask. */
    synchronized void save(TaskCheckpoint checkpoint) {
        Entry old = space.checkpointTemplate();
        if (isChecked && lineage.subtasks().isEmpty() && unfinished.isEmpty()) {
            Entry marks = ChangeMarks.ofTree(space.jobId(), space.taskNumber());
            if (isMarked || exists(mark(ChangeMarks.TOP_LEVEL))) {
                isMarked = false; // first, because the outcome of a failed request is unknown
                space.replace(List.of(old, marks), List.of(checkpoint, mark(ChangeMarks.CHECKPOINTED)));
                return;
            }
        }
        space.replace(List.of(old), List.of(checkpoint));
    }

    /** Returns the lineage of a subtask that is about to be submitted. */
    TaskLineage onSubmit() {
        checkOwnMark();
        long id = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        unfinished.add(id);
        return lineage.child(id);
    }

    /** Called before this attempt runs a subtask that another worker may have started. */
    synchronized void beforeRunning(long subtask) {
        if (hasAccess) {
            checkSubtask(subtask);
        } else {
            unchecked.add(subtask);
        }
    }

    /** @param ranElsewhere whether the subtask may have left a mark */
    void onFinished(long subtask, boolean ranElsewhere) {
        synchronized (this) {
            unchecked.remove(subtask);
        }
        unfinished.remove(subtask);
        if (ranElsewhere && !lineage.isIdempotent()) {
            space.takeAll(mark(subtask));
        }
    }

    @Override
    public @Nullable String lostPartner() {
        return space.readOwn(ChangeMarks.lostPartner(space.jobId()))
                .map(lost -> ChangeMarks.lossOf(lost.value instanceof Integer task ? task : -1))
                .orElse(null);
    }

    private SharedEntry mark(long id) {
        return ChangeMarks.of(space.jobId(), space.taskNumber(), id);
    }

    private boolean exists(Entry template) {
        return space.findOwn(MatchKind.READ_IF_EXISTS, template) != null;
    }
}
