package org.gridspace.webui.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.gridspace.client.Claim;
import org.gridspace.client.Onlooker;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Retry;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.TypedTransaction;
import org.gridspace.codec.EntryCodec;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.webui.ServedSpace;
import org.gridspace.webui.model.SpaceOverview.Alert;
import org.gridspace.webui.model.SpaceOverview.Notice;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** Tests the verdict on entries against a space in this process. */
class QueueAlertsTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final Query<Order> ORDERS = Query.of(Order.class);

    private SpaceServer server;
    private RemoteSpace remote;
    private TypedSpace space;
    private SpacePoller sight;

    record Order(int id) {}

    @BeforeEach
    void start() throws Exception {
        server = SpaceServer.start(
                new SpaceServerConfig("shop", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        remote = new RemoteSpace(server.address());
        space = remote.typed();
        sight = new SpacePoller("shop", new ServedSpace(server));
        for (int id = 1; id <= 10; id++) {
            space.write(new Order(id), TypedSpace.FOREVER);
        }
    }

    @AfterEach
    void stop() throws Exception {
        sight.close();
        remote.client().close();
        server.close();
    }

    private void takeAndAbort(int times, int entries) throws Exception {
        for (int i = 0; i < times; i++) {
            try (TypedTransaction step = space.begin(LONG)) {
                for (int each = 0; each < entries; each++) {
                    step.space().take(ORDERS, LONG).orElseThrow();
                }
            }
        }
    }

    /** Runs an action in a session that ends afterwards. */
    private void inProgram(ThrowingConsumer<SpaceClient> action) throws Throwable {
        try (SpaceClient client = SpaceClient.connect(server.address())) {
            action.accept(client);
        }
    }

    private static PackedEntry anyOrder() throws Exception {
        return new PackedEntry(new EntryCodec().packObject(new Order(0)).type(), PackedFields.pack(new byte[1][]));
    }

    private void takeOneAndLeave() throws Throwable {
        inProgram(client -> client.takePacked(anyOrder(), 0).future().get());
        await().until(() -> sight.refresh().figures().clients() == 2);
    }

    private Alert onlyAlert() {
        List<Alert> alerts = sight.refresh().alerts();
        assertThat(alerts).hasSize(1);
        return alerts.get(0);
    }

    /** Returns the findings as they will be if nothing happens for some time, or if a new leader has started now. */
    private List<Notice> after(Duration time, boolean hasNewLeader) throws Exception {
        Onlooker onlooker = sight.space().onlooker();
        Answer.Figures figures =
                onlooker.look(new Question.Figures(), Answer.Figures.class).get();
        var types = onlooker.typesOf(
                        figures.types().stream().map(Answer.TypeFigures::type).toList())
                .get();
        QueueMonitor.Poll poll = QueueMonitor.Poll.of(sight.space(), figures, types);
        long since = hasNewLeader ? figures.nowMillis() + 2_000 : poll.queues().sinceMillis();
        var alerts = new QueueAlerts("shop", figures.nowMillis() + time.toMillis(), since, types);
        return QueueAlerts.ranked(ClassState.of(figures, poll.queues(), poll.flows(), types).stream()
                .flatMap(state -> alerts.of(state, new QueueHistory(-1)).stream())
                .toList());
    }

    private void assertFinding(Duration time, String level, String... facts) throws Exception {
        List<Notice> found = after(time, false);
        assertThat(found).hasSize(1);
        JsonNode json = new ObjectMapper().valueToTree(found.get(0));
        assertThat(json.fieldNames()).toIterable().containsExactly("level", "says", "more", "to");
        assertThat(json.get("level").asText()).isEqualTo(level);
        assertThat(found.get(0).toString()).contains(facts);
    }

    @Test
    void reason_ofALongFailureAndAPostponement_isShownInTwoParts() throws Exception {
        Retry retry = Retry.attempts(4).backoff(Duration.ofMillis(1), Duration.ofMillis(1));
        Query<Order> first = ORDERS.where("id").is(1);
        String stored = "no tax office" + ".".repeat(300) + "; then postponed: no worker";
        for (int i = 0; i < 3; i++) {
            space.claim(first, retry, LONG).orElseThrow().retryIn(Duration.ZERO, stored);
        }

        assertThat(onlyAlert().more()).contains("ended with: “no tax office", "postponed: “no worker”");
    }

    @Test
    void entry_abortedAgainAndAgain_isNamedUntilItIsFinished() throws Exception {
        takeAndAbort(2, 1);
        assertThat(sight.refresh().alerts()).isEmpty();
        takeAndAbort(198, 1);

        Alert alert = onlyAlert();
        assertThat(alert.toString()).contains("Order #1 ", "200 times", "aborted");
        assertThat(alert.to()).isEqualTo("entries/#1");

        space.take(ORDERS, LONG).orElseThrow();
        assertThat(sight.refresh().alerts()).isEmpty();
    }

    @Test
    void batch_largerThanTheTableOfReturns_isStillNoticed() throws Exception {
        space.writeAll(IntStream.range(0, 1100).mapToObj(Order::new).toList(), TypedSpace.FOREVER);
        takeAndAbort(3, 1100);
        assertThat(onlyAlert().says()).contains("Order #1 ", "3 times");
    }

    @Test
    void entry_whoseTransactionsExpire_isNamed() throws Exception {
        var bell = new SpacePollerTest.Bell();
        remote.client().write(bell, Long.MAX_VALUE).get();
        for (int i = 0; i < 3; i++) {
            remote.client().takeHeld(bell, LONG.toMillis(), 1).future().get();
        }
        remote.client().read(bell, LONG.toMillis()).future().get();
        assertThat(onlyAlert().toString()).contains("Bell #11 ", "3 times", "expired");
    }

    @Test
    void entry_whoseSessionsEnd_isNamed() throws Throwable {
        var bell = new SpacePollerTest.Bell();
        remote.client().write(bell, Long.MAX_VALUE).get();
        for (int i = 0; i < 3; i++) {
            inProgram(client -> client.takeHeld(bell, LONG.toMillis(), LONG.toMillis())
                    .future()
                    .get());
        }
        remote.client().read(bell, LONG.toMillis()).future().get();
        assertThat(onlyAlert().toString()).contains("Bell #11 ", "3 times", "program that had taken it ended");
    }

    @Test
    void claim_thatKeepsFailing_isNamedThenDeadThenForgotten() throws Exception {
        Retry retry = Retry.attempts(4);
        for (int i = 0; i < 3; i++) {
            space.claim(ORDERS, retry, LONG).orElseThrow().retryIn(Duration.ZERO, "no stock");
        }
        assertThat(onlyAlert().toString()).contains("Order #1 ", "3 times", "no stock");

        space.claim(ORDERS, retry, LONG).orElseThrow().reject("no \033[2Jstreet" + "x".repeat(900));
        assertThat(onlyAlert().toString())
                .contains("Order has 1 dead entry", "street", " Order --retry")
                .doesNotContain("\033")
                .hasSizeLessThan(500);

        assertThat(space.revive(ORDERS)).isOne();
        assertThat(sight.refresh().alerts()).isEmpty();
    }

    @Test
    void class_thatNobodyHasEverTaken_isData() throws Exception {
        assertThat(after(Duration.ofDays(1), false)).isEmpty();
        assertThat(sight.refresh().queues().get(0).data()).isTrue();
    }

    @Test
    void entries_whoseConsumerHasGone_areAnAlertOnlyAfterSomeTimeOfOneLeader() throws Throwable {
        takeOneAndLeave();
        assertThat(after(Duration.ZERO, false)).isEmpty();
        assertThat(after(Duration.ofSeconds(31), true)).isEmpty();
        assertFinding(LONG, "warn", "9 Order entries are ready", "entries/" + Order.class.getName());
    }

    @Test
    void entries_thatWaitForALowLimit_areNoAlert() throws Throwable {
        takeOneAndLeave();
        space.limit(Order.class, 1, Duration.ofHours(1));
        assertThat(after(Duration.ofMinutes(59), false)).isEmpty();
        assertFinding(Duration.ofHours(2), "warn", "Start its consumer");
    }

    @Test
    void entries_whoseConsumerHasGone_areAnAlertUnlessTheyAreMostlyRead() throws Throwable {
        takeOneAndLeave();
        space.read(ORDERS, LONG).orElseThrow();
        assertFinding(LONG, "warn", "9 Order entries", "Start its consumer");

        space.read(ORDERS, LONG).orElseThrow();
        assertFinding(LONG, "", "may be a table");
    }

    @Test
    void entries_thatNoConsumerMatches_areOnlyADoubt() throws Exception {
        assertThat(space.take(ORDERS.where("id").is(0), Duration.ZERO)).isEmpty();
        assertFinding(LONG, "", "match none");
    }

    @Test
    void entries_behindAConsumerThatHangs_areADoubtAndThenAnAlert() throws Exception {
        try (Claim<Order> claim = space.claim(ORDERS, Retry.attempts(1), LONG).orElseThrow()) {
            assertFinding(LONG, "", "hold 1 other");
            assertFinding(Duration.ofHours(1), "warn", "hold 1 other");
            claim.commit(List.of());
        }
    }
}
