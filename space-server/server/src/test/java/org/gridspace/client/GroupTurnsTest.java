package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.gridspace.client.consumer.HandlerRunner;
import org.gridspace.client.consumer.RunningAttempt;
import org.gridspace.client.consumer.Verdict;
import org.gridspace.failure.GridException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that consumers serve groups in turn, and keep to the number of claims for each group. */
class GroupTurnsTest extends ConsumerRig {
    private static final Query<Page> PAGES = Query.of(Page.class);
    private static final int PLENTY = 1_000_000;

    private final ConcurrentLinkedQueue<Page> started = new ConcurrentLinkedQueue<>();
    private final Map<Integer, AtomicInteger> running = new ConcurrentHashMap<>();
    private final AtomicInteger mostRunning = new AtomicInteger();
    private final Semaphore mayFinish = new Semaphore(0);
    private final List<ExecutorService> executors = new ArrayList<>();

    record Page(int tenant, int number) {}

    @AfterEach
    @Override
    void closeAll() throws Exception {
        mayFinish.release(PLENTY);
        super.closeAll();
        executors.forEach(ExecutorService::shutdown);
    }

    private List<Done> handle(Page page) {
        AtomicInteger ofTenant = running.computeIfAbsent(page.tenant(), ignored -> new AtomicInteger());
        mostRunning.accumulateAndGet(ofTenant.incrementAndGet(), Math::max);
        started.add(page);
        mayFinish.acquireUninterruptibly();
        ofTenant.decrementAndGet();
        return List.of(new Done(page.number()));
    }

    /** Runs the handler as a pool would, in the order in which the entries arrive. */
    private final class Pool implements HandlerRunner<Page> {
        private final int slots;
        private final ExecutorService executor;

        Pool(int slots) {
            this.slots = slots;
            executor = Executors.newFixedThreadPool(slots);
            executors.add(executor);
        }

        @Override
        public void start(Page entry, RunningAttempt attempt, boolean mayBatch, Receiver receiver) {
            executor.execute(() -> receiver.accept(new Verdict.Handled(handle(entry))));
        }

        @Override
        public void tick() {}

        @Override
        public int slots() {
            return slots;
        }

        @Override
        public boolean hasWorker() {
            return true;
        }

        @Override
        public void outlastOutages() {}

        @Override
        public void flush() {}

        @Override
        public CompletableFuture<Optional<GridException>> closed() {
            return new CompletableFuture<>();
        }
    }

    private EntryConsumer consume(int claims, int slots, boolean inPool) {
        Query<Page> query = PAGES.atATime(claims, "tenant");
        ConsumeOptions options = ConsumeOptions.builder().threads(slots).build();
        return inPool
                ? SpaceClients.consume(space, query, options, new Pool(slots), new CopyOnWriteArrayList<>())
                : space.consume(query, options, this::handle);
    }

    private void writePages(int tenant, int count) {
        space.writeAll(
                IntStream.range(0, count).mapToObj(i -> new Page(tenant, i)).toList(), TypedSpace.FOREVER);
    }

    private void awaitStarted(int count) {
        await().pollInterval(Duration.ofMillis(2)).until(() -> started.size() >= count);
    }

    private void writeTenOthers() {
        space.writeAll(
                IntStream.rangeClosed(1, 10)
                        .mapToObj(tenant -> new Page(tenant, 0))
                        .toList(),
                TypedSpace.FOREVER);
    }

    /** The flood can keep all slots busy. */
    @ParameterizedTest
    @CsvSource({"1, 1, false", "1, 1, true", "8, 4, false", "8, 4, true"})
    void flood_ofOneTenant_letsTenOthersStartAmongTheNext30(int claims, int slots, boolean inPool) {
        writePages(0, 10_000);
        consume(claims, slots, inPool);
        mayFinish.release(200); // enough for the consumer to claim ahead
        int before = 200 + slots;
        awaitStarted(before);

        writeTenOthers();
        for (int next = 1; next <= 30; next++) {
            mayFinish.release();
            awaitStarted(before + next);
        }

        assertThat(started.stream().skip(before).limit(30).map(Page::tenant)).contains(1, 2, 3, 4, 5, 6, 7, 8, 9, 10);
    }

    /** The flood can use up the limit. */
    @ParameterizedTest
    @CsvSource({"1, false", "1, true", "8, false", "8, true"})
    void flood_underALimit_letsTenOthersStartAmongTheNext30(int claims, boolean inPool) {
        writePages(0, 10_000);
        space.limit(Page.class, 1, Duration.ofMillis(20));
        mayFinish.release(PLENTY);
        consume(claims, 4, inPool);
        awaitStarted(5);

        writeTenOthers();
        int end = started.size() + 30;
        awaitStarted(end);

        assertThat(started.stream().limit(end).map(Page::tenant)).contains(1, 2, 3, 4, 5, 6, 7, 8, 9, 10);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 8})
    void limitOfATenant_forSeveralConsumersAndAcrossARestart_holds(int claims) throws Exception {
        IntStream.range(0, 3).forEach(tenant -> writePages(tenant, 300));
        consume(claims, 12, false);
        consume(claims, 24, true); // a pool claims more entries than it has slots, and these would not start
        consume(claims, 12, false);
        awaitStarted(3 * claims);
        mayFinish.release(400);
        awaitStarted(400);

        int port = stopSpace();
        mayFinish.release(PLENTY);
        startSpace(port);

        awaitDone(900);
        assertThat(mostRunning).hasValue(claims);
        assertThat(started).hasSize(900).doesNotHaveDuplicates();
        for (int tenant = 0; claims == 1 && tenant < 3; tenant++) {
            assertThat(numbersOf(tenant)).isSorted();
        }
    }

    private List<Integer> numbersOf(int tenant) {
        return started.stream()
                .filter(page -> page.tenant() == tenant)
                .map(Page::number)
                .toList();
    }

    @Test
    void turns_afterARestart_goOnWhereTheyWere() throws Exception {
        IntStream.range(0, 3).forEach(tenant -> writePages(tenant, 2));
        var tenants = new ArrayList<Integer>();
        for (int i = 0; i < 6; i++) {
            Claim<Page> claim =
                    space.claim(PAGES.oneAtATime("tenant"), Retry.DEFAULT, LONG).orElseThrow();
            tenants.add(claim.entry().tenant());
            claim.commit(List.of());
            if (i == 0) {
                startSpace(stopSpace());
            }
        }

        assertThat(tenants).containsExactly(0, 1, 2, 0, 1, 2);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 10_001})
    void atATime_withANumberOutOfRange_isRefused(int claims) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PAGES.atATime(claims, "tenant"))
                .withMessageContainingAll("10000", String.valueOf(claims));
    }
}
