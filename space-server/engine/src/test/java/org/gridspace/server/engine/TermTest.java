package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.server.engine.command.TransactionEffect;
import org.gridspace.server.engine.command.TwoPhaseCommitCommand;
import org.gridspace.vocabulary.EventKind;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;

class TermTest extends TransactionScenario {
    private static final long DOWN = 1_000_000;
    private static final byte[] MANAGER = bytes("manager");

    private void beginTermAfter(long millis) {
        now += millis;
        done(new ServiceCommand.BeginTerm(42));
    }

    private void attach() {
        apply(new ServiceCommand.AttachSession(new SessionId(1, 1), 0));
    }

    private long enlist(long number, long id) {
        assertThat(apply(origin().asks(n -> new Request.Enlist(n, number, id, MANAGER))))
                .isEqualTo(new CommandOutcome.Blocked());
        done(new TwoPhaseCommitCommand.ManagerIs(number, "m"));
        done(new TwoPhaseCommitCommand.Joined(number));
        return number;
    }

    @Test
    void session_afterALongPause_hasItsFullLease() {
        beginTermAfter(DOWN);
        tick(9_999);
        assertThat(apply(new ServiceCommand.AttachSession(new SessionId(1, 1), 0)))
                .isInstanceOf(CommandOutcome.SessionOpened.class);
        beginTermAfter(DOWN);
        tick(10_000);
        refused(new ServiceCommand.AttachSession(new SessionId(1, 1), 0), Refusal.SESSION_ENDED);
    }

    @Test
    void takeNotAcknowledged_afterALongPause_isStillItsSessions() {
        write(base, "x", "1");
        assertThat(take(base, null, null)).isEqualTo("x,1");
        long taken = sequence;
        beginTermAfter(DOWN);
        attach();
        var again = new Command.Origin(session, taken)
                .asks(n -> new Request.Match(n, MatchKind.TAKE, 0, template(base, null, null), 0, 0));
        assertThat(text(apply(again))).isEqualTo("x,1");
    }

    @Test
    void wait_matchesNothingUntilItsClientIsBackAndRepeatsIt() {
        long waiting = session;
        blocked(MatchKind.TAKE, 0, 0, base, null, null);
        beginTermAfter(1);
        session = open(2, 10_000);
        write(base, "x", "1");
        assertThat(completed).isEmpty();
        session = waiting;
        attach();
        assertThat(completed).isEmpty();
        repeat(session, 1);
        assertThat(completed).containsExactly("1:x,1");
    }

    /**
     * The timeout reply for a take can reach the client on its new connection while the repeated request is in flight.
     * The space must not execute that take again, because it would remove an entry for which no client waits.
     */
    @Test
    void wait_thatHasEnded_isNotBegunAgainByItsRepeatedRequest() {
        var take = origin().asks(n -> new Request.Match(n, MatchKind.TAKE, 0, template(base, null, null), 100, 0));
        assertThat(apply(take)).isEqualTo(new CommandOutcome.Blocked());
        beginTermAfter(1);
        attach();
        tick(100);
        assertThat(apply(take)).isEqualTo(new CommandOutcome.NothingFound());
        write(base, "x", "1");
        apply(new IdempotentCommand.Acknowledge(session, sequence, new long[0]));
        assertThat(take(base, null, null)).isEqualTo("x,1");
    }

    @Test
    void transactions_ownAndShared_haveTheirFullLeaseButNoMoreThanThat() {
        long own = begin(500);
        share(SHARED, 700);
        beginTermAfter(DOWN);
        attach();
        tick(499);
        writeUnder(own, "x", "1");
        tick(1);
        refused(origin().asks(n -> new Request.Abort(n, own)), Refusal.UNKNOWN_TRANSACTION);
        tick(199);
        writeUnder(SHARED, "x", "2");
        tick(1);
        refused(origin().asks(n -> new Request.Abort(n, SHARED)), Refusal.UNKNOWN_TRANSACTION);
    }

