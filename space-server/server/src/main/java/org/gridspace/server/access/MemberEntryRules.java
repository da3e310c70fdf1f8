package org.gridspace.server.access;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import net.jini.core.entry.Entry;
import org.gridspace.access.Right;
import org.gridspace.entry.PackedEntry;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.ElementCountEntry;
import org.gridspace.job.JobDetailsEntry;
import org.gridspace.job.LogEntry;
import org.gridspace.job.OfferEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.StatusEntry;
import org.gridspace.job.TaskQueues;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.job.TimingEntry;
import org.gridspace.job.WorkerReportEntry;
import org.gridspace.server.engine.SessionView;
import org.gridspace.server.engine.SessionView.StoredEntry;
import org.gridspace.task.SubtaskResultEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.RequestLimits;
import org.gridspace.wire.Request;

/**
 * The entry access rules for a member's ordinary sessions, as opposed to the scoped sessions of tasks. An application's
 * own entries need only the rights to read, write or take. Changing a job's entries, such as its tasks and results,
 * also requires control of the job. As an exception, the operations with which a worker leases, runs and finishes a
 * task need only {@link Right#RUN_JOBS}. Confined to the space's thread.
 */
final class MemberEntryRules implements EntryRules {
    private static final Map<EntryKind, History> HISTORIES = Map.of(
            EntryKind.STATUS,
            new History(StatusEntry::ended, StatusEntry.MAX_PER_SPACE),
            EntryKind.DETAILS,
            new History(JobDetailsEntry::new, JobDetailsEntry.MAX_PER_SPACE),
            EntryKind.ELEMENT_COUNTS,
            new History(ElementCountEntry::new, StatusEntry.MAX_PER_SPACE),
            EntryKind.LOG,
            new History(LogEntry::new, LogEntry.MAX_PER_SPACE),
            EntryKind.TIMING,
            new History(TimingEntry::new, TimingEntry.MAX_PER_SPACE));

    private final Caller caller;
    private final JobPrivacy privacy;
    private final WorkerMessageLimiter limiter;
    private final TimingLimiter timings;
    private final ChunkHolderRules holders;

    /** Entries that outlive their jobs: the template with which any master may remove them down to a limit. */
    private record History(Supplier<Entry> template, int limit) {}

    MemberEntryRules(Caller caller, WorkerMessageLimiter limiter, TimingLimiter timings, ChunkHolderRules holders) {
        this.caller = caller;
        this.privacy = new JobPrivacy(caller);
        this.limiter = limiter;
        this.timings = timings;
        this.holders = holders;
    }

    @Override
    public void checkWrites(List<NewEntry> entries) throws AccessRefusedException {
        for (NewEntry entry : entries) {
            checkWrite(caller.fieldsOf(entry), entry);
        }
    }

    private void checkWrite(EntryFields entry, NewEntry written) throws AccessRefusedException {
        EntryKind kind = entry.kind();
        if (kind == EntryKind.APPLICATION || kind == EntryKind.SUPERTYPE) {
            caller.require(Right.WRITE);
        } else if (isRequestForStacks(entry, written)) {
            caller.require(Right.READ); // as for the output in which the stacks arrive
            privacy.requireReadable(entry);
            caller.require(Right.WRITE);
        } else if (kind == EntryKind.WORKER_MESSAGE && caller.has(Right.RUN_JOBS)) {
            if (entry.isOf(OfferEntry.class)) {
                throw caller.denied("write this offer", "its class is obsolete; upgrade the worker");
            }
            checkWorker(entry);
            if (entry.isOf(WorkerReportEntry.class)) {
                checkFaultReport(entry);
            }
            limiter.admit(caller, entry, written.leaseMillis());
        } else if (kind == EntryKind.TIMING && caller.has(Right.RUN_JOBS)) {
            timings.admit(caller, caller.type(written.typeId()), entry, written.leaseMillis());
        } else if (kind == EntryKind.CHUNK_HOLDER && caller.has(Right.RUN_JOBS)) {
            holders.admit(caller, entry, written.leaseMillis());
        } else if (isReportOnHeldTask(entry)) {
            checkWorker(entry);
        } else {
            if (isReport(entry) && caller.has(Right.RUN_JOBS) && !caller.controlsJobOf(entry)) {
                // Not logged as a denial, because an honest worker's report can arrive just after its lease has ended.
                throw new AccessRefusedException(
                        Refusal.DENIED,
                        caller.member()
                                + " may not write this entry about a task: a worker can report only on a task that it has leased");
            }
            checkMasterWrite(entry);
        }
    }

