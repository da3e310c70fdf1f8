package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.heap.HeapGcAction;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;

/** Tests steps in a shared heap, one scenario at a time. */
class EngineHeapTest extends HeapScenario {
    private static final HeapId OTHER = new HeapId(9, 9);

    @Test
    void change_isToldToOthers_andNotToWhoMadeIt() {
        HeapNews mine = news(
                step(session).object(1, "a.Point", slot(0, "x"), slot(1, "y")).then(NOTHING));
        assertThat(mine.nodes()).isEmpty();
        HeapNews first = news(step(b).then(NOTHING));
        assertThat(texts(first)).containsExactly("1=0:x 1:y");
        assertThat(first.epoch()).isEqualTo(mine.epoch());
        news(step(session).since(mine.epoch()).write(1, slot(1, "z")).then(NOTHING));
        HeapNews second = news(step(b).since(first.epoch()).then(NOTHING));
        assertThat(texts(second)).containsExactly("1~1:z");
        assertThat(news(step(b).since(second.epoch()).then(NOTHING)).nodes()).isEmpty();
    }

    @Test
    void change_betweenTwoOfAnother_isToldToBoth() {
        long epoch = news(step(session)
                        .object(1, "a.Point", slot(0, "x"), slot(1, "y"))
                        .then(NOTHING))
                .epoch();
        news(step(b).since(epoch).write(1, slot(0, "b")).then(NOTHING));
        HeapNews mine = news(step(session).since(epoch).write(1, slot(1, "a")).then(NOTHING));
        assertThat(texts(mine)).containsExactly("1~0:b 1:a");
        assertThat(texts(news(step(b).since(epoch).then(NOTHING)))).containsExactly("1~0:b 1:a");
    }

    @Test
    void enter_free_hasTheMonitorAtOnce_andTheNextWaitsInLine() {
        long token = entered(session, 1);
        long waiting = blocked(step(b).then(enter(1)));
        long last = blocked(step(c).then(enter(1)));
        assertThat(news(step(c).then(new HeapStep.Enter(1, 0))).token()).isZero();
        HeapNews mine = news(step(session)
                .held(token)
                .object(1, "a.Point", slot(0, "x"))
                .release(1, token)
                .then(NOTHING));
        assertThat(mine.recalls()).isEmpty();
        HeapNews next = laterNews(waiting);
        assertThat(next.token()).isGreaterThan(token);
        assertThat(texts(next)).containsExactly("1=0:x");
        assertThat(next.recalls()).containsExactly(new HeapStep.Monitor(1, next.token()));
        assertThat(later).doesNotContainKey(last);
        apply(new IdempotentCommand.CloseSession(b));
        assertThat(laterNews(last).token()).isGreaterThan(next.token());
    }

    @Test
    void enter_timedOutOrWithdrawn_hasNoMonitorAndTheNews() {
        entered(session, 1);
        long timed = blocked(step(b).then(new HeapStep.Enter(1, 100)));
        long withdrawn = blocked(step(b).then(enter(1)));
        news(step(session).object(2, "a.Point", slot(0, "x")).then(NOTHING));
        apply(new Command.Origin(b, ++sequence).asks(n -> new Request.Withdraw(n, withdrawn)));
        now += 100;
        apply(new ServiceCommand.Tick());
        for (long each : new long[] {timed, withdrawn}) {
            assertThat(laterNews(each).token()).isZero();
            assertThat(texts(laterNews(each))).containsExactly("2=0:x");
        }
    }

    @Test
    void lostMonitor_refusesTheWholeStep() {
        long token = entered(b, 1);
        apply(new IdempotentCommand.CloseSession(b));
        refused(step(session).held(token).object(2, "a.Point").then(NOTHING), Refusal.LOCK_LOST);
        refused(step(session).release(1, token).then(NOTHING), Refusal.LOCK_LOST);
        refused(step(session).signal(1, true).then(NOTHING), Refusal.LOCK_LOST);
        refused(step(session).then(new HeapStep.Await(new HeapStep.Monitor(1, token), 5)), Refusal.LOCK_LOST);
        long other = entered(session, 1);
        refused(step(c).held(other).object(2, "a.Point").then(NOTHING), Refusal.LOCK_LOST);
        refused(step(session).held(other).release(2, other).then(NOTHING), Refusal.LOCK_LOST);
    }

