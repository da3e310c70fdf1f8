package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.gridspace.cli.MistakenConditions.Mistake;
import org.gridspace.cli.MistakenConditions.Order;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Retry;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.keys.Identity;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that commands remove no more than their conditions were meant to select, against a space in this process.
 * {@code ConsumeIT} gives the same mistakes to {@code consume}, which needs a process of its own.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RemovalConditionsTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final Query<Order> ORDERS = Query.of(Order.class);
    private static final String ORDER = Order.class.getName();
    private static final String BOX = Box.class.getName();

    private TrackerServer tracker;
    private SpaceHost host;
    private RemoteSpace remote;
    private TypedSpace space;

    record Box(Object value) {}

    record Offer(MistakenConditions.State state, BigDecimal price) {}

    @BeforeAll
    void start() throws Exception {
        tracker = TrackerServer.start(
                new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, List.of("shop"), false, Identity.ANONYMOUS));
        host = SpaceHost.start(
                new SpaceHostConfig("shop", GridNetwork.loopback(Identity.ANONYMOUS, tracker.address()), 0));
        assertThat(host.awaitRegistered(LONG)).isTrue();
        remote = new RemoteSpace(host.address(), null, Identity.ANONYMOUS);
        space = remote.typed();
    }

    @AfterEach
    void clear() throws Exception {
        run("dead", "--remove");
        remote.client()
                .takeAllPacked(List.of(PackedTemplate.ANY), 0, 1_000, 0)
                .future()
                .get();
    }

    @AfterAll
    void stop() throws Exception {
        remote.client().close();
        host.close();
        tracker.close();
    }

    private String[] line(String command, String... arguments) {
        return Stream.concat(
                        Stream.of(command, "--tracker", tracker.address().toString(), "shop"), Stream.of(arguments))
                .toArray(String[]::new);
    }

    private Ran run(String command, String... arguments) {
        return Ran.gridspace(line(command, arguments));
    }

    private void reject(Object entry) throws InterruptedException {
        space.write(entry, TypedSpace.FOREVER);
        space.claim(Query.of(entry.getClass()), Retry.DEFAULT, LONG)
                .orElseThrow()
                .reject("no stock");
    }

    /** Stores a dead entry in a version of the class {@code Bill} whose field {@code amount} has the given type. */
    private void rejectBill(String type, String amount) throws Exception {
        var field = new EntryType.Field(
                "amount", FieldValueTextConverter.className(type).orElseThrow());
        var entry = new PackedEntry(
                new EntryType(List.of(new EntryType.Level("Bill", List.of(field)))),
                PackedFields.pack(new byte[][] {FieldValueTextConverter.parse(type, amount)}));
        remote.client().writePacked(entry, Long.MAX_VALUE).get();
        space.claim(SpaceClients.query(new PackedTemplate(entry), PackedEntry.class, same -> same), Retry.DEFAULT, LONG)
                .orElseThrow()
                .reject("no stock");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void commandsThatRemove_withAMistake_spareWhatTheCorrectedConditionWould(long seed) throws Exception {
        var random = new Random(seed);
        List<Order> orders = MistakenConditions.orders(random, 8);
        for (Order order : orders) {
            reject(order);
        }
        space.writeAll(orders, TypedSpace.FOREVER);

        for (Mistake mistake : MistakenConditions.sparing(orders.get(0), random)) {
            List<Order> spared =
                    orders.stream().filter(mistake.meant().negate()).toList();
            for (String command :
                    List.of("take", "remove", "dead --remove", "dead --revive", "dead --export --remove")) {
                String[] words = (command + " " + ORDER + " " + mistake.condition()).split(" ");
                Ran ran = run(words[0], Stream.of(words).skip(1).toArray(String[]::new));

                String where = "seed " + seed + ", " + command + " " + mistake.condition() + ": " + ran.err();
                assertThat(space.contents(ORDERS).toList()).as(where).containsAll(spared);
                assertThat(space.dead(ORDERS).map(dead -> dead.entry()).toList())
                        .as(where)
                        .containsAll(spared);
                assertThat(ran.exitCode()).as(where).isEqualTo(2);
            }
        }
    }

    @Test
    void remove_takesReadyAndDelayedEntries_andAllOnlyIfAsked() throws Exception {
        String offer = Offer.class.getName();
        reject(new Offer(MistakenConditions.State.OPEN, null));
        run("write", offer, "price=1");
        run("write", offer, "price=2", "--after", "1h");
        run("write", offer, "price=3", "--at", "2999-01-01T00:00:00+01:00");
        assertThat(run("count", offer).out()).startsWith("4 in all: 1 ready, 0 held, 2 delayed, 1 dead");

        assertThat(run("remove", offer).err()).contains("--all");
        assertThat(run("remove", offer, "price>=3").out()).startsWith("1 entry was removed");
        assertThat(run("remove", offer, "--all", "--json").out()).contains("\"removed\":2");
        assertThat(run("count", offer, "--json").out()).contains("\"dead\":1,\"total\":1");
        assertThat(run("count", "Ofer").exitCode()).isOne();
    }

    @Test
    void write_withAKey_isSkippedTheSecondTime() throws Exception {
        space.write(new Offer(null, null), TypedSpace.FOREVER);
        String offer = Offer.class.getName();

        assertThat(run("write", offer, "price=1", "--once", "a").out()).startsWith("written");
        Ran again = run("write", offer, "price=2", "--once", "a", "--json");

        assertThat(run("why", "java.lang.Object").out())
                .contains("2 entries match")
                .doesNotContain("WrittenKey");
        assertThat(again.exitCode()).isZero();
        assertThat(again.out()).contains("\"written\":false");
        assertThat(space.count(Query.of(Offer.class)).total()).isEqualTo(2);
        assertThat(Stream.of(
                        "--after 5", "--at tomorrow", "--after 1h --at 2999-01-01T00:00Z", "--once-for 1h", "--once="))
                .allSatisfy(options -> assertThat(
                                run("write", (offer + " " + options).split(" ")).exitCode())
                        .as(options)
                        .isEqualTo(2));
    }

    @Test
    void constantThatNoEntryHas_matchesNothingOrNeedsForce() throws Exception {
        String offer = Offer.class.getName();
        reject(new Offer(MistakenConditions.State.OPEN, null));
        space.write(new Offer(MistakenConditions.State.OPEN, null), TypedSpace.FOREVER);

        assertThat(run("dead", offer, "state=PAID", "--remove").out()).startsWith("0 dead");
        assertThat(run("take", offer, "state=PAID").err()).contains("nothing matched");
        assertThat(run("take", offer, "state!=PAID").err()).contains("state=PAID", "--force");
        assertThat(Stream.of("dead", "read", "why", "history").map(command -> run(command, offer, "state!=PAID")))
                .allSatisfy(ran -> {
                    assertThat(ran.exitCode()).isZero();
                    assertThat(ran.err()).contains("no stored entry has state=PAID");
                });
        assertThat(run("dead", offer, "state!=PAID", "--remove", "--force").out())
                .startsWith("1 dead");
        assertThat(run("take", offer, "state!=PAID", "--force").out()).contains("OPEN");
    }

    @Test
    void decimal_storedWithSeveralScales_needsForce() throws Exception {
        String offer = Offer.class.getName();
        reject(new Offer(null, new BigDecimal("19.90")));
        reject(new Offer(null, new BigDecimal("5")));
        assertThat(run("dead", offer, "price!=19.90", "--remove").out()).startsWith("1 dead");

        reject(new Offer(null, new BigDecimal("19.9")));

        assertThat(run("dead", offer, "price!=19.90", "--remove").err()).contains("decimal places", "--force");
        assertThat(run("dead", offer, "price>=19.9", "price<=19.9", "--remove").out())
                .startsWith("2 dead");
    }

    @Test
    void recordField_evenWithForce_isRefused() throws Exception {
        reject(MistakenConditions.orders(new Random(1), 1).get(0));

        assertThat(run("dead", ORDER, "address!=Elm", "--remove", "--force").err())
                .contains("not an enum");
        assertThat(space.dead(ORDERS)).hasSize(1);
    }

    @Test
    void dead_fieldWhoseTypeHasChanged_readsTheValueForEachVersion() throws Exception {
        for (String amount : List.of("5", "6")) {
            rejectBill("int", amount);
            rejectBill("long", amount);
        }
        rejectBill("long", "7");

        assertThat(run("dead", "Bill", "amount!=int:5").out().lines().skip(1)).hasSize(1);
        assertThat(run("dead", "Bill", "amount!=5000000000", "--remove").err()).contains("versions", "--force");
        assertThat(run("read", "Bill", "amount=5").err()).contains("different types", "Long");
        assertThat(run("dead", "Bill", "amount!=5", "--remove").out()).startsWith("3 dead");
        assertThat(run("dead", "Bill", "amount=5", "--remove").out()).startsWith("2 dead");
    }

    @Test
    void why_conditionThatOthersRefuse_isStillExplained() throws Exception {
        space.writeAll(MistakenConditions.orders(new Random(1), 1), TypedSpace.FOREVER);

        Ran ran = run("why", ORDER, "amount=int:1");

        assertThat(ran.exitCode()).isZero();
        assertThat(ran.out()).contains("amount");
        assertThat(ran.err()).contains("refuse", "long:1");
    }

    @Test
    void exportAndRemove_entryWithoutAJsonForm_removesOnlyThePrintedOnes() throws Exception {
        reject(new Box("first"));
        reject(new Box(Optional.of(1)));
        reject(new Box("third"));

        Ran ran = run("dead", BOX, "--export", "--remove");

        assertThat(ran.exitCode()).isEqualTo(1);
        assertThat(ran.out()).hasLineCount(2).contains("first", "third");
        assertThat(ran.err()).contains("2 dead entries were removed", "lacks 1");
        assertThat(space.dead(Query.of(Box.class)).map(dead -> dead.entry())).containsExactly(new Box(Optional.of(1)));
    }

    @Test
    void exportAndRemove_outputThatFillsUp_keepsWhatWasNotFlushed() throws Exception {
        for (String value : List.of("first", "second", "third")) {
            reject(new Box(value));
        }
        var buffer = new StringBuilder();
        var disk = new Writer() {
            @Override
            public void write(char[] text, int start, int length) {
                buffer.append(text, start, length);
            }

            @Override
            public void flush() throws IOException {
                if (buffer.indexOf("second") >= 0) {
                    throw new IOException("No space left on device");
                }
            }

            @Override
            public void close() {}
        };
        var err = new StringWriter();

        int exitCode = GridspaceCommand.execute(
                new PrintWriter(disk), new PrintWriter(err, true), line("dead", "--export", "--remove"));

        assertThat(exitCode).isEqualTo(1);
        assertThat(err.toString()).contains("1 dead entry was removed", "stay in the space");
        assertThat(space.dead(Query.of(Box.class)).map(dead -> dead.entry().value()))
                .containsExactly("second", "third");
    }
}