    private static boolean isRequestForStacks(EntryFields entry, NewEntry written) {
        return entry.isOf(ControlEntry.class)
                && entry.hasText("kind", ControlEntry.SHOW_STACKS)
                && entry.isDecodable()
                && written.leaseMillis() > 0
                && written.leaseMillis() <= ControlEntry.STACKS_LEASE_MILLIS;
    }

    /** Masters show and avoid the worker that an entry names, so nobody may name a worker of another member. */
    private void checkWorker(EntryFields entry) throws AccessRefusedException {
        boolean needsName = entry.has("worker") || entry.isOf(WorkerReportEntry.class);
        if (needsName && !caller.controlsJobOf(entry) && !caller.isWorkerOf(entry)) {
            throw caller.denied("write this " + entry.className(), "it must name one of the member's own workers");
        }
    }

    /** A crash ends the session that had the lease, but a master believes its report only with the job's key. */
    private void checkFaultReport(EntryFields report) throws AccessRefusedException {
        if (!report.has("crash") && !caller.controlsJobOf(report) && !caller.hasLeasedFromJobOf(report)) {
            // Not logged as a denial, because a new leader does not know an honest worker's earlier leases.
            throw new AccessRefusedException(
                    Refusal.DENIED, caller.member() + " may report only on a job from which it has leased a task");
        }
    }

    private void checkCancellation(EntryFields result) throws AccessRefusedException {
        UUID job = result.job();
        if (!result.hasText("kind", ResultEntry.Kind.CANCELLED.toString()) || caller.controlsJobOf(result)) {
            return;
        }
        boolean isRequested = job != null
                && result.plain("number") instanceof Number number
                && caller.finds(ControlEntry.cancelTask(job, number.intValue()));
        if (!isRequested) {
            throw caller.denied(
                    "report this task as cancelled", "neither the job's program nor an administrator has cancelled it");
        }
    }

    private static boolean isReport(EntryFields entry) {
        return entry.kind() == EntryKind.OUTPUT || entry.kind() == EntryKind.ATTEMPT;
    }

    private boolean isReportOnHeldTask(EntryFields entry) {
        return isReport(entry)
                && caller.has(Right.RUN_JOBS)
                && caller.heldTasksOfSameJob(entry).stream().anyMatch(task -> isReportOn(task, entry))
                && entry.isDecodable();
    }

    private static boolean isReportOn(EntryFields task, EntryFields entry) {
        return entry.kind() == EntryKind.OUTPUT
                ? entry.has("number", task.rootNumber())
                : entry.has("task", task.value("number"));
    }

    private void checkMasterWrite(EntryFields entry) throws AccessRefusedException {
        EntryKind kind = entry.kind();
        caller.require(Right.WRITE);
        if (kind == EntryKind.JOB || kind == EntryKind.TASK || kind == EntryKind.THANKS) {
            caller.require(Right.SUBMIT_JOBS);
        }
        if (isResult(entry)) {
            throw resultWithoutLease();
        } else if (kind == EntryKind.IMITATION || kind != EntryKind.THANKS && !caller.controlsJobOf(entry)) {
            throw caller.notOwner("write", entry);
        }
    }

    private static boolean isResult(EntryFields entry) {
        return entry.kind() == EntryKind.RESULT || entry.kind() == EntryKind.SUBTASK_RESULT;
    }

    private AccessRefusedException resultWithoutLease() {
        return caller.denied(
                "write this result", "a result can be written only once, by committing the lease of its task");
    }

    @Override
    public void checkCommit(Request.Commit commit) throws AccessRefusedException {
        List<EntryFields> unanswered = null;
        for (NewEntry written : commit.lastWrites()) {
            EntryFields entry = caller.fieldsOf(written);
            if (!isResult(entry) && entry.kind() != EntryKind.OUTPUT) {
                checkWrite(entry, written);
                continue;
            }
            if (unanswered == null) {
                unanswered = leasedTasks(commit.transaction());
            }
            if (isResult(entry)) {
                checkResult(entry, unanswered);
            } else {
                checkWrite(entry, written);
            }
        }
    }

    /**
     * Returns the tasks that a transaction holds. Only the session's own transactions count, because their IDs are
     * never reused. A lease whose task has expired counts as lost.
     */
    private List<EntryFields> leasedTasks(long transaction) throws AccessRefusedException {
        List<StoredEntry> taken = caller.view().takenUnder(transaction);
        if (taken.isEmpty()) {
            throw new AccessRefusedException(SessionView.unknownTransaction(transaction));
        }
        return caller.tasksIn(taken);
    }

