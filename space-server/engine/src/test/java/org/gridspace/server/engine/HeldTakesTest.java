package org.gridspace.server.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.List;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.IdempotentCommand;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.engine.command.SessionId;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the unacknowledged takes of a disconnected session are held, as if under a transaction. */
class HeldTakesTest extends EngineScenario {
    private static final long DOWN = 1_000_000;

    private long taker;
    private long taken;

    @BeforeEach
    void takeAndLeadAnew() {
        apply(new ServiceCommand.RaiseLevel(2));
        write(base, "x", "1");
        assertThat(take(base, "x", null)).isEqualTo("x,1");
        taker = session;
        taken = sequence;
        now += DOWN;
        apply(new ServiceCommand.BeginTerm(1));
        session = open(2, 30_000);
    }

    private void returnAndAcknowledge() {
        apply(new ServiceCommand.AttachSession(new SessionId(1, 1), 0));
        apply(new IdempotentCommand.Acknowledge(taker, taken, new long[0]));
    }

    @Test
    void heldEntry_isNotFound_andWaitedForIfItExists() {
        assertThat(take(base, "x", null)).isEqualTo("nothing");
        blocked(MatchKind.READ_IF_EXISTS, 0, 0, base, "x", null);
        blocked(MatchKind.TAKE_IF_EXISTS, 0, 0, base, "x", null);
        assertThat(completed).isEmpty();
    }

    @Test
    void clientComesBackAndConfirms_itStaysTaken_andNobodyWaitsForIt() {
        blocked(MatchKind.TAKE_IF_EXISTS, 0, 0, base, "x", null);
        long waits = sequence;
        returnAndAcknowledge();
        assertThat(completed).containsExactly(waits + ":nothing");
        now += 20_000;
        assertThat(take(base, "x", null)).isEqualTo("nothing");
    }

    @Test
    void clientStaysAway_theEntryIsBackInItsPlaceAfterItsLease() {
        write(base, "x", "2");
        blocked(MatchKind.TAKE, 0, 0, base, "x", "1");
        long waits = sequence;
        now += 10_000;
        apply(new ServiceCommand.Tick());
        assertThat(completed).containsExactly(waits + ":x,1");
        assertThat(take(base, "x", null)).isEqualTo("x,2");
    }

    @Test
    void clientComesBackAndCloses_itStaysTaken() {
        apply(new ServiceCommand.AttachSession(new SessionId(1, 1), 0));
        apply(new IdempotentCommand.CloseSession(taker));
        now += 20_000;
        assertThat(take(base, "x", null)).isEqualTo("nothing");
    }

    @Test
    void clientComesBackAndAbandonsIt_itIsBackAtOnce() {
        apply(new ServiceCommand.AttachSession(new SessionId(1, 1), 0));
        apply(new IdempotentCommand.AbandonSession(taker));
        assertThat(take(base, "x", null)).isEqualTo("x,1");
    }

    @Test
    void leaseCancelledWhileHeld_itDoesNotComeBack() {
        long entry = ((CommandOutcome.Written)
                        apply(origin().asks(n -> new Request.Write(n, 0, entry(FOREVER, base, "y", "1")))))
                .entryId();
        assertThat(apply(origin().asks(n -> new Request.CancelLease(n, LeaseKind.ENTRY, entry - 1))))
                .isEqualTo(new CommandOutcome.Done());
        now += 10_000;
        assertThat(take(base, "x", null)).isEqualTo("nothing");
    }

    @Test
    void connectionEnds_entryIsHeldFromThenOn() {
        write(base, "z", "1");
        assertThat(take(base, "z", null)).isEqualTo("z,1");
        assertThat(take(MatchKind.READ_IF_EXISTS, 0, base, "z", null)).isEqualTo("nothing");
        long second = session;
        apply(new IdempotentCommand.DetachSession(second, 1));
        session = open(3, 60_000);
        blocked(MatchKind.READ_IF_EXISTS, 0, 0, base, "z", null);
    }

    @Test
    void image_ofHeldEntries_holdsThemNoLess() throws Exception {
        var bytes = new ByteArrayOutputStream();
        engine.image().writeTo(bytes);
        SpaceEngine restored = SpaceEngine.restore(
                new ByteArrayInputStream(bytes.toByteArray()), 8, EngineLimits.DEFAULT, Polling.DEFAULT);
        SpaceInvariants.check(restored);
        var again = new ByteArrayOutputStream();
        restored.image().writeTo(again);
        assertThat(again.toByteArray()).isEqualTo(bytes.toByteArray());
        for (SpaceEngine each : List.of(engine, restored)) {
            each.apply(new ServiceCommand.AttachSession(new SessionId(1, 1), 0), now, (request, outcome) -> {});
            each.apply(new IdempotentCommand.Acknowledge(taker, taken, new long[0]), now, (request, outcome) -> {});
            SpaceInvariants.check(each);
        }
        assertThat(restored.answerReadOnly(match(MatchKind.READ, 0, 0, 0, base, "x", null)))
                .isEqualTo(new CommandOutcome.NothingFound());
    }
}
