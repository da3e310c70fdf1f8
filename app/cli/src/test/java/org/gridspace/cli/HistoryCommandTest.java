package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gridspace.admin.entry.StoryFormatter;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.TypedTransaction;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.entry.PackedFields;
import org.gridspace.keys.Identity;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code gridspace history} against a space in this process. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HistoryCommandTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final Retry THRICE = Retry.attempts(3).backoff(Duration.ofMillis(1), Duration.ofMillis(1));
    private static final String ORDER = Order.class.getName();

    private TrackerServer tracker;
    private SpaceHost host;
    private TypedSpace space;
    private RemoteSpace remote;

    record Order(String id, String street) {}

    record Shipment(String order) {}

    @BeforeAll
    void start() throws Exception {
        tracker = TrackerServer.start(
                new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, List.of("shop"), false, Identity.ANONYMOUS));
        GridNetwork network = GridNetwork.loopback(Identity.ANONYMOUS, tracker.address());
        host = SpaceHost.start(new SpaceHostConfig("shop", network, 0));
        assertThat(host.awaitRegistered(LONG)).isTrue();
        continueAs("shipping");
        space.write(new Order("first", ""), TypedSpace.FOREVER);
    }

    /** Ends this process's session, and opens one under another name. */
    private void continueAs(String program) throws Exception {
        if (remote != null) {
            remote.client().close();
        }
        remote = new RemoteSpace(host.address(), null, Identity.ANONYMOUS);
        remote.client().queries().introduceAs(program);
        space = remote.typed();
    }

    @AfterAll
    void stop() throws Exception {
        remote.client().close();
        host.close();
        tracker.close();
    }

    private Ran history(String... arguments) {
        return Ran.gridspace(Stream.concat(
                        Stream.of("history", "--tracker", tracker.address().toString(), "shop"), Stream.of(arguments))
                .toArray(String[]::new));
    }

    /** Returns the lines without times, machines and entry numbers. */
    private List<String> lines(String... arguments) {
        Ran ran = history(arguments);
        assertThat(ran.exitCode()).as(ran.err()).isZero();
        return ran.out()
                .lines()
                .map(line -> line.replaceFirst("^[0-9: -]{8,}  ", "")
                        .replaceAll(" on [^ ;,]+", "")
                        .replaceAll("(Order|Shipment) \\d+", "$1 N"))
                .toList();
    }

    private static Query<Order> order(String id) {
        return Query.of(Order.class).where("id").is(id);
    }

    @Test
    void entry_withAnEventfulLife_hasItsStoryTold() throws Exception {
        continueAs("checkout");
        space.write(new Order("A-1", "Elm"), TypedSpace.FOREVER);
        continueAs("shipping");
        try (TypedTransaction transaction = space.begin(LONG)) {
            assertThat(transaction.space().read(order("A-1"), LONG)).isPresent();
            assertThat(transaction.space().take(order("A-1"), LONG)).isPresent();
        }
        space.claim(order("A-1"), THRICE, LONG).orElseThrow().retryIn(Duration.ofMillis(20), "no stock");
        space.claim(order("A-1"), THRICE, LONG).orElseThrow().reject("bad address");
        assertThat(space.revive(order("A-1"))).isOne();
        space.claim(order("A-1"), THRICE, LONG).orElseThrow().commit(List.of(new Shipment("A-1")));

        assertThat(lines(ORDER, "id=A-1"))
                .containsExactly(
                        "Order N (gone) id=\"A-1\" street=\"Elm\"",
                        "written by checkout",
                        "read by shipping under a transaction",
                        "taken by shipping under a transaction; returned, because the transaction was aborted",
                        "claimed by shipping; failed with \"no stock\"; delayed for 20 ms",
                        "claimed by shipping; rejected with \"bad address\"",
                        "dead",
                        "revived by shipping",
                        "claimed by shipping",
                        "committed by shipping, which wrote Shipment N",
                        "",
                        "The history reaches back to the creation of the space.");
        JsonNode commit = new ObjectMapper()
                .readTree(history(ORDER, "id=A-1", "--json").out())
                .at("/entries/0/events/8");
        assertThat(Instant.parse(commit.get("time").asText()))
                .isAfter(Instant.now().minus(Duration.ofHours(1)));
        assertThat(lines(
                        Shipment.class.getName(),
                        "--number",
                        commit.at("/links/0").asText()))
                .startsWith("Shipment N order=\"A-1\"", "written by shipping, from Order N");
    }

    @Test
    void entry_thatFailsAndIsEditedInTheConsole_leadsToItsReplacement() throws Exception {
        space.write(new Order("A-2", "Elm"), TypedSpace.FOREVER);
        for (String reason : List.of("one", "two", "no such street")) {
            space.claim(order("A-2"), THRICE, LONG).orElseThrow().retryIn(Duration.ZERO, reason);
        }
        continueAs(StoryFormatter.consoleOf("ada"));
        long dead = new ObjectMapper()
                .readTree(history(ORDER, "id=A-2", "--json").out())
                .at("/entries/0/number")
                .asLong();
        byte[] fields = PackedFields.pack(new byte[][] {
            FieldValueTextConverter.parse("string", "A-2"), FieldValueTextConverter.parse("string", "Oak")
        });
        assertThat(remote.client().queries().replace(dead, fields).get(60, TimeUnit.SECONDS))
                .isPositive();
        continueAs("shipping");

        assertThat(lines(ORDER, "id=A-2"))
                .containsSequence(
                        "claimed by shipping; failed 3 times, last with \"no such street\"",
                        "dead",
                        "replaced by Order N, edited by ada in the console",
                        "",
                        "Order N id=\"A-2\" street=\"Oak\"",
                        "written by ada in the console, replacing Order N");
    }

    @Test
    void escapeCharacters_inFieldsReasonsAndNames_doNotReachTheTerminal() throws Exception {
        String evil = "\u001b[2J\u009b2J\u202e\r\n00:00:00<b>";
        continueAs(evil);
        space.write(new Order("A-3", evil + "x".repeat(1 << 20)), TypedSpace.FOREVER);
        space.claim(order("A-3"), THRICE, LONG).orElseThrow().reject(evil);
        continueAs("shipping");

        assertThat(lines(ORDER, "id=A-3"))
                .hasSize(6)
                .allMatch(line -> line.length() < 200 && line.matches("[ -~…]*"))
                .filteredOn(line -> line.contains("<b>"))
                .hasSize(3);
        JsonNode entry = new ObjectMapper()
                .readTree(history(ORDER, "id=A-3", "--json").out())
                .at("/entries/0");
        assertThat(entry.at("/fields/street").asText()).startsWith(evil).endsWith("x…");
    }

    @Test
    void manyEntries_beyondTheLimit_areCutToTheNewest() {
        for (int i = 0; i < 60; i++) {
            space.write(new Order("many", "s" + i), TypedSpace.FOREVER);
        }

        assertThat(lines(ORDER, "id=many"))
                .filteredOn(line -> line.startsWith("Order"))
                .hasSize(60);
        assertThat(lines(ORDER, "id=many", "--limit", "30"))
                .startsWith("Order N id=\"many\" street=\"s30\"")
                .anyMatch(line -> line.contains("raise --limit"));
    }

    @Test
    void timeout_withoutAMatchYet_waitsForOne() throws Exception {
        var waiting = CompletableFuture.supplyAsync(() -> history(ORDER, "id=late", "--timeout", "60s"));
        assertThat(history(ORDER, "id=late", "--timeout", "50ms").exitCode()).isOne();
        assertThat(lines(ORDER, "id=late")).startsWith("No entry matches.");
        space.write(new Order("late", ""), TypedSpace.FOREVER);

        assertThat(waiting.get(60, TimeUnit.SECONDS).out()).contains("written by shipping");
    }

    @ParameterizedTest
    @CsvSource({"Ordr, 1, no class", "~ nr=1, 2, no field", "~ --limit 0, 2, --limit", "~ --number 0, 2, --number"})
    void arguments_thatAreWrong_areRefused(String line, int exitCode, String message) {
        Ran ran = history(line.replace("~", ORDER).split(" "));

        assertThat(ran.exitCode()).isEqualTo(exitCode);
        assertThat(ran.err()).contains(message);
    }
}