    /** Checks a result, and removes its task from {@code unanswered}. */
    private void checkResult(EntryFields result, List<EntryFields> unanswered) throws AccessRefusedException {
        if (!caller.has(Right.RUN_JOBS)) {
            caller.require(caller.controlsJobOf(result) ? Right.WRITE : Right.RUN_JOBS);
        }
        if (!result.isDecodable()) {
            throw caller.denied("write this result", "each field must contain a valid value of its declared type");
        }
        for (int i = 0; i < unanswered.size(); i++) {
            if (isResultOf(unanswered.get(i), result)) {
                checkWorker(result);
                checkCancellation(result);
                unanswered.remove(i);
                return;
            }
        }
        throw resultWithoutLease();
    }

    private static boolean isResultOf(EntryFields task, EntryFields result) {
        if (!result.shares("job", task)) {
            return false;
        } else if (result.kind() == EntryKind.SUBTASK_RESULT) {
            return result.isOf(SubtaskResultEntry.class)
                    && result.shares("subtask", task)
                    && result.shares("root", task);
        }
        return result.isOf(TaskResultEntry.class)
                && result.shares("number", task)
                && Objects.equals(result.value("attempt"), task.value("attempt"));
    }

    @Override
    public EncodedTemplate checkTemplate(EncodedTemplate template, Use use) throws AccessRefusedException {
        if (use == Use.READ && caller.has(Right.READ) && !privacy.forbids(template)) {
            return privacy.narrowed(template);
        }
        EntryFields fields = caller.fieldsOf(template);
        return switch (use) {
            case READ -> checkWorkerRead(template, fields);
            case READ_AND_LOCK -> checkExclusive(template, fields, Right.READ);
            case TAKE -> checkExclusive(template, fields, Right.TAKE);
            case HOLD -> checkHold(template, fields);
        };
    }

    private EncodedTemplate checkWorkerRead(EncodedTemplate template, EntryFields fields)
            throws AccessRefusedException {
        EntryKind kind = fields.kind();
        boolean isNeeded = kind == EntryKind.JOB
                || fields.isOf(QueuedTaskEntry.class) && selectsLeasableTasks(fields)
                || kind == EntryKind.KEY && fields.has("job") && fields.has("workerKey")
                || kind == EntryKind.TASK_INPUT && fields.has("job");
        if (!isNeeded || !caller.has(Right.RUN_JOBS)) {
            throw caller.has(Right.READ) ? privacy.refusal(fields) : caller.lacks(Right.READ);
        } else if (kind == EntryKind.TASK_INPUT
                && caller.heldTasksOfSameJob(fields).isEmpty()) {
            // Not logged as a denial, because an honest worker's read can arrive just after its lease has ended.
            throw new AccessRefusedException(
                    Refusal.DENIED,
                    caller.member() + " may read the code and commands of a job only while it has leased a task of it");
        }
        return template;
    }

    /** The name of a queue is a capability, so a template must contain it. */
    private boolean selectsLeasableTasks(EntryFields template) {
        return template.has("queue") || caller.controlsJobOf(template);
    }

    private EncodedTemplate checkHold(EncodedTemplate template, EntryFields fields) throws AccessRefusedException {
        if (fields.kind() != EntryKind.TASK || !caller.has(Right.RUN_JOBS) && caller.controlsJobOf(fields)) {
            checkExclusive(template, fields, Right.TAKE);
            caller.require(Right.TRANSACTIONS);
            return withoutJobEntries(template, fields);
        }
        caller.require(Right.RUN_JOBS);
        if (!selectsLeasableTasks(fields)) {
            throw caller.denied("lease tasks with this template", "the field 'queue' must be set");
        } else if (fields.plain("queue") instanceof String queue
                && queue.startsWith(TaskQueues.ofUntrustedOwner(""))
                && !fields.hasText(
                        "queue", TaskQueues.ofUntrustedOwner(caller.member().owner()))
                && !caller.controlsJobOf(fields)) {
            throw caller.denied("lease tasks with this template", "the queue belongs to another owner");
        }
        return template;
    }

    /** Checks an operation that removes the matching entries or keeps others from taking them. */
    private EncodedTemplate checkExclusive(EncodedTemplate template, EntryFields fields, Right right)
            throws AccessRefusedException {
        caller.require(right);
        EntryKind kind = fields.kind();
        boolean isAllowed = kind == EntryKind.APPLICATION
                || kind == EntryKind.SUPERTYPE
                || kind == EntryKind.THANKS && caller.has(Right.RUN_JOBS) && fields.has("owner")
                || caller.controlsJobOf(fields);
        if (!isAllowed) {
            throw caller.notOwner(right == Right.TAKE ? "take" : "read and lock", fields);
        }
        return withoutJobEntries(template, fields);
    }

