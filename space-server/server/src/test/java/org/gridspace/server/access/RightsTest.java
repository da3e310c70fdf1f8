package org.gridspace.server.access;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jini.core.transaction.TransactionFactory;
import org.gridspace.access.Right;
import org.gridspace.client.HeapCalls;
import org.gridspace.client.Held;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceLocks;
import org.gridspace.client.SpaceTransactions;
import org.gridspace.client.chunk.BlobOutputStream;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.code.SharedValues;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.result.JobSharedHeap;
import org.gridspace.job.JobEntry;
import org.gridspace.job.JobIds;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.Role;
import org.gridspace.server.contract.Note;
import org.gridspace.task.heap.Cell;
import org.gridspace.task.heap.SharedHeap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests access rights in a secured space. The space's address differs from its clients' address, so all traffic is
 * encrypted.
 */
class RightsTest {
    private static final long LONG = 600_000;
    private static final Note ANY = new Note();
    private static final UUID JOB = JobScenario.newJob();

    @TempDir
    private Path folder;

    private KeyedSpace keyed;
    private SpaceClient admin;
    private MemberCredentials ada;

    /** An operation that a client performs on a space. */
    private interface Deed {
        Object on(RemoteSpace space) throws Exception;
    }

    private void start(String host) throws Exception {
        keyed = new KeyedSpace(folder, host);
        ada = keyed.grid().member("ada", Role.USER);
        admin = keyed.admin();
    }

    @AfterEach
    void stop() throws Exception {
        keyed.close();
    }

    private void allowAllBut(Right... missing) throws Exception {
        String rights = Arrays.stream(Right.values())
                .filter(right -> !List.of(missing).contains(right))
                .map(Right::toString)
                .collect(Collectors.joining(" "));
        admin.queries()
                .access("role admin everything *\nada " + rights + " render")
                .get(2, MINUTES);
    }

    private static Map<String, Deed> deeds() {
        return Map.ofEntries(
                Map.entry("read", space -> space.readIfExists(ANY, null, 0)),
                Map.entry("read contents", space -> space.contents(List.of(ANY), null, LONG, 10)),
                Map.entry("read census", space -> space.client().census().get()),
                Map.entry("write", space -> space.write(new Note("a", 1), null, LONG)),
                Map.entry("write batch", space -> space.write(List.of(new Note("a", 1)), null, List.of(LONG))),
                Map.entry(
                        "write lock",
                        space -> SpaceLocks.of(space)
                                .acquire("" + UUID.randomUUID(), 0)
                                .awaitUninterruptibly()),
                Map.entry("take", space -> space.takeIfExists(ANY, null, 0)),
                Map.entry("take batch", space -> space.take(List.of(ANY), null, 0, 10)),
                Map.entry("notify", space -> space.notify(ANY, null, event -> {}, LONG, null)),
                Map.entry(
                        "notify read",
                        space -> space.registerForAvailabilityEvent(List.of(ANY), null, true, event -> {}, LONG, null)),
                Map.entry("transactions", space -> commit(space)),
                Map.entry("write submit-jobs", space -> space.write(JobEntry.template(JOB), null, LONG)),
                Map.entry("write submit-jobs run-jobs", space -> openScope(space.client())),
                Map.entry(
                        "administer",
                        space -> space.client()
                                .queries()
                                .access("role admin everything *")
                                .get()));
    }

    private static Object openScope(SpaceClient client) throws Exception {
        QueuedTaskEntry task = JobScenario.task(JobScenario.newJob(), 0);
        client.write(task, LONG).get();
        Held<QueuedTaskEntry> held =
                client.takeHeld(task, 0, LONG).future().get().orElseThrow();
        held.openScope("job", LONG).get().close();
        return held;
    }

    private static Object commit(RemoteSpace space) throws Exception {
        var created = TransactionFactory.create(new SpaceTransactions(space.address(), space.identity()), LONG);
        created.transaction.commit();
        return created;
    }

