package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.entry.WholeNumbers;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests entries whose class has gained or lost fields, and templates that match all versions of a class. */
class EngineVersionsTest extends EngineScenario {
    private static final EntryType OLD = new EntryType(List.of(level("Order", "customer", "id")));
    private static final EntryType NEW = new EntryType(List.of(level("Order", "customer", "id", "priority")));
    private static final EntryType URGENT_OLD = subclass(OLD, "Urgent", "until");
    private static final EntryType URGENT_NEW = subclass(NEW, "Urgent", "reason", "until");

    private int old;
    private int added;
    /** Type IDs that make a template match all versions of the class. */
    private int anyOld;

    private int anyNew;

    private static EntryType subclass(EntryType type, String name, String... fields) {
        var levels = new ArrayList<>(type.levels());
        levels.add(level(name, fields));
        return new EntryType(levels);
    }

    @BeforeEach
    void define() {
        apply(new ServiceCommand.RaiseLevel(2));
        old = define(OLD);
        added = define(NEW);
        anyOld = EntryType.ANY_VERSION + old;
        anyNew = EntryType.ANY_VERSION + added;
    }

    private EncodedTemplate ranged(int type, int field, Comparison comparison, String value, String... fields) {
        return new EncodedTemplate(type, pack(fields), List.of(new Condition(field, comparison, bytes(value))));
    }

    private CommandOutcome takeBatch(long most, EncodedTemplate... templates) {
        return apply(origin().asks(n -> new Request.TakeBatch(n, 0, List.of(templates), 0, most)));
    }

    @Test
    void take_findsEntriesOfAllVersions_byWhatBothKnow() {
        write(old, "ada", "1");
        write(added, "ada", "2", "high");
        write(old, "bob", "3");
        assertThat(take(anyNew, "bob", null, null)).isEqualTo("bob,3");
        assertThat(take(anyOld, "ada", "2")).isEqualTo("ada,2,high");
        assertThat(take(anyNew, null, null, null)).isEqualTo("ada,1");
        assertThat(take(anyNew, null, null, null)).isEqualTo("nothing");
    }

    @Test
    void take_oldestFirst_whicheverVersionItIs() {
        write(added, "a", "1", null);
        write(old, "a", "2");
        write(added, "a", "3", null);
        for (String each : List.of("a,1,-", "a,2", "a,3,-")) {
            assertThat(take(anyOld, "a", null)).isEqualTo(each);
        }
    }

    @Test
    void template_thatFillsAFieldWhichAnEntryLacks_doesntMatchIt() {
        write(old, "ada", "1");
        assertThat(take(anyNew, "ada", null, "high")).isEqualTo("nothing");
        assertThat(takeBatch(5, ranged(anyNew, 2, Comparison.NOT_EQUAL, "high", null, null, null)))
                .isEqualTo(new CommandOutcome.NothingFound());
    }

    @Test
    void template_ofOneVersion_findsNoOther() {
        write(old, "ada", "1");
        assertThat(take(added, null, null, null)).isEqualTo("nothing");
        assertThat(take(old, null, null)).isEqualTo("ada,1");
    }

