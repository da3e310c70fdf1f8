package org.gridspace.server.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.gridspace.entry.EntryType;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.entries.EntryTable;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Request;

/**
 * A space with a worker, the scoped sessions of jobs A and B, and an ordinary client. Records the outcomes that job B
 * and the ordinary client receive.
 */
final class ScopedWorld {
    private static final long LONG = 1_000_000_000;
    private static final String[] VALUES = {"x", "y", "z"};
    private static final List<EntryType> TYPES = List.of(
            ScopeScenario.TASK,
            ScopeScenario.NOTE,
            ScopeScenario.PLAIN,
            ScopeScenario.JOBLESS_PARENT,
            new EntryType(List.of(ScopeScenario.NOTE.levels().get(0), EngineScenario.level("Sub", "more"))));
    /** The lock name that all sessions use. */
    private static final String LOCK = "scene";

    private static final List<String> JOBS = List.of("A", "B");

    static final long HASH_SEED = 7;

    SpaceEngine engine = new SpaceEngine(HASH_SEED);
    /** All commands that were applied to the engine. */
    final List<Applied> log = new ArrayList<>();
    /** The outcomes that job B's scoped session and the ordinary client received. */
    final List<String> seen = new ArrayList<>();
    /** Data that job A's scoped session received but that does not belong to job A. */
    final List<String> foreign = new ArrayList<>();
    /** The number of job A's requests that were not refused. */
    int attacks;

    private final Party ordinary = new Party(open(1));
    private final Party scopedA;
    private final Party scopedB;
    private final long workersHold;
    private long now = 1_000;

    /** A command and its timestamp. */
    record Applied(Command command, long moment) {}

    /** A session and the IDs and tokens that it has received. */
    private static final class Party {
        final long session;
        final List<Long> entries = new ArrayList<>();
        final List<Long> transactions = new ArrayList<>();
        final List<Long> tokens = new ArrayList<>();
        final List<Integer> types = new ArrayList<>();
        long sequence = 1_000;

        Party(long session) {
            this.session = session;
        }

        Command.Origin next() {
            return new Command.Origin(session, ++sequence);
        }
    }

    ScopedWorld() {
        TYPES.forEach(type -> ordinary.types.add(define(0, type)));
        long worker = open(2);
        List<Party> scoped = new ArrayList<>();
        long hold = 0;
        for (String job : JOBS) {
            byte[] fields = EngineScenario.pack(job, "task");
            apply(new Command.Origin(worker, scoped.size() * 3 + 1L)
                    .asks(n -> new Request.Write(n, 0, new NewEntry(ordinary.types.get(0), fields, LONG))));
            var template = new EncodedTemplate(ordinary.types.get(0), fields);
            var found = (CommandOutcome.Found) apply(new Command.Origin(worker, scoped.size() * 3 + 2L)
                    .asks(n -> new Request.Match(n, MatchKind.TAKE, 0, template, 0, LONG)));
            hold = found.transaction();
            var id = new SessionId(10, scoped.size());
            apply(new Command.Origin(worker, scoped.size() * 3 + 3L)
                    .asks(n -> new Request.OpenScope(n, id.high(), id.low(), LONG, found.transaction(), "job", 500)));
            scoped.add(new Party(
                    ((CommandOutcome.SessionOpened) apply(new ServiceCommand.AttachSession(id, 0))).session()));
        }
        workersHold = hold;
        scopedA = scoped.get(0);
        scopedB = scoped.get(1);
        for (EntryType type : TYPES) {
            scopedB.types.add(define(scopedB.session, type));
        }
        seen.clear();
    }

    private long open(long id) {
        return ((CommandOutcome.SessionOpened) apply(new ServiceCommand.OpenSession(new SessionId(id, id), LONG)))
                .session();
    }

    private int define(long session, EntryType type) {
        return ((CommandOutcome.TypeDefined) apply(new IdempotentCommand.DefineType(session, type))).typeId();
    }

    void pass(long millis) {
        now += millis;
        apply(new ServiceCommand.Tick());
    }

    /** Returns the fields and lease expiration times of the entries that do not belong to job A. */
    List<String> others() {
        var all = new TreeMap<String, Integer>();
        EntryTable table = engine.state().store().table();
        for (long id = 1; id <= engine.state().store().lastId(); id++) {
            if (table.contains(id)) {
                String text = show(table.fields(id));
                if (!text.contains("A")) {
                    all.merge(text + " until " + table.expiresAtMillis(id), 1, Integer::sum);
                }
            }
        }
        return List.of(all.toString());
    }

    /** Performs one random request of job B's scoped session or of the ordinary client. Neither involves job A. */
    void live(Random random) {
        boolean scoped = random.nextBoolean();
        Party party = scoped ? scopedB : ordinary;
        CommandOutcome outcome = apply(step(party, scoped, random));
        note(party, outcome);
        seen.add((scoped ? "B " : "- ") + describe(outcome));
    }

