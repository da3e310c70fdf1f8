package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand;
import org.gridspace.server.engine.entries.FieldHash;
import org.gridspace.server.engine.session.LockTokenEntries;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests locks, one scenario at a time. The scenario's default session is session A. */
class EngineLockTest extends EngineScenario {
    private static final String SCENE = "scene";
    private static final String FULL = "full";

    private long b;
    private long c;

    @BeforeEach
    void openOthers() {
        b = open(2, 1_000);
        c = open(3, 1_000);
    }

    @Test
    void acquire_free_isGrantedAndShown() {
        long token = granted(acquire(session, FOREVER));
        CommandOutcome found = apply(match(MatchKind.READ, 0, 0, 0, define(LockTokenEntries.TYPE), null, null));
        assertThat(((CommandOutcome.Found) found).fields()).isEqualTo(LockTokenEntries.fields(SCENE, token));
    }

    @Test
    void tokenEntry_isNeitherTakenNorRenewedNorCancelled() {
        granted(acquire(session, FOREVER));
        int type = define(LockTokenEntries.TYPE);
        assertThat(take(type, null, null)).isEqualTo("nothing");
        var entry = (CommandOutcome.Found) apply(match(MatchKind.READ, 0, 0, 0, type, null, null));
        refused(
                origin().asks(n -> new Request.CancelLease(n, LeaseKind.ENTRY, entry.entryId())),
                Refusal.UNKNOWN_LEASE);
        refused(
                origin().asks(n -> new Request.RenewLease(n, LeaseKind.ENTRY, entry.entryId(), 1)),
                Refusal.UNKNOWN_LEASE);
        long transaction = begin(FOREVER);
        assertThat(take(MatchKind.READ, transaction, type, null, null)).isNotEqualTo("nothing");
        assertThat(take(MatchKind.TAKE, transaction, type, null, null)).isEqualTo("nothing");
    }

    @Test
    void takeOfTokenEntry_thatWaits_getsNothingWhenTheLockIsHandedOn() {
        long token = granted(acquire(session, FOREVER));
        blocked(MatchKind.TAKE, 0, 0, define(LockTokenEntries.TYPE), null, null);
        blocked(MatchKind.TAKE_IF_EXISTS, 0, 0, define(LockTokenEntries.TYPE), null, null);
        long ifExists = sequence;
        acquire(b, FOREVER);
        apply(release(session, token));
        assertThat(completed).hasSize(1).allMatch(text -> text.contains("LockGranted"));
        apply(new IdempotentCommand.CloseSession(b));
        assertThat(completed).contains(ifExists + ":nothing");
    }

    @Test
    void tokens_grow_whateverTheLock_andWithTime() {
        long first = granted(acquire(session, FOREVER));
        long other = granted(apply(origin().asks(n -> new Request.AcquireLock(n, "other", 0))));
        assertThat(other).isGreaterThan(first);
        apply(release(session, first));
        now += 5;
        long again = granted(acquire(session, FOREVER));
        assertThat(again).isGreaterThan(other).isGreaterThanOrEqualTo(now << 10);
    }

    @Test
    void acquire_repeated_hasTheSameToken_andItsEndIsntUndone() {
        Command request = origin().asks(n -> new Request.AcquireLock(n, SCENE, FOREVER));
        long token = granted(apply(request));
        assertThat(granted(apply(request))).isEqualTo(token);
        Command release = release(session, token);
        assertThat(apply(release)).isEqualTo(new CommandOutcome.Done());
        assertThat(apply(release)).isEqualTo(new CommandOutcome.Done());
        assertThat(granted(apply(request))).isEqualTo(token);
        assertThat(engine.state().locks().common().all()).isEmpty();
    }

