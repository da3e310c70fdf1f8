package org.gridspace.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.gridspace.server.access.RawSession.LONG;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongFunction;
import java.util.logging.Logger;
import java.util.stream.Stream;
import net.jini.core.entry.Entry;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.gridspace.client.RemoteSpace;
import org.gridspace.entry.PackedEntry;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.job.ChunkHolderEntry;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.JobEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.TaskQueues;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.job.TimingEntry;
import org.gridspace.job.WorkerReportEntry;
import org.gridspace.keys.Role;
import org.gridspace.server.contract.Note;
import org.gridspace.task.JobBound;
import org.gridspace.task.SubtaskResultEntry;
import org.gridspace.task.TaskCheckpoint;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.AccessRequest;
import org.gridspace.wire.ChunkRequest;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.ClientPreface;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.RenewTransactions;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.gridspace.wire.UploadClaim;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Shows for every request type and every job entry class what a lender may do. Both are found by reflection, so a new
 * one fails these tests until it has a row here.
 */
class LenderRightsTest extends JobScenario {
    /**
     * The operations that succeed on an entry with the number of task 0: without a lease, with the lease of task 0, and
     * in the scoped session of task 0. Tasks and subtasks of other shapes are tested in {@link JobProtectionTest}, and
     * timings that name the lender's worker in {@link TimingRightsTest}, and complete holder entries in {@link ChunkHolderRightsTest}.
     */
    private static final String ENTRIES = """
            ChunkHolderEntry    |                    |                    |
            CodeEntry           |                    | read               |
            ControlEntry        |                    | read               |
            ElementCountEntry   |                    |                    |
            JobDetailsEntry     |                    |                    |
            JobEntry            | read list notify   | read list notify   |
            JobKeyEntry         | read               | read               |
            JobKeyRequestEntry  | write              | write commit       |
            JobSpecEntry        | read list notify   | read list notify   |
            LogEntry            |                    |                    |
            OfferEntry          |                    |                    |
            OutputEntry         |                    | write commit       |
            QueuedTaskEntry     | read hold          | read hold          |
            ResultEntry         |                    |                    |
            SharedEntry         |                    |                    | read take batch write
            StatusEntry         |                    |                    |
            SubtaskResultEntry  |                    |                    | read take batch
            TaskAttempt         |                    | write commit       |
            TaskCheckpoint      |                    |                    | read take batch write
            TaskProgress        |                    |                    | read take batch write
            TaskResultEntry     |                    | commit             |
            ThanksEntry         |                    |                    |
            Tile                |                    |                    | read take batch write
            TimingEntry         |                    |                    |
            ValueReplyEntry     |                    | read               |
            ValueRequestEntry   | write              | write commit       |
            WorkerOfferEntry    | write              | write commit       |
            WorkerReportEntry   |                    | write commit       |
            """;

    /**
     * The bounds of all that a lender may write: the bytes of one entry, the number of entries, and the longest lease in
     * seconds, for a job with the default lease. Every entry also counts toward the lender's share of the space, which is
     * an eighth of the host's heap, and "share" means that only this limits it. The share is tested in
     * {@link LenderShareTest}, large results in {@code MemberUploadsTest}, and shared objects and entry types in
     * {@code LenderStateRulesTest}.
     */
    private static final String BOUNDS = """
            ChunkHolderEntry   | 256   | 1024  | %d
            JobKeyRequestEntry | 8192  | 8000  | 30
            OutputEntry        | share | share | 300
            QueuedTaskEntry    | share | share | 300
            SharedEntry        | share | share | 300
            SubtaskResultEntry | share | share | 300
            TaskAttempt        | share | share | 300
            TaskCheckpoint     | share | share | 300
            TaskProgress       | share | share | 300
            TaskResultEntry    | share | share | 300
            Tile               | share | share | 300
            TimingEntry        | %d    | 512   | %d
            ValueRequestEntry  | 8192  | 8000  | 30
            WorkerOfferEntry   | 8192  | 8000  | 30
            WorkerReportEntry  | 8192  | 8000  | 30
            """.formatted(
                    ChunkHolderEntry.LEASE_MILLIS / 1_000, TimingEntry.MAX_BYTES, TimingEntry.LEASE_MILLIS / 1_000);

