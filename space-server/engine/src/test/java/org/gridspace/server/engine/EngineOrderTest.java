package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests templates that order their matches by a field. The first character of a value is its type tag. */
class EngineOrderTest extends EngineScenario {
    private static final Condition BY_B = Condition.orderBy(1);

    private void raise(int level) {
        apply(new ServiceCommand.RaiseLevel(level));
    }

    private EncodedTemplate with(Condition... conditions) {
        return new EncodedTemplate(EntryType.ANY_VERSION + base, pack(null, null), List.of(conditions));
    }

    private static Condition atLeast(int field, String value) {
        return new Condition(field, Comparison.AT_LEAST, bytes(value));
    }

    private CommandOutcome takeBatch(EncodedTemplate template, long timeout, long most) {
        return apply(origin().asks(n -> new Request.TakeBatch(n, 0, List.of(template), timeout, most)));
    }

    private CommandOutcome ask(MatchKind kind, long transaction, EncodedTemplate template, long timeout) {
        return apply(origin().asks(n -> new Request.Match(n, kind, transaction, template, timeout, 0)));
    }

    /** With 20 further entries, the engine builds an index. */
    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void takeBatch_withAnOrder_returnsTheLowestThenTheOldestThenNulls(int further) {
        raise(FeatureLevel.CONSUMERS);
        int lacking = define(new EntryType(List.of(level("Base", "a"))));
        write(base, "1", null);
        write(lacking, "2");
        write(base, "3", "y1");
        write(sub, "4", "x2", "c");
        write(base, "5", "x2");
        write(base, "6", "x1");
        for (int i = 0; i < further; i++) {
            write(i % 2 == 0 ? base : lacking, i % 2 == 0 ? new String[] {"7", null} : new String[] {"7"});
        }

        assertThat(texts(takeBatch(with(BY_B), 0, 6))).containsExactly("6,x1", "4,x2,c", "5,x2", "3,y1", "1,-", "2");
    }

    @Test
    void take_withAnOrder_putsNullAfterTheHighestBytes() {
        raise(FeatureLevel.CONSUMERS);
        for (int i = 0; i < 20; i++) {
            write(base, "null", null);
        }
        byte[] highest = {-1, -1, -1, -1, -1, -1, -1, -1, -1, -1};
        var entry = new NewEntry(base, PackedFields.pack(new byte[][] {bytes("high"), highest}), FOREVER);
        apply(origin().asks(n -> new Request.Write(n, 0, entry)));

        assertThat(text(ask(MatchKind.TAKE, 0, with(BY_B), 0))).startsWith("high");
    }

    @Test
    void takeBatch_withAnOrderAndRanges_keepsTheBoundsButNotTheirOrder() {
        raise(FeatureLevel.CONSUMERS);
        write(base, "a0", "b3");
        write(base, "a1", "b4");
        write(base, "a2", "b2");
        write(base, "a3", "b1");
        write(base, "a4", null);

        assertThat(texts(takeBatch(with(atLeast(0, "a1"), BY_B, atLeast(1, "b2")), 0, 9)))
                .containsExactly("a2,b2", "a1,b4");
    }

    @Test
    void read_withAnOrderAmongManyEntries_usesOneIndex() {
        raise(FeatureLevel.CONSUMERS);
        var values = new ArrayList<String>();
        for (int i = 1_000; i < 2_000; i++) {
            values.add("x" + i);
        }
        Collections.shuffle(values, new Random(1));
        values.forEach(value -> write(base, "a", value));

        assertThat(text(ask(MatchKind.READ, 0, with(BY_B), 0))).isEqualTo("a,x1000");
        assertThat(engine.state().store().typeOf(1).partition(0).ordered())
                .singleElement()
                .satisfies(index -> assertThat(index.size()).isEqualTo(values.size()));
    }

    private void writeTogether(long transaction, String... values) {
        List<NewEntry> entries =
                Stream.of(values).map(value -> entry(FOREVER, base, "a", value)).toList();
        apply(origin().asks(n -> new Request.WriteBatch(n, transaction, entries)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void blockedRequests_whenEntriesArriveTogether_getTheLowest(boolean isUnderTransaction) {
        raise(FeatureLevel.CONSUMERS);
        long transaction = isUnderTransaction ? begin(FOREVER) : 0;
        ask(MatchKind.TAKE, transaction, with(BY_B), FOREVER);
        ask(MatchKind.TAKE, transaction, with(atLeast(1, "x0")), FOREVER);
        ask(MatchKind.READ, transaction, with(BY_B), FOREVER);
        long read = sequence;

        writeTogether(transaction, null, "x5", "x1", "x3");

        assertThat(completed).containsExactlyInAnyOrder((read - 2) + ":a,x1", (read - 1) + ":a,x3", read + ":a,x1");
    }

    @Test
    void blockedRead_whenAPlainTakeGetsTheLowest_stillSeesIt() {
        raise(FeatureLevel.CONSUMERS);
        takeBatch(with(), FOREVER, 9);
        ask(MatchKind.READ, 0, with(BY_B), FOREVER);
        long read = sequence;

        writeTogether(0, "x5", "x1");

        assertThat(completed).containsExactlyInAnyOrder((read - 1) + ":[a,x5, a,x1]", read + ":a,x1");
    }

    @Test
    void blockedRead_whenAnotherVersionArrives_getsIt() {
        raise(FeatureLevel.CONSUMERS);
        int lacking = define(new EntryType(List.of(level("Base", "a"))));
        ask(MatchKind.READ, 0, with(BY_B), FOREVER);

        write(lacking, "old");

        assertThat(completed).containsExactly((sequence - 1) + ":old");
    }

    @Test
    void blockedBatchTake_whenEntriesArriveTogether_getsTheLowestInOrder() {
        raise(FeatureLevel.CONSUMERS);
        takeBatch(with(BY_B), FOREVER, 2);

        writeTogether(0, "x5", "x3", "x1");

        assertThat(completed).containsExactly((sequence - 1) + ":[a,x1, a,x3]");
    }

    @Test
    void blockedRequests_withARangeBelowLevel6_getTheFirst() {
        raise(FeatureLevel.CONSUMERS - 1);
        ask(MatchKind.READ, 0, with(atLeast(1, "x0")), FOREVER);
        ask(MatchKind.TAKE, 0, with(atLeast(1, "x0")), FOREVER);

        writeTogether(0, "x5", "x1");

        assertThat(completed).containsExactly((sequence - 2) + ":a,x5", (sequence - 1) + ":a,x5");
    }

    @Test
    void take_withAnOrderBelowItsLevel_isRefused() {
        raise(FeatureLevel.CONSUMERS - 1);
        write(base, "a", "b");

        assertThat(ask(MatchKind.TAKE, 0, with(BY_B), 0))
                .isInstanceOfSatisfying(
                        CommandOutcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Refusal.BAD_REQUEST));
    }
}
