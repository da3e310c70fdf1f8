package org.gridspace.webui.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.Serializable;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.gridspace.access.Right;
import org.gridspace.admin.entry.SpaceEditor;
import org.gridspace.admin.session.ConsolePermissions;
import org.gridspace.admin.space.SpacePoller;
import org.gridspace.client.Claim;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.job.ControlEntry;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.log.DiskRoom;
import org.gridspace.server.log.MemoryLog;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.server.service.LeadershipListener;
import org.gridspace.webui.ServedSpace;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests editing, copying and writing entries through the HTTP API, by what a program then finds in the space. */
class EntryEditingTest {
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Query<Order> ORDERS = Query.of(Order.class);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().cookieHandler(new CookieManager()).build();

    private static volatile DiskRoom disk = DiskRoom.UNLIMITED;
    private static SpaceServer server;
    private static RemoteSpace remote;
    private static TypedSpace space;
    private static ConsoleServer console;

    enum State {
        NEW,
        OPEN,
        PAID
    }

    record Address(String street) implements Serializable {}

    record Order(int amount, State state, String note, List<String> items) {
        Order(int amount, State state) {
            this(amount, state, "", List.of("bolt", "nut"));
        }
    }

    record Mixed(
            Address address,
            Instant at,
            DayOfWeek day,
            Object extra,
            long id,
            Object nothing,
            BigDecimal price,
            double ratio,
            Object step,
            String text) {}

    private static final Mixed MIXED = new Mixed(
            new Address("Main St"),
            Instant.ofEpochSecond(0, 5),
            null,
            7L,
            Long.MAX_VALUE,
            null,
            new BigDecimal("1.50"),
            Double.NaN,
            State.NEW,
            null);

    @BeforeAll
    static void start() throws Exception {
        server = SpaceServer.start(
                new SpaceServerConfig("shop", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()),
                (replica, thread, port) -> withDisk(new MemoryLog(replica)),
                LeadershipListener.NONE);
        remote = new RemoteSpace(server.address(), null, Identity.ANONYMOUS);
        space = remote.typed();
        console = ConsoleServer.start("127.0.0.1", 0, new ServedSpace(server), Identity.ANONYMOUS);
        send("/api/unlock", Map.of("key", console.unlockedUri().getFragment().substring(2)));
    }

    private static CommandLog withDisk(CommandLog log) {
        return (CommandLog) Proxy.newProxyInstance(
                CommandLog.class.getClassLoader(),
                new Class<?>[] {CommandLog.class},
                (proxy, method, arguments) -> method.getName().equals("room") ? disk : method.invoke(log, arguments));
    }

    @AfterEach
    void clear() throws Exception {
        disk = DiskRoom.UNLIMITED;
        for (JsonNode line : post("/entries", Map.of()).get("lines")) {
            remote.client().queries().leaseOf(line.get("entry").asLong()).cancel();
        }
    }

    @AfterAll
    static void end() throws Exception {
        console.close();
        remote.client().close();
        server.close();
    }