    private static final byte[] BYTES = {1};
    private static final ChunkHash HASH = ChunkHash.of(BYTES);
    private static final HeapId HEAP = new HeapId(1, 2);
    private static final long SHARED = 1L << 41;
    private static final List<Class<?>> ENTRY_CLASSES = findEntryClasses();

    private final Set<Class<?>> classified = new HashSet<>();
    private RawSession lender;

    @BeforeEach
    void openLender() throws Exception {
        ada.define(RawSession.pack(new Tile()).type());
        lender = open(Role.LENDER);
    }

    private static List<Class<?>> findEntryClasses() {
        List<Class<?>> classes = new ArrayList<>(List.of(Tile.class));
        for (JavaClass found : new ClassFileImporter().importPackages("org.gridspace.job", "org.gridspace.task")) {
            if (found.getPackageName().matches("org\\.gridspace\\.(job|task)")
                    && Entry.class.isAssignableFrom(found.reflect())
                    && !found.isEquivalentTo(JobBound.class)) {
                classes.add(found.reflect());
            }
        }
        classes.sort(Comparator.comparing(Class::getSimpleName));
        return classes;
    }

    /** Returns an entry that has everything in common with task 0 of a job, and every field that grants access. */
    private Entry sample(Class<?> entryClass, UUID job) throws Exception {
        Map<String, Object> values = Map.of(
                "job",
                job,
                "ofJob",
                job,
                "number",
                0,
                "task",
                0,
                "attempt",
                ATTEMPT,
                "queue",
                TaskQueues.OPEN,
                "workerKey",
                "key");
        var entry = (Entry) entryClass.getConstructor().newInstance();
        for (Field field : entryClass.getFields()) {
            if (field.getType().isInstance(values.get(field.getName()))) {
                field.set(entry, values.get(field.getName()));
            }
        }
        if (entry instanceof WorkerReportEntry report) {
            report.worker = workerOf(Role.LENDER);
        } else if (entry instanceof TaskCheckpoint checkpoint) {
            checkpoint.owner = TaskCheckpoint.SHARED;
        } else if (entry instanceof SubtaskResultEntry result) {
            result.root = 0;
            result.subtask = 9L;
        }
        return entry;
    }

    /** Puts an entry into the space in the regular way, and returns its ID. */
    private long plant(Entry entry, UUID job) throws Exception {
        Entry task;
        if (entry instanceof SubtaskResultEntry) {
            task = subtask(job, 0, 9);
        } else if (entry instanceof TaskResultEntry) {
            task = task(job, 0);
        } else if (entry instanceof ResultEntry) {
            return ada.put(tile(job)); // nobody can write a result of the base class
        } else {
            return ada.put(entry);
        }
        ada.put(task);
        return ((Reply.Committed) ada.commit(ada.lease(task), entry)).entryIds()[0];
    }

    private static String allowed(RawSession session, Entry entry, long existing, long lease) throws Exception {
        List<EncodedTemplate> templates = List.of(session.template(entry));
        Map<String, Reply> replies = new LinkedHashMap<>();
        replies.put("renew", session.renew(existing));
        replies.put("cancel", session.cancel(existing));
        replies.put("read", session.read(entry));
        replies.put("list", session.ask(n -> new Request.OpenContents(n, 0, templates, LONG, 10, 10)));
        replies.put("notify", session.ask(n -> new Request.Register(n, 0, EventKind.AVAILABLE, templates, LONG)));
        replies.put("take", session.take(entry));
        replies.put("batch", session.takeAll(entry));
        Reply held = session.match(MatchKind.TAKE, 0, templates.get(0), LONG);
        replies.put("hold", held);
        if (held instanceof Reply.Found found) {
            session.ask(n -> new Request.Abort(n, found.transaction()));
        }
        replies.put("write", session.write(entry, 10_000));
        replies.put("commit", session.commit(lease, entry));
        replies.values().removeIf(Reply.Refused.class::isInstance);
        return String.join(" ", replies.keySet());
    }

