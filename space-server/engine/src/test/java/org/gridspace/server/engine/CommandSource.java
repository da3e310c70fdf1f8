package org.gridspace.server.engine;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.entry.WholeNumbers;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.ConditionalEntry;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.RenewTransactions;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Generates random commands that are valid often enough to be useful. It uses few distinct values, so that templates
 * match, and mostly uses IDs of entries, transactions and requests that exist. Each instance randomly chooses how full
 * the space gets, how often requests block, and how many of them use transactions or concern claims.
 */
final class CommandSource {
    /**
     * Entry types in depth-first order, so that a space that defines them in this order numbers them 1, 2, and so on.
     */
    static final List<EntryType> TYPES = List.of(
            type(level("Base", "a", "b")),
            type(level("Base", "a", "b"), level("Sub", "c")),
            type(level("Base", "a", "b"), level("Sub", "c"), level("Leaf")),
            type(level("Base", "a", "b"), level("Side", "d")),
            type(level("Other", "a")),
            type(level("Base", "a", "other")));

    /** Like {@link #TYPES}, but with many versions of each class. */
    static final List<EntryType> VERSIONS = List.of(
            type(level("Base", "a", "b")),
            type(level("Base", "a", "b"), level("Sub", "c")),
            type(level("Base", "b")),
            type(level("Base", "b"), level("Sub", "c", "d")),
            type(level("Base", "b"), level("Sub", "c", "d"), level("Leaf")),
            type(level("Base", "a", "b", "x")),
            type(level("Base", "a", "b", "x"), level("Sub")),
            type(level("Base")),
            type(level("Base", "a", "job")),
            type(level("Base", "b", "job")),
            type(new EntryType.Level(
                    "Base",
                    List.of(
                            new EntryType.Field("a", "java.lang.String"),
                            new EntryType.Field("b", "java.lang.Object")))));

    /** Versions in which whole numbers have different widths. */
    static final List<EntryType> WIDTHS = List.of(
            type(numbers("Base", "a:int", "b:long")),
            type(numbers("Base", "a:int", "b:long"), numbers("Sub", "c:short")),
            type(numbers("Base", "a:long", "b:long")),
            type(numbers("Base", "a:long", "b:long"), numbers("Sub", "c:int")),
            type(numbers("Base", "a:byte", "b:short")),
            type(numbers("Base", "b:int")),
            type(level("Base", "a", "b")));

    /** Each width uses the nearest number that it can hold. */
    private static final long[] NUMBERS = {1, -1, Long.MAX_VALUE, Byte.MAX_VALUE, Long.MIN_VALUE, Byte.MIN_VALUE, 200};

    private static final byte[][] VALUES = {
        bytes("x"), bytes("xa"), bytes("y"), bytes("x" + "long ".repeat(40)), new byte[0],
    };

    /** Enum constants whose ordinal, name or class differs from the first one's, and a constant without a name. */
    private static final byte[][] CONSTANTS = {
        bytes("\22\0E\0\0\0A\0"),
        bytes("\22\0E\0\1\1A\0"),
        bytes("\22\0E\0\0\0B\0"),
        bytes("\22\0F\0\0\1A\0"),
        bytes("\22\0E\0\0\1"),
    };

    private final Random random;
    private final byte[][] pool;
    private final ReferenceSpace space;
    private final int[] sequences = new int[10_000];
    private final List<Command.OfSession> past = new ArrayList<>();
    private final int wantedEntries;
    private final int patience;
    private final int shareUnderTransactions;
    private final int values;
    private final int pace;
    private final int strangers;
    private final int shareOfClaims;
    private final TransactionSource transactions;
    private final List<EntryType> types;
    private final int shareOfAnyVersion;
    private long now = 1_000;

    CommandSource(Random random, ReferenceSpace space) {
        this(random, space, TYPES, 0);
    }

