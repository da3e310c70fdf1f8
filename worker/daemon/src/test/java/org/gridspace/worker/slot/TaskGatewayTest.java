package org.gridspace.worker.slot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.Held;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.StandingLock;
import org.gridspace.codec.EntryCodec;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.entry.PackedEntry;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.job.JobKey;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.OwnerSecret;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.SandboxDemand;
import org.gridspace.sandbox.runtime.grid.PipeSpaceFactory;
import org.gridspace.sandbox.runtime.protocol.BadFrameException;
import org.gridspace.sandbox.runtime.protocol.TaskRequestChannel;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.task.JobBound;
import org.gridspace.task.JobSpace;
import org.gridspace.task.Subtask;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.NewEntry;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Reply;
import org.gridspace.wire.ReplyCodec;
import org.gridspace.wire.Request;
import org.gridspace.wire.RequestCodec;
import org.gridspace.wire.WireReader;
import org.gridspace.wire.WireWriter;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.input.CachedInputProvider;
import org.gridspace.worker.input.FakeInputDisk;
import org.gridspace.worker.job.JobDescriptor;
import org.gridspace.worker.job.OutputForwarder;
import org.gridspace.worker.job.OutputForwarderTest;
import org.gridspace.worker.job.TaskAdmissionPolicy;
import org.gridspace.worker.job.TaskJdk;
import org.gridspace.worker.lease.LeasedTask;
import org.gridspace.worker.lease.TaskQueue;
import org.gridspace.worker.result.ResultAssembler;
import org.gridspace.worker.runner.HeapSegmentCache;
import org.gridspace.worker.runner.TaskRateLimiter;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.gridspace.worker.sandbox.TaskRequestHandler;
import org.gridspace.worker.system.SharedTasks.Note;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a compromised sandbox process can achieve by sending arbitrary requests, against a real space. */
@Timeout(60)
class TaskGatewayTest {
    private static final ThreadLocal<JobSpace> CURRENT_SPACE = new ThreadLocal<>();
    private static final long SECONDS = 20;

    /** The sandbox process's end of the pipe. */
    private static final class Pipe implements TaskRequestHandler.ReplyChannel {
        private final List<Reply> replies = new ArrayList<>();
        private final CountDownLatch reads;
        private String killed;

        Pipe(boolean reading) {
            reads = new CountDownLatch(reading ? 0 : 1);
        }

        @Override
        public void write(long number, byte[] frame, int length) throws IOException {
            try {
                reads.await();
                synchronized (this) {
                    replies.addAll(
                            ReplyCodec.read(new WireReader(Arrays.copyOfRange(frame, 4, length), 0, length - 4)));
                    assertThat(replies.get(replies.size() - 1).sequence()).isEqualTo(number);
                }
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }

        @Override
        public synchronized boolean isOpen() {
            return killed == null;
        }

        @Override
        public synchronized void kill(String what) {
            killed = what;
        }

        synchronized List<Reply> replies() {
            return List.copyOf(replies);
        }

        Reply answer(long number) {
            await().atMost(SECONDS, TimeUnit.SECONDS)
                    .until(() -> replies().stream().anyMatch(reply -> reply.sequence() == number));
            return replies().stream()
                    .filter(reply -> reply.sequence() == number)
                    .findFirst()
                    .orElseThrow();
        }
    }

    private final EntryCodec codec = new EntryCodec();
    private final HeapSegmentCache stretches = new HeapSegmentCache(64 << 20);
    private final ExecutorService writers = Executors.newCachedThreadPool();

    @TempDir
    Path folder;

    private TaskAdmissionPolicy admission;
    private OwnerSecret secret;
    private SpaceServer server;
    private SpaceClient client;
    private long longestLeaseMillis = 60_000;

