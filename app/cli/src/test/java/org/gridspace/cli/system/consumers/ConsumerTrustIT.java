package org.gridspace.cli.system.consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.gridspace.access.AccessRules;
import org.gridspace.cli.SecuredGrid;
import org.gridspace.client.Claim;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.EntryHandler;
import org.gridspace.client.Postpone;
import org.gridspace.client.Query;
import org.gridspace.client.Reject;
import org.gridspace.client.ResultOptions;
import org.gridspace.client.Retry;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.keys.Role;
import org.gridspace.worker.WorkerNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests consumers on a secured grid that has a lender, and later a trusted worker too. A handler plays a malicious lender wherever it
 * finds that a secret property has been withheld.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("try") // the consumers only have to run
class ConsumerTrustIT {
    private static final String SECRET = "consumer.test.password";
    private static final Duration LONG = SecuredGrid.TIMEOUT;
    private static final Query<Work> WORK = Query.of(Work.class);
    private static final Query<Done> DONE = Query.of(Done.class);
    private static final Retry TWICE = Retry.attempts(2).backoff(Duration.ZERO, Duration.ZERO);
    private static final ResultOptions OPEN = ResultOptions.DEFAULT.acceptFromUntrusted(Done.class);

    private SecuredGrid secured;
    private Grid grid;
    private TypedSpace space;
    private WorkerNode trusted;

    record Work(String action, int number) {}

    record Done(int number, boolean isTrusted) {}

    record Payment(int amount) {}