    /**
     * Creates a source for the given types. {@code shareOfAnyVersion} is the percentage of templates that match all
     * versions of their class.
     */
    CommandSource(Random random, ReferenceSpace space, List<EntryType> types, int shareOfAnyVersion) {
        this.types = types;
        this.shareOfAnyVersion = shareOfAnyVersion;
        this.random = random;
        this.space = space;
        this.wantedEntries = pick(0, 2, 6, 15, 80);
        this.patience = pick(5, 50, 80, 95);
        this.shareUnderTransactions = pick(5, 40, 70, 90);
        this.values = pick(1, 2, 3, 5);
        this.pool = chance(35) ? CONSTANTS : VALUES;
        this.pace = pick(0, 1, 3, 10);
        this.strangers = pick(0, 4, 20);
        this.shareOfClaims = pick(0, 10, 25, 50);
        this.transactions = new TransactionSource(random, space);
    }

    /** Returns the timestamp of the next command, which is occasionally earlier than the previous one. */
    long moment() {
        if (chance(3)) {
            return now - random.nextInt(5);
        }
        if (chance(1)) {
            now += random.nextInt(400);
        } else if (chance(2) && space.nextDeadlineMillis() != Long.MAX_VALUE) {
            now = Math.max(now, space.nextDeadlineMillis() - random.nextInt(2));
        } else {
            now += pace == 0 ? 0 : random.nextInt(pace);
        }
        return now;
    }

    Command next() {
        int kind = random.nextInt(100);
        if (kind < 12 || space.sessions().isEmpty()) {
            return ofService(random.nextInt(26));
        }
        if (chance(strangers)) {
            return transactions.said();
        }
        if (concernsClaims() && chance(3)) {
            return new IdempotentCommand.CutShort(0, false, anyOf(space.claims.of(anyOf(space.sessions(), 0)), 5));
        }
        if (kind < 15 && !past.isEmpty()) {
            return past.get(past.size() - 1 - random.nextInt(Math.min(60, past.size())));
        }
        Command.OfSession request = request(anyOf(space.sessions(), 1));
        past.add(request);
        if (past.size() > 1_000) {
            past.subList(0, 900).clear();
        }
        return request;
    }

    private Command ofService(int kind) {
        long session = anyOf(space.sessions(), 3);
        return switch (kind) {
            case 0, 1, 2 ->
                new ServiceCommand.OpenSession(name(), chance(3) ? -random.nextInt(2) : pick(80, 400, 2_000));
            case 3, 4, 5 -> new ServiceCommand.AttachSession(name(), random.nextInt(4));
            case 6, 7 -> new IdempotentCommand.DetachSession(session, space.attachment(session) - (chance(10) ? 1 : 0));
            case 8 -> chance(20) ? leaving(session) : new ServiceCommand.Tick();
            case 9 -> new IdempotentCommand.TakeCensus();
            case 10 -> new IdempotentCommand.DefineType(types.get(random.nextInt(types.size())));
            case 11 -> new IdempotentCommand.DescribeType(random.nextInt(types.size() + 3) - 1);
            case 12, 13, 14 -> new IdempotentCommand.RenewSession(session);
            case 15, 16, 17 -> new ServiceCommand.Tick();
            case 25 -> chance(20) ? new ServiceCommand.BeginTerm(random.nextLong()) : new ServiceCommand.Tick();
            case 18, 19 -> new IdempotentCommand.AcknowledgeEvents(session, anyOf(space.events.numbers(session), 5));
            default -> acknowledgement(session);
        };
    }

    private Command leaving(long session) {
        boolean abandons = space.takes.level() >= 2 && chance(50);
        return abandons ? new IdempotentCommand.AbandonSession(session) : new IdempotentCommand.CloseSession(session);
    }

