package org.gridspace.server.access;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.TaskQueues;
import org.gridspace.server.engine.SessionView;
import org.gridspace.server.engine.SessionView.StoredEntry;
import org.gridspace.task.SubtaskResultEntry;
import org.gridspace.task.TaskCheckpoint;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Request;

/**
 * The entry access rules for the scoped session of a task. The engine confines such a session to its job. These rules
 * also deny access to the entries that Gridspace uses to run the job, except for those that belong to the task. The
 * rules are the same for every member, because the requests come from the task's code, except for the queue of
 * subtasks and the owner of checkpoints. Confined to the space's thread.
 */
final class TaskEntryRules implements EntryRules {
    private static final List<String> INHERITED_FIELDS = List.of("code", "inputs", "owner", "sandbox");

    private final Caller caller;

    TaskEntryRules(Caller caller) {
        this.caller = caller;
    }

    /** Returns the task for which the session was opened, and refuses the request if that task no longer exists. */
    EntryFields task() throws AccessRefusedException {
        for (StoredEntry held : caller.view().held()) {
            EntryFields task = caller.fieldsOf(held);
            if (task.kind() == EntryKind.TASK && caller.view().isInScope(held)) {
                return task;
            }
        }
        throw new AccessRefusedException(Refusal.OUT_OF_SCOPE, "the task has expired or was removed from the space");
    }

    @Override
    public void checkWrites(List<NewEntry> entries) throws AccessRefusedException {
        for (NewEntry written : entries) {
            EntryFields entry = caller.fieldsOf(written);
            if (!mayChange(entry)) {
                throw refusal("write", entry);
            } else if (entry.kind() != EntryKind.APPLICATION && !entry.isDecodable()) {
                throw new AccessRefusedException(
                        Refusal.OUT_OF_SCOPE,
                        "a task may not write this " + entry.className()
                                + "; each field must contain a valid value of its declared type");
            } else if (entry.kind() == EntryKind.TASK) {
                checkSubtask(entry, task());
            }
        }
    }

    /** A subtask is any code that its writer likes, so it must not reach a worker that grants more than the writer's. */
    private void checkSubtask(EntryFields subtask, EntryFields parent) throws AccessRefusedException {
        String queue = TaskQueues.ofUntrustedOwner(caller.member().owner());
        if (!INHERITED_FIELDS.stream().allMatch(field -> subtask.agrees(field, parent))) {
            throw new AccessRefusedException(
                    Refusal.OUT_OF_SCOPE,
                    "a subtask must have the code, inputs, owner and sandbox level of its parent");
        } else if (!subtask.hasText("queue", queue) && !isTrustedByJobOf(parent)) {
            throw new AccessRefusedException(
                    Refusal.LIMIT,
                    "the job does not trust this worker, so its subtasks belong in the queue '" + queue + "'");
        }
    }

    private boolean isTrustedByJobOf(EntryFields task) {
        if (caller.controlsJobOf(task)) {
            return true;
        }
        EntryFields job = caller.jobOf(task);
        return job != null
                && job.plain("trustedOwners") instanceof String owners
                && List.of(owners.split(",")).contains(caller.member().owner());
    }

    @Override
    public void checkCommit(Request.Commit commit) throws AccessRefusedException {
        checkWrites(commit.lastWrites());
    }

    private boolean mayChange(EntryFields entry) throws AccessRefusedException {
        EntryKind kind = entry.kind();
        if (kind == EntryKind.CHECKPOINT) {
            return entry.has("task", task().rootNumber()) && isOwnOrShared(entry);
        } else if (kind == EntryKind.PROGRESS) {
            return entry.has("task", task().rootNumber());
        } else if (kind == EntryKind.TASK) {
            return entry.isOf(QueuedTaskEntry.class)
                    && !entry.has("number")
                    && entry.has("subtask")
                    && entry.has("root", task().rootNumber());
        }
        return kind == EntryKind.APPLICATION || kind == EntryKind.SHARED_VALUE;
    }

    /** Under a quorum, a checkpoint of one owner must not reach another, or their votes would not be independent. */
    private boolean isOwnOrShared(EntryFields checkpoint) throws AccessRefusedException {
        if (!checkpoint.hasText("owner", TaskCheckpoint.SHARED)) {
            return checkpoint.hasText("owner", caller.member().owner());
        }
        EntryFields job = caller.jobOf(task());
        return !(job != null && job.plain("quorum") instanceof Number quorum && quorum.intValue() > 1);
    }

    @Override
    public EncodedTemplate checkTemplate(EncodedTemplate template, Use use) throws AccessRefusedException {
        EntryFields fields = caller.fieldsOf(template);
        EntryKind kind = fields.kind();
        boolean hasRoot = kind == EntryKind.TASK || fields.isOf(SubtaskResultEntry.class);
        if (hasRoot && fields.has("subtask") && fields.isSmall()) {
            ByteBuffer root = task().rootNumber();
            if (root != null) {
                return new EncodedTemplate(template.typeId(), fields.packedWith("root", root), template.conditions());
            }
        } else if (kind == EntryKind.PROGRESS && use == Use.READ || mayChange(fields)) {
            return template;
        }
        throw refusal(use == Use.TAKE ? "take" : "read", fields);
    }

    @Override
    public Request.TakeBatch checkBatch(Request.TakeBatch batch) throws AccessRefusedException {
        List<EncodedTemplate> templates = new ArrayList<>();
        for (EncodedTemplate template : batch.templates()) {
            templates.add(checkTemplate(template, Use.TAKE));
        }
        return new Request.TakeBatch(
                batch.sequence(), batch.transaction(), templates, batch.timeoutMillis(), batch.maxEntries());
    }

    /** Gives the same refusal as for a missing entry, so that a task cannot detect the entries of others. */
    @Override
    public void checkLeaseChange(long entryId, boolean cancels) throws AccessRefusedException {
        if (!mayChange(caller.fieldsOf(caller.entry(entryId)))) {
            throw new AccessRefusedException(SessionView.unknownLease());
        }
    }

    private static AccessRefusedException refusal(String verb, EntryFields entry) {
        return new AccessRefusedException(
                Refusal.OUT_OF_SCOPE,
                "a task may not " + verb + " this " + entry.className() + "; it can access only its job's application"
                        + " entries and shared values, and its own checkpoint, progress and subtasks");
    }
}
