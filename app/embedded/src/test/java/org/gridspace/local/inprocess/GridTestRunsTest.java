package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.gridspace.client.TypedSpace.FOREVER;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.gridspace.client.Claim;
import org.gridspace.client.Query;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.failure.TransactionEnded;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.junit.GridClock;
import org.gridspace.junit.GridTest;
import org.gridspace.task.JobSpace;
import org.gridspace.task.sync.GridAtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs tests that use {@link GridTest} through JUnit's launcher, as a user's build does. */
class GridTestRunsTest {
    private static final String SEED = "gridspace.fault-seed";
    private static final int ORDERS = 100;
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Query<Order> OPEN = Query.of(Order.class);
    private static final Query<Receipt> RECEIPTS = Query.of(Receipt.class);

    /** A fault that used an attempt would make its entry dead. */
    private static final Retry ONCE = Retry.attempts(1);

    private static final Map<Integer, Integer> CHARGES = new ConcurrentHashMap<>();
    private static volatile Way way = Way.THREADS;

    record Order(int id) {}

    record Receipt(int id) {}

    enum Way {
        THREADS,
        POOL,
        CLAIMS,
        TASKS,
        MAPPING,
        EQUAL_ENTRIES
    }

    private static Receipt charge(Order order) {
        CHARGES.merge(order.id(), 1, Integer::sum);
        return new Receipt(order.id());
    }

    private static List<Receipt> chargeAll(Grid grid, GridClock clock, Path folder) throws Exception {
        CHARGES.clear();
        TypedSpace space = grid.typedSpace();
        List<Order> orders = IntStream.range(0, ORDERS)
                .mapToObj(id -> new Order(way == Way.EQUAL_ENTRIES ? id % 2 : id))
                .toList();
        try (GridExecutor pool = grid.executor("orders")) {
            if (way == Way.MAPPING) {
                return pool.map(orders.stream(), GridTestRunsTest::charge).toList();
            } else if (way == Way.TASKS) {
                return submitAll(pool, orders, List.of(clock, folder, folder + "/file", grid.atomicLong("n"), pool));
            }
            space.writeAll(orders, FOREVER);
            if (way == Way.CLAIMS) {
                claimAll(space);
            } else if (way == Way.POOL) {
                pool.consume(OPEN, ONCE, order -> List.of(charge(order)));
            } else {
                space.consume(OPEN, ONCE, 8, order -> List.of(charge(order)));
            }
            List<Receipt> receipts = new ArrayList<>();
            while (receipts.size() < ORDERS) {
                receipts.add(space.take(RECEIPTS, LONG).orElseThrow());
            }
            assertThat(space.contents(List.of(OPEN, RECEIPTS))).isEmpty();
            return receipts;
        }
    }

    /** Submits from several threads. The tasks capture values that differ in each run. */
    private static List<Receipt> submitAll(GridExecutor pool, List<Order> orders, List<Object> ofThisRun)
            throws Exception {
        List<Receipt> receipts = new ArrayList<>();
        for (Future<Receipt> future : orders.parallelStream()
                .map(order -> pool.submit(() -> ofThisRun.isEmpty() ? null : charge(order)))
                .toList()) {
            receipts.add(future.get());
        }
        return receipts;
    }

    private static void claimAll(TypedSpace space) throws InterruptedException {
        for (Optional<Claim<Order>> next; (next = space.claim(OPEN, ONCE, Duration.ZERO)).isPresent(); ) {
            try (Claim<Order> claim = next.get()) {
                claim.commit(List.of(charge(claim.entry())));
            } catch (TransactionEnded lost) {
                assertThat(lost).hasMessageContaining("@GridTest");
            }
        }
    }

    static class ChargesTwice {
        @GridTest(faultRuns = 50)
        void charge(Grid grid, GridClock clock, @TempDir Path folder) throws Exception {
            chargeAll(grid, clock, folder);
            assertThat(CHARGES.values().stream().mapToInt(n -> n).sum()).isEqualTo(ORDERS);
        }
    }

    static class Idempotent {
        @GridTest(faultRuns = 4)
        void withFaults(Grid grid, GridClock clock, @TempDir Path folder) throws Exception {
            List<Receipt> receipts = chargeAll(grid, clock, folder);
            assertThat(receipts).hasSize(ORDERS);
            assertThat(Set.copyOf(receipts)).hasSameSizeAs(CHARGES.keySet());
        }