    private Command acknowledgement(long session) {
        List<Long> receipts = space.receipts(session);
        if (receipts.size() > 8 && chance(50)) {
            return new IdempotentCommand.Acknowledge(
                    session, receipts.get(receipts.size() - 1 - random.nextInt(4)), new long[0]);
        }
        long floor = 0;
        if (chance(70) && !receipts.isEmpty()) {
            floor = receipts.get(random.nextInt(receipts.size()));
        } else if (chance(10)) {
            floor = sequence(session) - random.nextInt(4);
        }
        long[] above = new long[random.nextInt(4)];
        for (int i = 0; i < above.length; i++) {
            above[i] = chance(10) ? sequence(session) - random.nextInt(5) : anyOf(receipts, 1);
        }
        return new IdempotentCommand.Acknowledge(session, chance(60) ? 0 : floor, above);
    }

    private Command.OfSession request(long session) {
        var origin = new Command.Origin(session, chance(2) ? sequence(session) - random.nextInt(6) : next(session));
        int kind = random.nextInt(100);
        if (concernsClaims()) {
            return ofClaims(origin, kind);
        }
        if (chance(shareUnderTransactions) && space.transactions(session).isEmpty()) {
            return origin.asks(n -> new Request.Begin(n, chance(40) ? transactions.number() : 0, lease()));
        }
        if (chance(strangers)) {
            return transactions.asked(origin, anyTransaction(session));
        }
        boolean crowded = space.entryCount() > wantedEntries;
        if (kind < (crowded ? 4 : 24)) {
            return origin.asks(n -> new Request.Write(n, transaction(session), entry()));
        } else if (kind < (crowded ? 5 : 28)) {
            return origin.asks(n -> new Request.WriteBatch(n, transaction(session), entries(6)));
        } else if (kind < 62) {
            return match(origin);
        } else if (kind < 70) {
            return takeBatch(origin);
        } else if (kind < 79) {
            return granted(origin);
        } else if (kind < 82) {
            return origin.asks(
                    n -> new Request.Begin(n, chance(30) ? transactions.number() : chance(3) ? 7 : 0, lease()));
        } else if (kind < 85) {
            return origin.asks(n -> new Request.Commit(n, anyTransaction(session), entries(3)));
        } else if (kind < 88) {
            return origin.asks(n -> new Request.Abort(n, anyTransaction(session)));
        } else if (kind < 90 && space.takes.level() >= RenewTransactions.SINCE) {
            return origin.asks(n -> new RenewTransactions(n, renewals(session)));
        } else if (kind < 93) {
            LeaseKind leased = leased();
            return origin.asks(n -> new Request.RenewLease(n, leased, ofKind(leased, session), lease()));
        } else if (kind < 97) {
            LeaseKind leased = chance(50) ? LeaseKind.ENTRY : leased();
            return origin.asks(n -> new Request.CancelLease(n, leased, ofKind(leased, session)));
        }
        return origin.asks(n -> new Request.Withdraw(n, anyOf(space.blocked(session), 10)));
    }

    private boolean concernsClaims() {
        return space.takes.level() >= ClaimRequest.SINCE && chance(shareOfClaims);
    }

