package org.gridspace.server.log;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.engine.Asked;
import org.gridspace.server.engine.command.ClockState;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapGcAction;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapReference;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.RenewTransactions;
import org.gridspace.wire.Request;

/** Provides one or more sample commands of each kind. */
final class CommandSamples {
    private static final long EVER = Long.MAX_VALUE;
    private static final Command.Origin ORIGIN = new Command.Origin(3, 300);
    private static final SessionId ID = new SessionId(0x0123456789abcdefL, -2);
    private static final EntryType TYPE = new EntryType(List.of(
            new EntryType.Level("a.Base", List.of(new EntryType.Field("key", "java.lang.String"))),
            new EntryType.Level("a.Süb", List.of())));
    private static final NewEntry ENTRY = new NewEntry(2, packed("x", null), 60_000);
    private static final EncodedTemplate TEMPLATE = new EncodedTemplate(
            2,
            packed(null, "y"),
            List.of(
                    new Condition(1, Comparison.NOT_EQUAL, bytes("n")),
                    new Condition(0, Comparison.AT_LEAST, bytes("l"))));

    private CommandSamples() {}

    static List<Command> all() {
        var all = new ArrayList<Command>();
        all.addAll(ofService());
        all.addAll(ofEntries());
        all.addAll(ofGrants());
        all.addAll(ofTransactions());
        all.addAll(ofOutside());
        all.addAll(ofLocks());
        all.addAll(ofHeaps());
        var renewals = List.of(new RenewTransactions.Renewal(8, 750), new RenewTransactions.Renewal(9, EVER));
        all.add(ORIGIN.asks(n -> new RenewTransactions(n, renewals)));
        all.addAll(ofClaims());
        all.add(ORIGIN.asks(n -> new HeapRequest.RenewHeap(n, new HeapId(1, 2), EVER)));
        var conditional = new ConditionalEntry(ENTRY, 750, List.of(new ConditionalEntry.Unless(TEMPLATE, true)), ENTRY);
        all.add(ORIGIN.asks(n -> new ClaimRequest.WriteIf(n, 8, List.of(conditional))));
        all.add(ORIGIN.asks(n -> new ClaimRequest.Remove(n, TEMPLATE, 9)));
        all.add(ORIGIN.asks(n -> new ClaimRequest.Count(n, TEMPLATE)));
        all.add(ORIGIN.asks(n -> new ClaimRequest.Throttle(n, "hi", ClaimRequest.Throttle.Kind.LIMIT, 5, 750)));
        var timed = new ConditionalEntry(ENTRY, 750, 300, List.of(), null);
        all.add(ORIGIN.asks(n -> new ClaimRequest.WriteIf(n, 8, List.of(timed))));
        all.add(ORIGIN.asks(n -> new ClaimRequest.EndDelay(n, TEMPLATE, 9, 10, ClaimRequest.EndDelay.Kind.GIVE_UP)));
        all.add(ORIGIN.asks(n -> new ClaimRequest.GiveBack(n, 7, 8, new long[] {9, 10}, "hi")));
        return all;
    }

