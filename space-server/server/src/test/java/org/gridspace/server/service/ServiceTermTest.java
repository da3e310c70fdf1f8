package org.gridspace.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.gridspace.entry.EntryType;
import org.gridspace.server.access.SpaceAccessControl;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.EngineLimits;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.engine.command.ServiceCommand;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.memory.JvmHeapBudget;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.wire.CloseReason;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.gridspace.wire.WireFormatException;
import org.junit.jupiter.api.Test;

/** Tests the space service with a log that commits slowly and that loses and regains leadership. */
class ServiceTermTest {
    private static final long LEASE = 1_000;

    private long nanos;
    private long wallMillis = 1_000_000;
    private final List<String> standing = new ArrayList<>();
    private final Deque<Alarmed> alarms = new ArrayDeque<>();
    private final MadeUpHeap heap = new MadeUpHeap();
    private SlowLog log;
    private final SpaceService service = new SpaceService(
            new EngineFactory(1, EngineLimits.DEFAULT, Polling.DEFAULT),
            this::log,
            new HostClock(() -> wallMillis + nanos / 1_000_000, () -> nanos, () -> 0),
            this::alarm,
            new LeadershipListener() {
                @Override
                public void opened() {
                    standing.add("opened");
                }

                @Override
                public void closed() {
                    standing.add("closed");
                }
            },
            SpaceAccessControl.unsecured(),
            new JvmHeapBudget(heap));

    /** A task scheduled on the fake timer. */
    private record Alarmed(long delayMillis, Runnable task) {}

    /** A log that applies commands only when the test commits them. */
    private static final class SlowLog implements CommandLog {
        private final Replica replica;
        private final Deque<Runnable> submitted = new ArrayDeque<>();
        private final Deque<Runnable> unconfirmed = new ArrayDeque<>();
        private final List<Command> commands = new ArrayList<>();

        SlowLog(Replica replica) {
            this.replica = replica;
        }

        @Override
        public void start() {
            replica.leads();
        }

        @Override
        public void submit(Command command, long nowMillis, Receiver receiver) {
            commands.add(command);
            submitted.add(() -> receiver.applied(replica.apply(command, nowMillis), nowMillis));
        }

        @Override
        public void confirmLeadership(Runnable task) {
            unconfirmed.add(task);
        }

        /** Commits all submitted commands, including those that are submitted as a result. */
        void commit() {
            while (!submitted.isEmpty()) {
                submitted.poll().run();
            }
        }

        /** Loses leadership. The service is not told whether the pending commands were committed. */
        void lose(boolean committed) {
            replica.follows();
            List<Command> limbo = List.copyOf(commands.subList(commands.size() - submitted.size(), commands.size()));
            submitted.clear();
            unconfirmed.clear();
            if (committed) {
                limbo.forEach(command -> replica.apply(command, 0));
            }
        }

        @Override
        public boolean isDurable() {
            return true;
        }

        @Override
        public void close() {}
    }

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

    private CommandLog log(CommandLog.Replica replica) {
        log = new SlowLog(replica);
        return log;
    }

    private Runnable alarm(long delayMillis, Runnable task) {
        var alarmed = new Alarmed(delayMillis, task);
        alarms.add(alarmed);
        return () -> alarms.remove(alarmed);
    }

    private void lead() {
        service.start();
        log.commit();
    }

    private SessionConnection open(Port port, long id) throws WireFormatException {
        SessionConnection client = service.connect(port);
        client.handle(new Request.OpenSession(1, id, id, LEASE));
        log.commit();
        return client;
    }

    private SessionConnection attach(Port port, long id) throws WireFormatException {
        SessionConnection client = service.connect(port);
        client.handle(new Request.AttachSession(1, id, id, 0));
        return client;
    }

    private static Request write(long sequence) {
        return new Request.Write(sequence, 0, new NewEntry(1, new byte[0], 60_000));
    }

    private static Request read(long sequence, long timeoutMillis) {
        return new Request.Match(sequence, MatchKind.READ, 0, new EncodedTemplate(0, new byte[0]), timeoutMillis, 0);
    }

    private static Request take(long sequence) {
        return new Request.Match(sequence, MatchKind.TAKE, 0, new EncodedTemplate(0, new byte[0]), Long.MAX_VALUE, 0);
    }

    private void define(SessionConnection client) throws WireFormatException {
        client.handle(new Request.DefineType(2, new EntryType(List.of(new EntryType.Level("Note", List.of())))));
        log.commit();
    }