    @Test
    void await_givesTheMonitorBack_andHasItAgainAfterASignal() {
        long mine = entered(session, 1);
        long waiting =
                blocked(step(session).held(mine).then(new HeapStep.Await(new HeapStep.Monitor(1, mine), FOREVER)));
        long other = entered(b, 1);
        news(step(b).held(other)
                .signal(1, false)
                .object(1, "a.Queue", slot(0, "full"))
                .then(NOTHING));
        assertThat(later).isEmpty();
        news(step(b).held(other).release(1, other).then(NOTHING));
        assertThat(laterNews(waiting).signalled()).isTrue();
        assertThat(laterNews(waiting).token()).isGreaterThan(other);
        assertThat(texts(laterNews(waiting))).containsExactly("1=0:full");
    }

    @Test
    void await_timedOut_hasTheMonitorAgainWithoutASignal() {
        long mine = entered(session, 1);
        long waiting = blocked(step(session).held(mine).then(new HeapStep.Await(new HeapStep.Monitor(1, mine), 100)));
        now += 100;
        apply(new ServiceCommand.Tick());
        assertThat(laterNews(waiting).signalled()).isFalse();
        assertThat(laterNews(waiting).token()).isGreaterThan(mine);
    }

    @Test
    void signalAll_wakesAll_oneAfterTheOther() {
        long first = entered(session, 1);
        long one = blocked(step(session).held(first).then(new HeapStep.Await(new HeapStep.Monitor(1, first), FOREVER)));
        long second = entered(b, 1);
        long two = blocked(step(b).held(second).then(new HeapStep.Await(new HeapStep.Monitor(1, second), FOREVER)));
        long third = entered(c, 1);
        news(step(c).held(third).signal(1, true).release(1, third).then(NOTHING));
        long token = laterNews(one).token();
        assertThat(later).doesNotContainKey(two);
        news(step(session).held(token).release(1, token).then(NOTHING));
        assertThat(laterNews(two).signalled()).isTrue();
    }

    @Test
    void step_repeated_hasTheSameTokenAndTheNewsOfNow() {
        Command.OfSession request =
                step(session).object(1, "a.Point", slot(0, "x")).then(enter(1));
        HeapNews before = news(request);
        news(step(b).object(2, "a.Point", slot(0, "y")).then(NOTHING));
        HeapNews after = news(request);
        assertThat(after.token()).isEqualTo(before.token());
        assertThat(texts(after)).containsExactly("2=0:y");
        long waiting = blocked(step(b).then(enter(1)));
        news(step(session).held(before.token()).release(1, before.token()).then(NOTHING));
        HeapNews granted = laterNews(waiting);
        var again =
                new Command.Origin(b, waiting).asks(n -> new HeapRequest.Sync(n, Asked.stepOf(step(b).then(enter(1)))));
        assertThat(news(again).token()).isEqualTo(granted.token());
    }

    @Test
    void watch_isAnsweredByOthersChanges_andByWantedMonitors() {
        long epoch = news(step(b).then(NOTHING)).epoch();
        long token = entered(b, 1);
        long changes = blocked(step(b).since(epoch).then(watch(true)));
        long recalls = blocked(step(b).since(epoch).then(watch(false)));
        news(step(b).since(epoch).object(3, "a.Point").then(NOTHING));
        assertThat(later).isEmpty();
        news(step(session).object(2, "a.Point", slot(0, "x")).then(NOTHING));
        assertThat(later).containsOnlyKeys(changes);
        assertThat(texts(laterNews(changes))).containsExactly("2=0:x");
        blocked(step(c).then(enter(1)));
        assertThat(laterNews(recalls).recalls()).containsExactly(new HeapStep.Monitor(1, token));
        blocked(step(b).since(laterNews(recalls).epoch()).then(watch(true, token)));
        assertThat(news(step(b).since(laterNews(recalls).epoch()).then(watch(true)))
                        .recalls())
                .hasSize(1);
    }

