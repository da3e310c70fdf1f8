package org.gridspace.wire;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EntryCounts;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.vocabulary.TransactionState;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapGcAction;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapReference;
import org.gridspace.vocabulary.heap.HeapRound;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.vocabulary.heap.HeapStretch;

/** Sample protocol messages, one of each kind, with values in their fields. */
final class Samples {
    static final EntryType NOTE = new EntryType(List.of(
            new EntryType.Level("demo.Base", List.of(new EntryType.Field("name", "java.lang.String"))),
            new EntryType.Level("demo.Note", List.of())));
    private static final byte[] FIELDS = {3, 'h', 'i'};
    private static final ChunkHash CHUNK = ChunkHash.of(FIELDS);

    private static final HeapId HEAP = new HeapId(0x0123456789abcdefL, 0xfedcba9876543210L);
    private static final List<HeapPart> PARTS =
            List.of(new HeapPart(0, FIELDS, true), new HeapPart(300, HeapReference.toArray(-3)));

    private static final List<EncodedTemplate> TEMPLATES = List.of(
            new EncodedTemplate(2, new byte[] {0}),
            new EncodedTemplate(2, new byte[] {0}, List.of(new Condition(0, Comparison.AT_LEAST, new byte[] {'h'}))));

    private Samples() {}

    /** Returns the sample requests by name, in the order of the documentation. */
    static Map<String, Request> requests() {
        Map<String, Request> all = new LinkedHashMap<>();
        add(all, new Request.OpenSession(1, 0x0123456789abcdefL, 0xfedcba9876543210L, 30_000));
        add(all, new Request.AttachSession(1, 0x0123456789abcdefL, 0xfedcba9876543210L, 77));
        add(all, new Request.CloseSession(1));
        add(all, new Request.RenewSession(2));
        add(all, new Request.Acknowledge(0, 299, new long[] {301, 70_000}));
        add(all, new Request.OpenScope(26, 0x0123456789abcdefL, 0xfedcba9876543210L, 30_000, 5, "job", 60_000));
        add(all, new Request.DefineType(3, NOTE));
        add(all, new Request.DescribeType(4, 2));
        add(all, new Request.TakeCensus(5));
        add(all, new Request.Write(6, 0, new NewEntry(2, FIELDS, Long.MAX_VALUE)));
        add(all, new Request.Match(7, MatchKind.TAKE, 0, new EncodedTemplate(2, new byte[] {0}), 1_000, 10_000));
        add(all, new Request.Withdraw(8, 7));
        add(all, new Request.RenewLease(9, LeaseKind.ENTRY, 77, 60_000));
        add(all, new Request.CancelLease(10, LeaseKind.CONTENTS, 77));
        add(all, new Request.WriteBatch(15, 5, List.of(new NewEntry(2, FIELDS, 60_000))));
        add(all, new Request.TakeBatch(16, 0, TEMPLATES, 1_000, 100));
        add(all, new Request.OpenContents(17, 0, TEMPLATES, 60_000, Long.MAX_VALUE, 100));
        add(all, new Request.ReadContents(18, 9, 77, 100));
        add(all, new Request.Begin(11, 1L << 41, 60_000));
        add(all, new Request.Commit(13, 5, List.of(new NewEntry(2, FIELDS, 0), new NewEntry(1, FIELDS, 128))));
        add(all, new Request.Abort(14, 5));
        add(all, new Request.Register(19, 0, EventKind.AVAILABLE, TEMPLATES, 60_000));
        add(all, new Request.AcknowledgeEvents(0, 12));
        add(all, new Request.DeliverDirectly(25, 6, new byte[] {1, 2}, new byte[0]));
        add(all, new Request.Enlist(20, 1L << 41, -2, new byte[] {(byte) 0xac, (byte) 0xed}));
        add(all, new Request.Join(21, 1L << 41, -1, new byte[] {(byte) 0xac, (byte) 0xed}));
        add(all, new Request.GetState(22, 1L << 41));
        add(all, new Request.Settle(23, 1L << 41, true, 5_000));
        add(all, new Request.AcquireLock(27, "scene", 1_000));
        add(all, new Request.ReleaseLock(28, "scene", 1L << 50));
        add(all, new Request.AwaitSignal(29, "scene", 1L << 50, "not full", 1_000));
        add(all, new Request.Signal(30, "scene", 1L << 50, "not full", true));
        add(
                all,
                new Request.Guarded(
                        List.of(new Request.Guard("scene", 1L << 50)),
                        new Request.Write(31, 0, new NewEntry(2, FIELDS, 60_000))));
        return all;
    }

