package org.gridspace.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gridspace.server.access.RawSession.LONG;

import java.util.ArrayList;
import java.util.List;
import net.jini.core.entry.Entry;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.job.JobKeyRequestEntry;
import org.gridspace.job.OutputEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.TaskQueues;
import org.gridspace.job.WorkerOfferEntry;
import org.gridspace.keys.Role;
import org.gridspace.task.SharedEntry;
import org.gridspace.task.SubtaskResultEntry;
import org.gridspace.task.TaskAttempt;
import org.gridspace.task.TaskCheckpoint;
import org.gridspace.task.TaskProgress;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the limits on the values, subtask results, renewals and locks of a lender that holds a task. */
class LenderLimitsTest extends JobScenario {
    private RawSession lender;
    private long lease;

    @BeforeEach
    void leaseTask() throws Exception {
        lender = open(Role.LENDER);
        lease = submitAndLease(lender, task(job, 0));
    }

    /** Returns one copy of the entry for each typed field, in which that field contains a list. */
    private static List<NewEntry> withWrongValues(RawSession session, Entry entry) throws Exception {
        var holder = new SharedEntry();
        holder.value = new ArrayList<>(List.of(1));
        byte[] list = PackedFields.unpack(RawSession.pack(holder).fields(), 3)[2];
        assertThat(list).isNotNull();
        PackedEntry packed = RawSession.pack(entry);
        int typeId = session.define(packed.type());
        List<EntryType.Field> fields = packed.type().fields();
        List<NewEntry> copies = new ArrayList<>();
        for (int i = 0; i < fields.size(); i++) {
            if (!fields.get(i).typeName().equals(Object.class.getName())) {
                byte[][] values = PackedFields.unpack(packed.fields(), fields.size());
                values[i] = list;
                copies.add(new NewEntry(typeId, PackedFields.pack(values), 10_000));
            }
        }
        return copies;
    }

    private static void assertWrittenOnlyIfDecodable(RawSession session, Entry entry) throws Exception {
        for (NewEntry wrong : withWrongValues(session, entry)) {
            assertThat(session.ask(n -> new Request.Write(n, 0, wrong))).isInstanceOf(Reply.Refused.class);
        }
        assertAccepted(session.write(entry, 10_000));
    }

    private void assertCommittedOnlyIfDecodable(long transaction, Entry entry) throws Exception {
        for (NewEntry wrong : withWrongValues(lender, entry)) {
            assertDenied(lender.ask(n -> new Request.Commit(n, transaction, List.of(wrong))));
        }
        assertAccepted(lender.commit(transaction, entry));
    }

    @Test
    void entry_withAValueOfAnotherType_isRefused() throws Exception {
        var attempt = new TaskAttempt();
        attempt.job = job;
        attempt.task = 0;
        var offer = new WorkerOfferEntry();
        offer.job = job;
        for (Entry entry : List.of(OutputEntry.template(job, 0), attempt, offer, JobKeyRequestEntry.template(job))) {
            assertWrittenOnlyIfDecodable(lender, entry);
        }
        TaskProgress progress = TaskProgress.template(job, 0);
        progress.fraction = 0.5;
        progress.note = "half \ud800 \0";
        TaskCheckpoint checkpoint = TaskCheckpoint.template(job, 0);
        checkpoint.state = new byte[1 << 20];
        SharedEntry shared = SharedEntry.template(job, "name");
        shared.value = new ArrayList<>(List.of(1));
        RawSession task = scope(lender, Role.LENDER, lease);
        for (Entry entry : List.of(progress, checkpoint, shared, subtask(job, 0, 9))) {
            assertWrittenOnlyIfDecodable(task, entry);
        }
        assertCommittedOnlyIfDecodable(lender.lease(subtask(job, 0, 9)), SubtaskResultEntry.template(job, 0, 9));
        var result = result(job, 0);
        result.message = "";
        result.stackTrace = "\u00e9".repeat(100_000);
        result.value = new byte[0];
        result.measured = true;
        assertCommittedOnlyIfDecodable(lease, result);
    }

    @Test
    void subtaskResult_ofAnotherRoot_canBeNeitherWrittenNorRemoved() throws Exception {
        RawSession honest = open("other", Role.LENDER);
        QueuedTaskEntry ofHonest = subtask(job, 1, 7);
        ofHonest.queue = TaskQueues.ofUntrustedOwner("other");
        long honestLease = submitAndLease(honest, ofHonest);
        RawSession task = scope(lender, Role.LENDER, lease);
        task.put(subtask(job, 0, 7));
        long twin = lender.lease(subtask(job, 0, 7));
        assertDenied(lender.commit(twin, SubtaskResultEntry.template(job, 1, 7)));
        SubtaskResultEntry anyRoot = SubtaskResultEntry.template(job, 1, 7);
        anyRoot.root = null;
        assertDenied(lender.commit(twin, anyRoot));

        assertAccepted(honest.commit(honestLease, SubtaskResultEntry.template(job, 1, 7)));
        assertThat(task.take(anyRoot)).isInstanceOf(Reply.NothingFound.class);
        assertThat(task.take(SubtaskResultEntry.template(job, 1, 7))).isInstanceOf(Reply.NothingFound.class);
        assertAccepted(ada.read(SubtaskResultEntry.template(job, 1, 7)));
    }

    @Test
    void subtaskEntry_isRenewedOnlyByItsHolder() throws Exception {
        long id = ada.put(subtask(job, 1, 7));
        assertDenied(lender.renew(id));
        lender.lease(subtask(job, 1, 7));
        assertAccepted(lender.renew(id));
        assertDenied(lender.cancel(id));
        assertDenied(open("other", Role.LENDER).renew(id));
        long topLevel = ada.put(task(job, 1));
        lender.lease(task(job, 1));
        assertDenied(lender.renew(topLevel));
    }

    private static Reply acquire(RawSession session, String parent) throws Exception {
        return session.ask(n -> new Request.AcquireLock(n, "subtasks of " + parent, 0));
    }

    @Test
    void locks_areBoundedOverAllSessionsOfAMember() throws Exception {
        RawSession second = open(Role.LENDER);
        submitAndLease(second, task(job, 1));
        long token = ((Reply.LockGranted) acquire(second, "first")).token();
        second.send(n -> new Request.AcquireLock(n, "subtasks of first", LONG));
        second.ask(Request.RenewSession::new);
        for (int i = 2; i < WorkerLockLimiter.MAX_PER_MEMBER; i++) {
            lender.send(n -> new Request.AcquireLock(n, "subtasks of " + n, 0));
        }
        assertRefused(acquire(lender, "extra"), Refusal.LIMIT);
        assertRefused(acquire(second, "extra"), Refusal.LIMIT);
        RawSession other = open("other", Role.LENDER);
        submitAndLease(other, task(job, 2));
        assertAccepted(acquire(other, "other"));

        assertAccepted(second.ask(n -> new Request.ReleaseLock(n, "subtasks of first", token)));
        assertAccepted(acquire(lender, "extra"));
        assertRefused(acquire(lender, "more"), Refusal.LIMIT);
        assertAccepted(second.ask(Request.CloseSession::new));
        assertAccepted(acquire(lender, "more"));
    }
}