        @GridTest
        void withoutFaults(Grid grid, GridClock clock, @TempDir Path folder) throws Exception {
            chargeAll(grid, clock, folder);
            assertThat(CHARGES.values().stream().mapToInt(n -> n).sum()).isEqualTo(ORDERS);
        }
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void faultRuns_handlerThatChargesTwice_failsWithASeedThatRepeatsTheFaults(Way chosen) {
        way = chosen;
        TestExecutionSummary first = run(ChargesTwice.class, Map.of());
        var charges = new TreeMap<>(CHARGES);

        assertThat(first.getTestsSkippedCount()).isEqualTo(49);
        String message = failureOf(first);
        assertThat(message).contains("expected: 100", "$ChargesTwice#charge'", "was lost after its handler");
        Matcher seed = Pattern.compile("-D" + SEED + "=(\\d+)").matcher(message);
        assertThat(seed.find()).isTrue();

        TestExecutionSummary again = run(ChargesTwice.class, Map.of(SEED, seed.group(1)));
        assertThat(again.getTestsFoundCount()).isOne();
        assertThat(CHARGES).isEqualTo(charges);
        if (chosen != Way.TASKS) { // several threads have numbered them
            assertThat(failureOf(again)).isEqualTo(message);
        }

        assertThat(failureOf(run(ChargesTwice.class, Map.of(SEED, "-77"))))
                .contains(chosen == Way.MAPPING ? "element Order[id=" : "before its handler");
        assertThat(CHARGES).isNotEqualTo(charges);
    }

    @ParameterizedTest
    @EnumSource(Way.class)
    void faultRuns_idempotentHandler_getsEveryResultOnce(Way chosen) {
        way = chosen;

        assertPasses(run(Idempotent.class, Map.of()), 5);
    }

    @GridTest(faultRuns = 5)
    void faults_handlerThatAlwaysThrows_leaveItsAttemptsAlone(TypedSpace space) {
        var calls = new AtomicInteger();
        space.writeAll(List.of(new Order(1), new Order(2)), FOREVER);

        space.consume(OPEN, Retry.attempts(2).backoff(Duration.ofMillis(1), Duration.ofMillis(1)), 2, order -> {
            throw new IllegalStateException("call " + calls.incrementAndGet());
        });

        await().pollInterval(Duration.ofMillis(5)).until(() -> space.dead(OPEN).count() == 2);
        assertThat(calls).hasValue(4);
    }

    @GridTest(faultRuns = 3)
    void faults_workThatChangesItsInputOrKeepsALock_startAfresh(Grid grid) throws Exception {
        GridAtomicLong runs = grid.atomicLong("runs");
        var options = JobOptions.builder().allowLocalChanges().idempotent().build();
        try (GridExecutor pool = grid.executor("afresh", options)) {
            assertThat(pool.map(IntStream.range(0, 50).mapToObj(n -> new int[] {n}), cell -> ++cell[0])
                            .toList())
                    .isEqualTo(IntStream.rangeClosed(1, 50).boxed().toList());
            for (int i = 0; i < 20; i++) {
                Future<Boolean> locked = pool.submit(() -> {
                    runs.incrementAndGet();
                    return JobSpace.current().lock("kept").tryLock(30, TimeUnit.SECONDS);
                });
                assertThat(locked.get()).isTrue();
            }
        }
        assertThat(runs.get()).isGreaterThan(20);
    }

    static class Lifecycle {
        @BeforeEach
        void write(TypedSpace space) {
            space.write(new Order(1), FOREVER);
        }

        @GridTest(faultRuns = 2)
        void read(Grid grid) {
            assertThat(grid.typedSpace().contents(OPEN)).hasSize(1);
        }

        @AfterEach
        void check(TypedSpace space, GridClock clock) {
            clock.advance(Duration.ofDays(1));
            assertThat(space.contents(OPEN)).as("left over").isEmpty();
        }
    }

    @Test
    void parameters_ofLifecycleMethods_areThoseOfTheTest() {
        assertThat(failureOf(run(Lifecycle.class, Map.of()))).contains("fault seed 1", "left over", "Order[id=1]");
    }

    static class Parallel {
        static final CyclicBarrier TOGETHER = new CyclicBarrier(2);

        @GridTest
        void advances(TypedSpace space, GridClock clock) throws Exception {
            space.write(new Order(1), Duration.ofHours(1));
            TOGETHER.await(30, TimeUnit.SECONDS);
            clock.advance(Duration.ofDays(1));
            TOGETHER.await(30, TimeUnit.SECONDS);
            assertThat(space.contents(OPEN)).isEmpty();
        }

        @GridTest
        void stays(TypedSpace space) throws Exception {
            space.write(new Order(2), Duration.ofHours(1));
            TOGETHER.await(30, TimeUnit.SECONDS);
            TOGETHER.await(30, TimeUnit.SECONDS);
            assertThat(space.contents(OPEN)).containsExactly(new Order(2));
        }
    }