    @BeforeEach
    void start() throws Exception {
        server = SpaceServer.start(new SpaceServerConfig(
                "gateway", GridNetwork.LOOPBACK, 0, UUID.randomUUID(), ConnectionLimits.standard()));
        client = SpaceClients.shared(server.address());
        WorkerConfig config = WorkerConfig.of(GridNetwork.loopback(), folder.resolve("worker.policy"))
                .withSecret(folder.resolve("local"));
        admission = TaskAdmissionPolicy.at(SandboxLevel.OS, true, List.of("something"), config);
        secret = OwnerSecret.load(config.secret());
    }

    @AfterEach
    void stop() {
        writers.shutdownNow();
        server.close();
    }

    private TaskGateway gateway(UUID job, Pipe pipe) throws Exception {
        return gateway(QueuedTaskEntry.template(job, 1), pipe);
    }

    private TaskGateway gateway(QueuedTaskEntry entry, Pipe pipe) throws Exception {
        client.write(entry, 60_000).get(SECONDS, TimeUnit.SECONDS);
        Held<QueuedTaskEntry> held = client.takeHeld(entry, 10_000, 60_000)
                .future()
                .get(SECONDS, TimeUnit.SECONDS)
                .orElseThrow();
        var task = new LeasedTask(null, held, entry, new TaskJdk.DefaultJdk(admission, null), 60_000);
        JobKey key = JobKey.derive(entry.job, null, secret);
        var spec = new JobSpecEntry();
        spec.keyId = key.id();
        task.belongsTo(new JobDescriptor(client, entry.job, spec, secret), key);
        SubtaskManager subtasks = new SubtaskManager(task, client, new TaskQueue(1, 1, 0));
        var downloads = new FakeInputDisk(folder).downloads(writers);
        CachedInputProvider inputs = new CachedInputProvider(
                downloads,
                path -> path,
                client,
                entry.job,
                name -> CompletableFuture.completedFuture(Optional.empty()));
        OutputForwarder outputForwarder = new OutputForwarder(entry, "worker", new OutputForwarderTest.Paper(false));
        ResultAssembler result = new ResultAssembler(client.blobClient(), writers, false, null);
        TaskGateway gateway = new TaskGateway(
                entry.job,
                1,
                60_000,
                () -> held.openScope("job", longestLeaseMillis),
                reading -> stretches.read(client.address().spaceId(), reading, client::readHeap),
                subtasks,
                inputs,
                result,
                outputForwarder,
                new BlockedTaskDetector(() -> 0, () -> false, () -> {}, () -> {}),
                () -> {},
                writers);
        gateway.begin(pipe);
        return gateway;
    }

    private static byte[] frame(Request request) {
        WireWriter out = new WireWriter(64);
        RequestCodec.write(request, out);
        return out.toByteArray();
    }

    private int define(TaskGateway gateway, Pipe pipe, long number) throws Exception {
        gateway.onRequest(frame(new Request.DefineType(number, codec.typeOf(Note.class))));
        return ((Reply.TypeDefined) pipe.answer(number)).typeId();
    }

    private Request.Match take(long number, int type, UUID job, String key) {
        PackedEntry template = codec.pack(Note.of(job, key, null));
        return new Request.Match(number, MatchKind.TAKE, 0, new EncodedTemplate(type, template.fields()), 600_000, 0);
    }

    private Request.Write write(long number, int type, Note note) {
        return new Request.Write(number, 0, new NewEntry(type, codec.pack(note).fields(), 600_000));
    }

    private Optional<String> refusal(QueuedTaskEntry task) {
        return admission.refusal(task, JobKey.derive(task.job, null, secret).verifies(task));
    }

