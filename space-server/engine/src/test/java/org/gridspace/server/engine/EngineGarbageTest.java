package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.server.engine.heap.HeapGarbageCollector;
import org.gridspace.server.engine.session.HeapState;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapGcAction;
import org.gridspace.vocabulary.heap.HeapGcAction.Pinning;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapReference;
import org.junit.jupiter.api.Test;

/** Tests which nodes of a shared heap survive garbage collection. */
class EngineGarbageTest extends HeapScenario {
    private static final long ROOT = 1;
    private static final long X = 1_001;
    private static final long Y = 1_002;
    private static final long Z = 1_003;
    private static final HeapPart NULL = new HeapPart(0, new byte[0]);

    @Override
    int level() {
        return 3;
    }

    private static HeapPart to(long object) {
        return new HeapPart(
                0,
                ByteBuffer.allocate(9).put(HeapReference.OBJECT).putLong(object).array());
    }

    private HeapState heap() {
        return engine.state().heaps().get(HEAP);
    }

    private List<Long> nodes() {
        List<Long> all = new ArrayList<>();
        heap().nodes().forEach(node -> all.add(node.number()));
        return all;
    }

    private long begin() {
        return news(step(session).then(new HeapGcAction.Collect(heap().epoch())))
                .round()
                .asked();
    }

    private void has(long of, long round, Long... nodes) {
        news(step(of).then(new HeapGcAction.Has(round, List.of(nodes), true)));
    }

    private void pin(Pinning how, Long... nodes) {
        news(step(session).then(new HeapGcAction.Pin(how, List.of(nodes))));
    }

    /** Advances time to the collector's next action while keeping the scenario's session alive. */
    private void goOn() {
        long due = heap().collector().dueMillis();
        while (now < due) {
            now = Math.min(due, now + 5_000);
            apply(new IdempotentCommand.RenewSession(session));
        }
    }

    private void finish() {
        while (heap().collector().state().trace() != null) {
            goOn();
            SpaceInvariants.check(engine);
        }
    }

    private void collect(Long... had) {
        has(session, begin(), had);
        finish();
    }

    @Test
    void circle_thatNothingReaches_goes() {
        news(step(session)
                .object(ROOT, "a", to(X))
                .object(X, "a", NULL)
                .object(Y, "a", to(Z))
                .object(Z, "a", to(Y))
                .then(NOTHING));

        collect();

        assertThat(nodes()).containsExactlyInAnyOrder(ROOT, X);
    }

    @Test
    void objects_inAValueOrALargeArray_stay() {
        var array = new HeapChange.Made(
                9_000, HeapKind.ARRAY, "[La;", 100_000, List.of(new HeapPart(99_999, to(Y).bytes())));
        news(step(session)
                .object(ROOT, "a", new HeapPart(0, HeapReference.value(new byte[] {1}, new long[] {X})))
                .object(X, "a", new HeapPart(0, HeapReference.toArray(9_000)))
                .change(array)
                .object(Y, "a", NULL)
                .object(Z, "a", NULL)
                .then(NOTHING));

        collect();

        assertThat(nodes()).containsExactlyInAnyOrder(ROOT, X, 9_000L, Y);
    }

    @Test
    void array_thatAProcessHas_outlivesItsObject() {
        news(step(session)
                .object(X, "a", new HeapPart(0, HeapReference.toArray(Y)))
                .change(new HeapChange.Made(Y, HeapKind.BLOCK, "[I", 8, List.of()))
                .then(NOTHING));

        collect(Y);
        assertThat(nodes()).containsExactly(Y);
        collect();
        assertThat(nodes()).isEmpty();
    }

    @Test
    void reference_takenFromASlotAfterAHolderHasAnswered_keepsItsObject() {
        news(step(session)
                .object(ROOT, "a", to(X))
                .object(X, "a", to(Y))
                .object(Y, "a", NULL)
                .then(NOTHING));
        news(step(b).then(NOTHING));
        long round = begin();
        has(session, round);

        news(step(session).write(ROOT, NULL).then(NOTHING));
        has(b, round);
        finish();

        assertThat(nodes()).containsExactlyInAnyOrder(ROOT, X, Y);
    }

    @Test
    void reference_passedOnBeforeAHolderAnswers_keepsItsObject() {
        news(step(session).object(X, "a", NULL).then(NOTHING));
        long round = begin();

        news(step(session).object(ROOT, "a", to(X)).then(NOTHING));
        has(session, round);
        finish();

        assertThat(nodes()).containsExactlyInAnyOrder(ROOT, X);
    }

