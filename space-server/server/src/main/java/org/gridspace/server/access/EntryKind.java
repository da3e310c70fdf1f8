package org.gridspace.server.access;

import java.util.List;
import org.gridspace.job.ChunkHolderEntry;
import org.gridspace.job.CodeEntry;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.ElementCountEntry;
import org.gridspace.job.JobDetailsEntry;
import org.gridspace.job.JobEntry;
import org.gridspace.job.JobKeyEntry;
import org.gridspace.job.JobKeyRequestEntry;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.LogEntry;
import org.gridspace.job.OfferEntry;
import org.gridspace.job.OutputEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.StatusEntry;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.job.ThanksEntry;
import org.gridspace.job.TimingEntry;
import org.gridspace.job.ValueReplyEntry;
import org.gridspace.job.ValueRequestEntry;
import org.gridspace.job.WorkerOfferEntry;
import org.gridspace.job.WorkerReportEntry;
import org.gridspace.task.JobBound;
import org.gridspace.task.SharedEntry;
import org.gridspace.task.SubtaskResultEntry;
import org.gridspace.task.TaskAttempt;
import org.gridspace.task.TaskCheckpoint;
import org.gridspace.task.TaskProgress;

/** The groups of entry types that access control distinguishes, with the job entry classes that belong to each. */
enum EntryKind {
    /** A type that is neither a job entry nor a supertype of one. */
    APPLICATION,
    /** The null template or {@link JobBound}, which match both application entries and job entries. */
    SUPERTYPE,
    /** Any other type in the packages of job entries or below such a type, including stored entries whose class no longer exists. */
    IMITATION,
    JOB(JobEntry.class, JobSpecEntry.class),
    TASK(QueuedTaskEntry.class),
    RESULT(ResultEntry.class, TaskResultEntry.class),
    SUBTASK_RESULT(SubtaskResultEntry.class),
    OUTPUT(OutputEntry.class),
    ATTEMPT(TaskAttempt.class),
    CHECKPOINT(TaskCheckpoint.class),
    PROGRESS(TaskProgress.class),
    SHARED_VALUE(SharedEntry.class),
    /** Entries that a worker reads in order to run a task that it holds. */
    TASK_INPUT(CodeEntry.class, ControlEntry.class, ValueReplyEntry.class),
    /** Entries that a worker sends to a job's master without holding a task. */
    WORKER_MESSAGE(
            OfferEntry.class,
            WorkerOfferEntry.class,
            JobKeyRequestEntry.class,
            WorkerReportEntry.class,
            ValueRequestEntry.class),
    KEY(JobKeyEntry.class),
    STATUS(StatusEntry.class),
    DETAILS(JobDetailsEntry.class),
    ELEMENT_COUNTS(ElementCountEntry.class),
    LOG(LogEntry.class),
    TIMING(TimingEntry.class),
    CHUNK_HOLDER(ChunkHolderEntry.class),
    THANKS(ThanksEntry.class);

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<Class<?>> classes;

    EntryKind(Class<?>... classes) {
        this.classes = List.of(classes);
    }

    /** Returns whether entries of this kind can hold a job's data, and do not only name it or count its tasks. */
    boolean hasContents() {
        return switch (this) {
            case APPLICATION, SUPERTYPE, JOB, STATUS, ELEMENT_COUNTS, ATTEMPT, THANKS -> false;
            default -> true;
        };
    }

    List<Class<?>> classes() {
        return classes;
    }
}