    @Test
    void acquire_held_waitsInLine_timesOut_orIsWithdrawn() {
        long token = granted(acquire(session, FOREVER));
        assertThat(acquire(b, 0)).isEqualTo(new CommandOutcome.NothingFound());
        assertThat(acquire(b, 100)).isEqualTo(new CommandOutcome.Blocked());
        long timed = sequence;
        acquire(b, FOREVER);
        long withdrawn = sequence;
        acquire(c, FOREVER);
        long last = sequence;
        apply(new Command.Origin(b, ++sequence).asks(n -> new Request.Withdraw(n, withdrawn)));
        now += 100;
        apply(new ServiceCommand.Tick());
        assertThat(completed).containsExactly(withdrawn + ":" + new CommandOutcome.Withdrawn(), timed + ":nothing");
        apply(release(session, token));
        assertThat(completed).last().asString().startsWith(last + ":LockGranted");
    }

    @Test
    void detachedWaiter_isPassedOver_andKeepsItsPlace() {
        long token = granted(acquire(session, FOREVER));
        acquire(b, FOREVER);
        acquire(c, FOREVER);
        long last = sequence;
        apply(new IdempotentCommand.DetachSession(b, 1));
        apply(release(session, token));
        assertThat(completed).hasSize(1).first().asString().startsWith(last + ":");
        acquire(session, FOREVER);
        apply(new ServiceCommand.AttachSession(new SessionId(2, 2), 0));
        repeat(b, last - 1);
        apply(new IdempotentCommand.CloseSession(c));
        assertThat(completed).last().asString().startsWith((last - 1) + ":LockGranted");
    }

    @Test
    void freeLock_whoseWaitersAreDetached_isForWhoComesFirst() {
        long token = granted(acquire(session, FOREVER));
        acquire(b, FOREVER);
        long waiting = sequence;
        apply(new IdempotentCommand.DetachSession(b, 1));
        apply(release(session, token));
        long next = granted(acquire(c, 0));
        apply(release(c, next));
        apply(new ServiceCommand.AttachSession(new SessionId(2, 2), 0));
        assertThat(completed).isEmpty();
        repeat(b, waiting);
        assertThat(completed).hasSize(1).allMatch(text -> text.contains("LockGranted"));
    }

    @Test
    void session_thatEnds_freesItsLocks() {
        granted(acquire(b, FOREVER));
        acquire(session, FOREVER);
        now += 1_000;
        apply(new IdempotentCommand.RenewSession(session));
        assertThat(completed).hasSize(1).allMatch(text -> text.contains("LockGranted"));
    }

    @Test
    void release_byAnotherSessionOrWithAnotherToken_isRefused() {
        long token = granted(acquire(session, FOREVER));
        refused(release(b, token), Refusal.LOCK_LOST);
        refused(release(session, token + 1), Refusal.LOCK_LOST);
        refused(origin().asks(n -> new Request.ReleaseLock(n, "other", token)), Refusal.LOCK_LOST);
        assertThat(apply(release(session, token))).isEqualTo(new CommandOutcome.Done());
        refused(release(session, token), Refusal.LOCK_LOST);
    }

    @Test
    void guard_isGoodOnlyWhileItsTokenHolds() {
        long token = granted(acquire(session, FOREVER));
        assertThat(apply(guarded(token, write()))).isInstanceOf(CommandOutcome.Written.class);
        apply(release(session, token));
        refused(guarded(token, write()), Refusal.LOCK_LOST);
        long next = granted(acquire(b, FOREVER));
        refused(guarded(token, write()), Refusal.LOCK_LOST);
        refused(guarded(next + 1, write()), Refusal.LOCK_LOST);
        assertThat(apply(guarded(next, write()))).isInstanceOf(CommandOutcome.Written.class);
    }

    @Test
    void guard_ofForgottenLock_isRefused() {
        long token = granted(acquire(session, FOREVER));
        apply(release(session, token));
        assertThat(engine.state().locks().common().all()).isEmpty();
        refused(guarded(token, write()), Refusal.LOCK_LOST);
    }