    @Test
    void asked_whatNoTaskMayAsk_isABrokenProtocol() throws Exception {
        TaskGateway gateway = gateway(UUID.randomUUID(), new Pipe(true));
        byte[] census = frame(new Request.TakeCensus(1));
        byte[] longer = Arrays.copyOf(frame(new Request.Begin(1, 0, 1)), 40);
        WireWriter batch = new WireWriter(64);
        RequestCodec.writeBatch(List.of(new Request.Begin(1, 0, 1), new Request.Begin(2, 0, 1)), batch);
        List<byte[]> broken = List.of(
                new byte[0],
                new byte[] {0, 0, 0, 1},
                new byte[] {-1, -1, -1, -1, 3},
                census,
                longer,
                batch.toByteArray(),
                frame(new Request.OpenSession(1, 2, 3, 4)),
                frame(new Request.AttachSession(1, 2, 3, 4)),
                frame(new Request.CloseSession(1)),
                frame(new Request.OpenScope(1, 2, 3, 4, 5, "job", 6)),
                new byte[TaskRequestHandler.MAX_REQUEST + 1]);

        for (byte[] frame : broken) {
            assertThatThrownBy(() -> gateway.onRequest(frame)).isInstanceOf(BadFrameException.class);
        }
        gateway.end();
    }

    @Test
    void write_beyondTheLimitOfAnUntrustedWorker_isShortenedWithAWarning() throws Exception {
        var port = new GatewayPort(gateway(UUID.randomUUID(), new Pipe(true)));
        JobSpace space = new PipeSpaceFactory().of(port);

        space.write(Note.of(null, "a", "short"), Duration.ofMinutes(1));
        space.progress(0.5, "has no lease of the task's choice");
        assertThat(port.warnings()).isEmpty();

        assertThat(space.write(Note.of(null, "a", "long"), Duration.ofDays(1))).hasMinutes(1);
        assertThat(port.warnings()).singleElement().asString().contains("60 s", "lease()", "trust()");
    }

    @Test
    void write_onATrustedWorker_limitsOnlyTheLeasesOfTheJobsState() throws Exception {
        longestLeaseMillis = Long.MAX_VALUE;
        var port = new GatewayPort(gateway(UUID.randomUUID(), new Pipe(true)));
        JobSpace space = new PipeSpaceFactory().of(port);

        space.write(Note.of(null, "a", "forever"), ChronoUnit.FOREVER.getDuration());
        space.progress(0.5, "half");
        space.shared("hits", 0).update(hits -> hits + 1);

        var all = new Question.Browse(new Filter(JobBound.class.getName(), List.of()), 0, false, 10);
        assertThat(client.queries()
                        .look(all, Answer.Page.class)
                        .get(SECONDS, TimeUnit.SECONDS)
                        .rows())
                .extracting(row -> row.expiresMillis() == Long.MAX_VALUE)
                .as("the note, the progress, the shared value and the mark of its change")
                .containsExactly(true, false, false, false);
        assertThat(port.warnings()).isEmpty();
    }

    @Test
    void asked_forAnotherJobsEntriesByForgedFrames_isRefusedByTheSpace() throws Exception {
        UUID theirs = UUID.randomUUID();
        client.write(Note.of(theirs, "secret", "theirs"), 60_000).get(SECONDS, TimeUnit.SECONDS);
        Pipe pipe = new Pipe(true);
        TaskGateway gateway = gateway(UUID.randomUUID(), pipe);
        int type = define(gateway, pipe, 1);

        gateway.onRequest(frame(take(2, type, theirs, "secret")));
        gateway.onRequest(frame(take(3, type, null, "secret")));
        gateway.onRequest(frame(new Request.Match(4, MatchKind.TAKE, 0, new EncodedTemplate(0, new byte[0]), 0, 0)));
        gateway.onRequest(frame(write(5, type, Note.of(theirs, "secret", "forged"))));
        gateway.onRequest(frame(write(6, type, Note.of(null, "secret", "of nobody"))));
        gateway.onRequest(frame(new Request.Begin(7, 1L << 41, 1_000)));

        for (long number = 2; number <= 7; number++) {
            assertThat(pipe.answer(number))
                    .isInstanceOfSatisfying(
                            Reply.Refused.class,
                            refused -> assertThat(refused.reason()).isEqualTo(Refusal.OUT_OF_SCOPE));
        }
        gateway.end();
        assertThat(client.takeIfExists(Note.of(theirs, "secret", null), 0)
                        .future()
                        .get(SECONDS, TimeUnit.SECONDS)
                        .orElseThrow()
                        .text)
                .isEqualTo("theirs");
    }

