package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;

/** Tests batches, match sets and range queries in the engine. */
class EngineBatchTest extends EngineScenario {
    @Test
    void writeBatch_withOneBadEntry_writesNothing() {
        NewEntry good = entry(FOREVER, base, "x", "1");
        NewEntry bad = entry(0, base, "x", "2");
        assertThat(apply(origin().asks(n -> new Request.WriteBatch(n, 0, List.of(good, bad)))))
                .isInstanceOf(CommandOutcome.Refused.class);
        assertThat(apply(origin().asks(n -> new Request.WriteBatch(n, 0, List.of()))))
                .isInstanceOf(CommandOutcome.Refused.class);
        assertThat(take(base, null, null)).isEqualTo("nothing");
        var batch = origin().asks(n -> new Request.WriteBatch(n, 0, List.of(good, entry(100, base, "x", "2"))));
        CommandOutcome written = apply(batch);
        assertThat(written).isInstanceOfSatisfying(CommandOutcome.WrittenBatch.class, outcome -> {
            assertThat(outcome.entryIds()).hasSize(2).isSorted();
            assertThat(outcome.expiresAtMillis()).containsExactly(FOREVER, now + 100);
        });
        assertThat(apply(batch)).isEqualTo(written);
        assertThat(engine.state().store().table().size()).isEqualTo(2);
    }

    @Test
    void takeBatch_ofSeveralTemplates_takesEachEntryOnceOldestFirst() {
        write(base, "x", "1");
        write(base, "y", "2");
        write(base, "z", "3");
        write(base, "x", "4");
        write(sub, "x", "5", "c");
        List<EncodedTemplate> either =
                List.of(template(base, "x", null), template(base, null, "1"), template(base, "y", null));
        var batch = origin().asks(n -> new Request.TakeBatch(n, 0, either, 0, 3));
        assertThat(texts(apply(batch))).containsExactly("x,1", "y,2", "x,4");
        assertThat(texts(apply(batch))).containsExactly("x,1", "y,2", "x,4");
        assertThat(texts(takeBatch(either, 0, Long.MAX_VALUE))).containsExactly("x,5,c");
        assertThat(takeBatch(either, 0, 1)).isEqualTo(new CommandOutcome.NothingFound());
    }

    @Test
    void takeBatch_thatWaits_getsWhatOneCommandBrings() {
        assertThat(takeBatch(List.of(template(base, "x", null)), FOREVER, 2)).isEqualTo(new CommandOutcome.Blocked());
        blocked(MatchKind.TAKE, 0, 0, base, null, null);
        var entries = new ArrayList<NewEntry>();
        for (String key : List.of("y", "x", "x", "x")) {
            entries.add(entry(FOREVER, base, key, "" + entries.size()));
        }
        apply(origin().asks(n -> new Request.WriteBatch(n, 0, entries)));
        assertThat(completed).containsExactly("2:y,0", "1:[x,1, x,2]");
        assertThat(take(base, null, null)).isEqualTo("x,3");
    }

    @Test
    void contents_pageByPage_haveWhatIsStillThereOnce() {
        for (int i = 0; i < 6; i++) {
            write(base, "x", "" + i);
        }
        var page = page(origin().asks(n ->
                new Request.OpenContents(n, 0, List.of(template(base, "x", null), template(0)), 1_000, FOREVER, 2)));
        assertThat(texts(page)).containsExactly("x,0", "x,1");
        take(base, "x", "2");
        write(base, "x", "new");
        long after = last(page);
        page = page(readOn(page.contents(), after, 2));
        assertThat(texts(page)).containsExactly("x,3", "x,4");
        assertThat(texts(page(readOn(page.contents(), after, 2)))).containsExactly("x,3", "x,4");
        page = page(readOn(page.contents(), last(page), 2));
        assertThat(texts(page)).containsExactly("x,5");
        assertThat(page.last()).isTrue();
        now += 1_000;
        assertThat(apply(readOn(page.contents(), last(page), 2))).isInstanceOf(CommandOutcome.Refused.class);
    }