    /** Returns the sample replies by name, in the order of the documentation. */
    static Map<String, Reply> replies() {
        Map<String, Reply> all = new LinkedHashMap<>();
        add(all, new Reply.Done(2));
        add(all, new Reply.Refused(9, Refusal.UNKNOWN_LEASE, "no entry has this lease"));
        add(all, new Reply.SessionOpened(1, 30_000));
        add(all, new Reply.TypeDefined(3, 2));
        add(all, new Reply.TypeIs(4, NOTE));
        add(all, new Reply.Census(5, List.of(new Reply.Census.Line(NOTE, 1_000_000))));
        add(all, new Reply.Written(6, 77, Long.MAX_VALUE));
        add(all, new Reply.Found(7, 77, 2, FIELDS, 5));
        add(all, new Reply.NothingFound(7));
        add(all, new Reply.Withdrawn(7));
        add(all, new Reply.Granted(9, 60_000));
        add(all, new Reply.WrittenBatch(15, new long[] {77, 78}, new long[] {60_000, Long.MAX_VALUE}));
        add(all, new Reply.FoundBatch(16, List.of(new FoundEntry(77, 2, FIELDS))));
        add(all, new Reply.ContentsPage(17, 9, 60_000, false, List.of(new FoundEntry(77, 2, FIELDS))));
        add(all, new Reply.Begun(11, 5, 60_000));
        add(all, new Reply.Committed(13, new long[] {78, 79}));
        add(all, new Reply.Registered(19, 6, 0, 60_000));
        add(all, new Reply.Farewell(0, CloseReason.SESSIONS_END, "the space closes"));
        add(all, new Reply.Event(0, 12, 6, 3, true, new FoundEntry(77, 2, FIELDS)));
        add(all, new Reply.Enlisted(20, 1L << 41));
        add(all, new Reply.StateIs(22, TransactionState.VOTING));
        add(
                all,
                new Reply.Places(
                        0,
                        List.of(new ReplicaEndpoint("10.0.0.5", 40211, true), new ReplicaEndpoint("b", 65535, false))));
        add(all, new Reply.Settled(23, TransactionState.COMMITTED, false));
        add(all, new Reply.LockGranted(27, 1L << 50, false));
        return all;
    }

    /** Returns the requests that protocol version 2 added. */
    static Map<String, Request> requestsSince2() {
        Map<String, Request> all = new LinkedHashMap<>();
        add(all, new Request.AbandonSession(33));
        add(all, new Request.InheritRegistrations(32, 0x0123456789abcdefL, 0xfedcba9876543210L, 12));
        add(all, new Request.CutShort(36, true, 300));
        add(all, new Request.Introduce(34, "billing 4711 pike"));
        add(all, new Request.Ask(35, new Question.Browse(Filter.ALL, 77, true, 100)));
        add(all, new ChunkRequest.Find(37, List.of(CHUNK)));
        add(all, new ChunkRequest.Put(38, CHUNK, FIELDS));
        add(all, new ChunkRequest.Get(39, CHUNK));
        add(all, new ChunkRequest.Drop(40, List.of(CHUNK)));
        add(all, new ChunkRequest.OpenInput(41, "terrain"));
        add(all, new HeapRequest.Sync(42, step()));
        add(all, new HeapRequest.ReadHeap(43, new HeapReading(HEAP, 4, 300, 299, 1 << 20)));
        add(all, new HeapRequest.FindHeap(44, "scene", HEAP, 60_000));
        return all;
    }

