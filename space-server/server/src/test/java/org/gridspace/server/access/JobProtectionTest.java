package org.gridspace.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gridspace.server.access.RawSession.LONG;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.codec.EntryCodec;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.job.CodeEntry;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.JobEntry;
import org.gridspace.job.JobIds;
import org.gridspace.job.JobKeyEntry;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.LogEntry;
import org.gridspace.job.OfferEntry;
import org.gridspace.job.OutputEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.StatusEntry;
import org.gridspace.job.TaskQueues;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.job.ThanksEntry;
import org.gridspace.job.WorkerOfferEntry;
import org.gridspace.job.WorkerReportEntry;
import org.gridspace.keys.Role;
import org.gridspace.server.RemovedJobEntries;
import org.gridspace.task.SharedEntry;
import org.gridspace.task.SubtaskResultEntry;
import org.gridspace.task.TaskAttempt;
import org.gridspace.task.TaskCheckpoint;
import org.gridspace.task.TaskProgress;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that members other than a job's owner cannot forge, remove or block the job's entries. */
class JobProtectionTest extends JobScenario {
    @ParameterizedTest
    @EnumSource(names = {"LENDER", "WORKER", "USER", "ADMIN"})
    void result_withoutItsLease_isDenied(Role role) throws Exception {
        RawSession member = open(role);
        ada.put(task(job, 0));
        for (RawSession writer : List.of(member, ada)) {
            assertDenied(writer.write(result(job, 0)));
            assertDenied(writer.write(ResultEntry.of(job, 0, ResultEntry.Kind.CANCELLED)));
            assertDenied(writer.write(SubtaskResultEntry.template(job, 0, 9)));
        }
        assertRefused(ada.commit(ada.begin(), result(job, 0)), Refusal.UNKNOWN_TRANSACTION);
        assertThat(admin.read(new ResultEntry())).isInstanceOf(Reply.NothingFound.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"LENDER", "WORKER", "ADMIN"})
    void commit_writesOnlyOneResultOfTheLeasedTask(Role role) throws Exception {
        RawSession worker = open(role);
        long lease = submitAndLease(worker, task(job, 0));
        submitAndLease(worker, task(job, 1));
        TaskResultEntry otherAttempt = result(job, 0);
        otherAttempt.attempt = ATTEMPT + 1;
        assertDenied(worker.commit(lease, result(job, 1)));
        assertDenied(worker.commit(lease, result(newJob(), 0)));
        assertDenied(worker.commit(lease, otherAttempt));
        assertDenied(worker.commit(lease, ResultEntry.of(job, 0, ResultEntry.Kind.RETURNED)));
        assertDenied(worker.commit(lease, SubtaskResultEntry.template(job, 0, 0)));
        assertDenied(worker.commit(lease, result(job, 0), result(job, 0)));
        NewEntry early = worker.newEntry(result(job, 0), LONG);
        assertDenied(worker.ask(n -> new Request.Write(n, lease, early)));
        assertRefused(open(role).commit(lease, result(job, 0)), Refusal.UNKNOWN_TRANSACTION);
        assertAccepted(worker.commit(lease, OutputEntry.template(job, 0), result(job, 0)));
        assertRefused(worker.commit(lease, result(job, 0)), Refusal.UNKNOWN_TRANSACTION);
    }

