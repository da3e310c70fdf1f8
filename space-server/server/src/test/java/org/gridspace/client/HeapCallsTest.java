package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.gridspace.code.SharedValues;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.vocabulary.heap.HeapChange;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapKind;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapPart;
import org.gridspace.vocabulary.heap.HeapReading;
import org.gridspace.vocabulary.heap.HeapReference;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.vocabulary.heap.HeapStretch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests two programs that share a heap over TCP. */
class HeapCallsTest {
    private static final long NODE = -7;
    private static final long ARRAY = 8;
    private static final SharedValues VALUES = new SharedValues(Set.of(), HeapCallsTest.class.getClassLoader());

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HeapId heap = HeapId.of(UUID.randomUUID());
    private SpaceServer server;
    private SpaceClient first;
    private SpaceClient second;
    private HeapCalls one;
    private HeapCalls other;

    @BeforeEach
    void start() throws Exception {
        server = SpaceServer.start(new SpaceServerConfig(
                "heaps", GridNetwork.LOOPBACK, 0, UUID.randomUUID(), ConnectionLimits.standard()));
        first = SpaceClient.connect(server.address());
        second = SpaceClient.connect(server.address());
        one = new HeapCalls(() -> first, VALUES);
        other = new HeapCalls(() -> second, VALUES);
    }

    @AfterEach
    void stop() {
        threads.shutdownNow();
        first.close();
        second.close();
        server.close();
    }

    private HeapStep step(List<Long> held, List<HeapChange> changes, HeapStep.Wait then, long... wanted) {
        return new HeapStep(
                heap,
                60_000,
                0,
                held,
                changes,
                List.of(),
                List.of(),
                then,
                Arrays.stream(wanted)
                        .mapToObj(node -> new HeapStep.Wanted(node, 0))
                        .toList());
    }

    private static List<HeapChange> made(HeapPart... parts) {
        return List.of(new HeapChange.Made(NODE, HeapKind.OBJECT, "demo.Scene", 2, List.of(parts)));
    }

    private HeapNews release(HeapCalls calls, long token, HeapStep.Signal... signals) {
        return calls.step(new HeapStep(
                heap,
                60_000,
                0,
                List.of(token),
                List.of(),
                List.of(signals),
                List.of(new HeapStep.Monitor(NODE, token)),
                new HeapStep.Nothing(),
                List.of()));
    }

    private long enter(HeapCalls calls, long timeoutMillis) {
        return calls.step(step(List.of(), List.of(), new HeapStep.Enter(NODE, timeoutMillis)))
                .token();
    }

    @Test
    void step_besideAWatch_isAnswered_andTheWatchHearsOfLaterChanges() throws Exception {
        one.step(step(List.of(), made(new HeapPart(1, new byte[] {5})), new HeapStep.Nothing()));
        var watch = new HeapStep.Watch(true, List.of(), 50_000);
        Future<HeapNews> news = threads.submit(() -> one.step(step(List.of(), List.of(), watch)));
        for (int i = 0; i < 200; i++) {
            one.step(step(List.of(), List.of(), new HeapStep.Nothing(), NODE));
        }
        assertThat(news).isNotDone();

        List<HeapChange> later = List.of(new HeapChange.Written(NODE, List.of(new HeapPart(1, new byte[] {6}))));
        other.step(step(List.of(), later, new HeapStep.Nothing()));

        assertThat(news.get(20, TimeUnit.SECONDS).nodes()).hasSize(1);
    }

    @Test
    void step_withAChange_isSeenByAnotherProgram() {
        one.step(step(List.of(), made(new HeapPart(1, new byte[] {5, 6})), new HeapStep.Nothing()));

        HeapNews news = other.step(step(List.of(), List.of(), new HeapStep.Nothing(), NODE));

        assertThat(news.nodes())
                .singleElement()
                .isInstanceOfSatisfying(
                        HeapNews.Whole.class,
                        whole -> assertThat(whole.parts().get(0).bytes()).containsExactly(5, 6));
    }

    @Test
    void step_thatEntersAHeldMonitor_waitsForItsRelease() throws Exception {
        long token = enter(one, 0);
        assertThat(token).isPositive();
        assertThat(enter(other, 0)).isZero();

        var later = CompletableFuture.supplyAsync(() -> enter(other, Long.MAX_VALUE), threads);
        release(one, token);

        assertThat(later.get(20, TimeUnit.SECONDS)).isGreaterThan(token);
    }

    @Test
    void step_thatAwaitsASignal_hasTheMonitorAgainAfterIt() throws Exception {
        long token = enter(one, 0);
        var waiting = CompletableFuture.supplyAsync(
                () -> one.step(step(
                        List.of(token),
                        List.of(),
                        new HeapStep.Await(new HeapStep.Monitor(NODE, token), Long.MAX_VALUE))),
                threads);
        long its = enter(other, Long.MAX_VALUE);
        assertThat(waiting).isNotDone();

        release(other, its, new HeapStep.Signal(NODE, true));

        HeapNews news = waiting.get(20, TimeUnit.SECONDS);
        assertThat(news.signalled()).isTrue();
        assertThat(news.token()).isGreaterThan(its);
    }