    /** Returns the requests that protocol version 4 added. */
    static Map<String, Request> requestsSince4() {
        return Map.of("GetAny", new ChunkRequest.GetAny(39, List.of(CHUNK), 100));
    }

    /** Returns the requests that protocol version 5 added. */
    static Map<String, Request> requestsSince5() {
        var renewals = List.of(new RenewTransactions.Renewal(8, 750), new RenewTransactions.Renewal(300, 10_000));
        return Map.of("RenewTransactions", new RenewTransactions(45, renewals));
    }

    /** Returns the requests that protocol version 6 added. */
    static Map<String, Request> requestsSince6() {
        Map<String, Request> all = new LinkedHashMap<>();
        add(all, new ClaimRequest.Claim(47, TEMPLATES.get(1), 1_000, new RetryPolicy(3, 500, 60_000), 2, 300));
        add(all, new ClaimRequest.Release(48, 5, ClaimRequest.Release.Kind.FAILED_WITH_DELAY, 750, "busy"));
        add(all, new ClaimRequest.WriteAfter(49, new NewEntry(2, FIELDS, 60_000), 750));
        add(all, new ClaimRequest.ListDead(50, TEMPLATES.get(0), 77));
        add(all, new ClaimRequest.Revive(51, TEMPLATES.get(0), 77, Long.MAX_VALUE, true));
        add(all, new HeapRequest.RenewHeap(52, HEAP, HeapRequest.RenewHeap.KEEP));
        add(all, new ClaimRequest.Replace(53, 77, FIELDS));
        return all;
    }

    /** Returns the requests that protocol version 7 added. */
    static Map<String, Request> requestsSince7() {
        Map<String, Request> all = new LinkedHashMap<>();
        var entry = new NewEntry(2, FIELDS, 60_000);
        var unless = List.of(new ConditionalEntry.Unless(TEMPLATES.get(0), true));
        var entries = List.of(
                new ConditionalEntry(entry, 750, unless, entry), new ConditionalEntry(entry, 0, List.of(), null));
        add(all, new ClaimRequest.WriteIf(54, 5, entries));
        add(all, new ClaimRequest.Remove(55, TEMPLATES.get(0), 77));
        add(all, new ClaimRequest.Count(56, TEMPLATES.get(0)));
        add(all, new ClaimRequest.Claim(57, TEMPLATES.get(0), 0, new RetryPolicy(3, 1, 2), 1, 0, 4, 1));
        add(all, new ClaimRequest.Throttle(58, "hi", ClaimRequest.Throttle.Kind.LIMIT, 5, 750));
        return all;
    }

    /** Returns the requests that protocol version 8 added. */
    static Map<String, Request> requestsSince8() {
        var entry = new NewEntry(2, FIELDS, 60_000);
        var entries = List.of(
                new ConditionalEntry(entry, 750, 300, List.of(), null),
                new ConditionalEntry(entry, 0, List.of(), null));
        Map<String, Request> all = new LinkedHashMap<>();
        add(all, new ClaimRequest.WriteIf(59, 5, entries));
        add(all, new Request.Ask(60, new Question.TimeOfDay()));
        add(all, new ClaimRequest.Claim(61, TEMPLATES.get(0), 0, new RetryPolicy(3, 1, 2), 1, 0, 4, 8));
        add(all, new ClaimRequest.EndDelay(62, TEMPLATES.get(0), 77, 78, ClaimRequest.EndDelay.Kind.GIVE_UP));
        return all;
    }

    /** Returns the requests that protocol version 9 added. */
    static Map<String, Request> requestsSince9() {
        return Map.of("GiveBack", new ClaimRequest.GiveBack(63, 62, 5, new long[] {77, 78}, "hi"));
    }

    /** Returns the replies that protocol version 7 added. */
    static Map<String, Reply> repliesSince7() {
        return Map.of("Counted", new Reply.Counted(56, new EntryCounts(1, 2, 3, 4)));
    }

    /** Returns the replies that protocol version 6 added. */
    static Map<String, Reply> repliesSince6() {
        var claimed = new AttemptedEntry(new FoundEntry(77, 2, FIELDS), 5, 1, "");
        var dead = new AttemptedEntry(new FoundEntry(78, 2, FIELDS), 0, 3, "busy");
        return Map.of("Attempted", new Reply.Attempted(47, List.of(claimed, dead)));
    }

