package org.gridspace.server.engine;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Request;

/** Builds a sequence of commands that leaves an engine with every kind of state. */
final class RichState {
    static final long FOREVER = Long.MAX_VALUE;
    static final long SHARED = 1L << 41;
    static final SessionId ORPHANED = new SessionId(3, 3);
    static final SessionId SCOPED = new SessionId(9, 9);
    private static final EntryType TASK = new EntryType(List.of(EngineScenario.level("Task", "job", "name")));
    private static final EntryType SUB =
            new EntryType(List.of(EngineScenario.level("Task", "job", "name"), EngineScenario.level("Süb", "more")));

    private final List<Command> commands = new ArrayList<>();
    private long sequence;

    private RichState() {}

    /** Returns the commands. Apply them one millisecond apart, starting at time 1,000. */
    static List<Command> commands() {
        var rich = new RichState();
        rich.sessionsAndEntries();
        rich.waitsAndGrants();
        rich.transactions();
        rich.strangers();
        rich.scoped();
        return rich.commands;
    }

    static SpaceEngine engine(long hashSeed) {
        var engine = new SpaceEngine(hashSeed, EngineLimits.DEFAULT, ReferenceTransactions.POLLING);
        long now = 1_000;
        for (Command command : commands()) {
            engine.apply(command, now++, (request, outcome) -> {});
        }
        return engine;
    }

    /** Returns an engine that also has a claimed, a delayed, a failed and a dead entry, and a blocked claim. */
    static SpaceEngine engineWithClaims(long hashSeed) {
        SpaceEngine engine = engine(hashSeed);
        claimCommands().forEach(command -> engine.apply(command, engine.nowMillis() + 1, (request, outcome) -> {}));
        return engine;
    }

    /** Returns the commands that {@link #engineWithClaims} applies after {@link #commands}. */
    static List<Command> claimCommands() {
        var rich = new RichState();
        rich.sequence = 500;
        rich.claims();
        return rich.commands;
    }

    private void claims() {
        var retry = new RetryPolicy(3, 4_000, 60_000);
        EncodedTemplate all = EngineScenario.template(1, "K", null);
        add(new ServiceCommand.RaiseLevel(FeatureLevel.CONSUMERS));
        for (int i = 0; i < 4; i++) {
            write(1, 0, FOREVER, 1, "K", "claim " + i);
        }
        add(of(1).asks(n -> new ClaimRequest.Claim(n, all, 0, retry, 1, 3)));
        add(of(1).asks(n -> new ClaimRequest.Release(n, 3, ClaimRequest.Release.Kind.FAILED, 0, "später")));
        add(of(1).asks(n -> new ClaimRequest.Release(n, 4, ClaimRequest.Release.Kind.REJECTED, 0, "bad")));
        add(of(1).asks(n -> new ClaimRequest.Release(n, 5, ClaimRequest.Release.Kind.FAILED_WITH_DELAY, 0, "now")));
        add(of(1).asks(n -> new ClaimRequest.WriteAfter(n, EngineScenario.entry(9_000, 1, "L", "12"), 3_000)));
        add(of(1).asks(n -> new ClaimRequest.Claim(n, EngineScenario.template(1, "L", null), FOREVER, retry, 2, 5)));
    }

    private Command.Origin of(long session) {
        return new Command.Origin(session, ++sequence);
    }

    private void add(Command command) {
        commands.add(command);
    }

    private void write(long session, long transaction, long lease, int type, String... fields) {
        add(of(session).asks(n -> new Request.Write(n, transaction, EngineScenario.entry(lease, type, fields))));
    }

    private void match(MatchKind kind, long transaction, long timeout, long hold, int type, String... fields) {
        var template = EngineScenario.template(type, fields);
        add(of(1).asks(n -> new Request.Match(n, kind, transaction, template, timeout, hold)));
    }

    private void sessionsAndEntries() {
        add(new ServiceCommand.BeginTerm(0x5eed));
        add(new ServiceCommand.OpenSession(new SessionId(1, 1), 50_000));
        add(new ServiceCommand.OpenSession(new SessionId(2, 2), 60_000));
        add(new ServiceCommand.OpenSession(ORPHANED, 70_000));
        add(new IdempotentCommand.DefineType(TASK));
        add(new IdempotentCommand.DefineType(SUB));
        write(1, 0, FOREVER, 1, "A", "1");
        write(1, 0, 90_000, 2, "A", "2", "m");
        write(1, 0, 80_000, 1, null, "3");
        add(of(1).asks(n -> new Request.WriteBatch(
                n, 0, List.of(EngineScenario.entry(FOREVER, 1, "B", "4"), EngineScenario.entry(5_000, 1, "B", "5")))));
        match(MatchKind.TAKE, 0, 0, 0, 1, "B", "4");
        add(of(1).asks(n -> new Request.TakeBatch(n, 0, List.of(EngineScenario.template(1, "B", null)), 0, 10)));
        add(new IdempotentCommand.Acknowledge(1, 1, new long[] {3}));
    }