    @Test
    void guardedWrite_repeatedAfterTheEnd_hasHappened() {
        long token = granted(acquire(session, FOREVER));
        Command write = guarded(token, write());
        CommandOutcome written = apply(write);
        apply(release(session, token));
        assertThat(apply(write)).isEqualTo(written);
        assertThat(engine.state().store().table().size()).isEqualTo(1);
    }

    @Test
    void guards_ofSeveralLocks_allCount() {
        long token = granted(acquire(session, FOREVER));
        long other = granted(apply(origin().asks(n -> new Request.AcquireLock(n, "other", 0))));
        var guards = List.of(new Request.Guard(SCENE, token), new Request.Guard("other", other));
        assertThat(apply(Asked.guarded(guards, write()))).isInstanceOf(CommandOutcome.Written.class);
        apply(origin().asks(n -> new Request.ReleaseLock(n, "other", other)));
        refused(Asked.guarded(guards, write()), Refusal.LOCK_LOST);
    }

    @Test
    void guard_ofWhatCantBeGuarded_isRefused() {
        long token = granted(acquire(session, FOREVER));
        refused(guarded(token, origin().asks(n -> new Request.Begin(n, 0, FOREVER))), Refusal.BAD_REQUEST);
        refused(guarded(token, (Command.OfSession) guarded(token, write())), Refusal.BAD_REQUEST);
        refused(Asked.guarded(List.of(), write()), Refusal.BAD_REQUEST);
    }

    @Test
    void guardedTake_thatWaits_endsWithTheHold() {
        long token = granted(acquire(session, FOREVER));
        var take = (Command.OfSession) match(MatchKind.TAKE, 0, FOREVER, 0, base, "x", null);
        assertThat(apply(guarded(token, take))).isEqualTo(new CommandOutcome.Blocked());
        long waiting = sequence;
        apply(release(session, token));
        assertThat(completed).hasSize(1).first().asString().startsWith(waiting + ":Refused[reason=LOCK_LOST");
        write(base, "x", "y");
        assertThat(take(base, "x", null)).isEqualTo("x,y");
    }

    @Test
    void guardedHold_takenLater_isAbortedWithTheLock() {
        long token = granted(acquire(session, FOREVER));
        var take = (Command.OfSession) match(MatchKind.TAKE, 0, FOREVER, 5_000, base, "x", null);
        apply(guarded(token, take));
        write(base, "x", "y");
        assertThat(take(base, "x", null)).isEqualTo("nothing");
        apply(release(session, token));
        assertThat(take(base, "x", null)).isEqualTo("x,y");
    }

    @Test
    void transaction_withAGuardedWrite_isAbortedWithTheHold() {
        long token = granted(acquire(session, FOREVER));
        long transaction = begin(FOREVER);
        apply(guarded(token, origin().asks(n -> new Request.Write(n, transaction, entry(FOREVER, base, "x", "y")))));
        apply(release(session, token));
        refused(origin().asks(n -> new Request.Commit(n, transaction, List.of())), Refusal.UNKNOWN_TRANSACTION);
        assertThat(take(base, null, null)).isEqualTo("nothing");
    }

    @Test
    void transaction_committedBeforeTheEnd_stays() {
        long token = granted(acquire(session, FOREVER));
        long transaction = begin(FOREVER);
        apply(guarded(token, origin().asks(n -> new Request.Write(n, transaction, entry(FOREVER, base, "x", "y")))));
        assertThat(apply(guarded(token, origin().asks(n -> new Request.Commit(n, transaction, List.of())))))
                .isInstanceOf(CommandOutcome.Committed.class);
        apply(release(session, token));
        assertThat(take(base, null, null)).isEqualTo("x,y");
    }