    @Test
    void template_forAllVersions_isUnknownAtTheFirstLevel() {
        var below = new SpaceEngine(1);
        var open = new ServiceCommand.OpenSession(new SessionId(1, 1), 10_000);
        below.apply(open, now, (request, outcome) -> {});
        assertThat(below.apply(match(MatchKind.TAKE, 0, 0, 0, EntryType.ANY_VERSION), now, (request, outcome) -> {}))
                .isInstanceOfSatisfying(
                        CommandOutcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Refusal.UNKNOWN_TYPE));
    }

    @Test
    void subclasses_ofAnyVersion_areFoundByTheSuperclass() {
        write(define(URGENT_OLD), "ada", "1", "noon");
        write(define(URGENT_NEW), "ada", "2", "high", "fire", "noon");
        int urgent = EntryType.ANY_VERSION + define(URGENT_OLD);
        assertThat(take(MatchKind.READ, 0, urgent, null, "2", "noon")).isEqualTo("ada,2,high,fire,noon");
        assertThat(take(anyNew, "ada", null, null)).isEqualTo("ada,1,noon");
        assertThat(take(anyOld, "ada", null)).isEqualTo("ada,2,high,fire,noon");
    }

    @Test
    void range_decidesTheOrder_acrossVersions() {
        write(added, "ada", "n5", "high");
        write(old, "ada", "n3");
        write(added, "ada", "n4", null);
        write(old, "ada", "n6");
        write(old, "ada", "n1");
        var template = ranged(anyNew, 1, Comparison.AT_LEAST, "n3", "ada", null, null);
        assertThat(text(apply(origin().asks(n -> new Request.Match(n, MatchKind.TAKE, 0, template, 0, 0)))))
                .isEqualTo("ada,n3");
        assertThat(texts(takeBatch(5, template))).containsExactly("ada,n4,-", "ada,n5,high", "ada,n6");
    }

    @Test
    void waitingRequests_areMetByEntriesOfVersionsThatCameLater() {
        blocked(MatchKind.READ, 0, 0, anyOld, "ada", null);
        long reads = sequence;
        blocked(MatchKind.TAKE, 0, 0, old, "ada", null);
        blocked(MatchKind.TAKE, 0, 0, anyOld, "ada", null);
        long takes = sequence;
        int latest = define(new EntryType(List.of(level("Order", "customer", "state"))));
        write(latest, "bob", "open");
        write(latest, "ada", "open");
        assertThat(completed).containsExactly(reads + ":ada,open", takes + ":ada,open");
        assertThat(take(latest, "ada", null)).isEqualTo("nothing");
    }

    @Test
    void ifExists_waitsForALockedEntryOfAnotherVersion_untilThatIsGone() {
        write(added, "ada", "1", "high");
        long transaction = begin(FOREVER);
        take(MatchKind.TAKE, transaction, anyOld, "ada", null);
        blocked(MatchKind.TAKE_IF_EXISTS, 0, 0, anyOld, "ada", null);
        long waits = sequence;
        apply(origin().asks(n -> new Request.Commit(n, transaction, List.of())));
        assertThat(completed).containsExactly(waits + ":nothing");
        assertThat(apply(match(MatchKind.TAKE_IF_EXISTS, 0, FOREVER, 0, anyOld, "ada", null)))
                .isEqualTo(new CommandOutcome.NothingFound());
    }

    @Test
    void transaction_findsWhatItHasWrittenInAnotherVersion() {
        long transaction = begin(FOREVER);
        apply(origin().asks(n -> new Request.Write(n, transaction, entry(FOREVER, added, "ada", "1", "high"))));
        assertThat(take(anyOld, "ada", null)).isEqualTo("nothing");
        blocked(MatchKind.TAKE, transaction, 0, anyOld, "bob", null);
        long waits = sequence;
        apply(origin().asks(n -> new Request.Write(n, transaction, entry(FOREVER, added, "bob", "2", "low"))));
        assertThat(completed).containsExactly(waits + ":bob,2,low");
        assertThat(take(MatchKind.TAKE, transaction, anyOld, "ada", null)).isEqualTo("ada,1,high");
    }

    @Test
    void matchSet_hasAllVersionsByAge_eachEntryOnce() {
        for (int i = 1; i < 6; i += 2) {
            write(old, "ada", "" + i);
            write(added, "ada", "" + (i + 1), "high");
        }
        List<EncodedTemplate> both = List.of(template(anyOld, null, null), template(anyNew, "ada", null, null));
        var page = (CommandOutcome.ContentsPage)
                apply(origin().asks(n -> new Request.OpenContents(n, 0, both, FOREVER, FOREVER, 4)));
        assertThat(texts(page)).containsExactly("ada,1", "ada,2,high", "ada,3", "ada,4,high");
        assertThat(texts(apply(origin().asks(n -> new Request.ReadContents(
                        n, page.contents(), page.entries().get(3).entryId(), 4)))))
                .containsExactly("ada,5", "ada,6,high");
    }

    @Test
    void registration_hearsOfAllVersions() {
        apply(origin().asks(n ->
                new Request.Register(n, 0, EventKind.VISIBLE, List.of(template(anyNew, "ada", null, null)), FOREVER)));
        write(old, "bob", "1");
        write(old, "ada", "2");
        write(define(URGENT_OLD), "ada", "3", "noon");
        assertThat(events).containsExactly("1:1 visible ada,2", "1:2 visible ada,3,noon");
    }

    @Test
    void restoredSpace_knowsVersions_andWhatWaitsForThem() throws Exception {
        blocked(MatchKind.TAKE, 0, 0, anyNew, "bob", null, null);
        write(old, "ada", "1");
        byte[] image = Images.of(engine);
        SpaceEngine restored = Images.restore(image, new FieldHash(9), EngineLimits.DEFAULT);
        assertThat(Images.of(restored)).isEqualTo(image);
        List<Command> commands = List.of(
                match(MatchKind.TAKE, 0, 0, 0, anyNew, "ada", null, null),
                origin().asks(n -> new Request.Write(n, 0, entry(FOREVER, old, "bob", "2"))),
                match(MatchKind.READ, 0, 0, 0, anyNew, "bob", null, null));
        for (Command command : commands) {
            assertThat(Witness.apply(restored, command, now)).isEqualTo(Witness.apply(engine, command, now));
        }
        assertThat(Images.of(restored)).isEqualTo(Images.of(engine));
        assertThat(apply(match(MatchKind.READ, 0, 0, 0, anyNew, "bob", null, null)))
                .isEqualTo(new CommandOutcome.NothingFound());
    }

    @Test
    void entriesOfJobs_areFoundByThoseWhoKnowWhichJobOnly() {
        int ofJob = define(new EntryType(List.of(level("Order", "customer", "job"))));
        write(ofJob, "ada", "J");
        assertThat(take(anyOld, null, null)).isEqualTo("nothing");
        var job = new EntryType.Field("job", "java.util.UUID");
        var result = new EntryType.Field("result", "java.lang.String");
        int bound = define(new EntryType(List.of(new EntryType.Level("Bound", List.of(job)))));
        write(define(new EntryType(List.of(new EntryType.Level("Bound", List.of(job, result))))), "J", "1");
        assertThat(take(EntryType.ANY_VERSION + bound, (String) null)).isEqualTo("nothing");
    }

    private int defineCharge(String typeName) {
        var cents = new EntryType.Field("cents", typeName);
        return define(new EntryType(List.of(new EntryType.Level("Charge", List.of(cents)))));
    }

    private static byte[] cents(long number, int width) {
        return PackedFields.pack(new byte[][] {WholeNumbers.encodeNearest(number, width)});
    }

    private Command takeCharge(int typeId) {
        var template = new EncodedTemplate(typeId, cents(990, Long.BYTES));
        return origin().asks(n -> new Request.Match(n, MatchKind.TAKE, 0, template, FOREVER, 0));
    }

    @Test
    void template_forAnyWidth_isUnknownBelowItsLevel() {
        apply(new ServiceCommand.RaiseLevel(WholeNumbers.COMPARED_BY_VALUE_SINCE - 1));
        assertThat(apply(takeCharge(EntryType.ANY_VERSION + EntryType.ANY_WIDTH + defineCharge("long"))))
                .isInstanceOfSatisfying(
                        CommandOutcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Refusal.UNKNOWN_TYPE));
    }

    @Test
    void numberOfAnotherWidth_alsoAfterARestore_goesOnlyToAClientThatConvertsIt() throws Exception {
        apply(new ServiceCommand.RaiseLevel(WholeNumbers.COMPARED_BY_VALUE_SINCE));
        int wide = EntryType.ANY_VERSION + defineCharge("long");
        apply(takeCharge(wide));
        apply(takeCharge(wide + EntryType.ANY_WIDTH));
        long converting = sequence;
        var entry = new NewEntry(defineCharge("java.lang.Integer"), cents(990, Integer.BYTES), FOREVER);
        SpaceEngine restored = Images.restore(Images.of(engine), new FieldHash(9), EngineLimits.DEFAULT);

        var served = new ArrayList<Long>();
        Command write = origin().asks(n -> new Request.Write(n, 0, entry));
        restored.apply(write, now, (request, outcome) -> served.add(request.sequence()));

        assertThat(served).containsExactly(converting);
    }

    @Test
    void versions_beyondTheMostBelowLevel9_standAlone() {
        int last = 0;
        for (int i = 2; i <= 64; i++) {
            last = define(new EntryType(List.of(level("Order", "customer", "v" + i))));
        }
        write(last, "ada", "beyond");
        assertThat(take(anyOld, "ada", null)).isEqualTo("nothing");
        write(last - 1, "ada", "last");
        assertThat(take(anyOld, "ada", null)).isEqualTo("ada,last");
        assertThat(take(EntryType.ANY_VERSION + last, "ada", null)).isEqualTo("ada,beyond");
    }

    @Test
    void versions_beyondTheMost_areRefused() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.LIMITED_VERSIONS));
        for (int i = 3; i <= 64; i++) {
            define(new EntryType(List.of(level("Order", "customer", "v" + i))));
        }
        var another = new EntryType(List.of(level("Order", "customer", "v65")));

        for (EntryType type : List.of(another, subclass(another, "Urgent"))) {
            assertThat(apply(new IdempotentCommand.DefineType(type)))
                    .asString()
                    .contains("LIMIT", "64 versions of Order", "Rename the class");
        }
        assertThat(define(OLD)).isEqualTo(old);
        assertThat(define(URGENT_NEW)).isPositive();
    }
}