    /** Returns the lines of a golden file, followed by those of the requests that feature levels 5 to 9 added. */
    static String golden(String file) throws IOException {
        var lines = new StringBuilder();
        for (String name : List.of(
                file, "commands-5.txt", "commands-6.txt", "commands-7.txt", "commands-8.txt", "commands-9.txt")) {
            try (InputStream in = CommandSamples.class.getResourceAsStream(name)) {
                lines.append(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return lines.toString();
    }

    private static List<Command> ofService() {
        return List.of(
                new ServiceCommand.OpenSession(ID, 30_000),
                new ServiceCommand.AttachSession(ID, 128),
                new IdempotentCommand.DetachSession(1, 200),
                new IdempotentCommand.RenewSession(127),
                new IdempotentCommand.CloseSession(16_384),
                new IdempotentCommand.Acknowledge(2, 17, new long[] {19, 300}),
                new IdempotentCommand.Acknowledge(2, 0, new long[0]),
                new IdempotentCommand.DefineType(0, TYPE),
                new IdempotentCommand.DefineType(4, EntryType.ANY),
                new IdempotentCommand.DescribeType(0, -1),
                new IdempotentCommand.TakeCensus(0),
                ORIGIN.asks(n -> new Request.OpenScope(n, ID.high(), ID.low(), 10_000, 77, "job", EVER)),
                new ServiceCommand.Tick(),
                new ServiceCommand.BeginTerm(-3),
                new ServiceCommand.RaiseLevel(2),
                new IdempotentCommand.AbandonSession(5),
                new IdempotentCommand.CutShort(5, true, 300),
                new ServiceCommand.SetAccess("ada read *"),
                new ServiceCommand.NameClient(5, "shop"),
                new ServiceCommand.SetClock(new ClockState(750, 5, -1, 300)),
                new ServiceCommand.RemoveLost(new long[] {7, 300}),
                new ServiceCommand.ExtendIndex(new EncodedTemplate(3, new byte[] {0}), 0, 300));
    }

    private static List<Command> ofEntries() {
        var all = new ArrayList<Command>(List.of(
                ORIGIN.asks(n -> new Request.Write(n, 0, ENTRY)),
                ORIGIN.asks(n -> new Request.Write(n, 1L << 40, new NewEntry(1, new byte[0], EVER))),
                ORIGIN.asks(n -> new Request.Withdraw(n, 299)),
                ORIGIN.asks(n -> new Request.WriteBatch(n, 5, List.of(ENTRY, ENTRY))),
                ORIGIN.asks(n ->
                        new Request.TakeBatch(n, 0, List.of(TEMPLATE, new EncodedTemplate(0, new byte[0])), 0, EVER))));
        for (MatchKind kind : MatchKind.values()) {
            all.add(ORIGIN.asks(n -> new Request.Match(n, kind, 0, TEMPLATE, EVER, 0)));
        }
        for (Comparison comparison : EnumSet.range(Comparison.NOT_EQUAL, Comparison.AT_LEAST)) {
            var template = new EncodedTemplate(1, packed("z"), List.of(new Condition(0, comparison, bytes("value"))));
            all.add(ORIGIN.asks(n -> new Request.Match(n, MatchKind.TAKE, 0, template, -1, 5_000)));
        }
        return all;
    }

    private static List<Command> ofClaims() {
        var all = new ArrayList<Command>();
        all.add(ORIGIN.asks(n -> new ClaimRequest.Claim(n, TEMPLATE, EVER, new RetryPolicy(3, 500, 60_000), 2, 30)));
        for (ClaimRequest.Release.Kind kind :
                EnumSet.range(ClaimRequest.Release.Kind.FAILED, ClaimRequest.Release.Kind.POSTPONED)) {
            all.add(ORIGIN.asks(n -> new ClaimRequest.Release(n, 8, kind, 750, "Größe")));
        }
        Command.OfSession write = ORIGIN.asks(n -> new ClaimRequest.WriteAfter(n, ENTRY, 750));
        all.add(write);
        all.add(Asked.guarded(List.of(new Request.Guard("scene", 1L << 50)), write));
        all.add(ORIGIN.asks(n -> new ClaimRequest.ListDead(n, TEMPLATE, 9)));
        all.add(ORIGIN.asks(n -> new ClaimRequest.Revive(n, TEMPLATE, 9, EVER, true)));
        all.add(ORIGIN.asks(n -> new ClaimRequest.Replace(n, 9, TEMPLATE.fields())));
        return all;
    }

    private static List<Command> ofGrants() {
        var all = new ArrayList<Command>();
        for (LeaseKind kind : LeaseKind.values()) {
            all.add(ORIGIN.asks(n -> new Request.RenewLease(n, kind, 9, EVER)));
            all.add(ORIGIN.asks(n -> new Request.CancelLease(n, kind, 9)));
        }
        all.add(ORIGIN.asks(n -> new Request.OpenContents(n, 0, List.of(TEMPLATE), 1_000, EVER, 256)));
        all.add(ORIGIN.asks(n -> new Request.ReadContents(n, 4, 1_000_000, -1)));
        for (EventKind kind : EventKind.values()) {
            all.add(ORIGIN.asks(n -> new Request.Register(n, 12, kind, List.of(TEMPLATE), EVER)));
        }
        all.add(ORIGIN.asks(n -> new Request.DeliverDirectly(n, 4, "host:1", bytes("listener"), new byte[0])));
        all.add(new ServiceCommand.Adopted(4, ID));
        all.add(new ServiceCommand.Adopted(4, null));
        all.add(new IdempotentCommand.AcknowledgeEvents(1, 1_000));
        all.add(ORIGIN.asks(n -> new Request.InheritRegistrations(n, ID.high(), ID.low(), 1_000)));
        return all;
    }

    private static List<Command> ofTransactions() {
        return List.of(
                ORIGIN.asks(n -> new Request.Begin(n, 0, 1_000)),
                ORIGIN.asks(n -> new Request.Commit(n, 8, List.of(ENTRY))),
                ORIGIN.asks(n -> new Request.Commit(n, 8, List.of())),
                ORIGIN.asks(n -> new Request.Abort(n, 8)),
                ORIGIN.asks(n -> new Request.Enlist(n, 1L << 62, -8, bytes("manager"))),
                ORIGIN.asks(n -> new Request.Join(n, 1L << 41, 2, bytes("participant"))),
                ORIGIN.asks(n -> new Request.GetState(n, 8)),
                ORIGIN.asks(n -> new Request.Settle(n, 8, true, EVER)),
                ORIGIN.asks(n -> new Request.Settle(n, 8, false, 0)));
    }

    private static List<Command> ofOutside() {
        var all = new ArrayList<Command>(List.of(
                new TwoPhaseCommitCommand.ManagerIs(8, "m\u00fc \ud83d\ude00 \ud800"),
                new TwoPhaseCommitCommand.Joined(8),
                new TwoPhaseCommitCommand.PrepareForeign("m", -1, true),
                new TwoPhaseCommitCommand.EndForeign("m", 7, false),
                new TwoPhaseCommitCommand.MemberIs(8, 0, "p"),
                new TwoPhaseCommitCommand.MemberRefused(8, 1, ""),
                new TwoPhaseCommitCommand.Told(8, -1)));
        for (Refusal reason : Refusal.values()) {
            all.add(new TwoPhaseCommitCommand.EnlistFailed(8, reason, "why"));
        }
        for (TwoPhaseCommitCommand.ManagerReply says : TwoPhaseCommitCommand.ManagerReply.values()) {
            all.add(new TwoPhaseCommitCommand.Answered(8, says));
        }
        for (TwoPhaseCommitCommand.Vote vote : TwoPhaseCommitCommand.Vote.values()) {
            all.add(new TwoPhaseCommitCommand.Voted(8, 3, vote));
        }
        return all;
    }

    private static List<Command> ofLocks() {
        var guard = new Request.Guard("scene", 1L << 50);
        return List.of(
                ORIGIN.asks(n -> new Request.AcquireLock(n, "scene", EVER)),
                ORIGIN.asks(n -> new Request.ReleaseLock(n, "s\u00fc", 1L << 50)),
                ORIGIN.asks(n -> new Request.AwaitSignal(n, "scene", 1L << 50, "full", 1_000)),
                ORIGIN.asks(n -> new Request.Signal(n, "scene", 1L << 50, "full", true)),
                Asked.guarded(List.of(guard), ORIGIN.asks(n -> new Request.Write(n, 0, ENTRY))),
                Asked.guarded(
                        List.of(guard, new Request.Guard("", 0)),
                        ORIGIN.asks(n -> new Request.CancelLease(n, LeaseKind.ENTRY, 9))));
    }

    private static List<Command> ofHeaps() {
        var heap = new HeapId(0x0123456789abcdefL, -2);
        var monitor = new HeapStep.Monitor(-5, 1L << 50);
        var made = new HeapChange.Made(
                7,
                HeapKind.ARRAY,
                "java.lang.String[]",
                3,
                List.of(new HeapPart(1, bytes("x")), new HeapPart(2, HeapReference.toArray(8), true)));
        var written = new HeapChange.Written(8, List.of(new HeapPart(1 << 20, new byte[] {0, 1})));
        var all = new ArrayList<Command>();
        for (HeapStep.Wait wait : List.of(
                new HeapStep.Nothing(),
                new HeapStep.Enter(7, EVER),
                new HeapStep.Await(monitor, 1_000),
                new HeapStep.Watch(true, List.of(1L << 50), 30_000),
                new HeapStep.End())) {
            all.add(ORIGIN.asks(n -> new HeapRequest.Sync(
                    n,
                    new HeapStep(
                            heap,
                            60_000,
                            300,
                            List.of(1L << 50),
                            List.of(made, written),
                            List.of(new HeapStep.Signal(7, true)),
                            List.of(monitor),
                            wait,
                            List.of(new HeapStep.Wanted(9, 299))))));
        }
        all.add(ORIGIN.asks(n -> new HeapRequest.ReadHeap(n, new HeapReading(heap, 7, 300, 0, 1 << 20))));
        all.add(ORIGIN.asks(n -> new HeapRequest.FindHeap(n, "scene", heap, 60_000)));
        for (HeapStep.Wait wait : List.of(
                new HeapStep.Enter(7, EVER),
                new HeapGcAction.Has(300, List.of(-5L, 8L), true),
                new HeapGcAction.Pin(HeapGcAction.Pinning.READ, List.of(8L)),
                new HeapGcAction.Collect(299))) {
            all.add(ORIGIN.asks(n -> new HeapRequest.Sync(
                    n, new HeapStep(heap, 0, 300, List.of(), List.of(), List.of(), List.of(), wait, List.of(), 77))));
        }
        return all;
    }

    private static byte[] packed(String... values) {
        byte[][] fields = new byte[values.length][];
        for (int i = 0; i < values.length; i++) {
            fields[i] = values[i] == null ? null : bytes(values[i]);
        }
        return PackedFields.pack(fields);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