    private Command.OfSession ofClaims(Command.Origin origin, int kind) {
        List<Long> claims = space.claims.of(origin.session());
        long absent = anyOf(List.copyOf(space.claims.absent.keySet()), 5);
        long after = chance(70) ? 0 : absent;
        if (space.takes.level() >= ClaimRequest.CONDITIONS_SINCE && chance(25)) {
            return ofConditions(origin, chance(50) ? 0 : anyOf(claims, 2), after);
        } else if (space.takes.level() >= ClaimRequest.EndDelay.SINCE && chance(6)) {
            long last = chance(70) ? Long.MAX_VALUE : absent + random.nextInt(10);
            var how = ClaimRequest.EndDelay.Kind.values()[pick(0, 1, 2, 2)];
            return origin.asks(n -> new ClaimRequest.EndDelay(n, wideTemplate(), after, last, how));
        } else if (kind < 15) {
            return origin.asks(n -> new ClaimRequest.WriteAfter(n, entry(), delay()));
        } else if (kind < 19) {
            return replacement(origin, chance(50) ? absent : anyOf(List.copyOf(space.items.keySet()), 5));
        } else if (kind < 25) {
            return origin.asks(n -> new ClaimRequest.ListDead(n, wideTemplate(), after));
        } else if (kind < 32) {
            long last = chance(70) ? Long.MAX_VALUE : absent + random.nextInt(10);
            return origin.asks(n -> new ClaimRequest.Revive(n, wideTemplate(), after, last, chance(30)));
        } else if (kind < 34) {
            return origin.asks(n -> new Request.RenewLease(n, LeaseKind.ENTRY, absent, lease()));
        } else if (kind < 36) {
            return origin.asks(n -> new Request.CancelLease(n, LeaseKind.ENTRY, absent));
        } else if (kind < (claims.isEmpty() ? 38 : 75)) {
            long claim = chance(5) ? anyTransaction(anyOf(space.sessions(), 0)) : anyOf(claims, 2);
            var how = ClaimRequest.Release.Kind.values()[pick(0, 0, 0, 1, 2, 3)];
            return origin.asks(n -> new ClaimRequest.Release(n, claim, how, delay(), chance(2) ? "" : "reason " + n));
        }
        long timeout = chance(patience) ? chance(20) ? Long.MAX_VALUE : 1 + random.nextInt(300) : 0;
        var retry = new RetryPolicy(chance(2) ? 0 : 1 + random.nextInt(4), pick(0, 0, 2, 30), pick(20, 70, 500));
        boolean isGrouped = space.takes.level() >= ClaimRequest.CONDITIONS_SINCE && chance(45);
        int field = isGrouped ? pick(0, 0, 1, 1, 2) : ClaimRequest.Claim.NO_GROUPS;
        int limit = isGrouped && space.takes.level() >= ClaimRequest.GROUP_LIMIT_SINCE ? pick(1, 1, 1, 2, 2, 3) : 1;
        return origin.asks(n -> new ClaimRequest.Claim(
                n,
                isGrouped ? template() : wideTemplate(),
                timeout,
                retry,
                pick(0, 1, 1, 1, 3),
                pick(0, 0, 1, 4),
                field,
                limit));
    }

    private Command.OfSession ofConditions(Command.Origin origin, long claim, long after) {
        if (chance(12)) {
            String name = types.get(random.nextInt(types.size())).className();
            var kind = ClaimRequest.Throttle.Kind.values()[pick(0, 0, 0, 1, 2, 2, 2, 3, 3)];
            return origin.asks(
                    n -> new ClaimRequest.Throttle(n, name, kind, pick(0, 0, 0, 1, 2, 5), pick(0, 7, 100, 100, 400)));
        } else if (chance(20)) {
            return origin.asks(n -> new ClaimRequest.Count(n, wideTemplate()));
        } else if (chance(12)) {
            return origin.asks(n -> new ClaimRequest.Remove(n, wideTemplate(), after));
        }
        var entries = new ArrayList<ConditionalEntry>();
        for (int i = random.nextInt(4); i > 0; i--) {
            var unless = new ArrayList<ConditionalEntry.Unless>();
            for (int left = pick(0, 1, 1, 2); left > 0; left--) {
                unless.add(new ConditionalEntry.Unless(template(), chance(50)));
            }
            entries.add(new ConditionalEntry(entry(), chance(50) ? 0 : delay(), unless, null));
        }
        return origin.asks(n -> new ClaimRequest.WriteIf(n, claim, entries));
    }

    private long delay() {
        return chance(25) ? 0 : random.nextInt(chance(50) ? 10 : 200);
    }

    private EncodedTemplate wideTemplate() {
        return chance(30) ? new EncodedTemplate(0, new byte[0]) : template();
    }

    private List<RenewTransactions.Renewal> renewals(long session) {
        var renewals = new ArrayList<RenewTransactions.Renewal>();
        for (int i = random.nextInt(5); i > 0; i--) {
            // The log stores this request only as its message, which cannot hold a negative number.
            renewals.add(new RenewTransactions.Renewal(anyTransaction(session), Math.max(0, lease())));
        }
        return renewals;
    }