    /** Returns a task with a valid proof of ownership, as its master would write it. */
    private QueuedTaskEntry proven(UUID job) {
        QueuedTaskEntry task = QueuedTaskEntry.template(job, 1);
        task.owner = secret.owner();
        task.demand(SandboxDemand.JVM);
        task.code = "ab";
        task.task = new byte[] {1};
        task.java = 21;
        task.queue = "a queue";
        task.proof = JobKey.derive(job, null, secret).proof(task);
        return task;
    }

    private Optional<QueuedTaskEntry> read(QueuedTaskEntry template) throws Exception {
        return client.readIfExists(template, 0).future().get(SECONDS, TimeUnit.SECONDS);
    }

    @Test
    void submitted_byAProvenTask_isATaskThatMayDoTheSame() throws Exception {
        UUID job = UUID.randomUUID();
        Pipe pipe = new Pipe(true);
        TaskGateway gateway = gateway(proven(job), pipe);

        gateway.onSubtask(5, new byte[] {7, 8});

        long number = ((Reply.Written) pipe.answer(5)).entryId();

        QueuedTaskEntry subtask = read(QueuedTaskEntry.subtask(job, number)).orElseThrow();
        assertThat(refusal(subtask)).isEmpty();
        assertThat(subtask.task).containsExactly(7, 8);
        assertThat(List.of(subtask.code, subtask.owner, subtask.sandbox, subtask.root, subtask.depth))
                .containsExactly("ab", secret.owner(), "jvm", 1, 1);
        subtask.number = 1; // as if the master had written it
        subtask.subtask = null;
        assertThat(refusal(subtask)).isPresent();
        gateway.end();
        await().atMost(SECONDS, TimeUnit.SECONDS)
                .until(() -> read(QueuedTaskEntry.subtask(job, number)).isEmpty());
    }

    @Test
    void subtasks_withoutIdleWorkers_runInTheirParentWithoutRequests() throws Exception {
        var port = new GatewayPort(gateway(proven(UUID.randomUUID()), new Pipe(true)));
        JobSpace space = new PipeSpaceFactory().of(port);
        Subtask<String> oldest = space.submit(() -> "oldest");
        space.submit(() -> "second");
        await().atMost(SECONDS, TimeUnit.SECONDS).until(() -> !port.subtasks().isEmpty());
        long requests = port.number();
        long start = System.nanoTime();

        for (int i = 0; i < 2_000; i++) {
            int number = i;
            assertThat(space.submit(() -> number).get()).isEqualTo(i);
        }

        long looks = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) / 10;
        assertThat(port.number() - requests).isLessThan(5 + looks);
        assertThat(port.subtasks()).hasSize(1);
        assertThat(oldest.get()).isEqualTo("oldest");
        await().atMost(SECONDS, TimeUnit.SECONDS).until(() -> port.subtasks().size() == 2);
        port.kill("has ended");
        assertThatThrownBy(() -> space.submit(() -> "late")).hasMessageContaining("already ended");
    }

    @Test
    void subtask_whoseParentHasEndedInsideAnotherTask_isNeverPublished() throws Exception {
        var port = new GatewayPort(gateway(proven(UUID.randomUUID()), new Pipe(true)));
        JobSpace space = new PipeSpaceFactory().of(port);
        CURRENT_SPACE.set(space);
        Subtask<Integer> oldest = space.submit(() -> 1);
        await().atMost(SECONDS, TimeUnit.SECONDS).until(() -> !port.subtasks().isEmpty());
        space.submit(() -> CURRENT_SPACE.get().submit(() -> "orphan") != null).get();
        CURRENT_SPACE.remove();
        String later = String.valueOf("the later one");
        space.submit(() -> later);

        oldest.get();

        await().atMost(SECONDS, TimeUnit.SECONDS).until(() -> port.subtasks().size() == 2);
        assertThat(port.subtasks().get(1)).asString(StandardCharsets.ISO_8859_1).contains(later);
        port.kill("has ended");
    }

