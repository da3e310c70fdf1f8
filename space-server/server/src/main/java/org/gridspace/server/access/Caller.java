package org.gridspace.server.access;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.access.Right;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.job.JobEntry;
import org.gridspace.job.JobIds;
import org.gridspace.keys.Member;
import org.gridspace.keys.ServiceIds;
import org.gridspace.server.engine.SessionView;
import org.gridspace.server.engine.SessionView.DefinedType;
import org.gridspace.server.engine.SessionView.StoredEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the member and session that sent a request, and provides the lookups that all access checks share.
 *
 * <p>Checks see only applied commands, and more commands may be on their way to the log. An ID that is unknown during
 * the check may therefore refer to anything by the time the request is applied. A request with such an ID is never
 * appended to the log. It is refused with the error that the engine returns for an unknown ID. Confined to the space's
 * thread.
 */
final class Caller {
    private static final int MAX_LEASED_JOBS = 256;

    private final Member member;
    private final Set<Right> rights;
    private final SessionView view;
    private final EntryClassifier classifier;
    private final SpaceAccessControl permits;

    /** The last jobs of which a check has seen a task that this session held. */
    private final Set<UUID> leasedJobs = new LinkedHashSet<>();

    /** Saves a master from computing a hash for each of its requests. */
    private @Nullable UUID lastOwnedJob;

    Caller(Member member, Set<Right> rights, SessionView view, EntryClassifier classifier, SpaceAccessControl permits) {
        this.member = member;
        this.rights = rights;
        this.view = view;
        this.classifier = classifier;
        this.permits = permits;
    }

    Member member() {
        return member;
    }

    SessionView view() {
        return view;
    }

    boolean has(Right right) {
        return rights.contains(right);
    }

    void require(Right right) throws AccessRefusedException {
        if (!has(right)) {
            throw lacks(right);
        }
    }

    /** Checks the rights that {@link RequiredRights} lists for a request. */
    void requireRightsFor(Request request) throws AccessRefusedException {
        Right missing = RequiredRights.missing(request, rights);
        if (missing != null) {
            throw lacks(missing);
        }
    }

    /** Returns whether the member has any right to application entries. */
    boolean usesApplicationEntries() {
        return has(Right.READ) || has(Right.WRITE) || has(Right.TAKE) || has(Right.NOTIFY);
    }

    /** Returns whether the member is an administrator or owns the job that an entry or template names. */
    boolean controlsJobOf(EntryFields entry) {
        if (has(Right.ADMINISTER)) {
            return true;
        }
        UUID job = entry.job();
        if (job == null) {
            return false;

        } else if (job.equals(lastOwnedJob) || JobIds.belongsTo(job, member.owner())) {
            lastOwnedJob = job;
            return true;
        }
        return false;
    }

    EntryFields fieldsOf(NewEntry entry) throws AccessRefusedException {
        return fieldsOf(entry.typeId(), entry.fields());
    }

    EntryFields fieldsOf(EncodedTemplate template) throws AccessRefusedException {
        return fieldsOf(template.typeIdWithoutFlags(), template.fields());
    }

    EntryFields fieldsOf(StoredEntry entry) {
        return new EntryFields(classifier.classify(entry.type()), entry.fields());
    }

    private EntryFields fieldsOf(int typeId, byte[] packed) throws AccessRefusedException {
        DefinedType type = type(typeId);
        if (type.isJobEntry()) {
            try {
                PackedFields.validate(packed, type.fieldCount());
            } catch (IllegalArgumentException e) {
                throw new AccessRefusedException(SessionView.malformed());
            }
        }
        return new EntryFields(classifier.classify(type), packed);
    }

    DefinedType type(int typeId) throws AccessRefusedException {
        DefinedType type = view.type(typeId);
        if (type == null) {
            throw new AccessRefusedException(SessionView.unknownType());
        }
        return type;
    }

    StoredEntry entry(long id) throws AccessRefusedException {
        StoredEntry entry = view.entry(id);
        if (entry == null) {
            throw new AccessRefusedException(SessionView.unknownLease());
        }
        return entry;
    }