    @Test
    void everyEntryClass_allowsWhatItsRowSays() throws Exception {
        var table = new StringBuilder();
        for (Class<?> entryClass : ENTRY_CLASSES) {
            UUID id = newJob();
            Entry entry = sample(entryClass, id);
            long existing = plant(entry, id);
            String withoutLease = allowed(lender, entry, existing, 1L << 30);
            long lease = submitAndLease(lender, task(id, 0));
            String inScope;
            try (RawSession scoped = scope(lender, Role.LENDER, lease)) {
                inScope = allowed(scoped, entry, existing, lease);
            }
            existing = plant(entry, id);
            String withLease = allowed(lender, entry, existing, lease);
            table.append(String.join(" | ", entryClass.getSimpleName(), withoutLease, withLease, inScope) + "\n");
        }
        assertThat(table.toString().replaceAll(" +", " ").lines().map(String::strip))
                .containsExactlyElementsOf(ENTRIES.replaceAll(" +", " ").lines().toList());
    }

    private static List<String[]> rows(String table) {
        return table.lines().map(line -> line.split(" *\\| *", -1)).toList();
    }

    @Test
    void everyClassThatALenderMayWrite_hasItsBounds() {
        List<String> writable =
                new ArrayList<>(List.of("ChunkHolderEntry", "QueuedTaskEntry", "SubtaskResultEntry", "TimingEntry"));
        rows(ENTRIES).stream()
                .filter(row -> String.join(" ", row).matches(".*(write|commit).*"))
                .forEach(row -> writable.add(row[0]));

        assertThat(rows(BOUNDS)).map(row -> row[0]).containsExactlyInAnyOrderElementsOf(writable);
    }

    /** Writes an entry in the way that is open to a lender. Returns whether it was accepted. */
    private boolean write(Entry entry, long leaseMillis) throws Exception {
        boolean isSubtaskResult = entry instanceof SubtaskResultEntry;
        long lease = submitAndLease(lender, isSubtaskResult ? subtask(job, 0, 9) : task(job, 0));
        boolean isOfTask = entry instanceof QueuedTaskEntry
                || ENTRIES.lines().anyMatch(row -> row.matches(entry.getClass().getSimpleName() + " .*write"));
        long id = UUID.randomUUID().getLeastSignificantBits();
        assertAccepted(lender.ask(n -> new Request.OpenScope(n, 0, id, LONG, lease, "job", Long.MAX_VALUE)));
        try (RawSession task = connect(Role.LENDER, 0)) {
            task.ask(n -> new Request.AttachSession(n, 0, id, 0));
            RawSession writer = isOfTask ? task : lender;
            NewEntry written = writer.newEntry(entry, leaseMillis);
            long transaction = isOfTask ? task.begin() : lease;
            return writer.ask(n -> new Request.Commit(n, transaction, List.of(written))) instanceof Reply.Committed;
        }
    }

    @Test
    void everyClassThatALenderMayWrite_endsWhenItsRowSays() throws Exception {
        for (String[] row : rows(BOUNDS)) {
            job = newJob();
            Class<?> entryClass = ENTRY_CLASSES.stream()
                    .filter(each -> each.getSimpleName().equals(row[0]))
                    .findFirst()
                    .orElseThrow();
            Entry entry = entryClass == QueuedTaskEntry.class ? subtask(job, 0, 9) : sample(entryClass, job);
            if (entry instanceof TimingEntry timings) {
                timings.worker = workerOf(Role.LENDER);
            } else if (entry instanceof ChunkHolderEntry holder) {
                holder.member = "lender";
                holder.content = "content";
            }
            long longestMillis = 1_000 * Long.parseLong(row[3]);
            boolean isShortened = row[1].equals("share");

            assertThat(write(entry, isShortened ? Long.MAX_VALUE : longestMillis))
                    .as(row[0])
                    .isTrue();
            assertThat(longestLeaseMillis(entryClass)).as(row[0]).isBetween(longestMillis - 20_000, longestMillis);
            assertThat(write(entry, longestMillis + 1)).as(row[0]).isEqualTo(isShortened);
        }
    }