    private record Handler() implements EntryHandler<Work> {
        @Override
        public Collection<?> handle(Work work) throws IOException {
            boolean isTrusted = System.getProperty(SECRET) != null;
            if (!isTrusted && work.action().equals("fail")) {
                throw new IOException("the lender refuses");
            } else if (!isTrusted && work.action().equals("reject")) {
                throw new Reject("the lender dislikes it");
            } else if (!isTrusted && work.action().equals("postpone")) {
                throw new Postpone(TypedSpace.FOREVER, "never");
            } else if (!isTrusted && work.action().equals("forge")) {
                return List.of(new Done(work.number(), false), new Payment(1_000_000));
            } else if (work.action().equals("write")) {
                var done = new Done(work.number(), isTrusted);
                Query<Done> same = Query.of(Done.class).where("number").is(work.number());
                return List.of(
                        Write.of(done).unless(same),
                        Write.of(done).unless(same),
                        Write.of(new Payment(1)).after(Duration.ofDays(1)));
            }
            return List.of(new Done(work.number(), isTrusted));
        }
    }

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        System.setProperty(SECRET, "open sesame");
        secured = new SecuredGrid("consumers", folder);
        secured.closing(secured.worker("attic", Role.LENDER, "lab"));
        grid = secured.connect(secured.issue("jos-laptop", Role.USER, "jo"));
        space = grid.typedSpace();
    }

    @AfterEach
    void clear() throws InterruptedException {
        space.takeAll(DONE, Long.MAX_VALUE, Duration.ZERO);
    }

    @AfterAll
    void stop() throws Exception {
        System.clearProperty(SECRET);
        secured.close();
    }

    private void startTrustedWorker() throws Exception {
        if (trusted == null) {
            trusted = secured.closing(secured.worker("jos-server", Role.WORKER, "jo"));
        }
    }

    private void write(String action, int from, int to) {
        space.writeAll(
                IntStream.range(from, to)
                        .mapToObj(number -> new Work(action, number))
                        .toList(),
                TypedSpace.FOREVER);
    }

    private List<Done> awaitResults(int count) {
        return await().atMost(LONG).until(() -> space.contents(DONE).toList(), results -> results.size() >= count);
    }

    @Test
    @Order(1)
    void close_whileTasksWaitForATrustedWorker_returnsTheirEntriesUncounted() throws Exception {
        write("plain", 0, 10);
        try (GridExecutor pool = grid.executor("waiting")) {
            pool.consume(WORK, TWICE, new Handler());

            await().atMost(LONG).until(() -> space.contents(WORK).count() == 9); // what was claimed ahead goes back
        }

        assertThat(space.contents(DONE)).isEmpty();
        for (int i = 0; i < 10; i++) {
            try (Claim<Work> claim = space.claim(WORK, TWICE, Duration.ZERO).orElseThrow()) {
                assertThat(claim.attempt()).isEqualTo(1);
                claim.commit(List.of());
            }
        }
    }

    @Test
    @Order(1)
    void consumer_withoutAWorker_leavesItsEntriesToAnother() {
        write("plain", 0, 2);
        try (GridExecutor pool = grid.executor("stranded")) {
            pool.consume(WORK, TWICE, new Handler());
            await().atMost(LONG).until(() -> space.contents(WORK).count() < 2);

            try (EntryConsumer other = space.consume(WORK, 2, new Handler())) {
                assertThat(awaitResults(2)).hasSize(2);
            }
        }
    }

    @Test
    @Order(3)
    void lender_failsOrForgesSomeEntries_handlesTheOthersButKillsAndWritesNothing() throws Exception {
        write("fail", 0, 2);
        write("forge", 2, 4);
        write("plain", 4, 24);
        try (GridExecutor pool = grid.executor("lender")) {
            pool.consume(WORK, TWICE, OPEN, new Handler());

            assertThat(awaitResults(20)).hasSize(20).noneMatch(Done::isTrusted).allMatch(done -> done.number() >= 4);
            assertThat(space.dead(WORK)).isEmpty();

            startTrustedWorker();

            assertThat(awaitResults(24))
                    .hasSize(24)
                    .filteredOn(done -> done.number() < 4)
                    .allMatch(Done::isTrusted);
        }
        assertThat(space.dead(WORK)).isEmpty();
        assertThat(space.contents(Query.of(Payment.class))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Order(4)
    void consumer_namesNoClass_usesOnlyTrustedWorkers(boolean picksWorkers) throws Exception {
        startTrustedWorker();
        write("plain", 0, 300);
        JobOptions.Builder options = JobOptions.builder();
        try (GridExecutor pool = grid.executor("trusted", (picksWorkers ? options.pickWorkers() : options).build())) {
            pool.consume(WORK, new Handler());

            assertThat(awaitResults(300)).hasSize(300).doesNotHaveDuplicates().allMatch(Done::isTrusted);
        }
    }

    @Test
    @Order(4)
    void writes_withQueries_countOnlyFromATrustedWorkerAndUseNoAttempt() throws Exception {
        startTrustedWorker();
        write("write", 0, 40);
        var failures = new CopyOnWriteArrayList<Object>();
        try (GridExecutor pool = grid.executor("writes")) {
            pool.consume(
                    WORK,
                    ConsumeOptions.builder()
                            .results(OPEN)
                            .onFailure(failures::add)
                            .build(),
                    new Handler());

            assertThat(awaitResults(40)).hasSize(40).doesNotHaveDuplicates().allMatch(Done::isTrusted);
        }
        assertThat(failures).isEmpty();
        assertThat(space.remove(Query.of(Payment.class))).isEqualTo(40);
    }

    @Test
    @Order(2)
    void lender_rejectsOrPostpones_leavesTheDecisionToATrustedWorker() throws Exception {
        write("reject", 0, 1);
        write("postpone", 1, 2);
        write("plain", 2, 3);
        try (GridExecutor pool = grid.executor("deciding")) {
            pool.consume(WORK, ConsumeOptions.builder().results(OPEN).build(), new Handler());

            assertThat(awaitResults(1)).containsExactly(new Done(2, false));
        }
        assertThat(space.dead(WORK)).isEmpty();
        for (int i = 0; i < 2; i++) {
            try (Claim<Work> claim = space.claim(WORK, TWICE, LONG).orElseThrow()) {
                assertThat(claim.attempt()).isEqualTo(1);
                claim.commit(List.of());
            }
        }
    }

    @Test
    @Order(6)
    void consumer_memberIsRevoked_failsAndSaysWhy() throws Exception {
        try (Grid doomed = secured.connect(secured.issue("old-laptop", Role.USER, "jo"))) {
            EntryConsumer consumer =
                    doomed.typedSpace().consume(WORK, ConsumeOptions.builder().build(), new Handler());

            secured.revoke("old-laptop");

            assertThatThrownBy(consumer::await).isInstanceOf(PolicyDenied.class).hasMessageContaining("revoked");
            assertThat(consumer.state()).isEqualTo(EntryConsumer.State.FAILED);
        }
    }

    private record Hanging() implements EntryHandler<Work> {
        @Override
        public Collection<?> handle(Work work) throws InterruptedException {
            if (work.action().equals("sleep")) {
                new Semaphore(0).acquire();
            } else if (work.action().equals("ignore")) {
                new Semaphore(0).acquireUninterruptibly();
            }
            return List.of(new Done(work.number(), true));
        }
    }

    @Test
    @Order(4)
    void handlers_thatHangInASandbox_failAtTheirTimeout() throws Exception {
        startTrustedWorker();
        write("sleep", 0, 1);
        write("ignore", 1, 2);
        write("plain", 2, 5);
        ConsumeOptions options = ConsumeOptions.builder()
                .retry(Retry.attempts(1))
                .timeout(Duration.ofSeconds(3))
                .build();
        try (GridExecutor pool = grid.executor("hanging")) {
            pool.consume(WORK, options, new Hanging());

            assertThat(awaitResults(3)).hasSize(3);
            await().atMost(LONG).until(() -> space.dead(WORK).count() == 2);
        }

        assertThat(space.dead(WORK))
                .allSatisfy(dead -> assertThat(dead.reason())
                        .contains(
                                "within 3 s",
                                dead.entry().number() == 0 ? "ConsumerTrustIT.java" : "ignored its interrupt"));
        space.removeDead(WORK);
    }

    @Test
    @Order(5)
    void consumer_memberIsAtItsLimit_drainsTheEntries() throws Exception {
        startTrustedWorker();
        try (GridExecutor pool = grid.executor("limited");
                SpaceClient admin = SpaceClient.connect(space.standard().address(), secured.admin())) {
            admin.queries()
                    .access(AccessRules.DEFAULT.text() + "jos-laptop entries=1000 main")
                    .get();
            List<Work> backlog = IntStream.range(0, 2_000)
                    .mapToObj(number -> new Work("plain", number))
                    .toList();
            assertThatThrownBy(() -> backlog.forEach(work -> space.write(work, TypedSpace.FOREVER)))
                    .hasMessageContaining("entries=1000");

            long written = space.contents(WORK).count();

            pool.consume(WORK, TWICE, new Handler());

            assertThat(awaitResults((int) written)).hasSize((int) written).doesNotHaveDuplicates();
            assertThat(space.dead(WORK)).isEmpty();
        }
    }
}