    @Test
    void pinned_staysUntilEachResultIsRead_orForGood() {
        news(step(session).object(X, "a", NULL).object(Y, "a", NULL).then(NOTHING));
        pin(Pinning.UNTIL_READ, X, Y);
        pin(Pinning.UNTIL_READ, X);
        pin(Pinning.FOR_GOOD, Y);

        pin(Pinning.READ, X, Y);
        collect();
        assertThat(nodes()).containsExactlyInAnyOrder(X, Y);

        pin(Pinning.READ, X, Y);
        collect();
        assertThat(nodes()).containsExactly(Y);
    }

    @Test
    void result_readAfterItsMasterHasAnswered_keepsItsObject() {
        news(step(session).object(X, "a", NULL).then(NOTHING));
        pin(Pinning.UNTIL_READ, X);

        has(session, begin());
        pin(Pinning.READ, X);
        finish();

        assertThat(nodes()).containsExactly(X);
    }

    @Test
    void pin_thatIsRepeated_countsOnce() {
        news(step(session).object(X, "a", NULL).then(NOTHING));
        var pinning = step(session).then(new HeapGcAction.Pin(Pinning.UNTIL_READ, List.of(X)));
        news(pinning);
        news(pinning);

        pin(Pinning.READ, X);
        collect();

        assertThat(nodes()).isEmpty();
    }

    @Test
    void holder_thatIsAway_keepsWhatItWasToldOfForTenMinutes_andNothingLater() {
        news(step(b).object(X, "a", NULL).then(NOTHING));
        long known = heap().epoch();
        news(step(session)
                .in(HEAP, HeapLimits.LONGEST_LEASE_MILLIS)
                .object(Y, "a", NULL)
                .then(NOTHING));

        collect();
        assertThat(engine.state().sessions().get(b)).isNull();
        assertThat(nodes()).containsExactly(X);

        long before = now;
        collect();
        assertThat(now - before).as("not waited for again").isLessThan(100);
        assertThat(nodes()).containsExactly(X);

        now += HeapLimits.ABSENCE_MILLIS;
        session = open(4, 10_000);
        collect();
        assertThat(nodes()).isEmpty();
        assertThat(news(step(open(5, 10_000)).as(b).since(known).then(NOTHING)).all())
                .isTrue();
    }

    @Test
    void holder_thatWasMissed_isToldToListen_once() {
        news(step(b).then(NOTHING));
        collect();
        long back = open(4, 10_000);

        assertThat(news(step(back).as(b).then(NOTHING)).round().asked()).isZero();
        assertThat(news(step(back).as(b).then(NOTHING)).round()).isNull();
    }

    @Test
    void program_thatHasClosedItsSession_keepsNothingForLong() {
        news(step(b).object(X, "a", NULL).then(NOTHING));
        apply(new IdempotentCommand.CloseSession(b));

        collect();
        assertThat(nodes()).containsExactly(X);
        now += 5_000;
        collect();
        assertThat(nodes()).isEmpty();
    }

    @Test
    void reading_isAnsweredWithoutTheLog_untilThereAreObjectsThatItsHolderIsNotKnownToKnow() {
        assertThat(engine.answerReadOnly(step(b).in(HEAP, 0).then(NOTHING))).isNull();
        news(step(session).object(X, "a", NULL).then(NOTHING));
        news(step(b).then(NOTHING));
        news(step(session).write(X, to(X)).then(NOTHING));
        assertThat(engine.answerReadOnly(step(b).in(HEAP, 0).then(NOTHING))).isInstanceOf(CommandOutcome.Synced.class);

        news(step(session).object(Y, "a", NULL).then(NOTHING));
        assertThat(engine.answerReadOnly(step(b).in(HEAP, 0).then(NOTHING))).isNull();
    }

    @Test
    void whoWaitsForNews_isAsked() {
        long waiting = blocked(step(b).then(watch(false)));

        long round = begin();

        assertThat(laterNews(waiting).round().asked()).isEqualTo(round);
    }

    @Test
    void garbage_thatIsNotRemovedYet_isGoneAlready() {
        var many = step(session).object(ROOT, "a", NULL);
        LongStream.range(X, X + 30_000).forEach(node -> many.object(node, "a", NULL));
        news(many.then(NOTHING));
        long last = X + 29_999;
        has(session, begin());
        while (nodes().size() == 30_001) {
            goOn();
        }

        assertThat(nodes()).contains(last).hasSizeGreaterThan(20_000);
        assertThat(news(step(session).since(heap().epoch()).want(last, 0).then(NOTHING))
                        .nodes())
                .containsExactly(new HeapNews.Gone(last));
        refused(step(session).write(ROOT, to(last)).then(NOTHING), Refusal.UNKNOWN_NODE);
        refused(step(session).write(last, NULL).then(NOTHING), Refusal.UNKNOWN_NODE);
    }