    /** Returns the longest remaining lease of the entries of a class that the lender has written. */
    private long longestLeaseMillis(Class<?> entryClass) throws Exception {
        var all = new Question.Browse(new Filter(entryClass.getName(), List.of()), 0, true, 1);
        var page = (Answer.Page) ((Reply.Told) admin.ask(n -> new Request.Ask(n, all))).answer();
        var figures =
                (Answer.Figures) ((Reply.Told) admin.ask(n -> new Request.Ask(n, new Question.Figures()))).answer();
        return page.rows().get(0).expiresMillis() - figures.nowMillis();
    }

    @Test
    void leaseOfASubtask_afterItsJobHasEnded_letsALenderStoreNothingMore() throws Exception {
        long id = ada.put(subtask(job, 0, 9));
        long spec = ada.put(spec(job));
        RawSession task = scope(lender, Role.LENDER, lender.lease(subtask(job, 0, 9)));
        assertAccepted(lender.renew(id));
        assertAccepted(task.write(tile(job)));
        NewEntry another = task.newEntry(subtask(job, 0, 11), LONG);
        NewEntry tile = task.newEntry(tile(job), LONG);

        ada.cancel(spec);

        assertRefused(lender.renew(id), Refusal.UNKNOWN_LEASE);
        assertRefused(task.ask(n -> new Request.Write(n, 0, another)), Refusal.OUT_OF_SCOPE);
        assertRefused(task.ask(n -> new Request.Write(n, 0, tile)), Refusal.OUT_OF_SCOPE);
    }

    @Test
    void everyJobEntryClass_hasAKind() {
        List<Class<?>> withKind = new ArrayList<>(List.of(Tile.class));
        Stream.of(EntryKind.values()).forEach(kind -> withKind.addAll(kind.classes()));
        assertThat(withKind).containsExactlyInAnyOrderElementsOf(ENTRY_CLASSES);
    }

    private static Stream<Class<?>> implementations(Class<?> type) {
        return type.isSealed()
                ? Stream.of(type.getPermittedSubclasses()).flatMap(LenderRightsTest::implementations)
                : Stream.of(type);
    }

    private Reply send(RawSession session, LongFunction<Request> request) throws Exception {
        classified.add(request.apply(1).getClass());
        return session.ask(request);
    }

    private void denied(LongFunction<Request> request) throws Exception {
        assertDenied(send(lender, request));
    }

    private Reply accepted(LongFunction<Request> request) throws Exception {
        Reply reply = send(lender, request);
        assertAccepted(reply);
        return reply;
    }

    @Test
    void everyRequestType_isAllowedOnlyAsFarAsAWorkerNeedsIt() throws Exception {
        requestsAboutTheSession();
        requestsForApplications();
        requestsForClaims();
        requestsForTheListOfJobs();
        requestsUnderALease();
        requestsForChunks();
        accepted(Request.CloseSession::new);
        assertAccepted(send(open(Role.LENDER), Request.AbandonSession::new));
        assertThat(classified)
                .containsExactlyInAnyOrderElementsOf(
                        implementations(Request.class).distinct().toList());
    }

    private void requestsAboutTheSession() throws Exception {
        assertAccepted(send(connect(Role.LENDER, 0), n -> new Request.OpenSession(n, 1, 1, LONG)));
        assertAccepted(send(connect(Role.LENDER, 0), n -> new Request.AttachSession(n, 1, 1, 0)));
        for (Request unanswered :
                List.of(new Request.Acknowledge(0, 0, new long[0]), new Request.AcknowledgeEvents(0, 0))) {
            classified.add(unanswered.getClass());
            lender.send(n -> unanswered);
        }
        accepted(Request.RenewSession::new);
        accepted(n -> new Request.Introduce(n, "worker"));
        accepted(n -> new Request.Withdraw(n, 1));
        accepted(n -> new ClaimRequest.GiveBack(n, 1, 0, new long[] {1}, ""));
        accepted(n -> new AccessRequest(n, ""));
        denied(n -> new AccessRequest(n, "lender everything *"));
        accepted(n -> new Request.InheritRegistrations(n, 1, 1, 0));
    }

