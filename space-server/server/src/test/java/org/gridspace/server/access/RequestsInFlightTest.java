package org.gridspace.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gridspace.server.access.JobScenario.assertAccepted;
import static org.gridspace.server.access.JobScenario.assertDenied;
import static org.gridspace.server.access.JobScenario.assertRefused;
import static org.gridspace.server.access.RawSession.LONG;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongFunction;
import net.jini.core.entry.Entry;
import org.gridspace.entry.PackedEntry;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.JobEntry;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.service.EngineFactory;
import org.gridspace.server.service.HostClock;
import org.gridspace.server.service.LeadershipListener;
import org.gridspace.server.service.ReplyChannel;
import org.gridspace.server.service.SessionConnection;
import org.gridspace.server.service.SpaceService;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.CloseReason;
import org.gridspace.wire.LeaseKind;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests requests that refer to the effects of commands that are still on their way to the log. */
class RequestsInFlightTest {
    private final Deque<Runnable> inFlight = new ArrayDeque<>();
    private final UUID job = JobScenario.newJob();
    private final SpaceService service = new SpaceService(
            EngineFactory.standard(Polling.DEFAULT),
            this::log,
            HostClock.SYSTEM,
            (delayMillis, task) -> () -> {},
            LeadershipListener.NONE,
            new SpaceAccessControl("render", null, false));

    private DelayedLog log;
    private Client ada;
    private Client worker;

    private final class Client implements ReplyChannel {
        private final Member member;
        private final SessionConnection connection = service.connect(this);
        private Reply last;
        private long sequence;

        Client(String name, Role role) throws Exception {
            member = new Member("lab", name, Set.of(role), name);
            ask(n -> new Request.OpenSession(n, 1, 1, LONG));
        }

        void submit(LongFunction<Request> request) throws Exception {
            connection.handle(request.apply(++sequence));
        }

        /** Submits a request, applies all commands in flight, and returns the last reply. */
        Reply ask(LongFunction<Request> request) throws Exception {
            submit(request);
            applyAll();
            return last;
        }

        NewEntry entry(Entry entry) throws Exception {
            PackedEntry packed = RawSession.pack(entry);
            var type = (Reply.TypeDefined) ask(n -> new Request.DefineType(n, packed.type()));
            return new NewEntry(type.typeId(), packed.fields(), LONG);
        }

        @Override
        public Member member() {
            return member;
        }

        @Override
        public void send(Reply reply) {
            last = reply;
        }

        @Override
        public void end(CloseReason reason, String detail) {
            throw new AssertionError(detail);
        }
    }

    /** A log that applies commands only in {@link #applyAll}. */
    private record DelayedLog(Replica replica, Deque<Runnable> inFlight) implements CommandLog {
        @Override
        public void start() {
            replica.leads();
        }

        @Override
        public void submit(Command command, long nowMillis, Receiver receiver) {
            inFlight.add(() -> receiver.applied(replica.apply(command, nowMillis), nowMillis));
        }

        @Override
        public void confirmLeadership(Runnable task) {
            inFlight.add(task);
        }

        @Override
        public boolean isDurable() {
            return false;
        }

        @Override
        public void close() {}
    }

    private CommandLog log(CommandLog.Replica replica) {
        log = new DelayedLog(replica, inFlight);
        return log;
    }

    private void applyAll() {
        while (!inFlight.isEmpty()) {
            inFlight.remove().run();
        }
    }

    @BeforeEach
    void start() throws Exception {
        service.start();
        applyAll();
        ada = new Client("ada", Role.USER);
        worker = new Client("bob", Role.WORKER);
    }

    @Test
    void guessedTypeId_isRefused() throws Exception {
        int next = worker.entry(new JobEntry()).typeId() + 1;
        PackedEntry cancel = RawSession.pack(ControlEntry.cancelJob(job));
        worker.submit(n -> new Request.DefineType(n, cancel.type()));
        assertRefused(
                worker.ask(n -> new Request.Write(n, 0, new NewEntry(next, cancel.fields(), LONG))),
                Refusal.UNKNOWN_TYPE);
        assertThat(worker.entry(new ControlEntry()).typeId()).isEqualTo(next);
    }

    @Test
    void guessedEntryId_isRefused() throws Exception {
        NewEntry entry = ada.entry(JobEntry.template(job));
        ada.submit(n -> new Request.Write(n, 0, entry));
        assertRefused(worker.ask(n -> new Request.CancelLease(n, LeaseKind.ENTRY, 1)), Refusal.UNKNOWN_LEASE);
        assertThat(((Reply.Written) ada.last).entryId()).isEqualTo(1);
        assertDenied(worker.ask(n -> new Request.CancelLease(n, LeaseKind.ENTRY, 1)));
    }

    @Test
    void guessedTransactionId_isRefused() throws Exception {
        NewEntry result = worker.entry(JobScenario.result(job, 0));
        worker.submit(n -> new Request.Begin(n, 0, LONG));
        assertRefused(worker.ask(n -> new Request.Commit(n, 1, List.of(result))), Refusal.UNKNOWN_TRANSACTION);
        assertAccepted(worker.ask(n -> new Request.Abort(n, 1)));
    }
}