    @Test
    void eachRight_takenAwayAlone_failsExactlyWhatNeedsIt() throws Exception {
        start("127.0.0.2");

        for (Right missing : Right.values()) {
            for (Map.Entry<String, Deed> deed : deeds().entrySet()) {
                allowAllBut(missing);
                RemoteSpace space = keyed.proxy(ada);
                if (List.of(deed.getKey().split(" ")).contains(missing.toString())) {
                    assertThatThrownBy(() -> deed.getValue().on(space), "%s without %s", deed.getKey(), missing)
                            .hasMessageContaining("ada (user) lacks the right '" + missing + "' in the space render");
                } else {
                    deed.getValue().on(space);
                }
                space.client().close();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void monitor_ofAMemberThatHasLostARight_isFreeForOthers(boolean isInside) throws Exception {
        start("127.0.0.2");
        allowAllBut();
        HeapCalls calls = heapCalls(ada);
        HeapCalls others = heapCalls(keyed.grid().admin());
        SharedHeap heap = SharedHeap.open(calls.find("counter", LONG), calls, "ada", LONG);
        SharedHeap same = SharedHeap.open(others.find("counter", LONG), others, "admin", LONG);
        try {
            var cell = (Cell) heap.root(1, Cell::new);
            for (int i = 0; i < 50; i++) { // makes the process cache the monitor
                cell.enter();
                cell.exit();
            }
            if (isInside) {
                cell.enter();
                cell.number(1);
            }
            allowAllBut(Right.WRITE);
            await().untilAsserted(() -> assertThatThrownBy(() -> calls.find("counter", LONG))
                    .hasMessageContaining("lacks the right 'write'"));
            if (isInside) {
                assertThatThrownBy(cell::exit).hasMessageContaining("lacks the right 'write'");
            }

            assertThat(CompletableFuture.runAsync(() -> {
                        var theirs = (Cell) same.root(1, Cell::new);
                        theirs.enter();
                        theirs.exit();
                    }))
                    .succeedsWithin(1, MINUTES);
        } finally {
            calls.close();
            others.close();
            heap.forget();
            same.forget();
        }
    }

    @Test
    @SuppressWarnings("NullAway") // the codec does not depend on the task
    void jobHeap_whoseMasterHasLostItsRights_neverPassesForUpToDate() throws Exception {
        start("127.0.0.2");
        allowAllBut();
        SpaceClient client = keyed.connect(ada);
        keyed.closing(keyed.proxy(ada).client());
        var values = new SharedValues(Set.of(), getClass().getClassLoader());
        var heap = new JobSharedHeap(JobIds.create(ada), client, LONG, task -> values);
        heap.ensureCreated(null);
        assertThat(heap.catchUp(System.nanoTime())).isTrue();

        allowAllBut(Right.READ, Right.WRITE, Right.SUBMIT_JOBS, Right.RUN_JOBS);

        await().untilAsserted(() ->
                assertThatThrownBy(() -> heap.catchUp(System.nanoTime())).hasMessageContaining("lacks the right"));
        heap.close(Runnable::run).get();
        assertThatThrownBy(() -> heap.requireFinalState("sums", false))
                .isInstanceOf(GridUnavailable.class)
                .hasMessageContainingAll("job sums", "final state", "lacks the right");
    }

    private HeapCalls heapCalls(MemberCredentials member) throws Exception {
        RemoteSpace space = keyed.proxy(member);
        keyed.closing(space.client());
        return HeapCalls.named(space, RightsTest.class);
    }

    @Test
    void take_thatWaitsWhenItsRightGoes_isRefusedAndGetsNothing() throws Exception {
        start("127.0.0.2");
        SpaceClient client = keyed.connect(ada);
        var waiting = client.take(ANY, LONG).future();
        client.census().get(2, MINUTES);
        allowAllBut(Right.TAKE);
        admin.write(new Note("late", 1), LONG).get(2, MINUTES);
        assertThatThrownBy(() -> waiting.get(2, MINUTES)).hasMessageContaining("lacks the right 'take'");
        assertThat(admin.readIfExists(ANY, 0).future().get(2, MINUTES)).isPresent();
    }

    @Test
    void member_revokedWhileItWaits_getsNothingMore() throws Exception {
        start("127.0.0.2");
        SpaceClient client = keyed.connect(ada);
        var waiting = client.take(ANY, LONG).future();
        client.census().get(2, MINUTES);
        keyed.grid().authority().revoke("ada");
        assertThatThrownBy(() -> waiting.get(2, MINUTES)).hasMessageContaining("ada is revoked");
        assertThatThrownBy(() -> keyed.connect(ada).census().get(2, MINUTES)).hasMessageContaining("ada is revoked");
    }

    @Test
    void threads_thatReadAndWriteOneConnectionAtOnce_allGetTheirAnswers() throws Exception {
        start("127.0.0.2");

        RemoteSpace space = keyed.proxy(ada);
        keyed.closing(space.client());
        Callable<Integer> thread = () -> {
            int taken = 0;
            for (int i = 0; i < 1_000; i++) {
                space.write(new Note("a", i), null, LONG);
                taken += space.take(ANY, null, LONG) == null ? 0 : 1;
            }
            return taken;
        };
        var threads = Executors.newFixedThreadPool(8);
        keyed.closing(threads::shutdownNow);
        for (var each : threads.invokeAll(Collections.nCopies(8, thread), 4, MINUTES)) {
            assertThat(each.get()).isEqualTo(1_000);
        }
    }

    @Test
    void client_withoutKeys_isToldToJoin() throws Exception {
        start("127.0.0.1");
        assertThatThrownBy(() -> SpaceClient.connect(keyed.address(), Identity.ANONYMOUS)
                        .census()
                        .get(2, MINUTES))
                .hasMessageContaining("gridspace join HOST TOKEN");
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "127.0.0.2"})
    void largeThings_bothWays_arriveWholeAndNeedTheirRights(String host) throws Exception {
        start(host);
        SpaceClient client = keyed.connect(ada);
        var bytes = new byte[6 << 20];
        new Random(1).nextBytes(bytes);
        var task = QueuedTaskEntry.template(JOB);
        task.task = bytes;
        Stream.of(client.write(task, LONG), client.write(task, LONG)).forEach(CompletableFuture::join);
        assertThat(client.take(QueuedTaskEntry.template(JOB), 0)
                        .future()
                        .get(2, MINUTES)
                        .orElseThrow()
                        .task)
                .isEqualTo(bytes);
        BlobReference stored = store(client, bytes);
        allowAllBut(Right.WRITE, Right.RUN_JOBS);
        try (InputStream in = client.blobClient().read(stored)) {
            assertThat(in.readAllBytes()).isEqualTo(bytes);
        }
        assertThatThrownBy(() -> store(client, new byte[100])).hasMessageContaining("lacks the right 'write'");
    }

    private static BlobReference store(SpaceClient client, byte[] bytes) throws IOException {
        try (BlobOutputStream out = client.blobClient().store()) {
            out.write(bytes);
            return out.finish();
        }
    }
}
