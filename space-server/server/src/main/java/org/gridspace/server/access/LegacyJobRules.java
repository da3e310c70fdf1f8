package org.gridspace.server.access;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.job.JobEntry;
import org.gridspace.job.JobIds;
import org.gridspace.job.OfferEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.server.engine.SessionView.StoredEntry;

/**
 * Special access rules for the masters, workers and command-line tools of the previous release. In that release, job
 * IDs do not identify an owner, and tasks have no queue. Stateless.
 */
final class LegacyJobRules {
    private static final byte[] CANCELLED =
            FieldValueTextConverter.parse(String.class.getName(), ResultEntry.Kind.CANCELLED.toString());

    /** The rights that a worker of the previous release needs besides {@code run-jobs}. */
    private static final List<Right> WORKER_RIGHTS = List.of(Right.READ, Right.WRITE, Right.TAKE, Right.TRANSACTIONS);

    private LegacyJobRules() {}

    /**
     * Returns whether the caller owns a job whose ID is not bound to an owner. The owner is the member that wrote the
     * job's entry. A master also works before it writes that entry and after it has removed it, so a job without an
     * entry is open to every member that may submit jobs.
     */
    static boolean owns(Caller caller, UUID job) {
        StoredEntry entry = caller.view().find(EntryClassifier.pack(JobEntry.template(job)));
        return entry == null || entry.writer() == 0
                ? caller.has(Right.SUBMIT_JOBS)
                : entry.writer() == caller.view().party();
    }

    /** Returns whether a task or an offer has a class that only the previous release writes. */
    static boolean hasOldClass(EntryFields entry) {
        return entry.kind() == EntryKind.TASK ? !entry.isOf(QueuedTaskEntry.class) : entry.isOf(OfferEntry.class);
    }

    /** Checks that a worker may serve jobs of the previous release, which {@code run-jobs} alone does not allow. */
    static void requireWorkerRights(Caller caller) throws AccessRefusedException {
        for (Right right : WORKER_RIGHTS) {
            caller.require(right);
        }
    }

    /** Returns whether this is a result that the previous {@code gridspace cancel} writes without the task's lease. */
    static boolean isCancellation(Caller caller, EntryFields result) {
        UUID job = result.job();
        return job != null
                && !JobIds.isBound(job)
                && result.has("kind", ByteBuffer.wrap(CANCELLED))
                && caller.controlsJobOf(result);
    }

    /** Returns access rules in a form that clients of the previous release, which has no lenders, can parse. */
    static String withoutLenders(String rules) {
        return rules.replaceAll("(?im)^[\\h,]*role[\\h,]+lender\\b", "# $0");
    }
}