    private EncodedTemplate withoutJobEntries(EncodedTemplate template, EntryFields fields) {
        return fields.kind() == EntryKind.SUPERTYPE ? caller.withoutJobEntries(template) : template;
    }

    /** Returns whether entries of a kind outlive their jobs, so that any master may remove the oldest. */
    static boolean isHistory(EntryKind kind) {
        return HISTORIES.containsKey(kind);
    }

    @Override
    public Request.TakeBatch checkBatch(Request.TakeBatch batch) throws AccessRefusedException {
        long maxEntries = batch.maxEntries();
        List<EncodedTemplate> templates = new ArrayList<>();
        for (EncodedTemplate template : batch.templates()) {
            EntryFields fields = caller.fieldsOf(template);
            List<EncodedTemplate> subtasks = ownSubtasks(template, fields);
            long excess = batch.timeoutMillis() == 0 ? excessHistory(template, fields) : 0;
            if (!subtasks.isEmpty()) {
                templates.addAll(subtasks);
            } else if (excess > 0) {
                templates.add(template);
                maxEntries = Math.min(maxEntries, excess);
            } else {
                templates.add(checkExclusive(template, fields, Right.TAKE));
            }
            if (templates.size() > RequestLimits.TEMPLATES) {
                throw caller.denied("take subtasks with this many templates", "send several requests");
            }
        }
        return new Request.TakeBatch(
                batch.sequence(), batch.transaction(), templates, batch.timeoutMillis(), maxEntries);
    }

    /** Restricts a worker's template for the subtasks of a parent to the descendants of the tasks that it holds. */
    private List<EncodedTemplate> ownSubtasks(EncodedTemplate template, EntryFields fields) {
        if (fields.kind() != EntryKind.TASK
                || !fields.has("parent")
                || !fields.isSmall()
                || !caller.has(Right.RUN_JOBS)
                || caller.has(Right.TAKE) && caller.controlsJobOf(fields)) {
            return List.of();
        }
        return caller.heldTasksOfSameJob(fields).stream()
                .map(EntryFields::rootNumber)
                .filter(Objects::nonNull)
                .filter(root -> !fields.has("root") || fields.has("root", root))
                .distinct()
                .map(root ->
                        new EncodedTemplate(template.typeId(), fields.packedWith("root", root), template.conditions()))
                .toList();
    }

    /**
     * Returns how many of the oldest entries of past jobs any master may remove, or 0 if the template selects
     * anything else.
     */
    private long excessHistory(EncodedTemplate template, EntryFields fields) throws AccessRefusedException {
        History history = HISTORIES.get(fields.kind());
        if (history == null
                || !caller.has(Right.TAKE)
                || !caller.has(Right.SUBMIT_JOBS)
                || !template.conditions().isEmpty()) {
            return 0;
        }
        PackedEntry oldest = EntryClassifier.pack(history.template.get());
        int count = caller.view().count(caller.type(template.typeIdWithoutFlags()));
        return Arrays.equals(oldest.fields(), template.fields()) ? count - history.limit : 0;
    }

    @Override
    public void checkLeaseChange(long entryId, boolean cancels) throws AccessRefusedException {
        if (!cancels && caller.has(Right.RUN_JOBS) && isHeldSubtask(entryId)) {
            return;
        }
        Right ordinary = cancels && caller.has(Right.TAKE) ? Right.TAKE : Right.WRITE;
        if (!cancels || !caller.has(Right.RUN_JOBS)) {
            caller.require(ordinary);
        }
        StoredEntry stored = caller.entry(entryId);
        EntryFields entry = caller.fieldsOf(stored);
        EntryKind kind = entry.kind();
        boolean isWorkerReport = kind == EntryKind.OUTPUT
                || kind == EntryKind.ATTEMPT
                || kind == EntryKind.WORKER_MESSAGE
                || kind == EntryKind.CHUNK_HOLDER
                || kind == EntryKind.TIMING;
        boolean isWriter = stored.writer() == caller.view().party();
        if (cancels && isWriter && (isWorkerReport || kind == EntryKind.THANKS)) {
            return;
        }
        caller.require(ordinary);
        if (stored.type().isJobEntry() && !caller.controlsJobOf(entry)) {
            throw caller.notOwner(cancels ? "remove" : "renew", entry);
        }
    }

    /** A worker keeps the entry of a subtask from expiring while it runs, as a master does for a top-level task. */
    private boolean isHeldSubtask(long entryId) throws AccessRefusedException {
        if (!caller.view().hasTaken(entryId) || caller.view().entry(entryId) == null) {
            return false;
        }
        EntryFields entry = caller.fieldsOf(caller.entry(entryId));
        return entry.kind() == EntryKind.TASK && entry.has("subtask");
    }
}