    @Test
    void commit_repeatedAfterTheLeaseIsGone_getsItsOriginalReply() throws Exception {
        RawSession lender = open(Role.LENDER);
        long lease = submitAndLease(lender, task(job, 0));
        NewEntry own = lender.newEntry(result(job, 0), LONG);
        NewEntry forged = lender.newEntry(result(job, 1), LONG);
        long sequence =
                lender.ask(n -> new Request.Commit(n, lease, List.of(own))).sequence();
        assertAccepted(lender.ask(n -> new Request.Commit(sequence, lease, List.of(own))));
        assertAccepted(lender.ask(n -> new Request.Write(sequence, 0, forged)));
        assertThat(((Reply.FoundBatch) ada.takeAll(ResultEntry.template(job))).entries())
                .hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"LENDER", "WORKER", "USER"})
    void entriesOfAnotherOwnersJob_cannotBeWrittenTakenOrLocked(Role role) throws Exception {
        RawSession member = open(role);
        for (Entry entry : List.of(
                JobEntry.template(job),
                task(job, 1),
                ControlEntry.cancelJob(job),
                CodeEntry.template(job, "hash", 0),
                TaskCheckpoint.template(job, 0),
                TaskProgress.template(job, 0),
                TaskAttempt.template(job, 0),
                SharedEntry.template(job, "best"),
                OutputEntry.template(job, 0),
                StatusEntry.template(job),
                LogEntry.template(job))) {
            long id = ada.put(entry);
            assertDenied(member.write(entry));
            assertDenied(member.take(entry));
            assertDenied(member.takeAll(entry));
            assertDenied(member.cancel(id));
            assertDenied(member.renew(id));
            if (role != Role.LENDER) {
                EncodedTemplate template = member.template(entry);
                long transaction = member.begin();
                assertDenied(member.match(MatchKind.TAKE, transaction, template, 0));
                assertDenied(member.match(MatchKind.READ, transaction, template, 0));
                assertDenied(member.ask(n -> new Request.OpenContents(n, transaction, List.of(template), LONG, 1, 1)));
                assertThat(member.commit(transaction, entry)).isInstanceOf(Reply.Refused.class);
            }
            assertAccepted(ada.renew(id));
            assertAccepted(admin.take(entry));
        }
    }

    @Test
    void guardedRequest_isCheckedLikeTheRequestInside() throws Exception {
        RawSession worker = open(Role.WORKER);
        ada.put(JobEntry.template(job));
        long token = ((Reply.LockGranted) worker.ask(n -> new Request.AcquireLock(n, "lock", 0))).token();
        var guards = List.of(new Request.Guard("lock", token));
        NewEntry cancel = worker.newEntry(ControlEntry.cancelJob(job), LONG);
        EncodedTemplate any = worker.template(PackedEntry.ANY);
        assertDenied(worker.ask(n -> new Request.Guarded(guards, new Request.Write(n, 0, cancel))));
        assertThat(worker.ask(n -> new Request.Guarded(guards, new Request.Match(n, MatchKind.TAKE, 0, any, 0, 0))))
                .isInstanceOf(Reply.NothingFound.class);
    }

    @Test
    void supertypeTemplates_takeApplicationEntriesAndSkipJobEntries() throws Exception {
        RawSession worker = open(Role.WORKER);
        EntryType jobBound =
                new EntryType(RawSession.pack(new Tile()).type().levels().subList(0, 1));
        var ofJob = new PackedEntry(jobBound, jobField());
        for (PackedEntry supertype : List.of(PackedEntry.ANY, ofJob)) {
            EncodedTemplate plain = worker.template(supertype);
            var template = new EncodedTemplate(plain.typeId() | EntryType.ANY_VERSION, plain.fields());
            ada.put(TaskCheckpoint.template(job, 0));
            long tile = ada.put(tile(job));
            assertThat(((Reply.Found) worker.match(MatchKind.TAKE, 0, template, 0)).entryId())
                    .isEqualTo(tile);
            assertThat(worker.match(MatchKind.TAKE, 0, template, LONG)).isInstanceOf(Reply.NothingFound.class);
            assertThat(worker.match(MatchKind.READ, worker.begin(), template, 0))
                    .isInstanceOf(Reply.NothingFound.class);
            long blocked = worker.send(n -> new Request.TakeBatch(n, 0, List.of(template), LONG, 10));
            assertThat(worker.match(MatchKind.READ, 0, template, 0)).isInstanceOf(Reply.NothingFound.class);
            ada.put(TaskProgress.template(job, 0));
            long later = ada.put(tile(job));
            assertThat(((Reply.FoundBatch) worker.replyTo(blocked)).entries())
                    .extracting(FoundEntry::entryId)
                    .containsExactly(later);
        }
    }

    private byte[] jobField() {
        return PackedFields.pack(new byte[][] {new EntryCodec().encode(job)});
    }

    @Test
    void applicationEntriesOfAJob_keepTheirOrdinaryRights() throws Exception {
        RawSession worker = open(Role.WORKER);
        assertAccepted(worker.cancel(ada.put(tile(job))));
        assertAccepted(worker.renew(worker.put(tile(job))));
        assertAccepted(worker.commit(worker.lease(tile(job)), tile(job)));
        assertAccepted(worker.take(tile(job)));
    }

    @Test
    void imitationsOfJobEntries_areDenied() throws Exception {
        RawSession user = open(Role.USER);
        UUID own = JobIds.bind(job, "user");
        PackedEntry control = RawSession.pack(ControlEntry.cancelJob(job));
        List<EntryType.Field> jobField = List.of(new EntryType.Field("job", UUID.class.getName()));
        var levels = new ArrayList<>(control.type().levels());
        levels.add(new EntryType.Level("com.acme.Control", jobField));
        byte[][] values = Arrays.copyOf(PackedFields.unpack(control.fields(), 3), 4);
        values[3] = new EntryCodec().encode(own);
        var subclass = new PackedEntry(new EntryType(levels), PackedFields.pack(values));
        var otherVersion = new PackedEntry(
                new EntryType(List.of(new EntryType.Level(ThanksEntry.class.getName(), List.of()))), new byte[0]);
        for (PackedEntry imitation : List.of(subclass, otherVersion)) {
            EncodedTemplate template = user.template(imitation);
            assertDenied(user.ask(n -> new Request.Write(n, 0, new NewEntry(template.typeId(), template.fields(), 1))));
            assertDenied(user.match(
                    MatchKind.TAKE,
                    0,
                    new EncodedTemplate(template.typeId() | EntryType.ANY_VERSION, template.fields()),
                    0));
        }
    }

    @Test
    void taskTemplate_mustNameTheQueueByEquality() throws Exception {
        RawSession lender = open(Role.LENDER);
        QueuedTaskEntry secret = task(job, 0);
        secret.queue = "secret";
        ada.put(secret);
        EncodedTemplate plain = lender.template(QueuedTaskEntry.template(job));
        int queue = RawSession.pack(secret).type().fields().indexOf(new EntryType.Field("queue", "java.lang.String"));
        var condition = new Condition(queue, Comparison.AT_LEAST, new EntryCodec().encode(""));
        for (EncodedTemplate template :
                List.of(plain, new EncodedTemplate(plain.typeId(), plain.fields(), List.of(condition)))) {
            assertDenied(lender.match(MatchKind.READ, 0, template, 0));
            assertDenied(lender.match(MatchKind.TAKE, 0, template, LONG));
            assertDenied(open(Role.WORKER).match(MatchKind.TAKE, 0, template, LONG));
        }
        assertDenied(lender.read(new JobKeyEntry()));
        assertRefused(
                lender.match(MatchKind.READ, 0, new EncodedTemplate(plain.typeId(), new byte[] {9}), 0),
                Refusal.BAD_REQUEST);
        long lease = ada.lease(QueuedTaskEntry.template(job));
        assertAccepted(ada.commit(lease, TaskResultEntry.of(secret, ResultEntry.Kind.CANCELLED)));
    }

    @ParameterizedTest
    @EnumSource(names = {"LENDER", "WORKER", "ADMIN"})
    void scopedSession_reachesOnlyItsOwnTask(Role role) throws Exception {
        RawSession worker = open(role);
        RawSession task = scope(worker, role, submitAndLease(worker, task(job, 0)));
        for (Entry entry : List.of(JobEntry.template(job), task(job, 1), TaskCheckpoint.template(job, 1))) {
            ada.put(entry);
            assertRefused(task.read(entry), Refusal.OUT_OF_SCOPE);
            assertRefused(task.takeAll(entry), Refusal.OUT_OF_SCOPE);
            assertRefused(task.commit(task.begin(), entry), Refusal.OUT_OF_SCOPE);
        }
        assertRefused(task.write(result(job, 0)), Refusal.OUT_OF_SCOPE);
        assertRefused(task.write(subtask(job, 1, 8)), Refusal.OUT_OF_SCOPE);
        var jobBound = new EntryType(RawSession.pack(new Tile()).type().levels().subList(0, 1));
        assertRefused(
                task.match(MatchKind.TAKE, 0, task.template(new PackedEntry(jobBound, jobField())), 0),
                Refusal.OUT_OF_SCOPE);
        ada.put(TaskProgress.template(job, 1));
        long progress = ((Reply.Found) task.read(TaskProgress.template(job, 1))).entryId();
        assertRefused(task.cancel(progress), Refusal.UNKNOWN_LEASE);
        assertRefused(task.take(TaskProgress.template(job, 1)), Refusal.OUT_OF_SCOPE);
        assertAccepted(task.cancel(task.put(TaskCheckpoint.template(job, 0))));
        assertAccepted(task.ask(n -> new Request.AcquireLock(n, "lock", 0)));
    }

    @ParameterizedTest
    @EnumSource(names = {"LENDER", "WORKER", "ADMIN"})
    void scopedSession_underAQuorum_reachesOnlyTheCheckpointOfItsOwner(Role role) throws Exception {
        JobSpecEntry spec = spec(job);
        spec.quorum = 2;
        ada.put(spec);
        RawSession worker = open(role);
        RawSession task = scope(worker, role, submitAndLease(worker, task(job, 0)));

        for (String owner : Arrays.asList("ada", TaskCheckpoint.SHARED, null)) {
            TaskCheckpoint foreign = TaskCheckpoint.template(job, 0, owner);
            ada.put(foreign);
            assertRefused(task.read(foreign), Refusal.OUT_OF_SCOPE);
            assertRefused(task.takeAll(foreign), Refusal.OUT_OF_SCOPE);
            assertRefused(task.write(foreign), Refusal.OUT_OF_SCOPE);
            assertRefused(task.commit(task.begin(), foreign), Refusal.OUT_OF_SCOPE);
        }
        TaskCheckpoint own = TaskCheckpoint.template(job, 0, role.toString());
        assertThat(task.read(own)).isInstanceOf(Reply.NothingFound.class);
        task.put(own);
        assertThat(task.take(own)).isInstanceOf(Reply.Found.class);
    }

    @Test
    void subtasks_canBeTakenBackOnlyByTheWorkerOfTheirRoot() throws Exception {
        RawSession lender = open(Role.LENDER);
        RawSession task = scope(lender, Role.LENDER, submitAndLease(lender, task(job, 0)));
        ada.put(subtask(job, 1, 7));
        task.put(subtask(job, 0, 8));
        task.put(subtask(job, 0, 9));
        task.put(subtask(job, 0, 10));
        assertThat(task.take(QueuedTaskEntry.subtask(job, 7))).isInstanceOf(Reply.NothingFound.class);
        assertAccepted(task.take(QueuedTaskEntry.subtask(job, 8)));
        long lease = lender.lease(subtask(job, 0, 9));
        assertDenied(lender.commit(lease, SubtaskResultEntry.template(job, 0, 10)));
        assertAccepted(lender.commit(lease, OutputEntry.template(job, 0), SubtaskResultEntry.template(job, 0, 9)));
        assertAccepted(task.take(SubtaskResultEntry.template(job, 0, 9)));
        QueuedTaskEntry children = QueuedTaskEntry.template(job);
        children.parent = 5L;
        assertThat(((Reply.FoundBatch) lender.takeAll(children)).entries()).hasSize(1);
        assertAccepted(ada.read(QueuedTaskEntry.subtask(job, 7)));
    }

    @ParameterizedTest
    @EnumSource(names = {"LENDER", "WORKER"})
    void subtask_ofAnUntrustedWorker_reachesOnlyTheWorkersOfItsOwner(Role role) throws Exception {
        RawSession worker = open(role);
        RawSession task = scope(worker, role, submitAndLease(worker, task(job, 0)));
        QueuedTaskEntry subtask = subtask(job, 0, 8);

        for (String queue :
                Arrays.asList(TaskQueues.OPEN, TaskQueues.OFFERED, TaskQueues.ofUntrustedOwner("ada"), null)) {
            subtask.queue = queue;
            assertRefused(task.write(subtask), Refusal.LIMIT);
            assertRefused(task.commit(task.begin(), subtask), Refusal.LIMIT);
        }
        subtask.queue = TaskQueues.ofUntrustedOwner(role.toString());
        assertAccepted(task.write(subtask));

        RawSession other = open(role == Role.LENDER ? Role.WORKER : Role.LENDER);
        assertDenied(other.match(MatchKind.TAKE, 0, other.template(subtask), LONG));
    }

    @Test
    void subtask_ofATrustedLender_mayUseAnyQueueButOnlyItsParentsCodeAndInputs() throws Exception {
        JobSpecEntry spec = spec(job);
        spec.trustedOwners = "lab,lender";
        ada.put(spec);
        RawSession lender = open(Role.LENDER);
        RawSession task = scope(lender, Role.LENDER, submitAndLease(lender, task(job, 0)));

        for (String field : List.of("code", "inputs", "owner", "sandbox")) {
            QueuedTaskEntry changed = subtask(job, 0, 8);
            QueuedTaskEntry.class.getField(field).set(changed, "another");
            assertRefused(task.write(changed), Refusal.OUT_OF_SCOPE);
        }
        QueuedTaskEntry open = subtask(job, 0, 8);
        open.queue = TaskQueues.OPEN;
        assertAccepted(task.write(open));
    }

    @ParameterizedTest
    @EnumSource(names = {"LENDER", "WORKER"})
    void cancelledResult_unlessThatTaskWasCancelled_isDeniedAndNamesTheMember(Role role) throws Exception {
        RawSession worker = open(role);
        long lease = submitAndLease(worker, task(job, 0));
        TaskResultEntry cancelled = TaskResultEntry.of(task(job, 0), ResultEntry.Kind.CANCELLED);
        ada.put(ControlEntry.cancelTask(job, 1));

        assertThat(worker.commit(lease, cancelled))
                .asString()
                .contains("DENIED", role + " (" + role + ")", "cancelled");
        ada.put(ControlEntry.cancelTask(job, 0));
        assertAccepted(worker.commit(lease, cancelled));
    }

    @ParameterizedTest
    @EnumSource(names = {"LENDER", "WORKER"})
    void entries_thatNameAnotherMembersWorker_areDenied(Role role) throws Exception {
        RawSession worker = open(role);
        long lease = submitAndLease(worker, task(job, 0));
        var offer = new WorkerOfferEntry();
        offer.job = job;

        for (Entry entry : List.of(
                WorkerReportEntry.template(job), offer, OutputEntry.template(job, 0), TaskAttempt.template(job, 0))) {
            entry.getClass().getField("worker").set(entry, workerOf(Role.ADMIN));
            assertDenied(worker.write(entry, 10_000));
            entry.getClass().getField("worker").set(entry, workerOf(role));
            assertAccepted(worker.write(entry, 10_000));
        }
        TaskResultEntry result = result(job, 0);
        result.worker = workerOf(Role.ADMIN);
        assertDenied(worker.commit(lease, result));
        result.worker = workerOf(role);
        assertAccepted(worker.commit(lease, result));
    }

    @Test
    void report_withoutARecentLease_isDeniedUnlessItIsOfACrash() throws Exception {
        RawSession lender = open(Role.LENDER);
        WorkerReportEntry report = WorkerReportEntry.template(job);
        report.worker = workerOf(Role.LENDER);

        assertDenied(lender.write(report, 10_000));
        report.crash = "which the master believes only with a proof";
        assertAccepted(lender.write(report, 10_000));
        report.crash = null;
        long lease = submitAndLease(lender, task(job, 0));
        assertAccepted(lender.ask(n -> new Request.Abort(n, lease)));
        assertAccepted(lender.write(report, 10_000));
    }

    @Test
    void offers_areBoundedInSizeLeaseAndNumber() throws Exception {
        RawSession lender = open(Role.LENDER);
        var offer = new WorkerOfferEntry();
        offer.job = job;
        long lease = WorkerMessageLimiter.MAX_LEASE_MILLIS;
        assertDenied(lender.write(offer, lease + 1));
        assertDenied(lender.write(offer, 0));
        long id = ((Reply.Written) lender.write(offer, lease)).entryId();
        assertDenied(lender.renew(id));
        assertDenied(open(Role.WORKER).cancel(id));
        assertAccepted(lender.cancel(id));
        NewEntry valid = lender.newEntry(offer, lease);
        byte[][] values = PackedFields.unpack(
                valid.fields(), RawSession.pack(offer).type().fieldCount());
        values[values.length - 1] = new EntryCodec().encode(1);
        assertDenied(
                lender.ask(n -> new Request.Write(n, 0, new NewEntry(valid.typeId(), PackedFields.pack(values), 1))));
        List<NewEntry> rest = Collections.nCopies(WorkerMessageLimiter.MAX_PER_JOB - 1, valid);
        assertAccepted(lender.ask(n -> new Request.WriteBatch(n, 0, rest)));
        assertRefused(lender.write(offer, lease), Refusal.LIMIT);
        offer.job = newJob();
        assertAccepted(lender.write(offer, lease));
        offer.attestation = new byte[WorkerMessageLimiter.MAX_BYTES];
        assertDenied(lender.write(offer, lease));
    }

    @Test
    void historyOfOtherJobs_canBeRemovedOnlyDownToTheLimit() throws Exception {
        RawSession user = open(Role.USER);
        StatusEntry ended = StatusEntry.ended();
        ended.job = job;
        ada.put(StatusEntry.template(newJob()));
        List<NewEntry> history = Collections.nCopies(StatusEntry.MAX_PER_SPACE + 2, ada.newEntry(ended, LONG));
        assertAccepted(ada.ask(n -> new Request.WriteBatch(n, 0, history)));
        assertDenied(user.takeAll(new StatusEntry()));
        assertDenied(user.takeAll(ended));
        assertDenied(open(Role.WORKER).takeAll(StatusEntry.ended()));
        assertThat(((Reply.FoundBatch) user.takeAll(StatusEntry.ended())).entries())
                .hasSize(3);
        assertDenied(user.takeAll(StatusEntry.ended()));
        List<NewEntry> log =
                Collections.nCopies(LogEntry.MAX_PER_SPACE + 1, ada.newEntry(LogEntry.template(job), LONG));
        assertAccepted(ada.ask(n -> new Request.WriteBatch(n, 0, log)));
        assertThat(((Reply.FoundBatch) user.takeAll(new LogEntry())).entries()).hasSize(1);
    }

    @Test
    void thanks_areWrittenByMastersAndTakenByWorkers() throws Exception {
        RawSession worker = open(Role.WORKER);
        ada.put(ThanksEntry.template("owner"));
        assertDenied(worker.write(ThanksEntry.template("owner")));
        assertDenied(worker.take(new ThanksEntry()));
        assertDenied(open(Role.USER).take(ThanksEntry.template("owner")));
        assertAccepted(worker.take(ThanksEntry.template("owner")));
    }

    @ParameterizedTest
    @EnumSource(names = {"LENDER", "WORKER", "USER"})
    void storedJobOfAnEarlyRelease_isOnlyAnAdministratorsToChange(Role role) throws Exception {
        UUID old = UUID.randomUUID();
        RawSession member = open(role);
        long entry = admin.put(JobEntry.template(old));
        EncodedTemplate task = admin.template(RemovedJobEntries.task(old));

        assertDenied(member.write(JobEntry.template(UUID.randomUUID())));
        assertDenied(member.write(ResultEntry.of(old, 0, ResultEntry.Kind.CANCELLED)));
        assertDenied(member.write(OfferEntry.template(old), 3_000));
        assertDenied(member.ask(n -> new Request.Write(n, 0, new NewEntry(task.typeId(), task.fields(), LONG))));
        assertDenied(member.match(MatchKind.TAKE, 0, task, LONG));
        assertDenied(member.cancel(entry));
        assertThat(admin.match(MatchKind.TAKE, 0, task, 0)).isInstanceOf(Reply.NothingFound.class);
    }
}
