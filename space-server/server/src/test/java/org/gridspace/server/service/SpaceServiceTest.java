package org.gridspace.server.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.CommandOutcome;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.log.MemoryLog;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.CloseReason;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.gridspace.wire.WireFormatException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the space service with a clock and a timer that the test controls. */
class SpaceServiceTest {
    private static final long START = 1_000_000;
    private static final long LEASE = 1_000;

    private long nanos = 77;
    private final List<Alarmed> alarms = new ArrayList<>();
    private final SpaceService service = new SpaceService(
            new EngineFactory(1, EngineLimits.DEFAULT, Polling.DEFAULT),
            MemoryLog::new,
            new HostClock(() -> START + nanos / 1_000_000, () -> nanos, () -> 0),
            this::alarm,
            LeadershipListener.NONE);

    /** A task scheduled on the fake timer. */
    private record Alarmed(long atNanos, Runnable task) {}

    /** Records the replies to one client. */
    private static final class Port implements ReplyChannel {
        private final List<Reply> replies = new ArrayList<>();
        private CloseReason farewell;

        @Override
        public void send(Reply reply) {
            replies.add(reply);
        }

        @Override
        public void end(CloseReason reason, String detail) {
            farewell = reason;
        }

        Reply last() {
            return replies.get(replies.size() - 1);
        }
    }

    @BeforeEach
    void start() {
        service.start();
    }

    /** A fake replica that only passes its commands to a consumer. */
    private record Applying(Consumer<Command> commands) implements CommandLog.Replica {
        @Override
        public CommandOutcome apply(Command command, long nowMillis) {
            commands.accept(command);
            return new CommandOutcome.Done();
        }

        @Override
        public CommandLog.Snapshot image() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void restore(InputStream image) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void leads() {}

        @Override
        public void follows() {}

        @Override
        public void members(List<CommandLog.Member> members) {}
    }

    private Runnable alarm(long delayMillis, Runnable task) {
        var alarmed = new Alarmed(nanos + TimeUnit.MILLISECONDS.toNanos(delayMillis), task);
        alarms.add(alarmed);
        return () -> alarms.remove(alarmed);
    }

    /** Advances the clock and runs the timer tasks that become due, in order. */
    private void pass(long millis) {
        long end = nanos + TimeUnit.MILLISECONDS.toNanos(millis);
        while (true) {
            Alarmed next = alarms.stream()
                    .filter(alarmed -> alarmed.atNanos <= end)
                    .min((a, b) -> Long.compare(a.atNanos, b.atNanos))
                    .orElse(null);
            if (next == null) {
                nanos = end;
                return;
            }
            nanos = Math.max(nanos, next.atNanos);
            alarms.remove(next);
            next.task.run();
        }
    }

    private SessionConnection open(Port port, long id) throws WireFormatException {
        SessionConnection attachment = service.connect(port);
        attachment.handle(new Request.OpenSession(1, 0, id, LEASE));
        assertThat(port.last()).isInstanceOf(Reply.SessionOpened.class);
        return attachment;
    }

    private static Request.Match take(long sequence, long timeoutMillis) {
        return new Request.Match(sequence, MatchKind.TAKE, 0, new EncodedTemplate(0, new byte[0]), timeoutMillis, 0);
    }

    @Test
    void blockedTake_timesOutAtItsDeadline_withoutAnyRequest() throws Exception {
        var port = new Port();
        SessionConnection client = open(port, 1);
        client.handle(take(2, 400));
        int before = port.replies.size();
        pass(399);
        assertThat(port.replies).hasSize(before);
        pass(1);
        assertThat(port.last()).isEqualTo(new Reply.NothingFound(2));
    }

    @Test
    void timer_isSetOnceForTheEarliestDeadline_andNotAtAllWithoutOne() throws Exception {
        assertThat(alarms).isEmpty();
        SessionConnection client = open(new Port(), 1);
        client.handle(take(2, 500));
        client.handle(take(3, 100));
        client.handle(take(4, 300));
        assertThat(alarms).hasSize(1);
        assertThat(alarms.get(0).atNanos).isEqualTo(nanos + TimeUnit.MILLISECONDS.toNanos(100));
        client.handle(new Request.CloseSession(5));
        pass(10 * LEASE);
        assertThat(alarms).isEmpty();
    }

