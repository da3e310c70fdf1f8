package org.gridspace.server.access;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.gridspace.access.Right;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.WorkerReportEntry;
import org.gridspace.server.engine.SessionView;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Request;

/**
 * Corrects the requests of a member without {@link Right#WRITE}. Leases are shortened to those that an honest worker
 * needs, so that the member's entries end soon after their job. The member's name replaces that of its machine, which
 * programs print and nobody could verify. Confined to the space's thread.
 */
final class LenderRequestFilter {
    /** The lease that is always granted, also for the results of a job that has just ended. */
    static final long MIN_MILLIS = 60_000;

    /** The other kinds that such a member may write have fixed limits of their own. */
    private static final Set<EntryKind> OF_TASKS =
            EnumSet.of(EntryKind.RESULT, EntryKind.SUBTASK_RESULT, EntryKind.OUTPUT, EntryKind.ATTEMPT);

    private final Caller caller;

    LenderRequestFilter(Caller caller) {
        this.caller = caller;
    }

    /** Returns an allowed request with shorter leases. The engine applies that of a scope to all that its task writes. */
    Request limit(Request request) throws AccessRefusedException {
        if (request instanceof Request.Write write) {
            return new Request.Write(
                    write.sequence(),
                    write.transaction(),
                    limit(List.of(write.entry())).get(0));
        } else if (request instanceof Request.WriteBatch batch) {
            return new Request.WriteBatch(batch.sequence(), batch.transaction(), limit(batch.entries()));
        } else if (request instanceof Request.Commit commit) {
            return new Request.Commit(commit.sequence(), commit.transaction(), limit(commit.lastWrites()));
        } else if (request instanceof Request.OpenScope open) {
            EntryFields task =
                    caller.tasksIn(caller.view().takenUnder(open.transaction())).get(0);
            return new Request.OpenScope(
                    open.sequence(),
                    open.idHigh(),
                    open.idLow(),
                    open.leaseMillis(),
                    open.transaction(),
                    open.field(),
                    limit(open.longestLeaseMillis(), task));
        } else if (request instanceof Request.RenewLease renew && renew.kind() == LeaseKind.ENTRY) {
            EntryFields subtask = caller.fieldsOf(caller.entry(renew.id()));
            if (caller.jobOf(subtask) == null) {
                throw new AccessRefusedException(SessionView.unknownLease());
            }
            return new Request.RenewLease(
                    renew.sequence(), renew.kind(), renew.id(), limit(renew.leaseMillis(), subtask));
        }
        return request;
    }

    private List<NewEntry> limit(List<NewEntry> entries) throws AccessRefusedException {
        List<NewEntry> limited = new ArrayList<>(entries.size());
        for (NewEntry entry : entries) {
            EntryFields fields = caller.fieldsOf(entry);
            boolean namesMachine = fields.kind() == EntryKind.RESULT
                    || fields.isOf(WorkerReportEntry.class) && !fields.has("crash"); // that one is signed
            limited.add(new NewEntry(
                    entry.typeId(),
                    namesMachine ? fields.withText("machine", caller.member().name()) : entry.fields(),
                    OF_TASKS.contains(fields.kind()) ? limit(entry.leaseMillis(), fields) : entry.leaseMillis()));
        }
        return limited;
    }

    private long limit(long askedMillis, EntryFields entry) {
        EntryFields job = caller.jobOf(entry);
        Long jobMillis = job != null && job.plain("leaseMillis") instanceof Number millis ? millis.longValue() : null;
        long most = Math.max(MIN_MILLIS, job == null ? 0 : JobSpecEntry.resultLeaseMillis(jobMillis));
        return askedMillis == 0 ? most : Math.min(most, askedMillis); // 0 lets the space choose
    }
}