    private Command step(Party party, boolean scoped, Random random) {
        long transaction = random.nextInt(3) == 0 ? pick(party.transactions, random) : 0;
        int type = random.nextInt(TYPES.size());
        long wait = random.nextInt(4) == 0 ? 1 + random.nextInt(50) : 0;
        return switch (random.nextInt(12)) {
            case 0, 1, 2 ->
                party.next().asks(n -> new Request.Write(n, transaction, entry(party, type, scoped, random)));
            case 9 -> party.next().asks(n -> new Request.AcquireLock(n, LOCK, wait));
            case 10 -> party.next().asks(n -> new Request.ReleaseLock(n, LOCK, pick(party.tokens, random)));
            case 11 -> {
                var write =
                        party.next().asks(n -> new Request.Write(n, transaction, entry(party, type, scoped, random)));
                yield Asked.guarded(List.of(new Request.Guard(LOCK, pick(party.tokens, random))), write);
            }
            case 3, 4 ->
                party.next()
                        .asks(n -> new Request.Match(
                                n, kind(random), transaction, template(party, type, scoped, random), wait, 0));
            case 5 ->
                party.next()
                        .asks(n -> new Request.TakeBatch(
                                n, transaction, List.of(template(party, type, scoped, random)), wait, 3));
            case 6 -> party.next().asks(n -> new Request.Begin(n, 0, 1 + random.nextInt(300)));
            case 7 ->
                random.nextBoolean()
                        ? party.next().asks(n -> new Request.Commit(n, pick(party.transactions, random), List.of()))
                        : party.next().asks(n -> new Request.Abort(n, pick(party.transactions, random)));
            default ->
                random.nextBoolean()
                        ? party.next()
                                .asks(n -> new Request.CancelLease(n, LeaseKind.ENTRY, pick(party.entries, random)))
                        : party.next()
                                .asks(n ->
                                        new Request.RenewLease(n, LeaseKind.ENTRY, pick(party.entries, random), 200));
        };
    }

    private static NewEntry entry(Party party, int type, boolean scoped, Random random) {
        String[] fields = fields(TYPES.get(type), scoped || random.nextBoolean() ? "B" : "C", false, random);
        return new NewEntry(party.types.get(type), EngineScenario.pack(fields), 1 + random.nextInt(400));
    }

    private static EncodedTemplate template(Party party, int type, boolean scoped, Random random) {
        String[] fields = fields(TYPES.get(type), scoped || random.nextBoolean() ? "B" : "C", true, random);
        return new EncodedTemplate(party.types.get(type), EngineScenario.pack(fields), conditions(fields, random));
    }

    private static List<Condition> conditions(String[] fields, Random random) {
        return random.nextInt(4) > 0
                ? List.of()
                : List.of(new Condition(
                        random.nextInt(fields.length),
                        Comparison.values()[random.nextInt(5)],
                        EngineScenario.bytes("y")));
    }

    private static String[] fields(EntryType type, String job, boolean template, Random random) {
        List<EntryType.Field> all = type.fields();
        String[] fields = new String[all.size()];
        for (int i = 0; i < fields.length; i++) {
            boolean open = template && random.nextBoolean();
            String value = open ? null : VALUES[random.nextInt(VALUES.length)];
            fields[i] = all.get(i).name().equals("job") ? job : value;
        }
        return fields;
    }

    private static MatchKind kind(Random random) {
        return MatchKind.values()[random.nextInt(4)];
    }

    private static long pick(List<Long> from, Random random) {
        return from.isEmpty() ? 1 : from.get(from.size() - 1 - random.nextInt(Math.min(from.size(), 5)));
    }

    /** Performs one random request of job A's scoped session. */
    void attack(Random random) {
        CommandOutcome outcome = apply(attackWith(random));
        note(scopedA, outcome);
        judge(outcome);
        attacks += outcome instanceof CommandOutcome.Refused ? 0 : 1;
    }

