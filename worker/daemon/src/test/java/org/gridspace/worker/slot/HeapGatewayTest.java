package org.gridspace.worker.slot;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.gridspace.client.HeapCalls;
import org.gridspace.client.Held;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceClients;
import org.gridspace.code.SharedValues;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.sandbox.runtime.grid.PipeSpaceFactory;
import org.gridspace.sandbox.runtime.protocol.RequestCategory;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.task.heap.HeapPort;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapReference;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.vocabulary.heap.HeapStretch;
import org.gridspace.wire.Reply;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.input.CachedInputProvider;
import org.gridspace.worker.input.FakeInputDisk;
import org.gridspace.worker.job.OutputForwarder;
import org.gridspace.worker.job.OutputForwarderTest;
import org.gridspace.worker.job.TaskAdmissionPolicy;
import org.gridspace.worker.job.TaskJdk;
import org.gridspace.worker.lease.LeasedTask;
import org.gridspace.worker.lease.TaskQueue;
import org.gridspace.worker.result.ResultAssembler;
import org.gridspace.worker.runner.HeapSegmentCache;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that tasks share objects with their master through gateways, against a real space. */
@Timeout(60)
class HeapGatewayTest {
    private static final long NODE = 7;
    private static final long ARRAY = 8;

    private final UUID job = UUID.randomUUID();
    private final HeapId heap = HeapId.of(job);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<TaskGateway> gateways = new ArrayList<>();

    @TempDir
    Path folder;

    private TaskAdmissionPolicy admission;
    private SpaceServer server;
    private SpaceClient client;
    private HeapPort master;

    @BeforeEach
    void start() throws Exception {
        server = SpaceServer.start(new SpaceServerConfig(
                "heaps", GridNetwork.LOOPBACK, 0, UUID.randomUUID(), ConnectionLimits.standard()));
        client = SpaceClients.shared(server.address());
        admission = TaskAdmissionPolicy.at(
                SandboxLevel.OS,
                true,
                List.of("something"),
                WorkerConfig.of(GridNetwork.loopback(), folder.resolve("worker.policy"))
                        .withSecret(folder.resolve("local")));
        master = HeapCalls.of(
                new RemoteSpace(server.address()),
                new SharedValues(Set.of(), getClass().getClassLoader()));
    }

    @AfterEach
    void stop() {
        gateways.forEach(TaskGateway::end);
        threads.shutdownNow();
        client.close();
        server.close();
    }

    /** Returns the heap port that a task of the job would use. */
    private HeapPort task(int number, Function<HeapReading, CompletableFuture<Reply>> reading) throws Exception {
        QueuedTaskEntry entry = QueuedTaskEntry.template(job, number);
        client.write(entry, 60_000).get(20, TimeUnit.SECONDS);
        Held<QueuedTaskEntry> held = client.takeHeld(entry, 10_000, 60_000)
                .future()
                .get(20, TimeUnit.SECONDS)
                .orElseThrow();
        SubtaskManager subtasks = new SubtaskManager(
                new LeasedTask(null, held, entry, new TaskJdk.DefaultJdk(admission, null), 60_000),
                client,
                new TaskQueue(1, 1, 0));
        var inputs = new CachedInputProvider(
                new FakeInputDisk(folder).downloads(threads),
                path -> path,
                client,
                job,
                name -> CompletableFuture.completedFuture(Optional.empty()));
        var gateway = new TaskGateway(
                job,
                number,
                60_000,
                () -> held.openScope("job", 60_000),
                reading,
                subtasks,
                inputs,
                new ResultAssembler(client.blobClient(), threads, false, null),
                new OutputForwarder(entry, "worker", new OutputForwarderTest.Paper(false)),
                new BlockedTaskDetector(() -> 0, () -> false, () -> {}, () -> {}),
                () -> {},
                threads);
        gateways.add(gateway);
        var spaces = new PipeSpaceFactory();
        var port = new GatewayPort(gateway);
        return spaces.heapOf(port, spaces.of(port));
    }

    private HeapStep step(List<Long> held, List<HeapChange> changes, HeapStep.Wait then, HeapStep.Signal... signals) {
        return new HeapStep(heap, 0, 0, held, changes, List.of(signals), List.of(), then, List.of());
    }

    private long enter(HeapPort port) {
        return port.step(step(List.of(), List.of(), new HeapStep.Enter(NODE, Long.MAX_VALUE)))
                .token();
    }

    private void release(HeapPort port, long token, HeapStep.Signal... signals) {
        port.step(new HeapStep(
                heap,
                0,
                0,
                List.of(token),
                List.of(),
                List.of(signals),
                List.of(new HeapStep.Monitor(NODE, token)),
                new HeapStep.Nothing(),
                List.of()));
    }