    private void requestsForApplications() throws Exception {
        long id = ada.put(tile(job));
        EncodedTemplate tile = lender.template(tile(job));
        NewEntry entry = lender.newEntry(tile(job), LONG);
        denied(n -> new Request.DefineType(n, RawSession.pack(new Note()).type()));
        denied(n -> new Request.DescribeType(n, tile.typeId()));
        denied(Request.TakeCensus::new);
        denied(n -> new Request.Ask(n, new Question.Figures()));
        accepted(n -> new Request.Ask(n, new Question.Time()));
        accepted(n -> new Request.Ask(n, new Question.TimeOfDay()));
        denied(n -> new Request.CutShort(n, true, 1));
        denied(n -> new Request.Write(n, 0, entry));
        denied(n -> new Request.WriteBatch(n, 0, List.of(entry)));
        for (EncodedTemplate template : List.of(tile, lender.template(PackedEntry.ANY))) {
            for (MatchKind kind : MatchKind.values()) {
                denied(n -> new Request.Match(n, kind, 0, template, 0, 0));
            }
            denied(n -> new Request.Match(n, MatchKind.TAKE, 0, template, 0, LONG));
            denied(n -> new Request.TakeBatch(n, 0, List.of(template), 0, 1));
            denied(n -> new Request.OpenContents(n, 0, List.of(template), LONG, 1, 1));
            denied(n -> new Request.Register(n, 0, EventKind.WRITTEN, List.of(template), LONG));
        }
        denied(n -> new Request.RenewLease(n, LeaseKind.ENTRY, id, 1));
        denied(n -> new Request.CancelLease(n, LeaseKind.ENTRY, id));
        assertAccepted(ada.ask(n -> new Request.Begin(n, SHARED, LONG)));
        denied(n -> new Request.Begin(n, 0, LONG));
        denied(n -> new Request.Commit(n, SHARED, List.of()));
        denied(n -> new Request.Abort(n, SHARED));
        denied(n -> new Request.CancelLease(n, LeaseKind.TRANSACTION, SHARED));
        denied(n -> new Request.Enlist(n, SHARED + 1, 1, BYTES));
        denied(n -> new Request.Join(n, SHARED, 1, BYTES));
        denied(n -> new Request.GetState(n, SHARED));
        denied(n -> new Request.Settle(n, SHARED, true, 0));
        denied(n -> new Request.AwaitSignal(n, "subtasks of 1", 1, "condition", 1));
        denied(n -> new Request.Signal(n, "subtasks of 1", 1, "condition", true));
        denied(n -> new HeapRequest.FindHeap(n, "counter", HEAP, LONG));
        denied(n -> new HeapRequest.RenewHeap(n, HEAP, HeapRequest.RenewHeap.KEEP));
        denied(n -> new HeapRequest.Sync(
                n,
                new HeapStep(HEAP, 0, 0, List.of(), List.of(), List.of(), List.of(), new HeapStep.End(), List.of())));
        assertRefused(
                send(lender, n -> new HeapRequest.ReadHeap(n, new HeapReading(HEAP, 4, 0, 0, 1))),
                Refusal.UNKNOWN_HEAP);
        assertAccepted(ada.read(tile(job)));
    }