    @Test
    void step_interruptedInAWaitForAMonitor_endsWithoutIt() throws Exception {
        long token = enter(one, 0);
        var interrupted = new CompletableFuture<Boolean>();
        var waiting = new Thread(() -> {
            long got = enter(other, Long.MAX_VALUE);
            interrupted.complete(got == 0 && Thread.currentThread().isInterrupted());
        });
        waiting.start();
        await().until(() -> waiting.getState() != Thread.State.NEW);

        waiting.interrupt();

        assertThat(interrupted.get(20, TimeUnit.SECONDS)).isTrue();
        release(one, token);
    }

    @Test
    void step_interruptedInAWaitForASignal_hasTheMonitorAgain() throws Exception {
        long token = enter(one, 0);
        var news = new CompletableFuture<HeapNews>();
        var waiting = new Thread(() -> news.complete(one.step(step(
                List.of(token), List.of(), new HeapStep.Await(new HeapStep.Monitor(NODE, token), Long.MAX_VALUE)))));
        waiting.start();

        waiting.interrupt();

        assertThat(news.get(20, TimeUnit.SECONDS).signalled()).isFalse();
        assertThat(news.get().token()).isGreaterThan(token);
    }

    /** A step of a thread that is already interrupted is still executed, except that it does not wait. */
    @Test
    void step_ofAnInterruptedThread_keepsItsChanges() throws Exception {
        long token = enter(one, 0);
        Thread.currentThread().interrupt();
        HeapNews news = other.step(
                step(List.of(), made(new HeapPart(0, new byte[] {9})), new HeapStep.Enter(NODE, Long.MAX_VALUE)));
        assertThat(Thread.interrupted()).isTrue();

        assertThat(news.token()).isZero();
        assertThat(one.step(step(List.of(token), List.of(), new HeapStep.Nothing(), NODE))
                        .nodes())
                .singleElement()
                .isInstanceOf(HeapNews.Whole.class);
    }

    @Test
    void step_inAMonitorOfALostSession_isRefusedAsLost() {
        long token = enter(one, 0);
        first.close();
        first = second;

        assertThatThrownBy(() -> release(one, token))
                .isInstanceOfSatisfying(
                        HeapFailure.class,
                        failure -> assertThat(failure.reason()).isEqualTo(HeapFailure.Reason.LOST));
    }

    @Test
    void step_ofAClosedClient_isRefusedAsUnreachable() {
        first.close();
        assertThatThrownBy(() -> enter(one, 0))
                .isInstanceOfSatisfying(
                        HeapFailure.class,
                        failure -> assertThat(failure.reason()).isEqualTo(HeapFailure.Reason.UNREACHABLE));
    }

    @Test
    void step_withMoreThanFits_isRefusedAndTheNextOneDone() {
        byte[] half = new byte[HeapLimits.STEP_BYTES / 2 + 1];
        List<HeapChange> large = made(new HeapPart(0, half), new HeapPart(1, half));

        assertThatThrownBy(() -> one.step(step(List.of(), large, new HeapStep.Nothing())))
                .isInstanceOfSatisfying(
                        HeapFailure.class,
                        failure -> assertThat(failure.reason()).isEqualTo(HeapFailure.Reason.REFUSED));
        assertThat(enter(one, 0)).isPositive();
    }

    @Test
    void read_ofALargeNode_comesInStretches() {
        byte[] content = new byte[3 << 20];
        new Random(1).nextBytes(content);
        List<HeapChange> scene = List.of(
                new HeapChange.Made(ARRAY, HeapKind.BLOCK, "[B", content.length, List.of(new HeapPart(0, content))),
                made(new HeapPart(0, HeapReference.toArray(ARRAY))).get(0));
        long version = one.step(step(List.of(), scene, new HeapStep.Nothing())).epoch();

        byte[] read = new byte[content.length];
        for (int at = 0; at < read.length; ) {
            HeapStretch stretch = other.read(new HeapReading(heap, ARRAY, version, 0, at));
            for (HeapPart part : stretch.parts()) {
                System.arraycopy(part.bytes(), 0, read, part.at(), part.bytes().length);
            }
            assertThat(stretch.next()).isGreaterThan(at);
            at = stretch.next();
        }

        assertThat(read).isEqualTo(content);
    }

    @Test
    void find_ofOneNameByTwoPrograms_isOneHeap() {
        HeapId found = one.find("scene", 60_000);
        assertThat(other.find("scene", 60_000)).isEqualTo(found);
        assertThat(other.find("other", 60_000)).isNotEqualTo(found);
    }

    @Test
    void step_inASpaceThatIsGone_saysWhyOnce() {
        server.close();
        var calls = new HeapCalls(() -> BlockingCalls.shared(server.address(), Identity.ANONYMOUS), VALUES);

        assertThatThrownBy(() -> enter(calls, 0))
                .isInstanceOf(HeapFailure.class)
                .hasMessage("cannot reach the space: no connection to " + server.address()
                        + ": Connection refused (check that the space or grid is open); nothing happened");
    }
}