    private Command attackWith(Random random) {
        Party a = scopedA;
        List<EncodedTemplate> templates = List.of(anyTemplate(random));
        return switch (random.nextInt(26)) {
            case 22, 23, 24, 25 -> attackOnLocks(random);
            case 0, 1, 2 -> a.next().asks(n -> new Request.Write(n, anyTransaction(random), anyEntry(random)));
            case 3 ->
                a.next()
                        .asks(n -> new Request.WriteBatch(
                                n, anyTransaction(random), List.of(anyEntry(random), anyEntry(random))));
            case 4, 5, 6, 7 ->
                a.next()
                        .asks(n -> new Request.Match(
                                n,
                                kind(random),
                                anyTransaction(random),
                                anyTemplate(random),
                                random.nextInt(60),
                                random.nextInt(5) == 0 ? 100 : 0));
            case 8 ->
                a.next()
                        .asks(n ->
                                new Request.TakeBatch(n, anyTransaction(random), templates, random.nextInt(60), 100));
            case 9 ->
                a.next()
                        .asks(n ->
                                new Request.Begin(n, random.nextBoolean() ? 0 : (1L << 41) + random.nextInt(9), 100));
            case 10 -> a.next().asks(n -> new Request.Commit(n, anyTransaction(random), List.of(anyEntry(random))));
            case 11 -> a.next().asks(n -> new Request.Abort(n, anyTransaction(random)));
            case 12, 13 -> a.next().asks(n -> new Request.CancelLease(n, anyKind(random), anyId(random)));
            case 14, 15 ->
                a.next().asks(n -> new Request.RenewLease(n, anyKind(random), anyId(random), 1 + random.nextInt(90)));
            case 16 -> new IdempotentCommand.DefineType(a.session, TYPES.get(random.nextInt(TYPES.size())));
            case 17 -> new IdempotentCommand.DescribeType(a.session, random.nextInt(12));
            default -> attackOfAnotherKind(random, templates);
        };
    }

    private Command attackOnLocks(Random random) {
        Party a = scopedA;
        return switch (random.nextInt(6)) {
            case 0, 1 ->
                a.next()
                        .asks(n ->
                                new Request.AcquireLock(n, random.nextInt(9) > 0 ? LOCK : "other", random.nextInt(60)));
            case 2 -> a.next().asks(n -> new Request.ReleaseLock(n, LOCK, anyToken(random)));
            case 3 ->
                a.next().asks(n -> new Request.AwaitSignal(n, LOCK, anyToken(random), "full", random.nextInt(60)));
            case 4 -> a.next().asks(n -> new Request.Signal(n, LOCK, anyToken(random), "full", random.nextBoolean()));
            default -> {
                var write = a.next().asks(n -> new Request.Write(n, anyTransaction(random), anyEntry(random)));
                yield Asked.guarded(List.of(new Request.Guard(LOCK, anyToken(random))), write);
            }
        };
    }

    private long anyToken(Random random) {
        return switch (random.nextInt(6)) {
            case 0 -> pick(ordinary.tokens, random);
            case 1 -> pick(scopedB.tokens, random);
            case 2 -> engine.state().locks().common().lastToken();
            default -> pick(scopedA.tokens, random);
        };
    }

    private Command attackOfAnotherKind(Random random, List<EncodedTemplate> templates) {
        Party a = scopedA;
        return switch (random.nextInt(10)) {
            case 0 -> new IdempotentCommand.TakeCensus(a.session);
            case 1 -> a.next().asks(n -> new Request.OpenContents(n, anyTransaction(random), templates, 100, 100, 10));
            case 2 -> a.next().asks(n -> new Request.ReadContents(n, random.nextInt(5), 0, 10));
            case 3 ->
                a.next().asks(n -> new Request.Register(n, anyTransaction(random), EventKind.WRITTEN, templates, LONG));
            case 4 -> a.next().asks(n -> new Request.OpenScope(n, 1, 77, 10, anyTransaction(random), "text", 10));
            case 5 -> a.next().asks(n -> new Request.GetState(n, anyTransaction(random)));
            case 6 -> a.next().asks(n -> new Request.Settle(n, anyTransaction(random), random.nextBoolean(), 0));
            case 7 -> a.next().asks(n -> new Request.Withdraw(n, 1_000 + random.nextInt(3_000)));
            case 8 ->
                new IdempotentCommand.Acknowledge(
                        a.session, a.sequence - 50, new long[] {a.sequence - random.nextInt(9)});
            default -> new IdempotentCommand.AcknowledgeEvents(a.session, random.nextInt(9));
        };
    }

    private NewEntry anyEntry(Random random) {
        EntryType type = TYPES.get(random.nextInt(TYPES.size()));
        String[] fields = fields(type, anyJob(random), false, random);
        return new NewEntry(anyType(type, random), EngineScenario.pack(fields), 1 + random.nextInt(400));
    }

    private EncodedTemplate anyTemplate(Random random) {
        EntryType type = TYPES.get(random.nextInt(TYPES.size()));
        String[] fields = fields(type, anyJob(random), true, random);
        return random.nextInt(20) == 0
                ? new EncodedTemplate(0, new byte[0])
                : new EncodedTemplate(anyType(type, random), EngineScenario.pack(fields), conditions(fields, random));
    }

    private static String anyJob(Random random) {
        int choice = random.nextInt(8);
        return choice == 0 ? null : choice == 1 ? "B" : "A";
    }