    @Test
    void session_withAnyRequest_livesOn_andWithoutEnds() throws Exception {
        var port = new Port();
        SessionConnection client = open(port, 1);
        for (int i = 0; i < 10; i++) {
            pass(LEASE / 2);
            client.handle(new Request.DescribeType(2 + i, 0)); // not a numbered session request
        }
        client.handle(new Request.RenewSession(20));
        assertThat(port.last()).isEqualTo(new Reply.Done(20));
        pass(LEASE);
        client.handle(new Request.RenewSession(21));
        assertThat(port.last())
                .isInstanceOfSatisfying(
                        Reply.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Refusal.SESSION_ENDED));
    }

    @Test
    void attach_elsewhere_takesOverTheWaits_andSilencesTheFirst() throws Exception {
        var first = new Port();
        SessionConnection before = open(first, 1);
        before.handle(take(2, 400));
        var second = new Port();
        SessionConnection after = service.connect(second);
        after.handle(new Request.AttachSession(1, 0, 1, 0));
        assertThat(first.farewell).isEqualTo(CloseReason.SUPERSEDED);
        assertThatThrownBy(() -> before.handle(new Request.RenewSession(3))).isInstanceOf(WireFormatException.class);
        before.disconnected(); // arrives late and must not detach the second connection
        after.handle(new Request.TakeCensus(4));
        pass(400);
        assertThat(first.last()).isInstanceOf(Reply.SessionOpened.class);
        assertThat(second.last()).isEqualTo(new Reply.NothingFound(2));
    }

    @Test
    void disconnected_thenAttachedAndRepeated_getsTheOutcome() throws Exception {
        var first = new Port();
        SessionConnection before = open(first, 1);
        before.handle(take(2, 100));
        before.disconnected();
        pass(200);
        assertThat(first.last()).isInstanceOf(Reply.SessionOpened.class);
        var second = new Port();
        SessionConnection after = service.connect(second);
        after.handle(new Request.AttachSession(1, 0, 1, 0));
        after.handle(take(2, 0));
        assertThat(second.last()).isEqualTo(new Reply.NothingFound(2));
    }

    @Test
    void request_afterClose_isPassedOver() throws Exception {
        var port = new Port();
        SessionConnection client = open(port, 1);
        client.handle(new Request.CloseSession(2));
        assertThat(port.last()).isEqualTo(new Reply.Done(2));
        client.handle(new Request.RenewSession(3));
        assertThat(port.last()).isEqualTo(new Reply.Done(2));
    }

    @Test
    void lease_isToldAsWhatIsLeftOfIt() throws Exception {
        var port = new Port();
        SessionConnection client = open(port, 1);
        client.handle(new Request.Begin(2, 0, 500));
        Reply.Begun begun = (Reply.Begun) port.last();
        assertThat(begun.leaseMillis()).isEqualTo(500);
        pass(200);
        client.handle(new Request.Begin(2, 0, 500)); // a retry: same transaction, less time remaining
        assertThat(port.last()).isEqualTo(new Reply.Begun(2, begun.transaction(), 300));
        client.handle(new Request.RenewLease(3, LeaseKind.TRANSACTION, begun.transaction(), Long.MAX_VALUE));
        assertThat(port.last()).isEqualTo(new Reply.Granted(3, Long.MAX_VALUE));
    }

    @Test
    void memoryLog_submitWhileApplying_isRefused() {
        var log = new MemoryLog[1];
        log[0] = new MemoryLog(new Applying(command -> {
            log[0].submit(new ServiceCommand.Tick(), 1, (outcome, at) -> {});
        }));
        assertThatThrownBy(() -> log[0].submit(new ServiceCommand.Tick(), 1, (outcome, at) -> {}))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void memoryLog_closed_appliesNothing() {
        var applied = new ArrayList<Command>();
        var log = new MemoryLog(new Applying(applied::add));
        log.submit(new ServiceCommand.Tick(), 1, (outcome, at) -> {});
        log.close();
        log.submit(new ServiceCommand.Tick(), 2, (outcome, at) -> {});
        assertThat(applied).hasSize(1);
    }

    /**
     * Simulates a suspended process or an overloaded machine: the timer did not run, and no client messages were read.
     */
    @Test
    void hostThatStoodStillForLongerThanALease_findsItsClientsAlive() throws Exception {
        var port = new Port();
        SessionConnection client = service.connect(port);
        client.handle(new Request.OpenSession(1, 0, 7, 30_000));
        nanos += TimeUnit.MINUTES.toNanos(1);
        client.handle(take(2, 0));
        assertThat(port.last()).isInstanceOf(Reply.NothingFound.class);
    }

    @Test
    void clientThatIsSilentForLongerThanALease_isGone_afterAStandstillToo() throws Exception {
        var port = new Port();
        SessionConnection client = service.connect(port);
        client.handle(new Request.OpenSession(1, 0, 7, 30_000));
        nanos += TimeUnit.MINUTES.toNanos(1);
        pass(31_000);
        client.handle(take(2, 0));
        assertThat(port.last())
                .isInstanceOfSatisfying(
                        Reply.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Refusal.SESSION_ENDED));
    }
}
