package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.InspectionTask;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.vocabulary.FoundEntry;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which entries go to disk, and which requests read them. */
class EngineLargeValuesTest extends EngineScenario {
    private static final String LARGE = "t".repeat(2_000);
    private static final long HOUR = 3_600_000;

    private boolean isHeapFull = true;
    private final MemoryValueStore store = new MemoryValueStore(1 << 10, () -> isHeapFull);

    EngineLargeValuesTest() {
        engine.keepValuesIn(store);
    }

    @BeforeEach
    void raise() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.NEWEST));
        session = open(2, 100 * HOUR);
    }

    private long bytesOnDisk() {
        return new SpaceUsage(engine).bytesOnDisk();
    }

    private Answer.Page ask(Question question) {
        InspectionTask task = engine.inspect(question, InsightsTest.NOTES);
        Answer answer;
        while ((answer = task.advance(256)) == null) {
            assertThat(store.reads).isPositive();
        }
        return (Answer.Page) answer;
    }

    @Test
    void writingSelectingClaimingCommittingAndExpiring_readNothing() {
        engine.keepHistory(() -> 1 << 20, client -> "");
        write(base, "1", LARGE);
        write(base, "2", LARGE);
        write(500, base, "3", LARGE);

        assertThat(take(base, null, "small")).isEqualTo("nothing");
        var claimed = (CommandOutcome.Attempted) apply(origin().asks(
                        n -> new ClaimRequest.Claim(n, template(base, "2", null), 0, new RetryPolicy(1, 0, 0), 1, 0)));
        FoundEntry entry = claimed.entries().get(0).entry();
        apply(origin().asks(n -> new Request.Commit(n, claimed.entries().get(0).transaction(), List.of())));
        now += 1_000;
        apply(new ServiceCommand.Tick());

        assertThat(new SpaceUsage(engine).entries()).isOne();
        assertThat(entry.length()).isEqualTo(pack("2", LARGE).length);
        assertThat(store.writes).isEqualTo(3);
        assertThat(store.reads).isZero();
    }

    @Test
    void query_withALargeValue_loadsOnlyTheEntriesWithALargeValueInThatField() {
        write(base, LARGE, "1");
        write(sub, LARGE + "x", "2", "c");
        write(base, "small", LARGE);
        var read = (Command.OfSession) match(MatchKind.READ, 0, 0, 0, base, LARGE + "x", null);

        assertThat(new SpaceUsage(engine).loadFor(read).field()).isEqualTo("Base.a");
        assertThat(text(apply(read))).isEqualTo(LARGE + "x,2,c");

        assertThat(store.reads).isEqualTo(2);
        assertThat(new SpaceUsage(engine).loadFor(read).bytes()).isZero();
        assertThat(bytesOnDisk()).isEqualTo(LARGE.length() + 1);
    }

    @Test
    void field_thatNoQueryHasComparedForTwoHours_goesToDiskAgain_unlessOneStillWaits() {
        assertThat(take(base, LARGE, null)).isEqualTo("nothing");
        blocked(MatchKind.TAKE, 0, 0, base, null, LARGE + "x");
        write(base, LARGE, "1");
        assertThat(store.writes).isZero();

        for (int hour = 0; hour < 3; hour++) {
            now += HOUR;
            apply(new ServiceCommand.Tick());
        }
        write(base, LARGE, "2");
        write(base, "3", LARGE + "x");

        assertThat(store.writes).isOne();
        assertThat(completed).singleElement().asString().endsWith("3," + LARGE + "x");
    }

    /** Its file would start below the last snapshot's ID, so a start would trust the unsynced records behind it. */
    @Test
    void entry_thatComesBackAfterATake_isNotOfferedToTheStoreAgain() {
        isHeapFull = false;
        write(base, "1", LARGE);
        take(base, "1", null);
        isHeapFull = true;

        apply(new IdempotentCommand.AbandonSession(session));

        assertThat(new SpaceUsage(engine).entries()).isOne();
        assertThat(store.writes).isZero();
    }

    @Test
    void console_listsWithoutReading_butOpensAndFiltersTheWholeEntry() {
        write(base, "1", LARGE);
        write(base, "2", "tu" + LARGE);

        List<FieldPreview> listed =
                ask(new Question.Browse(Filter.ALL, 0, false, 10)).rows().get(0).cells();
        assertThat(listed.get(1).isLarge()).isTrue();
        assertThat(listed.get(1).isWhole()).isFalse();
        assertThat(store.reads).isZero();

        assertThat(ask(new Question.Inspect(1)).rows().get(0).cells().get(1).shown())
                .isEqualTo(bytes(LARGE));
        var filter = new Filter("Base", List.of(new Filter.Test("b", Filter.Comparison.GREATER, bytes("tu"))));
        assertThat(ask(new Question.Browse(filter, 0, false, 10)).rows())
                .extracting(Row::entry)
                .containsExactly(2L);
    }

    @Test
    void why_withARangeOverValuesOnDisk_findsTheEntryThatMatches() {
        write(base, "1", LARGE);
        write(base, "2", "tu" + LARGE);
        var filter = new Filter("Base", List.of(new Filter.Test("b", Filter.Comparison.GREATER, bytes("tu"))));

        InspectionTask task = engine.inspect(new Question.Foresee(filter, true), InsightsTest.NOTES);
        Answer answer;
        while ((answer = task.advance(256)) == null) {
            assertThat(store.reads).isPositive();
        }

        assertThat(((Answer.Explanation) answer).fitting())
                .extracting(Row::entry)
                .containsExactly(2L);
    }
}