    @Test
    void leads_opensWhenTheNewTermAndTheOldestServedLevelAreApplied() {
        service.start();
        assertThat(service.isOpen()).isFalse();
        assertThat(log.commands)
                .hasExactlyElementsOfTypes(ServiceCommand.BeginTerm.class, ServiceCommand.RaiseLevel.class);
        log.submitted.remove().run();
        assertThat(service.isOpen()).isFalse();
        log.commit();
        assertThat(service.isOpen()).isTrue();
        assertThat(standing).containsExactly("opened");
    }

    @Test
    void follows_closes_andSubmitsNothingUntilItLeadsAgain() throws Exception {
        lead();
        var port = new Port();
        SessionConnection client = open(port, 7);
        log.lose(false);
        assertThat(standing).containsExactly("opened", "closed");
        int before = log.commands.size();
        client.disconnected();
        assertThat(log.commands).hasSize(before);
        assertThat(alarms).isEmpty();
        log.replica.leads();
        log.commit();
        assertThat(service.isOpen()).isTrue();
        var again = new Port();
        attach(again, 7);
        log.commit();
        assertThat(again.last()).isInstanceOf(Reply.SessionOpened.class);
    }

    @Test
    void follows_beforeTheNewTermIsApplied_neverOpens() {
        service.start();
        log.lose(true);
        assertThat(service.isOpen()).isFalse();
        assertThat(standing).isEmpty();
    }

    @Test
    void requestOfUnknownFate_repeated_hasOneEffect() throws Exception {
        lead();
        var port = new Port();
        SessionConnection client = open(port, 7);
        define(client);
        client.handle(write(3));
        log.lose(true);
        assertThat(port.last()).isInstanceOf(Reply.TypeDefined.class);
        log.replica.leads();
        log.commit();
        var again = new Port();
        SessionConnection back = attach(again, 7);
        log.commit();
        back.handle(write(3));
        back.handle(new Request.TakeCensus(4));
        log.commit();
        assertThat(again.replies.get(2)).isInstanceOf(Reply.Written.class);
        assertThat(((Reply.Census) again.last()).lines().get(0).entries()).isEqualTo(1);
    }

    @Test
    void detachment_thatComesAfterANewAttachment_changesNothing() throws Exception {
        lead();
        var port = new Port();
        SessionConnection client = open(port, 7);
        define(client);
        client.handle(take(3));
        log.commit();
        var again = new Port();
        SessionConnection back = attach(again, 7);
        client.disconnected(); // before the new attachment is committed
        log.commit();
        back.handle(take(3));
        back.handle(write(4));
        log.commit();
        assertThat(again.replies).anyMatch(Reply.Found.class::isInstance);
    }

    @Test
    void read_isAnsweredWithoutTheLog_onceItIsConfirmed() throws Exception {
        lead();
        var port = new Port();
        SessionConnection client = open(port, 7);
        define(client);
        client.handle(write(3));
        log.commit();
        int before = log.commands.size();
        client.handle(read(4, 0));
        assertThat(port.last()).isInstanceOf(Reply.Written.class);
        log.unconfirmed.poll().run();
        assertThat(port.last()).isInstanceOf(Reply.Found.class);
        assertThat(log.commands).hasSize(before);
    }

    @Test
    void read_behindARequestOfItsConnection_comesAfterIt() throws Exception {
        lead();
        var port = new Port();
        SessionConnection client = open(port, 7);
        define(client);
        client.handle(write(3));
        client.handle(read(4, 0));
        assertThat(log.unconfirmed).isEmpty();
        log.commit();
        assertThat(port.last()).isInstanceOf(Reply.Found.class);
    }

    /** The client treats a reply as proof that its earlier messages have arrived. */
    @Test
    void read_behindAnAcknowledgement_comesAfterIt() throws Exception {
        lead();
        var port = new Port();
        SessionConnection client = open(port, 7);
        define(client);
        client.handle(new Request.Acknowledge(0, 2, new long[0]));
        client.handle(read(3, 0));
        assertThat(log.unconfirmed).isEmpty();
        log.commit();
        assertThat(port.last()).isInstanceOf(Reply.NothingFound.class);
    }

