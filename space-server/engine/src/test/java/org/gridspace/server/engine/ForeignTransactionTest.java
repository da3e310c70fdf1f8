package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.SpaceTime;
import org.gridspace.server.engine.command.TransactionEffect;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand.ManagerReply;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand.Vote;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;

/** Tests the space as a participant in another manager's transactions. */
class ForeignTransactionTest extends TransactionScenario {
    private static final byte[] MANAGER = bytes("manager");

    private CommandOutcome enlist(long number, byte[] manager) {
        return apply(origin().asks(n -> new Request.Enlist(n, number, 5, manager)));
    }

    private void join(long number) {
        assertThat(enlist(number, MANAGER)).isEqualTo(new CommandOutcome.Blocked());
        done(new TwoPhaseCommitCommand.ManagerIs(number, "m"));
        done(new TwoPhaseCommitCommand.Joined(number));
        effects();
        completed.clear();
    }

    private CommandOutcome prepare(boolean commit) {
        return apply(new TwoPhaseCommitCommand.PrepareForeign("m", 5, commit));
    }

    @Test
    void enlist_isAnsweredWhenTheManagerWasJoined() {
        assertThat(enlist(SHARED, MANAGER)).isEqualTo(new CommandOutcome.Blocked());
        assertThat(effects()).containsExactly(new TransactionEffect.Identify(SHARED, MANAGER));
        assertThat(retold()).containsExactly(new TransactionEffect.Identify(SHARED, MANAGER));
        done(new TwoPhaseCommitCommand.ManagerIs(SHARED, "m"));
        TransactionEffect join = new TransactionEffect.Join(SHARED, "m", MANAGER, 5, 1);
        assertThat(effects()).containsExactly(join);
        assertThat(retold()).containsExactly(join);
        assertThat(completed).isEmpty();
        done(new TwoPhaseCommitCommand.Joined(SHARED));
        assertThat(completed).containsExactly(sequence + ":" + new CommandOutcome.Enlisted(SHARED));
        assertThat(retold()).isEmpty();
        assertThat(enlist(SHARED + 1, MANAGER.clone())).isEqualTo(new CommandOutcome.Enlisted(SHARED));
    }

    @Test
    void enlist_inAnotherForm_isTheSameTransaction() {
        join(SHARED);
        session = open(2, 20_000);
        assertThat(enlist(SHARED + 1, bytes("the manager in other bytes"))).isEqualTo(new CommandOutcome.Blocked());
        done(new TwoPhaseCommitCommand.ManagerIs(SHARED + 1, "m"));
        assertThat(completed).containsExactly(sequence + ":" + new CommandOutcome.Enlisted(SHARED));
        assertThat(engine.state().transactions().size()).isEqualTo(1);
    }

    @Test
    void enlist_twoFormsAtOnce_joinOnce() {
        assertThat(enlist(SHARED, MANAGER)).isEqualTo(new CommandOutcome.Blocked());
        assertThat(enlist(SHARED + 1, bytes("other"))).isEqualTo(new CommandOutcome.Blocked());
        assertThat(enlist(SHARED + 2, MANAGER)).isEqualTo(new CommandOutcome.Blocked());
        done(new TwoPhaseCommitCommand.ManagerIs(SHARED + 1, "m"));
        done(new TwoPhaseCommitCommand.ManagerIs(SHARED, "m"));
        assertThat(effects())
                .filteredOn(TransactionEffect.Join.class::isInstance)
                .hasSize(1);
        done(new TwoPhaseCommitCommand.Joined(SHARED + 1));
        assertThat(completed).hasSize(3).allMatch(text -> text.endsWith("" + new CommandOutcome.Enlisted(SHARED + 1)));
    }

    @Test
    void enlist_managerRefuses_isRefusedAndForgotten() {
        enlist(SHARED, MANAGER);
        done(new TwoPhaseCommitCommand.ManagerIs(SHARED, "m"));
        done(new TwoPhaseCommitCommand.EnlistFailed(SHARED, Refusal.CANNOT_JOIN, "too late"));
        assertThat(completed).hasSize(1).first().asString().contains("CANNOT_JOIN");
        assertThat(engine.state().transactions().size()).isZero();
        assertThat(engine.state().transactions().foreignCount()).isZero();
    }

    @Test
    void enlist_nobodyAnswers_isRefusedInTheEnd() {
        session = open(2, 100_000);
        enlist(SHARED, MANAGER);
        tick(60_000);
        assertThat(completed).hasSize(1).first().asString().contains("UNREACHABLE");
    }

    @Test
    void prepare_nothingChanged_letsGoOfReadLocks() {
        write(base, "x", "y");
        join(SHARED);
        readUnder(SHARED);
        assertThat(takeUnder(0)).isEqualTo("nothing");
        assertThat(prepare(false)).isEqualTo(new CommandOutcome.Promised(Vote.NOT_CHANGED));
        assertThat(takeUnder(0)).isEqualTo("x,y");
        refused(new TwoPhaseCommitCommand.PrepareForeign("m", 5, false), Refusal.UNKNOWN_TRANSACTION);
    }

    @Test
    void prepare_changed_locksUntilTheDecision() {
        write(base, "x", "y");
        join(SHARED);
        takeUnder(SHARED);
        writeUnder(SHARED, "z", "z");
        blocked(MatchKind.TAKE, SHARED, 0, sub, null, null, null);
        assertThat(prepare(false)).isEqualTo(new CommandOutcome.Promised(Vote.PREPARED));
        assertThat(completed).hasSize(1).first().asString().contains("UNKNOWN_TRANSACTION");
        assertThat(prepare(false)).isEqualTo(new CommandOutcome.Promised(Vote.PREPARED));
        refused(
                origin().asks(n -> new Request.Write(n, SHARED, entry(1, base, "a", "b"))),
                Refusal.UNKNOWN_TRANSACTION);
        assertThat(enlist(SHARED + 1, MANAGER)).isInstanceOf(CommandOutcome.Refused.class);
        assertThat(readUnder(0)).isEqualTo("nothing");
        done(new TwoPhaseCommitCommand.EndForeign("m", 5, true));
        assertThat(takeUnder(0)).isEqualTo("z,z");
        assertThat(takeUnder(0)).isEqualTo("nothing");
        refused(new TwoPhaseCommitCommand.EndForeign("m", 5, true), Refusal.UNKNOWN_TRANSACTION);
    }