    /** Returns the replies that protocol version 2 added. */
    static Map<String, Reply> repliesSince2() {
        Map<String, Reply> all = new LinkedHashMap<>();
        add(all, new Reply.Inherited(32, new long[] {6, 300}));
        add(all, new Reply.Told(35, new Answer.Page(List.of(), 12, true)));
        add(all, new Reply.Version(0, 2));
        add(all, new Reply.ChunksMissing(37, List.of(CHUNK)));
        add(all, new Reply.ChunkIs(39, FIELDS));
        add(all, new Reply.InputIs(41, "/inputs/1x/terrain"));
        add(all, new Reply.Synced(42, news()));
        add(all, new Reply.HeapRead(43, new HeapStretch(HeapKind.BLOCK, "[D", 3 << 20, 2 << 20, PARTS)));
        add(all, new Reply.HeapIs(44, HEAP));
        return all;
    }

    private static <M> void add(Map<String, M> all, M message) {
        all.put(message.getClass().getSimpleName(), message);
    }

    private static HeapStep step() {
        return new HeapStep(
                HEAP,
                60_000,
                300,
                List.of(1L << 50, 1L << 51),
                List.of(
                        new HeapChange.Made(-3, HeapKind.ARRAY, "[Ljava.lang.String;", 2, PARTS),
                        new HeapChange.Written(4, PARTS)),
                List.of(new HeapStep.Signal(5, true)),
                List.of(new HeapStep.Monitor(5, 1L << 50)),
                new HeapStep.Enter(6, Long.MAX_VALUE),
                List.of(new HeapStep.Wanted(7, 299)));
    }

    /** Returns the requests that protocol version 3 added, including a holder's heap step with each final action. */
    static Map<String, Request> requestsSince3() {
        Map<String, Request> all = new LinkedHashMap<>();
        for (HeapStep.Wait then : List.of(
                new HeapStep.Nothing(),
                new HeapGcAction.Has(300, List.of(-5L, 8L), true),
                new HeapGcAction.Pin(HeapGcAction.Pinning.READ, List.of(8L)),
                new HeapGcAction.Collect(299))) {
            var step = new HeapStep(HEAP, 0, 300, List.of(), List.of(), List.of(), List.of(), then, List.of(), 77);
            all.put("Sync, " + then.getClass().getSimpleName(), new HeapRequest.Sync(45, step));
        }
        add(all, new AccessRequest(46, "ada read *"));
        return all;
    }

    /** Returns the replies that protocol version 3 added. */
    static Map<String, Reply> repliesSince3() {
        var round = new HeapRound(301, true, 200);
        Map<String, Reply> all = new LinkedHashMap<>();
        add(all, new Reply.Synced(45, new HeapNews(0, false, 301, false, List.of(), List.of(), round)));
        add(all, new Reply.AccessIs(46, "ada read *"));
        return all;
    }

    /** Returns heap steps with different final actions. */
    static List<HeapStep> steps() {
        return Stream.of(
                        new HeapStep.Nothing(),
                        new HeapStep.End(),
                        new HeapStep.Await(new HeapStep.Monitor(6, 1L << 51), 1_000),
                        new HeapStep.Watch(true, List.of(1L << 51), 1_000))
                .map(then -> new HeapStep(HEAP, 0, 0, List.of(), List.of(), List.of(), List.of(), then, List.of()))
                .toList();
    }

    private static HeapNews news() {
        return new HeapNews(
                1L << 52,
                true,
                301,
                false,
                List.of(
                        new HeapNews.Told(3, 301, 1 << 20),
                        new HeapNews.Whole(4, 300, HeapKind.OBJECT, "demo.Scene", 2, PARTS),
                        new HeapNews.Changed(5, 301, 300, 64, PARTS),
                        new HeapNews.Gone(6)),
                List.of(new HeapStep.Monitor(7, 1L << 51)));
    }
}