    /** Sends a POST request, or a GET request if the body is null. */
    private static JsonNode send(String path, Object body) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(console.uri() + path));
        if (body != null) {
            request.header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofByteArray(ConsoleApi.JSON.writeValueAsBytes(body)));
        }
        return ConsoleApi.JSON.readTree(
                HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString()).body());
    }

    private static JsonNode post(String path, Object body) throws Exception {
        return send("/api/spaces/shop" + path, body);
    }

    private static JsonNode newest() throws Exception {
        return post("/entries", Map.of("newestFirst", true)).at("/lines/0");
    }

    private static JsonNode change(JsonNode line, String how, Map<String, ?> values) throws Exception {
        return post("/entries/" + line.get("entry") + "/" + how, Map.of("values", values));
    }

    private static JsonNode write(Object entry) throws Exception {
        space.write(entry, TypedSpace.FOREVER);
        return newest();
    }

    private static Claim<Order> claim() throws InterruptedException {
        return space.claim(ORDERS, Retry.attempts(1), LONG).orElseThrow();
    }

    @Test
    void replace_onAFullDisk_passesOnTheRefusal() throws Exception {
        JsonNode line = write(new Order(-40, State.OPEN));
        disk = new DiskRoom("the disk of the test", 0, 1 << 30, 0);

        JsonNode answer = change(line, "replace", Map.of("amount", "40"));

        assertThat(answer.path("problem").asText()).contains("the space is full", "the disk of the test");
    }

    @Test
    void replace_oneOfTwoEqualEntries_changesOnlyThatOneAndKeepsItsExpiry() throws Exception {
        write(new Order(-40, State.OPEN));
        space.write(new Order(-40, State.OPEN), Duration.ofHours(3));
        JsonNode second = newest();

        JsonNode answer = change(second, "replace", Map.of("amount", "40"));

        assertThat(space.contents(ORDERS)).containsExactly(new Order(-40, State.OPEN), new Order(40, State.OPEN));
        assertThat(newest().get("entry")).isEqualTo(answer.get("entry"));
        assertThat(newest().get("expires")).isEqualTo(second.get("expires"));
    }

    @ParameterizedTest
    @CsvSource({"replace, 1", "copy, 2"})
    void change_withLargeAndUnreadableFields_keepsTheirBytesAndTheEndlessLease(String how, int count) throws Exception {
        var type = new EntryType(List.of(new EntryType.Level(
                "shop.Odd",
                List.of(
                        new EntryType.Field("a", "java.lang.String"),
                        new EntryType.Field("b", "shop.Unknown"),
                        new EntryType.Field("c", "int")))));
        byte[][] values = {
            FieldValueTextConverter.parse("string", "x".repeat(3_000_000)),
            {(byte) 0xfe, 1, 2},
            FieldValueTextConverter.parse("int", "1")
        };
        remote.client()
                .writePacked(new PackedEntry(type, PackedFields.pack(values)), Long.MAX_VALUE)
                .get(30, TimeUnit.SECONDS);
        assertThat(post("/forms/" + newest().get("entry"), null).findValuesAsText("kind"))
                .containsExactly("kept", "kept", "value");

        change(newest(), how, Map.of("c", "2"));

        values[2] = FieldValueTextConverter.parse("int", "2");
        var wanted = new PackedEntry(type, PackedFields.pack(values));
        assertThat(remote.client().readPacked(wanted, 0).future().get(30, TimeUnit.SECONDS))
                .isNotNull();
        assertThat(post("/entries", Map.of()).findValuesAsText("expires")).isEqualTo(Collections.nCopies(count, "-1"));
    }

    @ParameterizedTest
    @CsvSource({"replace", "copy", "take", "renew"})
    void change_meantForAnotherSpace_isRefused(String how) throws Exception {
        JsonNode line = write(new Order(1, State.OPEN));
        String path = "/entries/" + line.get("entry") + "/" + how;
        JsonNode spaceId = post("/forms/" + line.get("entry"), null).get("spaceId");

        JsonNode refusal = post(path, Map.of("spaceId", UUID.randomUUID().toString(), "leaseMillis", 60_000));

        assertThat(refusal.path("problem").asText()).contains("replaced");
        assertThat(newest()).isEqualTo(line);
        assertThat(post("/entries/" + line.get("entry"), null).get("spaceId")).isEqualTo(spaceId);
        assertThat(post(path, Map.of("spaceId", spaceId)).path("done").asBoolean())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"renew, 0", "renew, 0.5", "copy, 0"})
    void change_withALeaseOfZero_isRefusedAndKeepsTheEntry(String how, double leaseMillis) throws Exception {
        JsonNode line = write(new Order(1, State.OPEN));

        JsonNode refusal = post("/entries/" + line.get("entry") + "/" + how, Map.of("leaseMillis", leaseMillis));

        assertThat(refusal.path("problem").asText()).contains("lease of 0");
        assertThat(newest()).isEqualTo(line);
    }

    @Test
    void copy_ofALeasedEntry_expiresWithItUnlessALeaseIsGiven() throws Exception {
        space.write(new Order(1, State.OPEN), Duration.ofHours(3));
        JsonNode original = newest();
        long expires = original.get("expires").asLong();

        change(original, "copy", Map.of());
        assertThat(newest().get("expires").asLong()).isBetween(expires, expires + LONG.toMillis());
        post("/entries/" + original.get("entry") + "/copy", Map.of("leaseMillis", -1));
        assertThat(newest().get("expires").asLong()).isEqualTo(-1);
    }

    @Test
    void replace_deadEntry_isClaimedWithAllItsAttempts() throws Exception {
        JsonNode line = write(new Order(-40, State.OPEN));
        claim().reject("negative amount");

        change(line, "replace", Map.of("amount", "40"));

        assertThat(space.dead(ORDERS)).isEmpty();
        try (Claim<Order> claim = claim()) {
            assertThat(claim.entry()).isEqualTo(new Order(40, State.OPEN));
            assertThat(claim.attempt()).isEqualTo(1);
        }
    }

    @Test
    void replace_delayedEntry_keepsItsDueTimeAndExpiry() throws Exception {
        space.writeAfter(new Order(1, State.OPEN), Duration.ofHours(1), Duration.ofHours(2));
        JsonNode before = newest();

        change(before, "replace", Map.of("amount", "2"));

        assertThat(space.contents(ORDERS)).isEmpty();
        assertThat(newest().at("/values/0/text").asText()).isEqualTo("2");
        for (String same : List.of("keeping", "until", "expires")) {
            assertThat(newest().get(same)).as(same).isEqualTo(before.get(same));
        }
    }

    @Test
    void replace_heldOrTakenEntry_writesNothingAndSaysWhy() throws Exception {
        JsonNode line = write(new Order(1, State.OPEN));
        try (Claim<Order> claim = claim()) {
            assertThat(change(line, "replace", Map.of("amount", "2")).toString())
                    .contains("is held", "stop its consumers");
            claim.commit(List.of());
        }
        assertThat(change(line, "replace", Map.of("amount", "2")).toString()).contains("no longer exists");
        assertThat(space.contents(ORDERS)).isEmpty();
    }

    @Test
    void replace_jobEntry_isRefused() throws Exception {
        JsonNode line = write(ControlEntry.cancelJob(UUID.randomUUID()));

        assertThat(post("/forms/" + line.get("entry"), null).get("job").asBoolean())
                .isTrue();
        assertThat(change(line, "replace", Map.of()).toString()).contains("belongs to a job");
    }

    @ParameterizedTest
    @EnumSource(names = {"TAKE", "WRITE"})
    void replace_byAGuestWithOnlyOneOfItsRights_isDenied(Right right) throws Exception {
        long entry = write(new Order(1, State.OPEN)).get("entry").asLong();
        var member = new Member("lab", "ada", Set.of(Role.USER), "ada");
        var guest = new ConsolePermissions(member, Set.of(Right.READ, right), "shop");
        try (var poller = new SpacePoller("shop", new ServedSpace(server))) {
            assertThatThrownBy(() -> new SpaceEditor(poller, guest).replace(entry, Map.of()))
                    .isInstanceOf(PolicyDenied.class);
        }
    }

    @Test
    void form_ofEachKindOfField_hasTextThatEntersTheSameValue() throws Exception {
        JsonNode line = write(MIXED);
        var kept = new ArrayList<String>();
        var values = ConsoleApi.JSON.createObjectNode();
        for (JsonNode input : post("/forms/" + line.get("entry"), null).get("inputs")) {
            if (input.get("kind").asText().equals("kept")) {
                kept.add(input.get("name").asText());
            } else {
                values.set(input.get("name").asText(), input.get("text"));
            }
        }

        JsonNode answer = post("/entries/" + line.get("entry") + "/replace", Map.of("values", values));

        assertThat(answer.path("warnings")).as("%s", answer).isEqualTo(ConsoleApi.JSON.createArrayNode());
        assertThat(kept).containsExactly("address", "nothing");
        assertThat(space.contents(Query.of(Mixed.class))).containsExactly(MIXED);
    }

    @Test
    void form_ofAValueThatItsTextWouldAlter_keepsIt() throws Exception {
        record Texts(String half, char letter, String lines) {}
        JsonNode line = write(new Texts("a\ud800", '\udc00', "a\r\nb\0"));

        assertThat(post("/forms/" + line.get("entry"), null).findValuesAsText("kind"))
                .containsExactly("kept", "kept", "string");
    }

    @Test
    void entries_withoutInternalOnes_areThoseOfTheUser() throws Exception {
        write(ControlEntry.cancelJob(UUID.randomUUID()));
        write(new Order(1, State.OPEN));

        JsonNode listing = post("/entries", Map.of("internal", false, "count", 1));

        assertThat(listing.findValuesAsText("className")).containsExactly(Order.class.getName());
    }

    @Test
    void replace_withNewValues_keepsTheirTypes() throws Exception {
        change(
                write(MIXED),
                "replace",
                Map.of("day", "FRIDAY", "extra", "8", "price", "2.10", "step", "PAID", "text", ""));

        assertThat(space.contents(Query.of(Mixed.class).where("day").greaterThan(DayOfWeek.THURSDAY)))
                .extracting(Mixed::day, Mixed::extra, Mixed::price, Mixed::step, Mixed::text)
                .containsExactly(tuple(DayOfWeek.FRIDAY, 8L, new BigDecimal("2.10"), State.PAID, ""));
        change(newest(), "replace", Collections.singletonMap("text", null));
        assertThat(space.contents(Query.of(Mixed.class)))
                .extracting(Mixed::text)
                .containsOnlyNulls();
    }

    @ParameterizedTest
    @CsvSource({"address, HOME", "nothing, OPEN", "day, FRYDAY", "step, not a name", "id, 1.5", "id,", "missing, 1"})
    void replace_withAValueThatCannotBeEntered_isRefusedByItsField(String field, String text) throws Exception {
        JsonNode line = write(MIXED);

        JsonNode answer = change(line, "replace", Collections.singletonMap(field, text));

        assertThat(answer.path("problem").asText()).contains("field '" + field + "'");
        assertThat(newest().get("entry")).isEqualTo(line.get("entry"));
    }

    @Test
    void replace_nameForAFieldThatIsAlwaysNull_needsTheExplicitType() throws Exception {
        record Parcel(Address address, State state) {}
        JsonNode line = write(new Parcel(null, null));

        JsonNode answer = change(line, "replace", Map.of("address", "Main"));
        assertThat(answer.path("problem").asText()).contains("field 'address'", "enum:Main");
        change(line, "replace", Map.of("state", "enum:PAID"));

        assertThat(space.contents(Query.of(Parcel.class))).containsExactly(new Parcel(null, State.PAID));
    }

    @Test
    void write_nameForAFieldThatHoldsObjects_isRefused() throws Exception {
        write(MIXED);

        JsonNode answer = post("/write", Map.of("class", Mixed.class.getName(), "values", Map.of("address", "HOME")));

        assertThat(answer.path("problem").asText()).contains("field 'address'");
    }

    @Test
    void write_nameOfAConstant_isMatchedAndOrderedOrWarns() throws Exception {
        write(new Order(0, State.OPEN));
        String order = Order.class.getName();

        JsonNode seen = post("/write", Map.of("class", order, "values", Map.of("amount", "1", "state", "OPEN")));
        JsonNode unseen = post("/write", Map.of("class", order, "values", Map.of("amount", "2", "state", "NEW")));

        assertThat(seen.get("warnings")).isEmpty();
        assertThat(unseen.get("warnings").toString()).contains("state=NEW");
        assertThat(space.contents(
                        ORDERS.where("state").atLeast(State.OPEN).where("state").lessThan(State.PAID)))
                .extracting(Order::amount)
                .containsExactly(0, 1);
        assertThat(space.contents(ORDERS.where("state").is(State.NEW)))
                .containsExactly(new Order(2, State.NEW, null, null));
        var filter = Map.of("class", order, "where", List.of(Map.of("field", "state", "value", "NEW")));
        assertThat(post("/entries", filter).findValues("entry")).containsExactly(unseen.get("entry"));
    }
}
