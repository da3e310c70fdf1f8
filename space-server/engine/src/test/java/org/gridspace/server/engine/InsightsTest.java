package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.InspectionMetadata;
import org.gridspace.server.engine.command.InspectionTask;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.RetryPolicy;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;

/** Tests the engine's answers to inspection queries. */
class InsightsTest extends EngineScenario {
    private static final int ALL_AT_ONCE = 1_000_000;
    private static final long SHARED = 1L << 50;
    private static final long ENDED_SESSION = 77;

    /** Fake metadata that uses each ID as its timestamp. */
    static final InspectionMetadata NOTES = new InspectionMetadata() {
        @Override
        public long nowMillis() {
            return 2_000;
        }

        @Override
        public long sinceMillis() {
            return 5;
        }

        @Override
        public long entryWritten(long entry) {
            return entry;
        }

        @Override
        public long waitBegan(long order) {
            return order;
        }

        @Override
        public long transactionBegan(long transaction) {
            return transaction;
        }

        @Override
        public long lastSessionOf(long transaction) {
            return transaction == SHARED ? ENDED_SESSION : 0;
        }

        @Override
        public long disconnectedSinceMillis(long session) {
            return 3;
        }

        @Override
        public String nameOf(long session) {
            return "client-" + session;
        }

        @Override
        public String addressOf(long session) {
            return "";
        }

        @Override
        public Capacity capacity() {
            return new Capacity(1, 2, 3, 4);
        }
    };

    private <A extends Answer> A ask(Question question, Class<A> kind) {
        return kind.cast(engine.inspect(question, NOTES).advance(ALL_AT_ONCE));
    }

    private static byte[] textual(String text) {
        return ("t" + text + "\0").getBytes(StandardCharsets.UTF_8);
    }

    private void writeTexts(int type, String... texts) {
        String[] values = new String[texts.length];
        for (int i = 0; i < texts.length; i++) {
            values[i] = new String(textual(texts[i]), StandardCharsets.UTF_8);
        }
        write(type, values);
    }

    private static Filter filter(String className, String field, String text) {
        return new Filter(className, List.of(new Filter.Test(field, Filter.Comparison.IS, textual(text))));
    }

    private static List<Long> numbers(Answer.Page page) {
        return page.rows().stream().map(Row::entry).toList();
    }

    @Test
    void browsing_goesOnWhereItHasReached_inBothDirections() {
        for (int i = 1; i <= 7; i++) {
            write(i % 2 == 0 ? sub : base, i % 2 == 0 ? new String[] {"x", "y", "z"} : new String[] {"x", "y"});
        }
        Answer.Page first = ask(new Question.Browse(Filter.ALL, 0, false, 3), Answer.Page.class);
        Answer.Page second = ask(new Question.Browse(Filter.ALL, first.reached(), false, 100), Answer.Page.class);
        Answer.Page newest = ask(new Question.Browse(Filter.ALL, 0, true, 2), Answer.Page.class);
        Answer.Page before = ask(new Question.Browse(Filter.ALL, newest.reached(), true, 2), Answer.Page.class);
        assertThat(numbers(first)).containsExactly(1L, 2L, 3L);
        assertThat(first.end()).isFalse();
        assertThat(numbers(second)).containsExactly(4L, 5L, 6L, 7L);
        assertThat(second.end()).isTrue();
        assertThat(numbers(newest)).containsExactly(7L, 6L);
        assertThat(numbers(before)).containsExactly(5L, 4L);
    }

    /** Writes an entry and claims it, which requires that no other entry is available. Returns the claim. */
    private long writeAndClaim(String text) {
        writeTexts(base, text, "1");
        var retry = new RetryPolicy(1, 0, 0);
        var claimed = (CommandOutcome.Attempted)
                apply(origin().asks(n -> new ClaimRequest.Claim(n, template(base, null, null), 0, retry, 1, 0)));
        return claimed.entries().get(0).transaction();
    }

    private void release(long claim, ClaimRequest.Release.Kind kind, long delayMillis) {
        assertThat(apply(origin().asks(n -> new ClaimRequest.Release(n, claim, kind, delayMillis, "no stock"))))
                .isEqualTo(new CommandOutcome.Done());
    }