    @Test
    void prepared_aborted_givesBack() {
        write(base, "x", "y");
        join(SHARED);
        takeUnder(SHARED);
        prepare(false);
        done(new TwoPhaseCommitCommand.EndForeign("m", 5, false));
        assertThat(takeUnder(0)).isEqualTo("x,y");
    }

    @Test
    void prepareAndCommit_commits() {
        join(SHARED);
        writeUnder(SHARED, "x", "y");
        refused(new TwoPhaseCommitCommand.EndForeign("m", 5, true), Refusal.UNKNOWN_TRANSACTION);
        assertThat(prepare(true)).isEqualTo(new CommandOutcome.Promised(Vote.COMMITTED));
        assertThat(takeUnder(0)).isEqualTo("x,y");
    }

    @Test
    void clients_cannotEndOrRenewIt() {
        join(SHARED);
        writeUnder(SHARED, "x", "y");
        refused(origin().asks(n -> new Request.Commit(n, SHARED, List.of())), Refusal.BAD_REQUEST);
        refused(origin().asks(n -> new Request.Abort(n, SHARED)), Refusal.BAD_REQUEST);
        refused(origin().asks(n -> new Request.Settle(n, SHARED, true, 0)), Refusal.UNKNOWN_TRANSACTION);
        refused(origin().asks(n -> new Request.CancelLease(n, LeaseKind.TRANSACTION, SHARED)), Refusal.BAD_REQUEST);
        refused(origin().asks(n -> new Request.RenewLease(n, LeaseKind.TRANSACTION, SHARED, 1)), Refusal.UNKNOWN_LEASE);
        refused(origin().asks(n -> new Request.Join(n, SHARED, 1, bytes("p"))), Refusal.CANNOT_JOIN);
    }

    @Test
    void active_isAskedAfterEverMoreTime() {
        session = open(2, 1_000_000);
        join(SHARED);
        TransactionEffect ask = new TransactionEffect.Ask(SHARED, MANAGER, 5);
        for (long pause : new long[] {1_000, 2_000, 4_000, 8_000, 16_000, 30_000, 30_000}) {
            tick(pause - 1);
            assertThat(effects()).isEmpty();
            tick(1);
            assertThat(effects()).containsExactly(ask);
            assertThat(retold()).containsExactly(ask);
            done(new TwoPhaseCommitCommand.Answered(SHARED, ManagerReply.OPEN));
        }
    }

    @Test
    void active_managerSaysAborted_aborts() {
        write(base, "x", "y");
        join(SHARED);
        takeUnder(SHARED);
        blocked(MatchKind.TAKE, 0, 0, base, null, null);
        tick(1_000);
        done(new TwoPhaseCommitCommand.Answered(SHARED, ManagerReply.ABORTED));
        assertThat(completed).containsExactly(sequence + ":x,y");
    }

    @Test
    void active_managerGoneForAMinute_abortsAndCountsAsCrash() {
        session = open(2, 10_000_000);
        write(base, "x", "y");
        join(SHARED);
        takeUnder(SHARED);
        blocked(MatchKind.TAKE, 0, 0, base, null, null);
        long start = now;
        while (completed.isEmpty()) {
            assertThat(now - start).isLessThan(120_000);
            tick(500);
            if (!effects().isEmpty()) {
                done(new TwoPhaseCommitCommand.Answered(SHARED, ManagerReply.NOTHING));
            }
        }
        assertThat(now - start).isGreaterThanOrEqualTo(60_000);
        assertThat(completed).containsExactly(sequence + ":x,y");
        enlist(SHARED + 1, MANAGER);
        done(new TwoPhaseCommitCommand.ManagerIs(SHARED + 1, "m"));
        assertThat(effects()).contains(new TransactionEffect.Join(SHARED + 1, "m", MANAGER, 5, 2));
    }

    @Test
    void prepared_managerGone_isAskedForEver() {
        session = open(2, SpaceTime.NEVER);
        write(base, "x", "y");
        join(SHARED);
        takeUnder(SHARED);
        prepare(false);
        for (int hour = 0; hour < 4; hour++) {
            for (int i = 0; i < 3600; i++) {
                tick(1_000);
                if (!effects().isEmpty()) {
                    done(new TwoPhaseCommitCommand.Answered(SHARED, ManagerReply.NOTHING));
                }
            }
            assertThat(readUnder(0)).isEqualTo("nothing");
        }
        while (effects().isEmpty()) {
            tick(1_000);
        }
        done(new TwoPhaseCommitCommand.Answered(SHARED, ManagerReply.COMMITTED));
        assertThat(engine.state().transactions().size()).isZero();
        assertThat(readUnder(0)).isEqualTo("nothing");
    }

    @Test
    void active_managerSaysCommittedWithoutHavingAsked_abortsAsALoss() {
        join(SHARED);
        writeUnder(SHARED, "x", "y");
        tick(1_000);
        done(new TwoPhaseCommitCommand.Answered(SHARED, ManagerReply.COMMITTED));
        assertThat(readUnder(0)).isEqualTo("nothing");
        assertThat(engine.state().transactions().size()).isZero();
    }
}
