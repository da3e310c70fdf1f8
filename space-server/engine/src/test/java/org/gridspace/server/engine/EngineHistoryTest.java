package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Story;
import org.gridspace.insight.Story.Kind;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.InspectionTask;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.session.LockTokenEntries;
import org.gridspace.server.engine.work.HistoryRing;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Operation;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the folding, the search and the limits of the history by example. */
class EngineHistoryTest extends EngineScenario {
    private long limit = 4L * HistoryRing.PAGE_BYTES;

    @BeforeEach
    void record() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.NEWEST));
        engine.keepHistory(() -> limit, number -> "program" + number);
    }

    private CommandOutcome ask(LongFunction<Operation> request) {
        CommandOutcome outcome = apply(origin().asks(request));
        acknowledge();
        return outcome;
    }

    private void acknowledge() {
        apply(new IdempotentCommand.Acknowledge(session, sequence, new long[0]));
    }

    private void pass(int type, String... fields) {
        write(type, fields);
        assertThat(take(type, new String[fields.length])).isNotEqualTo("nothing");
        acknowledge();
    }

    private void release(ClaimRequest.Release.Kind kind, String reason) {
        var retry = new RetryPolicy(10_000, 0, 0);
        var claimed = (CommandOutcome.Attempted)
                ask(n -> new ClaimRequest.Claim(n, template(base, null, null), 0, retry, 1, 0));
        ask(n -> new ClaimRequest.Release(n, claimed.entries().get(0).transaction(), kind, 0, reason));
    }

    private static Filter where(String a) {
        return new Filter("Base", List.of(new Filter.Test("a", Filter.Comparison.IS, bytes(a))));
    }

    private Story story(String a) {
        List<Story> all = Histories.all(engine, where(a), true);
        assertThat(all).hasSize(1);
        return all.get(0);
    }

    private static List<String> kinds(Story story) {
        return story.events().stream()
                .map(event -> event.kind() + (event.times() == 1 ? "" : "*" + event.times()))
                .toList();
    }

    private HistoryRing ring() {
        return engine.state().history().ring();
    }

    @Test
    void failures_repeated_foldIntoOneAttemptWithTheLastReason() {
        write(base, "x", "b");
        for (int i = 1; i <= 600; i++) {
            now++;
            release(ClaimRequest.Release.Kind.FAILED, "try " + i);
        }

        assertThat(kinds(story("x"))).containsExactly("WRITTEN", "CLAIMED*600", "FAILED*600");
        assertThat(story("x").events().get(2))
                .extracting("reason", "firstMillis", "lastMillis")
                .containsExactly("try 600", 1_001L, 1_600L);
    }

    @Test
    void abortedTransactions_thatReadAndTake_foldToo() {
        write(base, "x", "b");
        for (int i = 0; i < 3; i++) {
            long transaction = begin(FOREVER);
            take(MatchKind.READ, transaction, base, "x", null);
            take(MatchKind.TAKE, transaction, base, "x", null);
            ask(n -> new Request.Abort(n, transaction));
        }

        assertThat(kinds(story("x"))).containsExactly("WRITTEN", "READ*3", "HELD*3", "ABORTED*3");
    }

    @Test
    void returns_withoutAnAbort_nameTheirCause() {
        write(base, "x", "b");
        take(MatchKind.TAKE, begin(10), base, "x", null);
        now += 10;
        take(MatchKind.TAKE, begin(FOREVER), base, "x", null);
        now += 10_000;
        apply(new ServiceCommand.Tick());

        assertThat(kinds(story("x"))).containsExactly("WRITTEN", "HELD", "TIMED_OUT", "HELD", "ABANDONED");
        assertThat(story("x").events().get(0).name())
                .as("the name of an ended session")
                .isEqualTo("program" + session);
    }

    @Test
    void name_inTheLog_isUsedWhileItsSessionIsOpenAndAfterwards() {
        apply(new ServiceCommand.NameClient(session, "checkout"));
        write(base, "x", "b");
        assertThat(story("x").events().get(0).name()).isEqualTo("checkout");

        apply(new IdempotentCommand.CloseSession(session));
        apply(new ServiceCommand.NameClient(session, "too late"));

        assertThat(story("x").events().get(0).name()).isEqualTo("checkout");
        assertThat(engine.state().history().nameOf(session)).isEqualTo("program" + session);
    }

    @Test
    void story_thatDoesNotFold_keepsItsBeginningAndItsEnd() {
        write(base, "x", "b");
        for (int i = 0; i < 100; i++) {
            release(i % 2 == 0 ? ClaimRequest.Release.Kind.FAILED : ClaimRequest.Release.Kind.POSTPONED, "try " + i);
        }
        Story story = story("x");

        assertThat(story.events()).hasSize(Story.MOST_EVENTS);
        assertThat(story.omitted()).isEqualTo(201 - Story.MOST_EVENTS);
        assertThat(story.events().get(0).kind()).isEqualTo(Kind.WRITTEN);
        assertThat(story.events().get(Story.MOST_EVENTS - 1).reason()).isEqualTo("try 99");
    }

    @Test
    void ring_underTraffic_growsToItsLimitAndSaysHowFarBackItReaches() {
        assertThat(ring().bytes()).isZero();
        write(sub, "stays", "b", "c");
        take(MatchKind.TAKE, begin(FOREVER), sub, "stays", null, null);
        assertThat(ring().bytes()).isEqualTo(HistoryRing.PAGE_BYTES);
        assertThat(ring().sinceMillis()).isZero();
        for (int i = 0; i < 1_000; i++) {
            now++;
            pass(base, "n" + i, "v".repeat(i % 100 == 0 ? 1 << 20 : 300));
        }

        assertThat(ring().bytes()).isEqualTo(limit);
        assertThat(Histories.all(engine, where("n0"), true)).isEmpty();
        assertThat(story("stays").events()).isEmpty();
        assertThat(kinds(story("n" + (ring().sinceMillis() - 1_000)))).containsExactly("WRITTEN", "TAKEN");
        assertThat(Histories.all(engine, where("n" + (ring().sinceMillis() - 1_003)), true))
                .isEmpty();
        assertThat(story("n900").cells().get(1).length()).isEqualTo(1 << 20);
        assertThat(story("n900").cells().get(1).shown()).hasSize(HistoryRing.FIELD_BYTES);

        limit /= 2;
        engine.trimHistory();
        assertThat(ring().bytes()).isEqualTo(limit);
        assertThat(kinds(story("n999"))).containsExactly("WRITTEN", "TAKEN");
    }

    @Test
    void entry_withLongValuesInAllPossibleFields_fitsAndIsFound() {
        String[] names = IntStream.range(0, EntryType.MAX_FIELDS)
                .mapToObj(i -> "f" + (1_000 + i))
                .toArray(String[]::new);
        int wide = define(new EntryType(List.of(level("Wide", names))));
        pass(wide, Collections.nCopies(names.length, "v".repeat(1_000)).toArray(String[]::new));
        pass(base, "v".repeat(1_000), "b");

        assertThat(Histories.all(engine, Filter.ALL, true).get(0).cells()).hasSize(names.length);
        assertThat(story("v".repeat(1_000)).isGone()).isTrue();
    }

    @Test
    void removedValues_shortLongAndNullInAnyOrder_keepTheirLengthsAndBeginnings() {
        int[] lengths = {-1, 1, HistoryRing.FIELD_BYTES, HistoryRing.FIELD_BYTES + 1, 20_000};
        int count = lengths.length;
        for (int n = 0; n < count * count * count; n++) {
            int[] chosen = {lengths[n % count], lengths[n / count % count], lengths[n / count / count]};
            String[] values = new String[chosen.length];
            Arrays.setAll(values, i -> chosen[i] < 0 ? null : String.valueOf(i).repeat(chosen[i]));
            pass(sub, values);

            List<FieldPreview> cells = Histories.finish(Histories.start(engine, Filter.ALL, Long.MAX_VALUE, true))
                    .stories()
                    .get(0)
                    .cells();
            assertThat(cells).hasSameSizeAs(values);
            for (int i = 0; i < values.length; i++) {
                int kept = Math.min(chosen[i], HistoryRing.FIELD_BYTES);
                assertThat(cells.get(i).length()).isEqualTo(Math.max(0, chosen[i]));
                assertThat(cells.get(i).shown()).isEqualTo(kept < 0 ? null : bytes(values[i].substring(0, kept)));
            }
        }
    }

    @Test
    void entriesOfTheGrid_inAnyNumber_leaveTheHistoryAlone() {
        pass(base, "x", "b");
        int task = define(new EntryType(List.of(level("org.gridspace.job.QueuedTaskEntry", "job", "task"))));
        int token = define(LockTokenEntries.TYPE);
        for (int i = 0; i < 2_000; i++) {
            pass(i % 2 == 0 ? task : token, "j", "v".repeat(300));
        }
        write(task, "j", "waiting");

        assertThat(Histories.all(engine, Filter.ALL, true))
                .extracting(Story::entry)
                .containsExactly(1L);
        assertThat(ring().bytes()).isEqualTo(HistoryRing.PAGE_BYTES);
    }

    @Test
    void search_whileTheRingTurnsOver_endsAndClaimsNothingThatIsLost() {
        for (int steps : new int[] {10, 700, 1_500}) {
            for (int i = 0; i < 600; i++) {
                pass(base, "old", "v".repeat(300));
            }
            InspectionTask task = Histories.start(engine, where("old"), Long.MAX_VALUE, true);
            assertThat(task.advance(steps)).isNull();
            now++;
            for (int i = 0; i < 1_000; i++) {
                pass(base, "new", "v".repeat(300));
            }
            Answer.History answer = Histories.finish(task);

            assertThat(answer.sinceMillis()).isEqualTo(now);
            assertThat(answer.stories()).allMatch(story -> story.events().isEmpty());
        }
    }
}