    @Test
    void tests_inParallel_shareNeitherEntriesNorTime() {
        String parallel = "junit.jupiter.execution.parallel.";
        Map<String, String> settings = Map.of(
                parallel + "enabled", "true",
                parallel + "mode.default", "concurrent",
                parallel + "config.strategy", "fixed",
                parallel + "config.fixed.parallelism", "4");

        assertPasses(run(Parallel.class, settings), 2);
    }

    static class Forgetful {
        static final AtomicInteger BLOCKED = new AtomicInteger();

        private static List<Object> block() throws InterruptedException {
            BLOCKED.incrementAndGet();
            new CountDownLatch(1).await();
            return List.of();
        }

        @GridTest
        void leavesHandlersRunning(Grid grid, TypedSpace space) {
            space.consume(OPEN, 2, order -> block());
            grid.executor("open").consume(RECEIPTS, receipt -> block());
            space.writeAll(List.of(new Order(1), new Receipt(1)), FOREVER);
            await().atMost(LONG).until(() -> BLOCKED.get() == 2);
        }
    }

    @Test
    void test_thatClosesNothing_leavesNoThread() {
        assertPasses(run(Idempotent.class, Map.of()), 5); // starts the threads that all grids share
        Set<Thread> before = Thread.getAllStackTraces().keySet();

        assertPasses(run(Forgetful.class, Map.of()), 1);

        await().atMost(Duration.ofSeconds(10))
                .untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                        .filteredOn(thread ->
                                !before.contains(thread) && !thread.getName().startsWith("awaitility"))
                        .isEmpty());
    }

    static class Idle {
        @GridTest(faultRuns = 3)
        void onlyWrites(TypedSpace space) {
            assertThat(space.write(new Order(1), FOREVER)).isNotNull();
        }
    }

    @Test
    void faultRuns_withoutClaimsOrTasks_failWithTheReason() {
        TestExecutionSummary summary = run(Idle.class, Map.of());

        assertThat(failureOf(summary)).contains("onlyWrites", "no claim and no task");
        assertThat(summary.getTestsSkippedCount()).isEqualTo(2);
    }

    static class Rejecting {
        @GridTest(faultRuns = 3)
        void onlyRejects(TypedSpace space) throws InterruptedException {
            space.write(new Order(1), FOREVER);
            space.claim(OPEN, ONCE, LONG).orElseThrow().reject("no customer");
            assertThat(space.dead(OPEN)).hasSize(1);
        }
    }

    @Test
    void faultRuns_thatRepeatNothing_giveAWarning() {
        List<String> warnings = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger(GridTest.class.getName());
        log.setFilter(record -> !warnings.add(record.getMessage()));
        try {
            assertPasses(run(Idempotent.class, Map.of()), 5);
            run(Assuming.class, Map.of());
            assertPasses(run(Rejecting.class, Map.of()), 3);
        } finally {
            log.setFilter(null);
        }

        assertThat(warnings).singleElement().asString().contains("prove nothing");
    }

    @GridTest
    void advance_afterAnInterrupt_endsTheTest(GridClock clock) {
        Thread.currentThread().interrupt();

        assertThatThrownBy(() -> clock.advance(Duration.ofDays(1))).hasMessageContaining("interrupted");
        assertThat(Thread.interrupted()).isTrue();
    }

    static class Negative {
        @GridTest(faultRuns = -1)
        void never() {}
    }

    static class Assuming {
        @GridTest(faultRuns = 2)
        void aborts() {
            assumeTrue(false);
        }
    }

    @Test
    void settings_invalid_areNamed() {
        assertThat(failureOf(run(Negative.class, Map.of()))).contains("faultRuns", "-1");
        assertThat(failureOf(run(Assuming.class, Map.of(SEED, "abc")))).contains(SEED, "abc");
    }

    @Test
    void assumption_violated_isNoFailure() {
        assertThat(run(Assuming.class, Map.of()).getTestsAbortedCount()).isEqualTo(2);
    }

    private static TestExecutionSummary run(Class<?> tests, Map<String, String> settings) {
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create(LauncherConfig.builder()
                        .enableTestExecutionListenerAutoRegistration(false)
                        .build())
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(tests))
                                .enableImplicitConfigurationParameters(false)
                                .configurationParameters(settings)
                                .build(),
                        listener);
        return listener.getSummary();
    }

    private static String failureOf(TestExecutionSummary summary) {
        assertThat(summary.getFailures()).hasSize(1);
        return summary.getFailures().get(0).getException().getMessage();
    }

    private static void assertPasses(TestExecutionSummary summary, int count) {
        assertThat(summary.getFailures().stream().map(TestExecutionSummary.Failure::getException))
                .isEmpty();
        assertThat(summary.getTestsSucceededCount()).isEqualTo(count);
    }
}
