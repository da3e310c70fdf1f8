package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.vocabulary.TransactionState;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;

/** Tests shared transactions, whose IDs are chosen by the client. */
class SharedTransactionTest extends TransactionScenario {
    @Test
    void number_inUseOrTooSmall_isRefused() {
        share(SHARED, MINUTE);
        refused(origin().asks(n -> new Request.Begin(n, SHARED, MINUTE)), Refusal.BAD_REQUEST);
        refused(origin().asks(n -> new Request.Begin(n, 7, MINUTE)), Refusal.BAD_REQUEST);
        refused(origin().asks(n -> new Request.Begin(n, -1, MINUTE)), Refusal.BAD_REQUEST);
        refused(origin().asks(n -> new Request.Begin(n, SHARED + 1, 0)), Refusal.BAD_REQUEST);
        assertThat(settle(SHARED, false, 0)).isEqualTo(new CommandOutcome.Settled(TransactionState.ABORTED, true));
        share(SHARED, MINUTE);
    }

    @Test
    void transaction_isUsedByTwoSessions_andOutlivesBoth() {
        share(SHARED, 50_000);
        writeUnder(SHARED, "x", "y");
        long creator = session;
        session = open(2, 10_000);
        assertThat(takeUnder(SHARED)).isEqualTo("x,y");
        writeUnder(SHARED, "z", "z");
        apply(new IdempotentCommand.CloseSession(creator));
        now += 10_000;
        session = open(3, 10_000);
        assertThat(readUnder(SHARED)).isEqualTo("z,z");
        assertThat(readUnder(0)).isEqualTo("nothing");
        assertThat(settle(SHARED, true, 0)).isEqualTo(new CommandOutcome.Settled(TransactionState.COMMITTED, true));
        assertThat(readUnder(0)).isEqualTo("z,z");
    }

    @Test
    void wait_underSharedTransaction_belongsToItsSession() {
        share(SHARED, MINUTE);
        long creator = session;
        session = open(2, 20_000);
        blocked(MatchKind.TAKE, SHARED, 0, base, null, null);
        apply(new IdempotentCommand.CloseSession(session));
        assertThat(completed).hasSize(1).first().asString().contains("SESSION_ENDED");
        session = creator;
        writeUnder(SHARED, "x", "y");
        assertThat(takeUnder(SHARED)).isEqualTo("x,y");
    }

    @Test
    void lease_ends_abortsAndFailsWhatWaits() {
        write(base, "x", "y");
        share(SHARED, 1_000);
        takeUnder(SHARED);
        blocked(MatchKind.READ, SHARED, 0, base, null, null);
        tick(1_000);
        assertThat(completed).hasSize(1).first().asString().contains("UNKNOWN_TRANSACTION");
        assertThat(takeUnder(0)).isEqualTo("x,y");
        refused(origin().asks(n -> new Request.GetState(n, SHARED)), Refusal.UNKNOWN_TRANSACTION);
    }

    @Test
    void lease_renewedAndCancelled_byAnySession() {
        share(SHARED, 1_000);
        session = open(2, 20_000);
        assertThat(apply(origin().asks(n -> new Request.RenewLease(n, LeaseKind.TRANSACTION, SHARED, 5_000))))
                .isEqualTo(new CommandOutcome.Granted(now + 5_000));
        tick(4_000);
        assertThat(apply(origin().asks(n -> new Request.GetState(n, SHARED))))
                .isEqualTo(new CommandOutcome.StateIs(TransactionState.ACTIVE));
        done(origin().asks(n -> new Request.CancelLease(n, LeaseKind.TRANSACTION, SHARED)));
        refused(
                origin().asks(n -> new Request.RenewLease(n, LeaseKind.TRANSACTION, SHARED, 5_000)),
                Refusal.UNKNOWN_TRANSACTION);
        refused(
                origin().asks(n -> new Request.Write(n, SHARED, entry(1, base, "x", "y"))),
                Refusal.UNKNOWN_TRANSACTION);
    }

    @Test
    void settle_repeatedUnderItsNumber_hasTheSameOutcome() {
        share(SHARED, MINUTE);
        var commit = origin().asks(n -> new Request.Settle(n, SHARED, true, 0));
        CommandOutcome committed = new CommandOutcome.Settled(TransactionState.COMMITTED, true);
        assertThat(apply(commit)).isEqualTo(committed);
        assertThat(apply(commit)).isEqualTo(committed);
        refused(origin().asks(n -> new Request.Settle(n, SHARED, true, 0)), Refusal.UNKNOWN_TRANSACTION);
    }

    @Test
    void settle_anotherSessionsOwnTransaction_isUnknown() {
        long own = begin(MINUTE);
        session = open(2, 20_000);
        refused(origin().asks(n -> new Request.Settle(n, own, true, 0)), Refusal.UNKNOWN_TRANSACTION);
        refused(origin().asks(n -> new Request.Join(n, own, 1, bytes("p"))), Refusal.CANNOT_JOIN);
    }
}