    @Test
    void watch_timedOut_hasWhatThereIs() {
        long waiting = blocked(step(b).then(new HeapStep.Watch(true, List.of(), 100)));
        now += 100;
        apply(new ServiceCommand.Tick());
        assertThat(laterNews(waiting).nodes()).isEmpty();
    }

    @Test
    void deadlockOfTwo_isRefused_withTheClasses() {
        news(step(session).object(1, "a.Fork").object(2, "a.Plate").then(NOTHING));
        long one = entered(session, 1);
        long two = entered(b, 2);
        blocked(step(b).held(two).then(enter(1)));
        CommandOutcome.Refused refusal =
                refused(step(session).held(one).object(9, "a.Late").then(enter(2)), Refusal.DEADLOCK);
        assertThat(refusal.detail()).contains("a.Fork", "a.Plate");
        blocked(step(session).held(one).then(new HeapStep.Enter(2, 1_000)));
    }

    @Test
    void deadlockOfFive_isRefused_andNotOneThatEndsByItself() {
        long[] tokens = new long[6];
        long[] of = {0, session, b, c, open(4, 10_000), open(5, 10_000)};
        for (int i = 1; i <= 5; i++) {
            tokens[i] = entered(of[i], i);
        }
        for (int i = 1; i <= 4; i++) {
            blocked(step(of[i]).held(tokens[i]).then(enter(i + 1)));
        }
        refused(step(of[5]).held(tokens[5]).then(enter(1)), Refusal.DEADLOCK);
        refused(step(of[5]).held(tokens[5]).then(enter(5)), Refusal.DEADLOCK);
        blocked(step(of[5]).held(tokens[5]).release(5, tokens[5]).then(enter(1)));
        assertThat(later).hasSize(1);
    }

    /** The waiting session could never reacquire the monitor that it released in order to wait. */
    @Test
    void deadlock_withSomebodyWhoWaitsForASignal_isRefused() {
        long one = entered(session, 1);
        long two = entered(session, 2);
        blocked(step(session).held(one, two).then(new HeapStep.Await(new HeapStep.Monitor(1, one), 1_000)));
        long his = entered(b, 1);
        refused(step(b).held(his).then(enter(2)), Refusal.DEADLOCK);
        blocked(step(b).held(his).release(1, his).then(enter(2)));
    }

    @Test
    void deadlockThroughTwoHeaps_isRefused_alsoAfterAnImage() throws Exception {
        long one = entered(session, 1);
        long two = news(step(b).in(OTHER, LEASE).then(enter(2))).token();
        blocked(step(b).held(two).then(enter(1)));
        Command closing = step(session).in(OTHER, LEASE).held(one).then(enter(2));
        SpaceEngine restored = Images.restore(Images.of(engine), new FieldHash(99), EngineLimits.DEFAULT);
        SpaceInvariants.check(restored);
        for (SpaceEngine each : new SpaceEngine[] {engine, restored}) {
            assertThat(each.apply(closing, now, (request, outcome) -> {}))
                    .isInstanceOfSatisfying(
                            CommandOutcome.Refused.class,
                            refusal -> assertThat(refusal.reason()).isEqualTo(Refusal.DEADLOCK));
        }
    }

    @Test
    void boundSlot_isEmptiedWhenItsSessionEnds_andWhoWaitsThereGoesOn() {
        news(step(b).object(1, "a.Semaphore", new HeapPart(0, new byte[] {5}, true), slot(1, "y"))
                .then(NOTHING));
        news(step(b).object(2, "a.Semaphore", new HeapPart(0, new byte[] {5}, true))
                .then(NOTHING));
        HeapNews known = news(step(session).write(2, slot(0, "mine")).then(NOTHING));
        long token = entered(session, 1);
        long waiting = blocked(step(session)
                .since(known.epoch())
                .held(token)
                .then(new HeapStep.Await(new HeapStep.Monitor(1, token), FOREVER)));
        apply(new IdempotentCommand.CloseSession(b));
        assertThat(laterNews(waiting).signalled()).isTrue();
        assertThat(texts(laterNews(waiting))).containsExactly("1~0:");
    }