    @Test
    void browsing_delayedDeadAndClaimedEntries_showsTheirStates() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.CONSUMERS));
        release(writeAndClaim("a"), ClaimRequest.Release.Kind.POSTPONED, 700);
        release(writeAndClaim("b"), ClaimRequest.Release.Kind.FAILED, 0);
        long claim = writeAndClaim("c");

        assertThat(ask(new Question.Browse(Filter.ALL, 0, false, 9), Answer.Page.class)
                        .rows())
                .extracting(Row::hold)
                .containsExactly(
                        new Row.Hold(Row.Keeping.DELAYED, 0, 0, now + 700, 0, "no stock"),
                        new Row.Hold(Row.Keeping.DEAD, 0, 0, FOREVER, 1, "no stock"),
                        new Row.Hold(Row.Keeping.TAKEN, claim, session, now + 10_000));
        assertThat(ask(new Question.Figures(), Answer.Figures.class).types().get(0))
                .extracting(
                        Answer.TypeFigures::entries,
                        Answer.TypeFigures::held,
                        Answer.TypeFigures::delayed,
                        Answer.TypeFigures::dead)
                .containsExactly(3L, 3L, 1L, 1L);
    }

    @Test
    void explanation_withMoreDelayedEntriesThanAreChecked_stillFindsTheOthers() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.CONSUMERS));
        for (int i = 0; i < 21_000; i++) {
            var entry = new NewEntry(base, PackedFields.pack(new byte[][] {textual("open"), null}), FOREVER);
            apply(origin().asks(n -> new ClaimRequest.WriteAfter(n, entry, 5_000)));
        }
        release(writeAndClaim("open"), ClaimRequest.Release.Kind.REJECTED, 0);
        writeTexts(base, "open", "1");

        Answer.Explanation why = ask(new Question.Foresee(filter("Base", "a", "open"), true), Answer.Explanation.class);

        assertThat(why.looked()).isEqualTo(20_000);
        assertThat(why.proof())
                .extracting(Answer.Proof::settled, Answer.Proof::free, Answer.Proof::delayed, Answer.Proof::dead)
                .containsExactly(false, 1L, 19_998L, 1L);
        assertThat(why.fitting())
                .extracting(row -> row.hold().keeping())
                .startsWith(Row.Keeping.FREE, Row.Keeping.DELAYED)
                .endsWith(Row.Keeping.DEAD);
    }

    @Test
    void browsing_byFieldOfASuperclass_findsSubclassesToo() {
        writeTexts(base, "open", "1");
        writeTexts(sub, "open", "2", "3");
        writeTexts(base, "paid", "4");
        assertThat(numbers(ask(new Question.Browse(filter("Base", "a", "open"), 0, false, 9), Answer.Page.class)))
                .containsExactly(1L, 2L);
        assertThat(numbers(ask(new Question.Browse(filter("Sub", "c", "3"), 0, false, 9), Answer.Page.class)))
                .containsExactly(2L);
    }

    @Test
    void browsing_inSteps_saysHowFarItHasLooked() {
        for (int i = 0; i < 100; i++) {
            writeTexts(base, "open", "1");
        }
        InspectionTask inquiry = engine.inspect(new Question.Browse(filter("Base", "a", "paid"), 0, false, 9), NOTES);
        assertThat(inquiry.advance(40)).isNull();
        writeTexts(base, "paid", "1");
        Answer.Page soFar = (Answer.Page) inquiry.currentAnswer();
        assertThat(soFar.reached()).isEqualTo(40);
        assertThat(soFar.end()).isFalse();
        assertThat(numbers((Answer.Page) inquiry.advance(ALL_AT_ONCE))).containsExactly(101L);
    }

    @Test
    void heldEntry_isShownWithWhoHoldsIt() {
        write(base, "x", "1");
        long transaction = begin(5_000);
        take(MatchKind.TAKE, transaction, base, null, null);
        Row row = ask(new Question.Inspect(1), Answer.Page.class).rows().get(0);
        assertThat(row.hold()).isEqualTo(new Row.Hold(Row.Keeping.TAKEN, transaction, session, now + 5_000));
        assertThat(row.writtenMillis()).isEqualTo(1);
        assertThat(ask(new Question.Inspect(2), Answer.Page.class).rows()).isEmpty();
    }

    @Test
    void waitWithATypingError_findsTheValueThatWasMeant() {
        for (int i = 0; i < 30; i++) {
            writeTexts(base, i % 3 == 0 ? "shipped" : i % 3 == 1 ? "open" : "paid", "1");
        }
        blocked(MatchKind.TAKE, 0, 0, base, new String(textual("shiped"), StandardCharsets.UTF_8), null);
        Answer.Wait wait =
                ask(new Question.Waits(0), Answer.Waiting.class).waits().get(0);
        Answer.Explanation why = ask(new Question.Explain(wait.number()), Answer.Explanation.class);
        Answer.Finding finding = why.findings().get(0);
        assertThat(wait.client()).isEqualTo(session);
        assertThat(finding.missedAlone()).isEqualTo(30);
        assertThat(finding.values().get(0).resembles()).isTrue();
        assertThat(finding.values().get(0).value().shown()).isEqualTo(textual("shipped"));
        assertThat(finding.values().get(0).count()).isEqualTo(10);
        assertThat(finding.values().subList(1, 3)).noneMatch(Answer.ValueCount::resembles);
        assertThat(why.nearest().get(0).cells().get(0).shown()).isEqualTo(textual("shipped"));
    }

    @Test
    void waitForWhatATransactionHolds_findsTheHolder() {
        write(base, "x", "1");
        write(base, "y", "1");
        long transaction = begin(FOREVER);
        take(MatchKind.TAKE, transaction, base, "x", null);
        blocked(MatchKind.TAKE, 0, 0, base, "x", null);
        Answer.Explanation why = ask(new Question.Explain(1), Answer.Explanation.class);
        assertThat(why.fits()).isEqualTo(1);
        assertThat(why.fitting().get(0).hold().transaction()).isEqualTo(transaction);
    }

    @Test
    void claim_whoseGroupHasAllItsSeveralClaims_doesNotBlameADeadEntry() {
        apply(new ServiceCommand.RaiseLevel(FeatureLevel.TURNS));
        release(writeAndClaim("open"), ClaimRequest.Release.Kind.REJECTED, 0);
        writeAndClaim("open");
        writeAndClaim("open");
        writeTexts(base, "open", "1");
        var retry = new RetryPolicy(1, 0, 0);
        apply(origin().asks(n -> new ClaimRequest.Claim(n, template(base, null, null), FOREVER, retry, 1, 0, 0, 2)));

        assertThat(ask(new Question.Explain(1), Answer.Explanation.class).proof())
                .extracting(Answer.Proof::obstacle, Answer.Proof::dead)
                .containsExactly(Answer.Obstacle.GROUP, 0L);
    }

    @Test
    void entriesThatComeWhileOneLooks_areLookedAtToo() {
        for (int i = 0; i < 100; i++) {
            writeTexts(base, "open", "1");
        }
        InspectionTask inquiry = engine.inspect(new Question.Foresee(filter("Base", "a", "paid"), true), NOTES);
        assertThat(inquiry.advance(60)).isNull();
        long transaction = begin(FOREVER);
        take(MatchKind.TAKE, transaction, base, null, null);
        writeTexts(base, "paid", "2");
        var why = (Answer.Explanation) inquiry.advance(ALL_AT_ONCE);
        assertThat(why.proof().whole()).isTrue();
        assertThat(why.looked()).isEqualTo(101);
        assertThat(why.fits()).isEqualTo(1);
        assertThat(why.proof().free()).isEqualTo(1);
    }

    @Test
    void waitThatIsServedWhileOneLooks_isGone() {
        for (int i = 0; i < 100; i++) {
            writeTexts(base, "open", "1");
        }
        blocked(MatchKind.TAKE, 0, 0, base, new String(textual("paid"), StandardCharsets.UTF_8), null);
        InspectionTask inquiry = engine.inspect(new Question.Explain(1), NOTES);
        assertThat(inquiry.advance(60)).isNull();
        writeTexts(base, "paid", "1");
        assertThat(inquiry.advance(ALL_AT_ONCE)).isInstanceOf(Answer.Gone.class);
    }

    @Test
    void holdOfATransactionThatIsNoSessions_isHisWhoActedUnderIt_alsoWhenHeHasLeft() {
        write(base, "x", "1");
        apply(origin().asks(n -> new Request.Begin(n, SHARED, FOREVER)));
        take(MatchKind.TAKE, SHARED, base, "x", null);
        Row row = ask(new Question.Inspect(1), Answer.Page.class).rows().get(0);
        Answer.Transaction open = ask(new Question.Transactions(0), Answer.Transactions.class)
                .transactions()
                .get(0);
        Answer.Clients clients = ask(new Question.Clients(0), Answer.Clients.class);
        assertThat(row.hold().client()).isEqualTo(ENDED_SESSION);
        assertThat(open.client()).isEqualTo(ENDED_SESSION);
        assertThat(clients.clients())
                .last()
                .isEqualTo(new Answer.Client(ENDED_SESSION, "client-77", "", false, 3, 0, 1, 0));
        assertThat(ask(new Question.Clients(ENDED_SESSION), Answer.Clients.class)
                        .clients())
                .isEmpty();
    }

    @Test
    void valueOfAnotherKind_isCounted() {
        write(base, "1-one", "1");
        write(base, "1-two", "1");
        var filter = new Filter(
                "Base", List.of(new Filter.Test("a", Filter.Comparison.IS, "2-one".getBytes(StandardCharsets.UTF_8))));
        Answer.Explanation why = ask(new Question.Foresee(filter, true), Answer.Explanation.class);
        assertThat(why.findings().get(0).otherKind()).isEqualTo(2);
    }

    @Test
    void classWithOtherFields_isNamed() {
        int other = define(new EntryType(List.of(level("Base", "a", "b", "z"))));
        write(other, "x", "1", "2");
        Answer.Explanation why = ask(new Question.Foresee(filter("Base", "q", "1"), true), Answer.Explanation.class);
        assertThat(why.there()).isZero();
        assertThat(why.classes().get(0).type()).isEqualTo(other);
        assertThat(why.classes().get(0).entries()).isEqualTo(1);
    }

    @Test
    void waitCutShort_findsNothing() {
        blocked(MatchKind.TAKE, 0, 0, base, "x", null);
        long waiting = sequence;
        assertThat(apply(new IdempotentCommand.CutShort(session, true, 1))).isEqualTo(new CommandOutcome.Done());
        assertThat(completed).containsExactly(waiting + ":nothing");
        assertThat(apply(new IdempotentCommand.CutShort(session, true, 1))).isInstanceOf(CommandOutcome.Refused.class);
    }

    @Test
    void transactionCutShort_isUndone() {
        write(base, "x", "1");
        long transaction = begin(FOREVER);
        take(MatchKind.TAKE, transaction, base, "x", null);
        long other = open(2, 10_000);
        assertThat(apply(new IdempotentCommand.CutShort(other, false, transaction)))
                .isEqualTo(new CommandOutcome.Done());
        assertThat(take(base, "x", null)).isEqualTo("x,1");
    }

    @Test
    void figures_countWhatWasDone() {
        write(base, "x", "1");
        write(base, "y", "1");
        take(MatchKind.READ, 0, base, null, null);
        take(base, "x", null);
        Answer.TypeFigures figures =
                ask(new Question.Figures(), Answer.Figures.class).types().get(0);
        assertThat(figures).isEqualTo(new Answer.TypeFigures(base, 1, 0, pack("y", "1").length, 2, 1, 1));
    }

    @Test
    void looking_changesNothing() {
        write(base, "x", "1");
        take(MatchKind.TAKE, begin(FOREVER), base, null, null);
        blocked(MatchKind.TAKE, 0, 0, base, "x", null);
        apply(origin().asks(n -> new Request.AcquireLock(n, "scene", 0)));
        byte[] before = Images.of(engine);
        List<Question> questions = new ArrayList<>(List.of(
                new Question.Figures(),
                new Question.Browse(Filter.ALL, 0, true, 9),
                new Question.Inspect(1),
                new Question.ReadField(1, 0, 0),
                new Question.Waits(0),
                new Question.Explain(1),
                new Question.Foresee(filter("Base", "a", "x"), true),
                new Question.Clients(0),
                new Question.Transactions(0),
                new Question.Locks(""),
                new Question.Heaps()));
        questions.forEach(question -> assertThat(ask(question, Answer.class)).isNotNull());
        assertThat(Images.of(engine)).isEqualTo(before);
    }

    @Test
    void field_isReadInChunks() {
        write(base, "hello", null);
        assertThat(ask(new Question.ReadField(1, 0, 2), Answer.FieldChunk.class).bytes())
                .isEqualTo(bytes("llo"));
        assertThat(ask(new Question.ReadField(1, 0, 5), Answer.FieldChunk.class).bytes())
                .isEmpty();
        assertThat(ask(new Question.ReadField(1, 1, 0), Answer.FieldChunk.class).bytes())
                .isEmpty();
        assertThat(ask(new Question.ReadField(1, 7, 0), Answer.FieldChunk.class).bytes())
                .isEmpty();
        assertThat(ask(new Question.Inspect(1), Answer.Page.class).rows().get(0).cells())
                .last()
                .isEqualTo(FieldPreview.NULL);
    }
}