    private LeaseKind leased() {
        return LeaseKind.values()[random.nextInt(4)];
    }

    private long ofKind(LeaseKind kind, long session) {
        return switch (kind) {
            case ENTRY -> anyOf(space.entries(), 4);
            case TRANSACTION -> anyTransaction(session);
            case REGISTRATION -> anyOf(List.copyOf(space.events.all().keySet()), 4);
            case CONTENTS -> anyOf(List.copyOf(space.contents.all().keySet()), 4);
        };
    }

    private Command.OfSession takeBatch(Command.Origin origin) {
        long timeout = chance(patience) ? chance(20) ? Long.MAX_VALUE : 1 + random.nextInt(300) : 0;
        long most = chance(1) ? 0 : chance(20) ? Long.MAX_VALUE : 1 + random.nextInt(6);
        return origin.asks(n ->
                new Request.TakeBatch(n, transaction(origin.session()), templates(), chance(1) ? -1 : timeout, most));
    }

    /** Returns a random command that concerns a match set or a registration. */
    private Command.OfSession granted(Command.Origin origin) {
        long transaction = transaction(origin.session());
        if (chance(40)) {
            var kind = EventKind.values()[random.nextInt(3)];
            return origin.asks(n -> new Request.Register(n, transaction, kind, templates(), lease()));
        }
        List<Long> sets = space.contents.of(origin.session());
        int count = chance(1) ? 0 : chance(60) ? 1 : 1 + random.nextInt(4);
        if (sets.isEmpty() ? chance(95) : chance(20)) {
            long most = chance(1) ? 0 : chance(50) ? Long.MAX_VALUE : 1 + random.nextInt(8);
            List<EncodedTemplate> templates = chance(50) ? List.of(new EncodedTemplate(0, new byte[0])) : templates();
            return origin.asks(n -> new Request.OpenContents(n, transaction, templates, lease(), most, count));
        }
        long set = anyOf(sets, 4);
        return origin.asks(n -> new Request.ReadContents(n, set, chance(1) ? -1 : position(set), count));
    }

    /** Returns a position in a match set, usually one that its reader can have reached. */
    private long position(long set) {
        ReferenceContents.Set known = space.contents.all().get(set);
        return known == null || chance(10) ? anyOf(space.entries(), 10) : anyOf(List.copyOf(known.had.keySet()), 2);
    }

    private Command.OfSession match(Command.Origin origin) {
        MatchKind kind = MatchKind.values()[random.nextInt(4)];
        long timeout = chance(patience) ? chance(20) ? Long.MAX_VALUE : 1 + random.nextInt(300) : 0;
        boolean holds = chance(kind.takes() ? 15 : 1);
        long transaction = holds && !chance(3) ? 0 : transaction(origin.session());
        return origin.asks(n -> new Request.Match(
                n, kind, transaction, template(), chance(1) ? -1 : timeout, holds ? 1 + random.nextInt(200) : 0));
    }

    private EncodedTemplate template() {
        int type = chance(1) ? random.nextInt(20) - 5 : random.nextInt(types.size() + 1);
        List<EntryType.Field> fields = fieldsOf(type);
        boolean anyVersion = shareOfAnyVersion > 0 && type > 0 && chance(shareOfAnyVersion);
        int widths = space.takes.level() >= WholeNumbers.COMPARED_BY_VALUE_SINCE ? 85 : 3;
        int anyWidth = types.equals(WIDTHS) && chance(widths) ? EntryType.ANY_WIDTH : 0;
        return new EncodedTemplate(
                anyVersion ? EntryType.ANY_VERSION + anyWidth + type : type,
                fields(fields, chance(50) ? 50 : 90),
                conditions(fields));
    }