    private void requestsForClaims() throws Exception {
        EncodedTemplate tile = lender.template(tile(job));
        NewEntry entry = lender.newEntry(tile(job), LONG);
        denied(n -> new ClaimRequest.Claim(n, tile, 0, new RetryPolicy(1, 0, 0), 1, 0));
        assertRefused(
                send(lender, n -> new ClaimRequest.Release(n, 1, ClaimRequest.Release.Kind.REJECTED, 0, "bad")),
                Refusal.UNKNOWN_TRANSACTION);
        denied(n -> new ClaimRequest.WriteAfter(n, entry, 1));
        denied(n -> new ClaimRequest.WriteIf(n, 0, List.of(new ConditionalEntry(entry, 1, List.of(), null))));
        denied(n -> new ClaimRequest.Remove(n, tile, 0));
        denied(n -> new ClaimRequest.Count(n, tile));
        denied(n -> new ClaimRequest.Throttle(n, "a.B", ClaimRequest.Throttle.Kind.PAUSE, 0, 0));
        denied(n -> new ClaimRequest.ListDead(n, tile, 0));
        denied(n -> new ClaimRequest.Replace(n, 1, entry.fields()));
        denied(n -> new ClaimRequest.Revive(n, tile, 0, Long.MAX_VALUE, true));
        denied(n -> new ClaimRequest.Revive(n, tile, 0, Long.MAX_VALUE, false));
        denied(n -> new ClaimRequest.EndDelay(n, tile, 0, Long.MAX_VALUE, ClaimRequest.EndDelay.Kind.RETRY));
    }

    private void requestsForTheListOfJobs() throws Exception {
        List<EncodedTemplate> jobs = List.of(lender.template(new JobEntry()));
        accepted(n -> new Request.DescribeType(n, jobs.get(0).typeId()));
        long own = ((Reply.Registered) accepted(n -> new Request.Register(n, 0, EventKind.AVAILABLE, jobs, LONG)))
                .registration();
        long others = ((Reply.Registered) ada.ask(n -> new Request.Register(n, 0, EventKind.WRITTEN, jobs, LONG)))
                .registration();
        ada.put(JobEntry.template(job));
        ada.put(JobEntry.template(newJob()));
        assertThat(lender.events()).hasSize(2);
        var page = (Reply.ContentsPage) accepted(n -> new Request.OpenContents(n, 0, jobs, LONG, 10, 1));
        accepted(n -> new Request.ReadContents(n, page.contents(), 0, 10));
        List<EncodedTemplate> mixed = List.of(jobs.get(0), lender.template(new ResultEntry()));
        denied(n -> new Request.OpenContents(n, 0, mixed, LONG, 10, 1));
        denied(n -> new Request.Register(n, 0, EventKind.WRITTEN, mixed, LONG));
        denied(n -> new Request.DeliverDirectly(n, own, BYTES, BYTES));
        assertRefused(
                lender.ask(n -> new Request.CancelLease(n, LeaseKind.REGISTRATION, others)), Refusal.UNKNOWN_LEASE);
        accepted(n -> new Request.CancelLease(n, LeaseKind.REGISTRATION, own));
    }

    private void requestsUnderALease() throws Exception {
        denied(n -> new Request.AcquireLock(n, "subtasks of 1", 0));
        long lease = submitAndLease(lender, task(job, 0));
        accepted(n -> new Request.RenewLease(n, LeaseKind.TRANSACTION, lease, LONG));
        var own = new RenewTransactions.Renewal(lease, LONG);
        var shared = new RenewTransactions.Renewal(1L << 41, LONG);
        accepted(n -> new RenewTransactions(n, List.of(own)));
        denied(n -> new RenewTransactions(n, List.of(own, shared)));
        denied(n -> new Request.AcquireLock(n, "scene", 0));
        long token = ((Reply.LockGranted) accepted(n -> new Request.AcquireLock(n, "subtasks of 1", 0))).token();
        denied(n -> new Request.Guarded(
                List.of(new Request.Guard("subtasks of 1", token)), new Request.Commit(n, lease, List.of())));
        accepted(n -> new Request.ReleaseLock(n, "subtasks of 1", token));
        denied(n -> new Request.OpenScope(n, 2, 2, LONG, lease, "queue", LONG));
        accepted(n -> new Request.OpenScope(n, 2, 2, LONG, lease, "job", LONG));
        accepted(n -> new Request.Abort(n, lease));
        assertAccepted(lender.commit(lender.lease(task(job, 0)), result(job, 0)));
    }