    private void waitsAndGrants() {
        var range = new EncodedTemplate(
                1,
                EngineScenario.pack("C", null),
                List.of(
                        new Condition(1, Comparison.NOT_EQUAL, bytes("7")),
                        new Condition(1, Comparison.GREATER, bytes("3"))));
        add(of(2).asks(n -> new Request.Match(n, MatchKind.TAKE, 0, range, FOREVER, 7_000)));
        add(of(2).asks(n ->
                new Request.TakeBatch(n, 0, List.of(range, EngineScenario.template(2, "D", null, null)), 40_000, 7)));
        add(new IdempotentCommand.DetachSession(2, 1));
        add(of(1).asks(n -> new Request.Register(n, 0, EventKind.AVAILABLE, List.of(range), 30_000)));
        add(of(3).asks(n -> new Request.Register(
                n, 0, EventKind.WRITTEN, List.of(EngineScenario.template(1, null, null)), FOREVER)));
        add(of(3).asks(n -> new Request.DeliverDirectly(n, 2, "peer", bytes("listener"), bytes("back"))));
        add(of(1).asks(n ->
                new Request.OpenContents(n, 0, List.of(EngineScenario.template(1, null, null)), 20_000, FOREVER, 1)));
        write(1, 0, FOREVER, 1, "E", "6");
        add(new IdempotentCommand.CloseSession(3));
    }

    private void transactions() {
        add(of(1).asks(n -> new Request.Begin(n, 0, 25_000)));
        write(1, 1, FOREVER, 1, "F", "7");
        match(MatchKind.READ, 1, 0, 0, 1, "A", "1");
        match(MatchKind.TAKE_IF_EXISTS, 1, 0, 0, 1, "E", "6");
        match(MatchKind.READ_IF_EXISTS, 0, 9_000, 0, 1, "F", "7");
        add(of(1).asks(n -> new Request.Begin(n, SHARED, 26_000)));
        write(1, SHARED, FOREVER, 1, "G", "8");
        add(of(1).asks(n -> new Request.Join(n, SHARED, 4, bytes("participant"))));
        add(new TwoPhaseCommitCommand.MemberIs(SHARED, 0, "p"));
        add(of(1).asks(n -> new Request.Join(n, SHARED, 5, bytes("stranger"))));
    }

    private void strangers() {
        add(of(1).asks(n -> new Request.Enlist(n, SHARED + 1, 77, bytes("manager"))));
        add(new TwoPhaseCommitCommand.ManagerIs(SHARED + 1, "m"));
        add(new TwoPhaseCommitCommand.Joined(SHARED + 1));
        write(1, SHARED + 1, FOREVER, 1, "H", "9");
        add(new TwoPhaseCommitCommand.PrepareForeign("m", 77, false));
        add(of(1).asks(n -> new Request.Enlist(n, SHARED + 2, 78, bytes("manager"))));
        add(of(1).asks(n -> new Request.Begin(n, SHARED + 3, 27_000)));
        add(of(1).asks(n -> new Request.Join(n, SHARED + 3, 6, bytes("voter"))));
        add(new TwoPhaseCommitCommand.MemberIs(SHARED + 3, 0, "v"));
        add(of(1).asks(n -> new Request.Settle(n, SHARED + 3, true, 8_000)));
    }

    private void scoped() {
        write(1, 0, FOREVER, 1, "J", "10");
        match(MatchKind.TAKE, 0, 0, 28_000, 1, "J", "10");
        add(of(1).asks(n -> new Request.OpenScope(n, SCOPED.high(), SCOPED.low(), 29_000, 2, "job", 10_000)));
        add(new ServiceCommand.AttachSession(SCOPED, 0));
        add(new IdempotentCommand.DefineType(4, TASK));
        add(new IdempotentCommand.DefineType(
                4, new EntryType(List.of(EngineScenario.level("Own", "job"), EngineScenario.level("Made", "x")))));
        write(4, 0, FOREVER, 1, "J", "11");
        add(of(4).asks(n ->
                new Request.Match(n, MatchKind.TAKE, 0, EngineScenario.template(1, "J", "none"), FOREVER, 0)));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