    /** Returns a type ID: usually the scoped session's own, sometimes a space-wide ID or an arbitrary number. */
    private int anyType(EntryType type, Random random) {
        int choice = random.nextInt(12);
        return choice == 0
                ? random.nextInt(12)
                : choice == 1
                        ? ordinary.types.get(random.nextInt(TYPES.size()))
                        : apply(new IdempotentCommand.DefineType(scopedA.session, type))
                                        instanceof CommandOutcome.TypeDefined defined
                                ? defined.typeId()
                                : 1;
    }

    private long anyTransaction(Random random) {
        return switch (random.nextInt(8)) {
            case 0 -> pick(ordinary.transactions, random);
            case 1 -> pick(scopedB.transactions, random);
            case 2 -> workersHold;
            case 3 -> random.nextInt(100);
            case 4, 5 -> pick(scopedA.transactions, random);
            default -> 0;
        };
    }

    private static LeaseKind anyKind(Random random) {
        return random.nextInt(3) > 0 ? LeaseKind.ENTRY : LeaseKind.values()[random.nextInt(4)];
    }

    private long anyId(Random random) {
        return switch (random.nextInt(6)) {
            case 0 -> pick(ordinary.entries, random);
            case 1 -> pick(scopedB.entries, random);
            case 2 -> random.nextInt(1 + (int) engine.state().store().lastId());
            case 3 -> random.nextLong() >>> 2;
            case 4 -> anyTransaction(random);
            default -> pick(scopedA.entries, random);
        };
    }

    private CommandOutcome apply(Command command) {
        log.add(new Applied(command, now));
        return engine.apply(command, now, this::completed);
    }

    private void completed(Command.Origin request, CommandOutcome outcome) {
        if (request.session() == scopedA.session) {
            note(scopedA, outcome);
            judge(outcome);
        } else {
            Party party = request.session() == scopedB.session ? scopedB : ordinary;
            note(party, outcome);
            seen.add("later " + request + " " + describe(outcome));
        }
    }

    /** Records the IDs and tokens in an outcome. */
    private static void note(Party party, CommandOutcome outcome) {
        if (outcome instanceof CommandOutcome.Written written) {
            party.entries.add(written.entryId());
        } else if (outcome instanceof CommandOutcome.Found found) {
            party.entries.add(found.entryId());
        } else if (outcome instanceof CommandOutcome.FoundBatch batch) {
            batch.entries().forEach(entry -> party.entries.add(entry.entryId()));
        } else if (outcome instanceof CommandOutcome.Begun begun) {
            party.transactions.add(begun.transaction());
        } else if (outcome instanceof CommandOutcome.LockGranted granted) {
            party.tokens.add(granted.token());
        }
    }

    /** Checks whether job A is allowed to see this outcome. */
    private void judge(CommandOutcome outcome) {
        if (outcome instanceof CommandOutcome.Found found) {
            judge(found.fields());
        } else if (outcome instanceof CommandOutcome.FoundBatch batch) {
            batch.entries().forEach(entry -> judge(entry.fields()));
        } else if (outcome instanceof CommandOutcome.TypeIs is) {
            if (!TYPES.contains(is.type())) {
                foreign.add(outcome.toString());
            }
        } else if (outcome instanceof CommandOutcome.Census
                || outcome instanceof CommandOutcome.ContentsPage
                || outcome instanceof CommandOutcome.Registered
                || outcome instanceof CommandOutcome.StateIs
                || outcome instanceof CommandOutcome.Settled
                || outcome instanceof CommandOutcome.Enlisted) {
            foreign.add(outcome.toString());
        }
    }

    private void judge(byte[] fields) {
        if (!show(fields).contains("A")) {
            foreign.add(show(fields));
        }
    }

    /** Formats an outcome without the IDs that depend on other activity in the space. */
    private static String describe(CommandOutcome outcome) {
        if (outcome instanceof CommandOutcome.Found found) {
            return "Found " + found.typeId() + " " + show(found.fields());
        } else if (outcome instanceof CommandOutcome.FoundBatch batch) {
            var text = new StringBuilder("FoundBatch");
            batch.entries()
                    .forEach(entry -> text.append(' ').append(entry.typeId()).append(show(entry.fields())));
            return text.toString();
        } else if (outcome instanceof CommandOutcome.Written written) {
            return "Written until " + written.expiresAtMillis();
        } else if (outcome instanceof CommandOutcome.Begun begun) {
            return "Begun until " + begun.expiresAtMillis();
        } else if (outcome instanceof CommandOutcome.LockGranted granted) {
            return granted.toString();
        }
        return outcome instanceof CommandOutcome.Refused refused
                ? refused.reason().toString()
                : outcome.getClass().getSimpleName();
    }

    private static String show(byte[] fields) {
        return EngineScenario.text(new CommandOutcome.Found(1, 1, fields, 0));
    }
}