    private void requestsForChunks() throws Exception {
        RawSession worker = lender;
        lender = connect(Role.LENDER, ClientPreface.FOR_CHUNKS);
        assertRefused(lender.ask(n -> new ChunkRequest.Put(n, HASH, BYTES)), Refusal.UNREACHABLE);
        assertRefused(lender.ask(n -> new ChunkRequest.Find(n, List.of(HASH))), Refusal.UNREACHABLE);
        submitAndLease(worker, task(job, 1));
        denied(new UploadClaim(UUID.fromString(workerOf(Role.LENDER)), List.of(HASH))::toRequest);
        accepted(n -> new ChunkRequest.Put(n, HASH, BYTES));
        accepted(n -> new ChunkRequest.Find(n, List.of(HASH)));
        accepted(n -> new ChunkRequest.Drop(n, List.of(HASH))); // only its own references
        denied(n -> new ChunkRequest.OpenInput(n, "input"));
        assertThat(accepted(n -> new ChunkRequest.Get(n, HASH))).isInstanceOf(Reply.ChunkIs.class);
        assertThat(accepted(n -> new ChunkRequest.GetAny(n, List.of(HASH), 0))).isInstanceOf(Reply.ChunkIs.class);
        lender = connect(Role.LENDER, ClientPreface.FOR_CHUNKS | ClientPreface.FROM_HOST);
        denied(n -> new ChunkRequest.Drop(n, List.of(HASH, HASH)));
        lender = open(Role.LENDER);
    }

    @Test
    void javaSpacesApi_readsAndChangesNothing() throws Exception {
        ada.put(tile(job));
        plant(result(job, 0), job);
        RemoteSpace space = keyed.proxy(member("lender", Role.LENDER));
        keyed.closing(space.client());
        for (Entry entry : Arrays.asList(tile(job), result(job, 0), new ResultEntry(), new Note("a", 1), null)) {
            List<Entry> templates = Arrays.asList(entry);
            List<ThrowingCallable> calls = List.of(
                    () -> space.read(entry, null, 0),
                    () -> space.take(entry, null, 0),
                    () -> space.take(templates, null, 0, 10),
                    () -> space.contents(templates, null, LONG, 10),
                    () -> space.notify(entry, null, event -> {}, LONG, null),
                    () -> space.write(entry == null ? ControlEntry.cancelJob(job) : entry, null, LONG));
            calls.forEach(
                    call -> assertThatThrownBy(call).hasMessageContainingAll("lender (lender)", "lacks the right"));
        }
        assertAccepted(ada.read(tile(job)));
        assertAccepted(ada.read(result(job, 0)));
    }

    @Test
    void storedRulesWithoutALenderLine_allowNothing() throws Exception {
        assertAccepted(admin.ask(n -> new AccessRequest(n, "role admin everything *\nrole worker run-jobs *")));
        lender = open(Role.LENDER);
        assertThat(lender.match(MatchKind.TAKE, 0, lender.template(task(job, 0)), LONG))
                .asString()
                .contains("lacks the right 'run-jobs'");
        assertDenied(lender.read(new JobEntry()));
    }

    @Test
    void readOfCommands_afterTheLeaseHasEnded_isDeniedWithoutAWarning() throws Exception {
        long lease = submitAndLease(lender, task(job, 0));
        assertAccepted(lender.ask(n -> new Request.Abort(n, lease)));
        List<String> warnings = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger(SpaceAccessControl.class.getName());
        log.setFilter(record -> warnings.add(record.getMessage()));
        try {
            assertDenied(lender.read(ControlEntry.cancelTask(job, 0)));
            assertThat(warnings).isEmpty();

            assertDenied(lender.read(tile(job)));
            assertThat(warnings).singleElement().asString().contains("'read'");
        } finally {
            log.setFilter(null);
        }
    }
}