    @Test
    void foreignTransaction_active_isAborted_prepared_keepsTheLockFromOthers() {
        long token = granted(acquire(session, FOREVER));
        long active = join(1);
        long prepared = join(2);
        apply(guarded(token, origin().asks(n -> new Request.Write(n, active, entry(FOREVER, base, "active", "y")))));
        apply(guarded(
                token, origin().asks(n -> new Request.Write(n, prepared, entry(FOREVER, base, "prepared", "y")))));
        apply(new TwoPhaseCommitCommand.PrepareForeign("manager", 2, false));
        acquire(b, FOREVER);
        apply(release(session, token));
        assertThat(apply(new TwoPhaseCommitCommand.PrepareForeign("manager", 1, false)))
                .isInstanceOfSatisfying(
                        CommandOutcome.Refused.class,
                        outcome -> assertThat(outcome.reason()).isEqualTo(Refusal.UNKNOWN_TRANSACTION));
        assertThat(completed).noneMatch(text -> text.contains("LockGranted"));
        apply(new TwoPhaseCommitCommand.EndForeign("manager", 2, true));
        assertThat(completed).last().asString().contains("LockGranted");
        assertThat(take(base, "prepared", null)).isEqualTo("prepared,y");
        assertThat(take(base, "active", null)).isEqualTo("nothing");
    }

    @Test
    void lingeringHold_andGuardedWait_areInTheImage() throws Exception {
        long token = granted(acquire(session, FOREVER));
        long prepared = join(2);
        apply(guarded(
                token, origin().asks(n -> new Request.Write(n, prepared, entry(FOREVER, base, "prepared", "y")))));
        apply(new TwoPhaseCommitCommand.PrepareForeign("manager", 2, false));
        apply(release(session, token));
        acquire(b, FOREVER);
        long other = granted(apply(origin().asks(n -> new Request.AcquireLock(n, "other", 0))));
        var take = (Command.OfSession) match(MatchKind.TAKE, 0, FOREVER, 0, base, "x", null);
        apply(Asked.guarded(List.of(new Request.Guard("other", other)), take));
        SpaceEngine again = Images.restore(Images.of(engine), new FieldHash(9), EngineLimits.DEFAULT);
        SpaceInvariants.check(again);
        assertThat(Images.of(again)).isEqualTo(Images.of(engine));
        Command[] further = {
            new TwoPhaseCommitCommand.EndForeign("manager", 2, true),
            origin().asks(n -> new Request.ReleaseLock(n, "other", other))
        };
        for (Command each : further) {
            assertThat(Witness.apply(again, each, now)).isEqualTo(Witness.apply(engine, each, now));
        }
        assertThat(Images.of(again)).isEqualTo(Images.of(engine));
    }

    private long join(long id) {
        long number = (1L << 41) + id;
        apply(origin().asks(n -> new Request.Enlist(n, number, id, new byte[] {1})));
        apply(new TwoPhaseCommitCommand.ManagerIs(number, "manager"));
        apply(new TwoPhaseCommitCommand.Joined(number));
        return number;
    }

    @Test
    void await_givesTheLockBack_andComesBackSignalled() {
        long token = granted(acquire(session, FOREVER));
        assertThat(await(session, token, FOREVER)).isEqualTo(new CommandOutcome.Blocked());
        long waiting = sequence;
        long other = granted(acquire(b, 0));
        refused(guarded(token, write()), Refusal.LOCK_LOST);
        apply(signal(b, other, false));
        assertThat(completed).isEmpty();
        apply(release(b, other));
        assertThat(completed)
                .hasSize(1)
                .first()
                .asString()
                .startsWith(waiting + ":LockGranted")
                .endsWith("signalled=true]");
    }

    @Test
    void await_timedOut_wantsTheLockAgain() {
        long token = granted(acquire(session, FOREVER));
        await(session, token, 100);
        long other = granted(acquire(b, 0));
        now += 100;
        apply(new ServiceCommand.Tick());
        assertThat(completed).isEmpty();
        apply(signal(b, other, true));
        apply(release(b, other));
        assertThat(completed).hasSize(1).first().asString().endsWith("signalled=false]");
    }