    /** Returns the tasks among entries that the session holds, and remembers their jobs. */
    List<EntryFields> tasksIn(List<StoredEntry> entries) {
        List<EntryFields> tasks = new ArrayList<>(entries.size());
        for (StoredEntry entry : entries) {
            EntryFields fields = fieldsOf(entry);
            if (fields.kind() == EntryKind.TASK) {
                tasks.add(fields);
                rememberLease(fields.job());
            }
        }
        return tasks;
    }

    private void rememberLease(@Nullable UUID job) {
        if (job != null && leasedJobs.add(job) && leasedJobs.size() > MAX_LEASED_JOBS) {
            leasedJobs.remove(leasedJobs.iterator().next());
        }
    }

    /** Remembers the jobs of the tasks that the session is about to give back by aborting a transaction. */
    void rememberLeasesOf(long transaction) {
        tasksIn(view.takenUnder(transaction));
    }

    /** Returns whether the session holds, or has recently held, a task of the job that an entry names. */
    boolean hasLeasedFromJobOf(EntryFields entry) {
        UUID job = entry.job();
        return job != null && (leasedJobs.contains(job) || holdsTaskOf(job));
    }

    /** Returns whether the session holds a task of a job now. */
    boolean holdsTaskOf(UUID job) {
        return tasksIn(view.held()).stream().anyMatch(task -> job.equals(task.job()));
    }

    /** Returns the tasks that the session holds of the job that an entry or template names. */
    List<EntryFields> heldTasksOfSameJob(EntryFields entry) {
        List<EntryFields> tasks = tasksIn(view.held());
        tasks.removeIf(task -> !entry.shares("job", task));
        return tasks;
    }

    /** Returns whether the field {@code worker} of an entry has the ID of one of the member's own workers. */
    boolean isWorkerOf(EntryFields entry) {
        try {
            UUID id = UUID.fromString(String.valueOf(entry.plain("worker")));
            return entry.hasText("worker", id.toString()) && ServiceIds.belongsTo(member, id);
        } catch (IllegalArgumentException notAnId) {
            return false;
        }
    }

    /** Returns whether the space has an entry that matches a template. */
    boolean finds(Entry template) {
        return view.find(EntryClassifier.pack(template)) != null;
    }

    /** Returns the entry of the job that an entry names, or null if that job has ended. */
    @Nullable
    EntryFields jobOf(EntryFields entry) {
        UUID job = entry.job();
        StoredEntry found = job == null ? null : view.find(EntryClassifier.pack(JobEntry.template(job)));
        return found == null ? null : fieldsOf(found);
    }

    /** Returns whether a registration or match set is the member's own and selects nothing but the list of jobs. */
    boolean selectsOnlyJobs(LeaseKind kind, long id) {
        List<DefinedType> types = view.typesSelectedBy(kind, id);
        return !types.isEmpty()
                && types.stream().allMatch(type -> classifier.classify(type).kind() == EntryKind.JOB);
    }

    EncodedTemplate withoutJobEntries(EncodedTemplate template) {
        return new EncodedTemplate(
                template.typeId() | EntryType.NO_JOB_ENTRIES, template.fields(), template.conditions());
    }

    AccessRefusedException lacks(Right right) {
        return new AccessRefusedException(Refusal.DENIED, permits.refusal(member, right));
    }

    /** Returns a denial that reads "MEMBER may not ACTION in the space NAME: REASON". */
    AccessRefusedException denied(String action, String reason) {
        return new AccessRefusedException(Refusal.DENIED, permits.refusal(member, action, reason));
    }

    /** Returns the denial for an operation on an entry of a job that the member does not control. */
    AccessRefusedException notOwner(String verb, EntryFields entry) {
        UUID job = entry.job();
        String action = verb + " entries of the class " + entry.className();
        if (entry.kind() == EntryKind.IMITATION) {
            return denied(action, "it extends or imitates a class that is reserved for running jobs");
        }
        return job == null
                ? denied(action, "the field 'job' must be set to the ID of one of the member's own jobs")
                : denied(action, "job " + job + " belongs to another owner; ask that owner or an administrator");
    }
}