    /** A worker that cannot run the parent task must not take its subtask. */
    @Test
    void submitted_byATaskThatNotEveryWorkerCanRun_isSuchATask() throws Exception {
        UUID job = UUID.randomUUID();
        Pipe pipe = new Pipe(true);
        TaskGateway gateway = gateway(proven(job), pipe);

        gateway.onSubtask(5, new byte[] {7, 8});

        long number = ((Reply.Written) pipe.answer(5)).entryId();
        QueuedTaskEntry template = QueuedTaskEntry.subtask(job, number);
        QueuedTaskEntry subtask = client.readIfExists(template, 0)
                .future()
                .get(SECONDS, TimeUnit.SECONDS)
                .orElseThrow();
        assertThat(subtask.java).isEqualTo(21);
        assertThat(subtask.queue).isEqualTo("a queue");
        assertThat(refusal(subtask)).isEmpty();
        gateway.end();
        await().atMost(SECONDS, TimeUnit.SECONDS)
                .until(() -> client.readIfExists(template, 0).future().get().isEmpty());
    }

    @Test
    void submitted_byAForgedTask_isNotProvenEither() throws Exception {
        UUID job = UUID.randomUUID();
        QueuedTaskEntry forged = proven(job);
        forged.task = new byte[] {2};
        Pipe pipe = new Pipe(true);
        TaskGateway gateway = gateway(forged, pipe);
        gateway.onSubtask(5, new byte[] {7, 8});
        long number = ((Reply.Written) pipe.answer(5)).entryId();
        assertThat(refusal(read(QueuedTaskEntry.subtask(job, number)).orElseThrow()))
                .isPresent();
        gateway.end();
    }

    @Test
    void submitted_tooLargeOrTooDeep_isRefused() throws Exception {
        QueuedTaskEntry deep = proven(UUID.randomUUID());
        deep.depth = SubtaskManager.MAX_DEPTH;
        Pipe pipe = new Pipe(true);
        TaskGateway gateway = gateway(deep, pipe);
        assertThatThrownBy(() -> gateway.onSubtask(1, new byte[QueuedTaskEntry.MAX_BYTES + 1]))
                .isInstanceOf(BadFrameException.class);
        gateway.onSubtask(2, new byte[1]);
        assertThat(((Reply.Refused) pipe.answer(2)).reason()).isEqualTo(Refusal.LIMIT);
        gateway.end();
    }

    @Test
    void asked_forLocks_reachesOnlyThoseOfTheJob() throws Exception {
        Pipe mine = new Pipe(true);
        Pipe theirs = new Pipe(true);
        TaskGateway one = gateway(UUID.randomUUID(), mine);
        TaskGateway other = gateway(UUID.randomUUID(), theirs);
        try (StandingLock common = StandingLock.of(client, "scene")) {
            common.held().get(SECONDS, TimeUnit.SECONDS);
            other.onRequest(frame(new Request.AcquireLock(1, "scene", 0)));
            long token = ((Reply.LockGranted) theirs.answer(1)).token();
            one.onRequest(frame(new Request.ReleaseLock(1, "scene", token)));
            assertThat(((Reply.Refused) mine.answer(1)).reason()).isEqualTo(Refusal.LOCK_LOST);
            one.onRequest(frame(new Request.AcquireLock(2, "scene", 0)));
            assertThat(mine.answer(2)).isInstanceOf(Reply.LockGranted.class);
            byte[] signal = frame(new Request.Signal(3, "scene", token, "full", true));
            assertThatThrownBy(() -> one.onRequest(signal)).isInstanceOf(BadFrameException.class);
        }
        one.end();
        other.end();
    }