    private List<Condition> conditions(List<EntryType.Field> fields) {
        var conditions = new ArrayList<Condition>();
        while (!fields.isEmpty() && chance(25)) {
            int field = chance(1) ? random.nextInt(8) - 2 : random.nextInt(fields.size());
            boolean orders = space.takes.level() >= FeatureLevel.CONSUMERS && chance(30);
            var comparison = orders ? Comparison.ORDER : Comparison.values()[random.nextInt(5)];
            conditions.add(new Condition(field, comparison, value(fields, field, pool.length)));
        }
        return conditions;
    }

    private List<EncodedTemplate> templates() {
        var templates = new ArrayList<EncodedTemplate>();
        for (int i = chance(1) ? 0 : 1 + random.nextInt(3); i > 0; i--) {
            templates.add(template());
        }
        return templates;
    }

    private Command.OfSession replacement(Command.Origin origin, long id) {
        var old = space.claims.absent.getOrDefault(id, space.items.get(id));
        byte[] fields = fields(fieldsOf(old == null ? 0 : old.type), 10);
        return origin.asks(n -> new ClaimRequest.Replace(n, id, fields));
    }

    private NewEntry entry() {
        int type = chance(1) ? random.nextInt(20) - 5 : 1 + random.nextInt(types.size());
        List<EntryType.Field> fields = fieldsOf(type);
        return new NewEntry(type, fields(fields, 10), lease());
    }

    private List<NewEntry> entries(int most) {
        var entries = new ArrayList<NewEntry>();
        for (int i = random.nextInt(most + 1); i > 0; i--) {
            entries.add(entry());
        }
        return entries;
    }

    private List<EntryType.Field> fieldsOf(int type) {
        return type >= 1 && type <= types.size() ? types.get(type - 1).fields() : List.of();
    }

    private byte[] value(List<EntryType.Field> fields, int field, int choices) {
        int width = field >= 0 && field < fields.size()
                ? WholeNumbers.widthOf(fields.get(field).typeName())
                : 0;
        return width == 0
                ? pool[random.nextInt(choices)]
                : WholeNumbers.encodeNearest(NUMBERS[random.nextInt(choices + 2)], width);
    }

    private static EntryType.Level numbers(String className, String... fields) {
        return new EntryType.Level(
                className,
                Stream.of(fields)
                        .map(field -> new EntryType.Field(field.split(":")[0], field.split(":")[1]))
                        .toList());
    }

    private byte[] fields(List<EntryType.Field> declared, int nulls) {
        int count = declared.size();
        byte[] @Nullable [] fields = new byte[chance(1) ? count + 1 : count][];
        for (int i = 0; i < fields.length; i++) {
            fields[i] = chance(nulls) ? null : value(declared, i, values);
        }
        return PackedFields.pack(fields);
    }

    private long lease() {
        if (chance(2)) {
            return -random.nextInt(2);
        }
        return chance(30) ? Long.MAX_VALUE - random.nextInt(2) : 1 + random.nextInt(chance(50) ? 60 : 1_000);
    }

    private long transaction(long session) {
        return chance(shareUnderTransactions) ? anyTransaction(session) : 0;
    }

    private long anyTransaction(long session) {
        List<Long> own = space.transactions(session);
        return own.isEmpty() ? random.nextInt(2) : anyOf(own, 3);
    }

    /** Returns one of the numbers or, in {@code wild} percent of the calls, an arbitrary small number. */
    private long anyOf(List<Long> numbers, int wild) {
        return numbers.isEmpty() || chance(wild) ? random.nextInt(20) : numbers.get(random.nextInt(numbers.size()));
    }

    private SessionId name() {
        return new SessionId(random.nextInt(6), 0);
    }

    private long next(long session) {
        return ++sequences[(int) session];
    }

    private long sequence(long session) {
        return sequences[(int) session];
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private int pick(int... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static EntryType type(EntryType.Level... levels) {
        return new EntryType(List.of(levels));
    }

    private static EntryType.Level level(String name, String... fields) {
        var list = new ArrayList<EntryType.Field>();
        for (String field : fields) {
            list.add(new EntryType.Field(field, "java.lang.Object"));
        }
        return new EntryType.Level(name, list);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