    @Test
    void collection_beginsByItself_whenTheHeapHasGrown() {
        var large = new HeapPart(0, new byte[4 << 20]);
        for (long node = X; heap().nodes().weight() < HeapGarbageCollector.MIN_GROWTH_BYTES; node++) {
            assertThat(heap().collector().state().trace()).isNull();
            news(step(session).object(node, "a", large).then(NOTHING));
        }

        has(session, news(step(session).then(NOTHING)).round().asked(), X);
        finish();

        assertThat(nodes()).containsExactly(X);
    }

    @Test
    void heap_inWhichAProcessOfAnEarlierReleaseHasDoneAStep_keepsEverything() {
        news(step(session).object(X, "a", NULL).then(NOTHING));
        has(session, begin());
        assertThat(engine.answerReadOnly(step(b).as(0).in(HEAP, 0).then(NOTHING)))
                .isNull();

        news(step(b).as(0).then(NOTHING));
        finish();

        assertThat(news(step(session).then(new HeapGcAction.Collect(heap().epoch())))
                        .round())
                .isNull();
        assertThat(nodes()).containsExactly(X);
    }

    @Test
    void claim_thatLooksLikeAReference_isTaken() {
        news(step(session)
                .object(ROOT, "a", new HeapPart(0, to(X).bytes(), true))
                .then(NOTHING));

        assertThat(nodes()).containsExactly(ROOT);
    }

    @Test
    void image_ofACollectionUnderWay_goesOnAlike() throws Exception {
        var many = step(session).object(ROOT, "a", to(X));
        LongStream.range(X, X + 12_000)
                .forEach(node -> many.object(node, "a", node % 6_000 == 0 ? NULL : to(Math.min(node + 1, X + 11_999))));
        news(many.then(NOTHING));
        has(session, begin());
        while (heap().collector().state().trace() != null) {
            SpaceEngine other = Images.restore(Images.of(engine), new FieldHash(9), EngineLimits.DEFAULT);
            now = heap().collector().dueMillis();
            assertThat(other.nextDeadlineMillis()).isEqualTo(now);
            apply(new ServiceCommand.Tick());
            other.apply(new ServiceCommand.Tick(), now, (request, outcome) -> {});
            assertThat(Images.of(other)).isEqualTo(Images.of(engine));
        }
        assertThat(nodes()).hasSize(5_001);
    }

    /** Pins the format, because these bytes are stored in users' snapshot files. */
    @Test
    void collection_hasItsGoldenBytes() throws Exception {
        news(step(session).object(X, "a", to(Y)).object(Y, "a", NULL).then(NOTHING));
        pin(Pinning.UNTIL_READ, Y);
        entered(c, X);
        blocked(step(b).then(enter(X)));
        has(session, begin(), X);

        EngineImageTest.assertGolden(engine, "image-3-garbage.txt");
    }

    @Test
    void node_madeWithTheNumberOfAnArrayThatHasJustGone_isNotCountedDownForThat() throws Exception {
        var array = new HeapChange.Made(Y, HeapKind.BLOCK, "[B", 3 << 20, List.of(new HeapPart(0, new byte[3 << 20])));
        news(step(session)
                .change(array)
                .object(X, "a", new HeapPart(0, HeapReference.toArray(Y)))
                .then(NOTHING));
        has(session, begin());
        while (nodes().contains(Y)) {
            goOn();
        }

        news(step(session).object(Y, "b").then(NOTHING));
        finish();

        assertThat(heap().nodes().get(Y).references()).isZero();
    }

    @Test
    void collections_ofSeveralHeaps_takeTurns() {
        List<HeapState> heaps = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            var id = new HeapId(9, i);
            var many = step(session).in(id, LEASE);
            LongStream.range(X, X + 20_000).forEach(node -> many.object(node, "a"));
            news(many.then(NOTHING));
            long round = news(step(session).in(id, LEASE).then(new HeapGcAction.Collect(0)))
                    .round()
                    .asked();
            news(step(session).in(id, LEASE).then(new HeapGcAction.Has(round, List.of(), true)));
            heaps.add(engine.state().heaps().get(id));
        }

        while (heaps.stream().allMatch(heap -> heap.nodes().size() > 0)) {
            now = engine.nextDeadlineMillis();
            apply(new ServiceCommand.Tick());
        }

        assertThat(heaps).allMatch(heap -> heap.nodes().size() < 10_000);
    }

    @Test
    void holder_thatWasMissedBeforeALongOutage_hasItsTimeAfterwards() {
        news(step(b).in(HEAP, HeapLimits.LONGEST_LEASE_MILLIS)
                .object(X, "a", NULL)
                .then(NOTHING));
        collect();

        now += HeapLimits.ABSENCE_MILLIS;
        apply(new ServiceCommand.BeginTerm(2));
        collect();

        assertThat(nodes()).containsExactly(X);
    }
}