    @Test
    void asked_tenThousandWaits_isABrokenProtocolAtTheSixtyFifth() throws Exception {
        UUID job = UUID.randomUUID();
        Pipe pipe = new Pipe(true);
        TaskGateway gateway = gateway(job, pipe);
        int type = define(gateway, pipe, 1);
        await().atMost(SECONDS, TimeUnit.SECONDS).until(() -> pipe.replies().size() == 1);

        int[] sent = new int[1];
        assertThatThrownBy(() -> {
                    for (; sent[0] < 10_000; sent[0]++) {
                        gateway.onRequest(frame(take(2 + sent[0], type, job, "never")));
                    }
                })
                .isInstanceOf(BadFrameException.class)
                .hasMessageContaining("64");
        assertThat(sent[0])
                .isBetween(TaskRequestChannel.MAX_PENDING_REQUESTS - 1, TaskRequestChannel.MAX_PENDING_REQUESTS);
        gateway.end();
    }

    @Test
    void end_withWaitsOpen_withdrawsThem() throws Exception {
        UUID job = UUID.randomUUID();
        Pipe pipe = new Pipe(true);
        TaskGateway gateway = gateway(job, pipe);
        int type = define(gateway, pipe, 1);
        gateway.onRequest(frame(take(2, type, job, "later")));
        gateway.onRequest(frame(new Request.Begin(3, 0, 600_000)));
        long transaction = ((Reply.Begun) pipe.answer(3)).transaction();
        gateway.onRequest(frame(new Request.Write(
                4,
                transaction,
                new NewEntry(type, codec.pack(Note.of(job, "half", "")).fields(), 600_000))));
        assertThat(pipe.answer(4)).isInstanceOf(Reply.Written.class);

        gateway.end();

        await().atMost(SECONDS, TimeUnit.SECONDS)
                .until(() -> client.readIfExists(Note.of(job, "half", null), 10_000)
                        .future()
                        .get(SECONDS, TimeUnit.SECONDS)
                        .isEmpty());
        client.write(Note.of(job, "later", "here"), 60_000).get(SECONDS, TimeUnit.SECONDS);
        assertThat(client.take(Note.of(job, "later", null), 10_000).future().get(SECONDS, TimeUnit.SECONDS))
                .isPresent();
        assertThat(pipe.replies()).noneMatch(Reply.Found.class::isInstance);
    }

    @Test
    void child_thatNeverReadsItsAnswers_holdsUpNobodyElse() throws Exception {
        UUID job = UUID.randomUUID();
        Pipe deaf = new Pipe(false);
        Pipe pipe = new Pipe(true);
        TaskGateway stuck = gateway(job, deaf);
        TaskGateway other = gateway(job, pipe);
        for (int i = 1; i <= TaskRequestChannel.MAX_PENDING_REQUESTS; i++) {
            stuck.onRequest(frame(new Request.DefineType(i, codec.typeOf(Note.class))));
        }
        assertThatThrownBy(() -> stuck.onRequest(frame(new Request.Begin(100, 0, 1))))
                .isInstanceOf(BadFrameException.class);

        int type = define(other, pipe, 1);
        other.onRequest(frame(write(2, type, Note.of(job, "k", "v"))));
        assertThat(pipe.answer(2)).isInstanceOf(Reply.Written.class);
        assertThat(deaf.replies()).isEmpty();
        stuck.end();
        other.end();
    }

    @Test
    void asked_faster_thanAllowed_waitsWithoutLosingAnything() throws Exception {
        Pipe pipe = new Pipe(true);
        TaskGateway gateway = gateway(UUID.randomUUID(), pipe);
        int count = (int) (TaskRateLimiter.REQUESTS_PER_SECOND * 3 / 2);
        long start = System.nanoTime();
        for (int i = 1; i <= count; i++) {
            int sent = i;
            gateway.onRequest(frame(new Request.DefineType(i, codec.typeOf(Note.class))));
            if (i % (TaskRequestChannel.MAX_PENDING_REQUESTS / 2) == 0) {
                await().atMost(SECONDS, TimeUnit.SECONDS)
                        .until(() -> pipe.replies().size() == sent);
            }
        }
        assertThat(pipe.answer(count)).isInstanceOf(Reply.TypeDefined.class);
        assertThat(System.nanoTime() - start).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(450));
        assertThat(pipe.replies()).hasSize(count);
        gateway.end();
    }
}
