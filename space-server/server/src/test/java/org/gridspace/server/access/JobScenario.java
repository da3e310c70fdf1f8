package org.gridspace.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gridspace.server.access.RawSession.LONG;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.gridspace.job.JobEntry;
import org.gridspace.job.JobIds;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.TaskQueues;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.Role;
import org.gridspace.keys.ServiceIds;
import org.gridspace.task.JobBound;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.ClientPreface;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.gridspace.wire.WireLimits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Base class for tests of job protection: a secured space with the default rules, in which {@code ada} runs jobs. */
abstract class JobScenario {
    static final long ATTEMPT = 77;

    @TempDir
    private Path folder;

    private final Map<String, MemberCredentials> members = new HashMap<>();

    KeyedSpace keyed;
    RawSession admin;
    RawSession ada;
    UUID job;

    /** An application entry that belongs to a job. */
    public static class Tile extends JobBound {
        private static final long serialVersionUID = 1L;

        public Integer x;
    }

    @BeforeEach
    void start() throws Exception {
        keyed = new KeyedSpace(folder, "127.0.0.1");
        members.put("admin", keyed.grid().admin());
        admin = open(Role.ADMIN);
        ada = open("ada", Role.USER);
        job = newJob();
    }

    @AfterEach
    void stop() throws Exception {
        keyed.close();
    }

    static UUID newJob() {
        return JobIds.bind(UUID.randomUUID(), "ada");
    }

    /** Returns the member with the given name, which is also its owner's name. */
    MemberCredentials member(String name, Role role) throws Exception {
        if (!members.containsKey(name)) {
            members.put(name, keyed.grid().member(name, role));
        }
        return members.get(name);
    }

    /** Connects as the member that is named after its role. */
    RawSession connect(Role role, int flags) throws Exception {
        return connect(role.toString(), role, flags);
    }

    RawSession connect(String name, Role role, int flags) throws Exception {
        var preface = new ClientPreface(WireLimits.OLDEST_VERSION, WireLimits.VERSION, WireLimits.FRAME_BYTES, flags);
        return keyed.closing(new RawSession(keyed.address(), member(name, role), preface));
    }

    RawSession open(Role role) throws Exception {
        return open(role.toString(), role);
    }

    RawSession open(String name, Role role) throws Exception {
        RawSession session = connect(name, role, 0);
        long id = UUID.randomUUID().getLeastSignificantBits();
        assertThat(session.ask(n -> new Request.OpenSession(n, 0, id, LONG))).isInstanceOf(Reply.SessionOpened.class);
        return session;
    }

    /** Opens and attaches the scoped session of a task that {@code worker}, the member for the role, has leased. */
    RawSession scope(RawSession worker, Role role, long lease) throws Exception {
        long id = UUID.randomUUID().getLeastSignificantBits();
        assertThat(worker.ask(n -> new Request.OpenScope(n, 0, id, LONG, lease, "job", LONG)))
                .isInstanceOf(Reply.Done.class);
        RawSession scoped = connect(role, 0);
        assertThat(scoped.ask(n -> new Request.AttachSession(n, 0, id, 0))).isInstanceOf(Reply.SessionOpened.class);
        return scoped;
    }

    static JobSpecEntry spec(UUID job) {
        var spec = new JobSpecEntry();
        spec.job = job;
        return spec;
    }

    /** Returns a new ID for a worker of the member that is named after its role. */
    String workerOf(Role role) throws Exception {
        return ServiceIds.newId(member(role.toString(), role).member()).toString();
    }

    static QueuedTaskEntry task(UUID job, int number) {
        QueuedTaskEntry task = QueuedTaskEntry.template(job, number);
        task.attempt = ATTEMPT;
        task.queue = TaskQueues.OPEN;
        return task;
    }

    static TaskResultEntry result(UUID job, int number) {
        return TaskResultEntry.of(task(job, number), ResultEntry.Kind.RETURNED);
    }

    static QueuedTaskEntry subtask(UUID job, int root, long number) {
        QueuedTaskEntry subtask = QueuedTaskEntry.subtask(job, number);
        subtask.root = root;
        subtask.parent = 5L;
        subtask.queue = TaskQueues.ofUntrustedOwner(Role.LENDER.toString());
        return subtask;
    }

    static Tile tile(UUID job) {
        var tile = new Tile();
        tile.job = job;
        return tile;
    }

    /** Lets {@code ada} submit a task and a worker lease it. Returns the lease. */
    long submitAndLease(RawSession worker, QueuedTaskEntry task) throws Exception {
        if (ada.read(JobEntry.template(task.job)) instanceof Reply.NothingFound) {
            ada.put(spec(task.job));
        }
        ada.put(task);
        return worker.lease(task);
    }

    static void assertRefused(Reply reply, Refusal reason) {
        assertThat(reply)
                .isInstanceOfSatisfying(
                        Reply.Refused.class,
                        refused -> assertThat(refused.reason())
                                .as(refused.detail())
                                .isEqualTo(reason));
    }

    static void assertDenied(Reply reply) {
        assertRefused(reply, Refusal.DENIED);
    }

    static void assertAccepted(Reply reply) {
        assertThat(reply).isNotInstanceOfAny(Reply.Refused.class, Reply.NothingFound.class);
    }
}