    private void makeHeap() {
        master.step(new HeapStep(
                heap,
                60_000,
                0,
                List.of(),
                List.of(new HeapChange.Made(NODE, HeapKind.OBJECT, "demo.Scene", 1, List.of())),
                List.of(),
                List.of(),
                new HeapStep.Nothing(),
                List.of()));
    }

    @Test
    void step_ofATask_isSeenByItsMaster() throws Exception {
        makeHeap();
        HeapPort task = task(1, client::readHeap);
        long token = enter(task);
        task.step(step(
                List.of(token),
                List.of(new HeapChange.Written(NODE, List.of(new HeapPart(0, new byte[] {5})))),
                new HeapStep.Nothing()));
        release(task, token);

        HeapNews news = master.step(new HeapStep(
                heap,
                60_000,
                0,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                new HeapStep.Nothing(),
                List.of(new HeapStep.Wanted(NODE, 0))));

        assertThat(news.nodes())
                .singleElement()
                .isInstanceOfSatisfying(
                        HeapNews.Whole.class,
                        whole -> assertThat(whole.parts().get(0).bytes()).containsExactly(5));
    }

    /** More threads wait than may have requests pending in the space, and the signalling thread needs a request too. */
    @Test
    void step_whileMoreThreadsWaitThanThereArePlaces_getsThrough() throws Exception {
        makeHeap();
        HeapPort task = task(1, client::readHeap);
        var begun = new AtomicInteger();
        List<CompletableFuture<Void>> all = new ArrayList<>();
        boolean[] open = new boolean[1]; // guarded by the node's monitor
        for (int i = 0; i < RequestCategory.WAIT.maxPending() + 20; i++) {
            all.add(CompletableFuture.runAsync(
                    () -> {
                        long token = enter(task);
                        begun.incrementAndGet();
                        while (!open[0]) {
                            var monitor = new HeapStep.Monitor(NODE, token);
                            token = task.step(step(
                                            List.of(token), List.of(), new HeapStep.Await(monitor, Long.MAX_VALUE)))
                                    .token();
                        }
                        release(task, token);
                    },
                    threads));
        }
        while (begun.get() < all.size()) { // each thread holds the monitor only briefly
            release(task, enter(task));
        }

        long token = enter(task);
        open[0] = true;
        release(task, token, new HeapStep.Signal(NODE, true));

        CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).get(40, TimeUnit.SECONDS);
    }

    @Test
    void read_ofTenMegabytesByEightTasksOnTwoWorkers_asksTheSpaceOnceAWorker() throws Exception {
        byte[] content = new byte[10 << 20];
        new Random(1).nextBytes(content);
        long version = fill(content);
        List<Queue<HeapReading>> asked = List.of(new ConcurrentLinkedQueue<>(), new ConcurrentLinkedQueue<>());
        List<CompletableFuture<byte[]>> read = new ArrayList<>();
        for (Queue<HeapReading> leaving : asked) {
            var worker = new HeapSegmentCache(64 << 20);
            for (int i = 0; i < 4; i++) {
                HeapPort task = task(
                        read.size(),
                        reading -> worker.read(server.address().spaceId(), reading, it -> {
                            leaving.add(it);
                            return client.readHeap(it);
                        }));
                read.add(CompletableFuture.supplyAsync(() -> all(task, version, content.length), threads));
            }
        }

        for (CompletableFuture<byte[]> each : read) {
            assertThat(Arrays.equals(each.get(40, TimeUnit.SECONDS), content)).isTrue();
        }
        assertThat(asked)
                .allSatisfy(
                        leaving -> assertThat(leaving).doesNotHaveDuplicates().hasSizeBetween(10, 12));
    }

    /** Creates an empty array and fills it in steps that stay below the size limit. */
    private long fill(byte[] content) {
        makeHeap();
        master.step(step(
                List.of(),
                List.of(
                        new HeapChange.Made(ARRAY, HeapKind.BLOCK, "[B", content.length, List.of()),
                        new HeapChange.Written(NODE, List.of(new HeapPart(0, HeapReference.toArray(ARRAY))))),
                new HeapStep.Nothing()));
        long version = 0;
        for (int at = 0; at < content.length; at += 5 << 20) {
            var part = new HeapPart(at, Arrays.copyOfRange(content, at, at + (5 << 20)));
            version = master.step(step(
                            List.of(), List.of(new HeapChange.Written(ARRAY, List.of(part))), new HeapStep.Nothing()))
                    .epoch();
        }
        return version;
    }

    private byte[] all(HeapPort task, long version, int length) {
        byte[] read = new byte[length];
        for (int at = 0; at < length; ) {
            HeapStretch stretch = task.read(new HeapReading(heap, ARRAY, version, 0, at));
            for (HeapPart part : stretch.parts()) {
                System.arraycopy(part.bytes(), 0, read, part.at(), part.bytes().length);
            }
            at = stretch.next();
        }
        return read;
    }
}