    @Test
    void await_withdrawn_wantsTheLockAgain() {
        long token = granted(acquire(session, FOREVER));
        await(session, token, FOREVER);
        apply(origin().asks(n -> new Request.Withdraw(n, sequence - 1)));
        assertThat(completed)
                .hasSize(1)
                .first()
                .asString()
                .contains("LockGranted")
                .endsWith("signalled=false]");
    }

    @Test
    void signal_wakesOneInOrder_signalAllAll() {
        for (long each : new long[] {session, b, c}) {
            long token = granted(acquire(each, 0));
            await(each, token, FOREVER);
        }
        long d = open(4, 10_000);
        long token = granted(acquire(d, 0));
        apply(signal(d, token, false));
        apply(release(d, token));
        assertThat(completed).hasSize(1);
        long first = engine.state().locks().common().lastToken();
        apply(signal(session, first, true));
        apply(release(session, first));
        assertThat(completed).hasSize(2);
        apply(release(b, engine.state().locks().common().lastToken()));
        assertThat(completed).hasSize(3).allMatch(text -> text.endsWith("signalled=true]"));
    }

    @Test
    void signal_ofASessionThatEndsBeforeItHasTheLock_isTheNextOnes() {
        await(b, granted(acquire(b, 0)), FOREVER);
        await(c, granted(acquire(c, 0)), FOREVER);
        long last = sequence;
        long token = granted(acquire(session, 0));
        apply(signal(session, token, false));
        apply(new IdempotentCommand.CloseSession(b));
        apply(release(session, token));
        assertThat(completed)
                .last()
                .asString()
                .startsWith(last + ":LockGranted")
                .endsWith("signalled=true]");
    }

    @Test
    void names_outOfBounds_areRefused() {
        refused(origin().asks(n -> new Request.AcquireLock(n, "", 0)), Refusal.BAD_REQUEST);
        refused(origin().asks(n -> new Request.AcquireLock(n, "x".repeat(257), 0)), Refusal.BAD_REQUEST);
        refused(origin().asks(n -> new Request.AcquireLock(n, SCENE, -1)), Refusal.BAD_REQUEST);
        long token = granted(acquire(session, 0));
        refused(origin().asks(n -> new Request.AwaitSignal(n, SCENE, token, "", 1)), Refusal.BAD_REQUEST);
        refused(origin().asks(n -> new Request.AwaitSignal(n, SCENE, token, FULL, 0)), Refusal.BAD_REQUEST);
    }

    private CommandOutcome acquire(long of, long timeout) {
        return apply(new Command.Origin(of, ++sequence).asks(n -> new Request.AcquireLock(n, SCENE, timeout)));
    }

    private Command release(long of, long token) {
        return new Command.Origin(of, ++sequence).asks(n -> new Request.ReleaseLock(n, SCENE, token));
    }

    private CommandOutcome await(long of, long token, long timeout) {
        return apply(
                new Command.Origin(of, ++sequence).asks(n -> new Request.AwaitSignal(n, SCENE, token, FULL, timeout)));
    }

    private Command signal(long of, long token, boolean all) {
        return new Command.Origin(of, ++sequence).asks(n -> new Request.Signal(n, SCENE, token, FULL, all));
    }

    private Command.OfSession write() {
        return origin().asks(n -> new Request.Write(n, 0, entry(FOREVER, base, "x", "y")));
    }

    private static Command guarded(long token, Command.OfSession request) {
        return Asked.guarded(List.of(new Request.Guard(SCENE, token)), request);
    }

    private void refused(Command command, Refusal reason) {
        assertThat(apply(command))
                .isInstanceOfSatisfying(
                        CommandOutcome.Refused.class,
                        outcome -> assertThat(outcome.reason()).isEqualTo(reason));
    }

    private static long granted(CommandOutcome outcome) {
        assertThat(outcome).isInstanceOf(CommandOutcome.LockGranted.class);
        return ((CommandOutcome.LockGranted) outcome).token();
    }
}