    @Test
    void contents_underATransaction_lockWhatIsReadAndEndWithIt() {
        write(base, "x", "0");
        long transaction = begin(FOREVER);
        apply(origin().asks(n -> new Request.Write(n, transaction, entry(FOREVER, base, "x", "own"))));
        write(base, "x", "2");
        var page = page(origin().asks(n ->
                new Request.OpenContents(n, transaction, List.of(template(base, "x", null)), 1_000, FOREVER, 2)));
        assertThat(texts(page)).containsExactly("x,0", "x,own");
        assertThat(take(base, "x", null)).isEqualTo("x,2");
        assertThat(take(base, "x", null)).isEqualTo("nothing");
        apply(origin().asks(n -> new Request.Abort(n, transaction)));
        assertThat(apply(readOn(page.contents(), last(page), 2))).isInstanceOf(CommandOutcome.Refused.class);
        assertThat(take(base, "x", null)).isEqualTo("x,0");
    }

    @Test
    void contents_ofAtMost_haveNoMoreHoweverTheyAreRead() {
        for (int i = 0; i < 6; i++) {
            write(base, "x", "" + i);
        }
        var page = page(origin().asks(n -> new Request.OpenContents(n, 0, List.of(template(0)), 1_000, 3, 2)));
        page = page(readOn(page.contents(), last(page), 5));
        assertThat(texts(page)).containsExactly("x,2");
        assertThat(page.last()).isTrue();
        page = page(origin().asks(n -> new Request.OpenContents(n, 0, List.of(template(0)), 1_000, 3, 5)));
        assertThat(page.contents()).isZero();
        assertThat(texts(page)).hasSize(3);
    }

    @Test
    void range_takesTheLowestValueFirstAndTheOldestOfThose() {
        for (int i = 0; i < 100; i++) {
            write(base, i % 2 == 0 ? "even" : "odd", String.format("v%02d", i * 37 % 50));
        }
        assertThat(ranged(MatchKind.TAKE, null, Comparison.AT_LEAST, "v10")).isEqualTo("even,v10");
        assertThat(ranged(MatchKind.TAKE, null, Comparison.GREATER, "v10")).isEqualTo("odd,v11");
        assertThat(ranged(MatchKind.TAKE, "even", Comparison.GREATER, "v10")).isEqualTo("even,v12");
        assertThat(ranged(MatchKind.TAKE, "odd", Comparison.LESS, "v02")).isEqualTo("odd,v01");
        assertThat(ranged(MatchKind.TAKE, null, Comparison.AT_MOST, "v")).isEqualTo("nothing");
        assertThat(ranged(MatchKind.TAKE, null, Comparison.GREATER, "w")).isEqualTo("nothing");
        assertThat(ranged(MatchKind.TAKE, null, Comparison.AT_LEAST, "")).isEqualTo("nothing");
        assertThat(ranged(MatchKind.READ, null, Comparison.NOT_EQUAL, "v00")).isEqualTo("odd,v37");
    }

    @Test
    void range_thatWaits_getsTheFirstEntryInIt() {
        var template = ranged(null, Comparison.GREATER, "m");
        apply(origin().asks(n -> new Request.Match(n, MatchKind.TAKE, 0, template, FOREVER, 0)));
        write(base, "x", "l");
        write(base, "x", null);
        write(base, "x", "mm");
        assertThat(completed).containsExactly("1:x,mm");
    }

    private String ranged(MatchKind kind, String key, Comparison comparison, String value) {
        return text(apply(origin().asks(n -> new Request.Match(n, kind, 0, ranged(key, comparison, value), 0, 0))));
    }

    private EncodedTemplate ranged(String key, Comparison comparison, String value) {
        var condition = new Condition(1, comparison, bytes(value));
        return new EncodedTemplate(base, pack(key, null), List.of(condition));
    }

    private CommandOutcome takeBatch(List<EncodedTemplate> templates, long timeout, long most) {
        return apply(origin().asks(n -> new Request.TakeBatch(n, 0, templates, timeout, most)));
    }

    private CommandOutcome.ContentsPage page(Command command) {
        return (CommandOutcome.ContentsPage) apply(command);
    }

    private static long last(CommandOutcome.ContentsPage page) {
        return page.entries().get(page.entries().size() - 1).entryId();
    }

    private Command readOn(long contents, long after, int count) {
        return origin().asks(n -> new Request.ReadContents(n, contents, after, count));
    }
}