    @Test
    void refusal_behindAnAcknowledgement_comesAfterIt() throws Exception {
        lead();
        var port = new Port();
        SessionConnection client = open(port, 7);
        define(client);
        heap.isFilled(1);
        client.handle(new Request.Acknowledge(0, 2, new long[0]));
        client.handle(write(3));
        assertThat(port.last()).isInstanceOf(Reply.TypeDefined.class);
        log.commit();
        assertThat(port.last()).isInstanceOf(Reply.Refused.class);
        assertThat(log.commands)
                .noneMatch(command ->
                        command instanceof Command.OfSession asked && asked.request() instanceof Request.Write);
    }

    @Test
    void refusal_renewsTheSession() throws Exception {
        lead();
        var port = new Port();
        SessionConnection client = open(port, 7);
        define(client);
        heap.isFilled(1);
        nanos += TimeUnit.MILLISECONDS.toNanos(LEASE / 5);
        client.handle(write(3));
        nanos += TimeUnit.MILLISECONDS.toNanos(LEASE - 1);
        client.handle(new Request.RenewSession(4));
        log.commit();
        assertThat(port.last()).isEqualTo(new Reply.Done(4));
    }

    @Test
    void write_toAReplicaThatDoesntLead_takesNoRoomWhenItLeadsAgain() throws Exception {
        lead();
        SessionConnection client = open(new Port(), 7);
        log.lose(false);
        client.handle(new Request.Write(2, 0, new NewEntry(1, new byte[MadeUpHeap.CAPACITY / 3], 60_000)));
        log.replica.leads();
        log.commit();
        var again = new Port();
        SessionConnection back = attach(again, 7);
        log.commit();
        define(back);
        back.handle(write(3));
        log.commit();
        assertThat(again.last()).isInstanceOf(Reply.Written.class);
    }

    @Test
    void read_thatHasToWait_goesThroughTheLog() throws Exception {
        lead();
        var port = new Port();
        SessionConnection client = open(port, 7);
        int before = log.commands.size();
        client.handle(read(2, 500));
        log.unconfirmed.poll().run();
        assertThat(log.commands).hasSize(before + 1);
    }

    @Test
    void read_whenSomethingIsDue_goesThroughTheLog() throws Exception {
        lead();
        var port = new Port();
        SessionConnection client = open(port, 7);
        define(client);
        client.handle(new Request.Write(3, 0, new NewEntry(1, new byte[0], 100)));
        log.commit();
        nanos += TimeUnit.MILLISECONDS.toNanos(100);
        client.handle(read(4, 0));
        log.unconfirmed.poll().run();
        log.commit();
        assertThat(port.last()).isInstanceOf(Reply.NothingFound.class);
    }

    @Test
    void tick_isSubmittedOnce_howeverLongItTakes() throws Exception {
        lead();
        open(new Port(), 7);
        nanos += TimeUnit.MILLISECONDS.toNanos(LEASE);
        alarms.poll().task.run();
        assertThat(log.commands).endsWith(new ServiceCommand.Tick());
        int submitted = log.commands.size();
        alarms.poll().task.run(); // this timer only reveals pauses
        assertThat(log.commands).hasSize(submitted);
        log.commit();
        alarms.poll().task.run();
        assertThat(alarms).isEmpty();
    }

    @Test
    void timeOfANewTerm_isNeverBeforeThatOfTheLast() throws Exception {
        lead();
        wallMillis -= 500_000;
        log.lose(false);
        log.replica.leads();
        log.commit();
        assertThat(service.nowMillis()).isEqualTo(1_000_000);
    }

    @Test
    void fullHeap_isReportedWhenFollowingALeader_butNotWithoutOne() throws Exception {
        var warnings = new ArrayList<String>();
        Logger logger = Logger.getLogger(MemoryAdmissionControl.class.getName());
        logger.setFilter(record -> !warnings.add(record.getMessage()));
        try {
            heap.isFilled(0.9);
            List<CommandLog.Member> replicas =
                    List.of(new CommandLog.Member("a", 1, false), new CommandLog.Member("b", 1, false));
            log.replica.members(replicas);
            log.replica.apply(new ServiceCommand.Tick(), wallMillis); // the replay at a start
            log.replica.members(replicas.subList(0, 1));
            lead();
            open(new Port(), 1).handle(new Request.Begin(2, 0, LEASE));
            log.lose(true); // the only host applies the request without leading
            assertThat(warnings).isEmpty();

            log.replica.members(replicas);
            log.replica.seesLeader();
            log.replica.apply(new ServiceCommand.Tick(), wallMillis);
            assertThat(warnings).singleElement().asString().contains("nearly full of replicated data");
        } finally {
            logger.setFilter(null);
        }
    }
}