    @Test
    void heap_endsWithItsLease_withWhatWaits() {
        entered(session, 1);
        now += 5_000;
        apply(new IdempotentCommand.RenewSession(session));
        long waiting = blocked(step(b).in(HEAP, 0).then(enter(1)));
        while (now < 1_000 + LEASE) {
            now += 5_000;
            apply(new IdempotentCommand.RenewSession(session));
            apply(new IdempotentCommand.RenewSession(b));
        }
        assertThat(later.get(waiting))
                .isInstanceOfSatisfying(
                        CommandOutcome.Refused.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo(Refusal.UNKNOWN_HEAP));
        refused(step(b).in(HEAP, 0).then(NOTHING), Refusal.UNKNOWN_HEAP);
        assertThat(engine.state().heaps().size()).isZero();
    }

    @Test
    void find_makesAHeapOnce_andItsNameGoesWithIt() {
        var one = new HeapId(1, 1);
        assertThat(apply(origin().asks(n -> new HeapRequest.FindHeap(n, "scene", one, 1_000))))
                .isEqualTo(new CommandOutcome.HeapIs(one));
        var other = new HeapId(2, 2);
        assertThat(apply(origin().asks(n -> new HeapRequest.FindHeap(n, "scene", other, 1_000))))
                .isEqualTo(new CommandOutcome.HeapIs(one));
        now += 1_000;
        assertThat(apply(origin().asks(n -> new HeapRequest.FindHeap(n, "scene", other, 1_000))))
                .isEqualTo(new CommandOutcome.HeapIs(other));
        refused(origin().asks(n -> new HeapRequest.FindHeap(n, "else", other, 1_000)), Refusal.BAD_REQUEST);
        refused(origin().asks(n -> new HeapRequest.FindHeap(n, "", one, 1_000)), Refusal.BAD_REQUEST);
        refused(origin().asks(n -> new HeapRequest.FindHeap(n, "else", one, 0)), Refusal.BAD_REQUEST);
    }

    @Test
    void belowLevelTwo_nothingIsKnownOfHeaps() {
        var old = new SpaceEngine(7);
        var opened = (CommandOutcome.SessionOpened)
                old.apply(new ServiceCommand.OpenSession(new SessionId(1, 1), 1_000), 1, (request, outcome) -> {});
        Command step = new Command.Origin(opened.session(), 1)
                .asks(n -> new HeapRequest.Sync(n, Asked.stepOf(step(session).then(NOTHING))));
        assertThat(old.apply(step, 1, (request, outcome) -> {})).isInstanceOf(CommandOutcome.Refused.class);
    }

    @Test
    void end_ofAJobsHeap_isTheEndOfItsObjectsMonitorsAndWaits() {
        entered(session, 1);
        long waiting = blocked(step(b).then(enter(1)));
        news(step(session).object(1, "a.Point", slot(0, "x")).then(new HeapStep.End()));
        assertThat(later.get(waiting))
                .isInstanceOfSatisfying(
                        CommandOutcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Refusal.UNKNOWN_HEAP));
        assertThat(news(step(b).then(NOTHING)).nodes()).isEmpty();
        assertThat(entered(c, 1)).isPositive();
    }

    @Test
    void end_ofANamedHeap_leavesItToOthers() {
        var id = new HeapId(3, 4);
        apply(origin().asks(n -> new HeapRequest.FindHeap(n, "scene", id, LEASE)));
        news(step(session).in(id, 0).object(1, "a.Point", slot(0, "x")).then(new HeapStep.End()));
        assertThat(texts(news(step(b).in(id, 0).then(NOTHING)))).containsExactly("1=0:x");
    }

    @Test
    void renew_belowLevel6_isRefused() {
        refused(origin().asks(n -> new HeapRequest.RenewHeap(n, HEAP, 0)), Refusal.BAD_REQUEST);
    }

    @Test
    void stepOfAHolder_belowLevel3_isRefused() {
        refused(step(session).as(5).then(NOTHING), Refusal.BAD_REQUEST);
    }

    @Test
    void heap_madeBelowLevel3_isNotCollected() {
        apply(new ServiceCommand.RaiseLevel(3));

        assertThat(news(step(session).as(5).then(new HeapGcAction.Collect(Long.MAX_VALUE)))
                        .round())
                .isNull();
    }
}