    @Test
    void transactionThatWasRenewed_hasTheLeaseOfItsLastRenewal() {
        long own = begin(500);
        apply(origin().asks(n -> new Request.RenewLease(n, LeaseKind.TRANSACTION, own, 2_000)));
        beginTermAfter(DOWN);
        attach();
        tick(1_999);
        writeUnder(own, "x", "1");
    }

    @Test
    void longerRestOfALease_isNotCutShort() {
        long own = begin(5_000);
        apply(origin().asks(n -> new Request.RenewLease(n, LeaseKind.TRANSACTION, own, 5_000)));
        beginTermAfter(0);
        attach();
        tick(4_999);
        writeUnder(own, "x", "1");
    }

    @Test
    void entriesAndRegistrations_endWhileNobodyLeads() {
        write(100, base, "x", "1");
        apply(origin().asks(n ->
                new Request.Register(n, 0, EventKind.AVAILABLE, List.of(template(base, null, null)), 100)));
        beginTermAfter(100);
        attach();
        assertThat(take(base, null, null)).isEqualTo("nothing");
        write(base, "x", "2");
        assertThat(events).isEmpty();
    }

    @Test
    void foreignTransaction_thatIsOnlyActive_abortsAndItsManagerIsToldAnotherCrashCount() {
        write(base, "x", "1");
        long foreign = enlist(SHARED, 7);
        assertThat(takeUnder(foreign)).isEqualTo("x,1");
        writeUnder(foreign, "y", "2");
        effects();
        beginTermAfter(1);
        attach();
        refused(new TwoPhaseCommitCommand.PrepareForeign("m", 7, false), Refusal.UNKNOWN_TRANSACTION);
        assertThat(take(base, null, null)).isEqualTo("x,1");
        assertThat(take(base, null, null)).isEqualTo("nothing");
        enlist(SHARED + 1, 7);
        assertThat(effects()).contains(new TransactionEffect.Join(SHARED + 1, "m", MANAGER, 7, 2));
    }

    @Test
    void crashCount_growsWithEachTerm() {
        beginTermAfter(1);
        beginTermAfter(1);
        attach();
        enlist(SHARED, 7);
        assertThat(effects()).contains(new TransactionEffect.Join(SHARED, "m", MANAGER, 7, 3));
    }

    @Test
    void foreignTransaction_thatIsPrepared_staysLockedAndIsAskedAbout() {
        write(base, "x", "1");
        long foreign = enlist(SHARED, 7);
        assertThat(takeUnder(foreign)).isEqualTo("x,1");
        assertThat(apply(new TwoPhaseCommitCommand.PrepareForeign("m", 7, false)))
                .isEqualTo(new CommandOutcome.Promised(TwoPhaseCommitCommand.Vote.PREPARED));
        effects();
        beginTermAfter(DOWN);
        assertThat(retold()).contains(new TransactionEffect.Ask(foreign, MANAGER, 7));
        attach();
        assertThat(take(base, null, null)).isEqualTo("nothing");
        done(new TwoPhaseCommitCommand.EndForeign("m", 7, false));
        assertThat(take(base, null, null)).isEqualTo("x,1");
    }

    /** An entry whose lease has run out must expire before the abort, so that the abort causes no event. */
    @Test
    void entryThatExpiredWhileNobodyLed_isNotHeardOfWhenItsTakerAborts() {
        apply(origin().asks(n ->
                new Request.Register(n, 0, EventKind.AVAILABLE, List.of(template(base, null, null)), FOREVER)));
        write(100, base, "x", "1");
        assertThat(takeUnder(enlist(SHARED, 7))).isEqualTo("x,1");
        assertThat(engine.state().sessions().get(session).events().size()).isOne(); // the event for the write
        beginTermAfter(100);
        attach();
        assertThat(engine.state().sessions().get(session).events().size()).isOne();
        assertThat(take(base, null, null)).isEqualTo("nothing");
    }
}
