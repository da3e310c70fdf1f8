package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Date;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jini.core.entry.Entry;
import org.gridspace.client.Counts;
import org.gridspace.client.Query;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code read --all} and {@code write --stdin} against spaces in this process. */
class JsonEntriesTest extends JsonCommandFixture {
    private static final String ORDER = Order.class.getName();
    private static final String BOX = Box.class.getName();
    private static final Query<Order> ORDERS = Query.of(Order.class);

    enum State {
        OPEN,
        PAID
    }

    record Item(String sku, int count, State state) implements Serializable {}

    record Customer(String name) implements Serializable {}

    record Order(long id, String note, State state, List<Item> items) {}

    record Box(int number, Object value) {}

    record Declared(
            LinkedList<Long> list, Set<State> set, TreeMap<LocalDate, Item> map, Item[] array, Customer customer) {}

    /** An entry class with a subclass. */
    public static class Letter implements Entry {
        private static final long serialVersionUID = 1L;
        public String to = "ada";
    }

    /** A subclass with a field of its own. */
    public static class Parcel extends Letter {
        private static final long serialVersionUID = 1L;
        public Integer grams = 3;
    }

    @BeforeAll
    void defineClasses() throws Exception {
        space.read(ORDERS, Duration.ZERO);
        space.read(Query.of(Box.class), Duration.ZERO);
    }

    private static Object randomValue(Random random, int depth) {
        Supplier<List<Object>> some = () -> Stream.generate(() -> randomValue(random, depth + 1))
                .limit(random.nextInt(4))
                .toList();
        Supplier<Map<Object, Object>> pairs =
                () -> some.get().stream().collect(Collectors.toMap(any -> "k\"" + random.nextInt(), value -> value));
        return switch (random.nextInt(depth < 3 ? 23 : 15)) {
            case 0 -> random.nextInt();
            case 1 -> random.nextLong() >> random.nextInt(64);
            case 2 -> Double.longBitsToDouble(random.nextLong());
            case 3 -> Float.intBitsToFloat(random.nextInt());
            case 4 ->
                random.ints(4, 0, 0x10000)
                        .mapToObj(c -> String.valueOf((char) c))
                        .collect(Collectors.joining());
            case 5 -> random.nextBoolean();
            case 6 -> new BigDecimal(new BigInteger(100, random), random.nextInt(60) - 20);
            case 7 -> Instant.ofEpochSecond(random.nextInt(), random.nextInt(1_000_000_000));
            case 8 -> State.values()[random.nextInt(2)];
            case 9 -> new BigInteger(4_000, random).toByteArray();
            case 10 -> random.longs(3).toArray();
            case 11 -> new Item("a", random.nextInt(), State.PAID);
            case 12 ->
                List.of(-0.0, Double.NaN, (short) 1, (byte) 2, 'c', new UUID(1, 2), new Date(5), DayOfWeek.MONDAY);
            case 13 -> new EnumMap<>(Map.of(State.PAID, 1L, State.OPEN, "x"));
            case 14 -> new TreeSet<>(List.of(Duration.ofNanos(random.nextLong()), Duration.ZERO));
            case 15 -> some.get();
            case 16 -> new ArrayList<>(some.get());
            case 17 -> new HashMap<>(pairs.get());
            case 18 -> Map.copyOf(pairs.get());
            case 19 -> new TreeMap<>(pairs.get());
            case 20 -> some.get().toArray();
            case 21 -> Set.of(new Customer("ada"), new Item("b", 1, State.OPEN), State.OPEN, random.nextLong());
            default ->
                new String[][] {
                    {"a", null},
                    {
                        ZonedDateTime.parse("2026-12-31T10:15:30+01:00[Europe/Berlin]")
                                .toString()
                    }
                };
        };
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void copy_ofRandomValues_keepsEveryByte(long seed) throws Exception {
        var random = new Random(seed);
        space.writeAll(
                IntStream.range(0, 1_000)
                        .mapToObj(n -> new Box(n, randomValue(random, 0)))
                        .toList(),
                TypedSpace.FOREVER);

        copy();

        assertThat(takeAll("copy").stream().map(PackedEntry::fields))
                .hasSize(1_000)
                .containsExactlyElementsOf(
                        takeAll("shop").stream().map(PackedEntry::fields).toList());
    }

    @Test
    void copy_toASpaceWithoutTheClasses_givesEntriesThatProgramsFind() throws Exception {
        var item = new Item("a", 1, State.PAID);
        var declared = new Declared(
                new LinkedList<>(List.of(1L)),
                EnumSet.of(State.PAID),
                new TreeMap<>(Map.of(LocalDate.of(2026, 1, 2), item)),
                new Item[] {item},
                new Customer("ada"));
        var order = new Order(Long.MIN_VALUE, null, State.OPEN, Collections.unmodifiableList(Arrays.asList(item)));
        space.writeAll(List.of(declared, order, new Parcel()), TypedSpace.FOREVER);

        copy();

        TypedSpace copy = spaces.get("copy").typed();
        assertThat(copy.contents(Query.of(Declared.class)))
                .singleElement()
                .usingRecursiveComparison()
                .isEqualTo(declared);
        assertThat(copy.contents(ORDERS.where("state").lessThan(State.PAID))).containsExactly(order);
        assertThat(copy.contents(Query.of(Letter.class).where("to").is("ada")))
                .singleElement()
                .isInstanceOf(Parcel.class);
    }

    @Test
    void readAll_ofAnOrder_printsTheDocumentedForm() {
        space.write(new Order(1L << 53, "é", State.PAID, List.of(new Item("a", 2, null))), TypedSpace.FOREVER);

        assertThat(run("read", "shop", ORDER, "--all").out().replace(JsonEntriesTest.class.getName() + "$", ""))
                .isEqualToIgnoringWhitespace("""
                        {"class":"Order",
                         "fields":{"id":"9007199254740992","items":[{"class":"Item","count":2,"sku":"a","state":null}],
                                   "note":"é","state":"PAID"},
                         "types":{"id":"long","items":"java.util.List as List.of","items[]":"record","items[].count":"int",
                                  "items[].sku":"string","note":"string","state":"State"},
                         "ordinals":{"State.PAID":1}}""")
                .hasLineCount(1);
    }

    @Test
    void readAll_valuesWithoutAJsonForm_namesTheirFieldsAndPrintsTheRest() {
        space.writeAll(
                Stream.of(
                                List.of(Optional.of(1)),
                                Locale.UK,
                                new TreeSet<String>(Collections.reverseOrder()),
                                Map.of(1, 1, "1", 2),
                                "fine")
                        .map(value -> new Box(0, value))
                        .toList(),
                TypedSpace.FOREVER);

        Ran ran = run("read", "shop", BOX, "--all");

        assertThat(ran.exitCode()).isEqualTo(1);
        assertThat(ran.out()).hasLineCount(1).contains("fine");
        assertThat(ran.err()).contains("field 'value[0]'", "Java serialization", "comparator", "keys", "lacks 4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void write_linesAsPeopleSaveThem_giveTheSameEntries(String encoding) throws Exception {
        String first = "{\"id\":9007199254740993,\"note\":\"é😀\"}";
        String second = "{ \"class\": \"" + ORDER + "\",\r\n \"fields\": {\"id\": 2.0} }";
        for (String text : List.of(
                (encoding.equals("UTF-8") ? "" : "\uFEFF") + first + "\n" + second + "\n",
                "\uFEFF" + first + " \r\n\r\n" + second,
                "\uFEFF[" + first + ",\r" + second + "]\n\n")) {
            Ran ran = load(new ByteArrayInputStream(text.getBytes(Charset.forName(encoding))), "shop", ORDER);

            assertThat(ran.out()).as(ran.err()).contains("2 entries were written");
            assertThat(space.takeAll(ORDERS, 9, Duration.ZERO))
                    .containsExactly(new Order(9007199254740993L, "é😀", null, null), new Order(2, null, null, null));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"id":1                                         | malformed JSON
            oops                                            | malformed JSON
            42                                              | JSON object
            {"id":1,"id":2}                                 | 'id' occurs twice
            {"id":1,"nite":"x"}                             | no field 'nite'
            {"note":"x"}                                    | field 'id'
            {"id":1.5}                                      | field 'id'
            {"id":9.223372036854776e18}                     | field 'id'
            {"id":1,"note":7}                               | field 'note'
            {"id":1,"state":"no name"}                      | field 'state'
            {"id":1,"state":{"class":"State","name":"A"}}   | field 'state'
            {"id":1,"items":[1]}                            | "items[]":"int"
            {"id":1,"items":[{"sku":"a"}]}                  | field 'items[0]'
            {"id":1,"items":"a"}                            | field 'items'
            {"id":"1,000"}                                  | field 'id'
            {"class":"Other","fields":{}}                   | class is Other
            """)
    void write_badLine_isNamedAndOnlyTheEntriesBeforeItAreWritten(String bad, String message) {
        Ran ran = load("{\"id\":1}\n\n{\"id\":2}\n" + bad + "\n{\"id\":3}\n", "shop", ORDER);

        assertThat(ran.exitCode()).isEqualTo(1);
        assertThat(ran.err()).contains("line 4: ", message, "2 entries were written");
        assertThat(space.contents(ORDERS).map(Order::id)).containsExactly(1L, 2L);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {"class":"N","fields":{"a":null,"b":1},"types":{"b":"int"}}       | field 'a' needs a type
            {"class":"N","fields":{"a":1},"types":{"a":"itn"}}  | 'itn' is not a type
            {"class":"org.gridspace.job.X","fields":{}}         | not an application's
            {"class":"New","fields":{},"state":"DONE"}          | no member 'state'
            {"class":"New\\t","fields":{}}                      | control character
            {"class":"N","fields":{"a":1234567.89},"types":{"a":"float"}}     | use the type double
            {"class":"N","fields":{"a":{"class":17}},"types":{"a":"Hit"}}     | member "class"
            {"class":"N","fields":{"a":[1,1]},"types":{"a":"set","a[]":"int"}} | element twice
            {"class":"Empty","fields":{}},                      | including 1 from this line
            """)
    void write_badDescriptionOfAClass_isRefused(String bad, String message) {
        assertThat(load(bad, "shop").err()).contains("line 1: ", message);
    }

    @Test
    void copy_ofRareValues_keepsEveryByte() throws Exception {
        space.writeAll(
                Stream.of(
                                Set.of(1, 1L),
                                Set.of("a", 'a'),
                                new LinkedHashSet<>(List.of(List.of(1), List.of(1L), Set.of(1))),
                                List.of(YearMonth.of(12345, 1), YearMonth.of(-5, 1), Year.of(12345), Year.of(5)),
                                List.of(
                                        LocalTime.NOON,
                                        LocalDateTime.MAX,
                                        ZonedDateTime.parse("2026-05-01T10:15Z[UTC]")),
                                Map.of("café😀.txt", "\udce9\u202e😀"))
                        .map(value -> new Box(0, value))
                        .toList(),
                TypedSpace.FOREVER);

        copy();

        assertThat(takeAll("copy").stream().map(PackedEntry::fields))
                .hasSize(6)
                .containsExactlyElementsOf(
                        takeAll("shop").stream().map(PackedEntry::fields).toList());
    }

    @Test
    void write_linesWithTheirOwnTerms_delaysAndSkipsThem() {
        space.write(new Box(0, null), TypedSpace.FOREVER);
        String line = "{\"class\":\"" + BOX + "\",\"fields\":{\"number\":1},%s}\n";

        Ran ran = load(
                Stream.of(
                                "\"once\":\"a\"",
                                "\"once\":\"a\"",
                                "\"at\":\"2000-01-01T00:00Z\"",
                                "\"lease\":\"1h\"",
                                "\"after\":5")
                        .map(line::formatted)
                        .collect(Collectors.joining()),
                "shop",
                "--after",
                "1h");

        assertThat(ran.err()).contains("line 5", "\"after\" must be a string", "3 entries were written and 1 skipped");
        assertThat(space.count(Query.of(Box.class))).isEqualTo(new Counts(2, 0, 2, 0));
        assertThat(load("", "shop", "--once", "a").err()).contains("same key");
        space.remove(Query.of(Box.class));
    }

    private Ran loadBoxes(String type, String... values) {
        String line = "{\"class\":\"%s\",\"fields\":{\"number\":0,\"value\":%s},\"types\":{\"value\":\"%s\"}}\n";
        return load(
                Stream.of(values).map(value -> line.formatted(BOX, value, type)).collect(Collectors.joining()), "shop");
    }

    @Test
    void write_numberOfThousandsOfDigits_isExact() {
        BigInteger number = BigInteger.TWO.pow(10_000);

        loadBoxes("bigint", number.toString());

        assertThat(space.contents(Query.of(Box.class))).containsExactly(new Box(0, number));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            float     | 0.10000000149011612              | 1234567.89                       | double
            double    | 0.10000000000000001              | 1234567890123456789              | long
            timestamp | "2026-05-01T10:15:00.123000Z"    | "2026-05-01T10:15:00.123456Z"    | instant
            """)
    void write_moreDigitsThanTheTypeKeeps_warnsOnce(String type, String exact, String rounded, String advice) {
        assertThat(loadBoxes(type, exact).err()).isEmpty();

        Ran ran = loadBoxes(type, rounded, rounded);

        assertThat(ran.out()).contains("2 entries were written");
        assertThat(ran.err()).hasLineCount(1).contains("field 'value'", advice);
    }

    @Test
    void readAll_timeOnAFullMinute_printsItsSeconds() {
        space.write(new Box(0, OffsetDateTime.parse("2026-05-01T10:15+02:00")), TypedSpace.FOREVER);

        assertThat(run("read", "shop", BOX, "--all").out()).contains("2026-05-01T10:15:00+02:00");
    }

    @Test
    void read_controlCharactersInNamesAndValues_printsNoneOfThem() throws Exception {
        var type = new EntryType(List.of(
                new EntryType.Level("Red\033[31m", List.of(new EntryType.Field("name\033[1m", "java.lang.String")))));
        byte[] fields = PackedFields.pack(new byte[][] {FieldValueTextConverter.parse("string", "\u009b\u202e")});
        spaces.get("shop")
                .client()
                .writePacked(new PackedEntry(type, fields), Long.MAX_VALUE)
                .get();

        for (String option : List.of("--timeout=0", "--json", "--all")) {
            assertThat(run("read", "shop", "java.lang.Object", option).out())
                    .contains("Red", "\\u009B\\u202E")
                    .doesNotContain("\033");
        }
        assertThat(run("write", "shop", "Blue", "a\033=int:1").err()).contains("control character");
    }

    @Test
    void write_lineThatExhaustsTheHeap_isNamedAndTheEntriesBeforeItAreWritten() {
        var in = new ByteArrayInputStream("{\"id\":1}\n{\"id\":2,".getBytes(StandardCharsets.UTF_8)) {
            @Override
            public synchronized int available() {
                return 1;
            }

            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                if (pos == count) {
                    throw new OutOfMemoryError("Java heap space");
                }
                return super.read(bytes, offset, length);
            }
        };

        Ran ran = load(in, "shop", ORDER);

        assertThat(ran.exitCode()).isEqualTo(7);
        assertThat(ran.err()).contains("line 2: ", "-Xmx", "1 entry was written");
        assertThat(space.contents(ORDERS)).hasSize(1);
    }

    @Test
    void write_typesOfAnotherClass_yieldToThoseOfTheSpace() {
        load("""
                {"class":"%s","fields":{"id":1,"state":"PAID"},"types":{"id":"int","state":"Other","gone":"int"},
                 "hierarchy":[{"class":"Base","fields":["id"]},{"class":"Before","fields":[]}]}""".formatted(ORDER), "shop");

        assertThat(space.contents(ORDERS)).containsExactly(new Order(1, null, State.PAID, null));
    }

    @Test
    void deadExport_editedAndWritten_repairsANestedValue() throws Exception {
        space.write(
                new Order(Long.MAX_VALUE, "", State.OPEN, List.of(new Item("a", -1, State.OPEN))), TypedSpace.FOREVER);
        space.claim(ORDERS, Retry.DEFAULT, LONG).orElseThrow().reject("negative");

        load(run("dead", "shop", "--export").out().replace(":-1", ":1"), "shop");

        assertThat(run("dead", "shop", "--remove").out()).contains("1 dead entry");
        assertThat(space.contents(ORDERS))
                .containsExactly(new Order(Long.MAX_VALUE, "", State.OPEN, List.of(new Item("a", 1, State.OPEN))));
    }

    @Test
    void write_wrongTypeOfAComponent_isNamedByTheProgramThatReads() {
        load("""
                {"class":"%s","fields":{"id":1,"items":[{"sku":"a","count":5000000000,"state":null}]},
                 "types":{"items[]":"%s","items[].count":"long"}}""".formatted(ORDER, Item.class.getName()), "shop");

        assertThatThrownBy(() -> space.read(ORDERS, LONG)).hasMessageContainingAll("count", "type int", "type long");
    }

    @Test
    void write_bytesThatAreNoUtf8_namesTheLine() {
        byte[] latin = "{\"id\":1}\n{\"id\":2,\"note\":\"é\"}\n".getBytes(StandardCharsets.ISO_8859_1);

        assertThat(load(new ByteArrayInputStream(latin), "shop", ORDER).err())
                .contains("line 2: ", "save the input as UTF-8", "1 entry was written");
    }

    @Test
    void write_constantByItsName_getsThePositionOfAStoredOne() {
        space.write(new Order(1, null, State.OPEN, null), TypedSpace.FOREVER);

        load("{\"id\":2,\"state\":\"OPEN\"}", "shop", ORDER);

        assertThat(space.contents(ORDERS.where("state").lessThan(State.PAID))).hasSize(2);
    }

    @Test
    void write_furtherFieldOfAKnownClass_needsDefine() throws Exception {
        String wider = "{\"class\":\"Grown\",\"fields\":{\"a\":1,\"b\":2},\"types\":{\"a\":\"int\",\"b\":\"int\"}";
        load("{\"class\":\"Grown\",\"fields\":{\"a\":1},\"types\":{\"a\":\"int\"}}\n{\"a\":2}", "shop", "Grown");

        assertThat(load(wider + "}", "shop").err()).contains("no field 'b'");
        assertThat(load(wider + ",\"define\":true}", "shop").exitCode()).isZero();
        load("{\"class\":\"Grown\",\"fields\":{\"a\":3},\"types\":{\"a\":\"int\"},\"define\":true}", "shop");
        copy();
        assertThat(takeAll("copy")).hasSize(4).isEqualTo(takeAll("shop"));
    }

    @Test
    void write_inputThatPauses_writesWhatHasArrived() throws Exception {
        CompletableFuture<Ran> ran;
        try (var lines = new PipedOutputStream()) {
            var in = new PipedInputStream(lines);
            ran = CompletableFuture.supplyAsync(() -> load(in, "shop", ORDER));
            lines.write("{\"id\":1}\n".getBytes(StandardCharsets.UTF_8));
            lines.flush();

            assertThat(space.read(ORDERS, LONG)).isPresent();
        }
        assertThat(ran.get().out()).contains("1 entry was written");
    }

    @Test
    void commands_withComparisonsAndWithoutTypes_selectTheSameEntries() {
        space.write(new Order(0, "", State.PAID, null), TypedSpace.FOREVER);
        for (int id = 1; id <= 4; id++) {
            assertThat(run("write", "shop", ORDER, "id=" + id, "note=http://x", "state=" + State.values()[id % 2])
                            .exitCode())
                    .isZero();
        }

        assertThat(run("read", "shop", ORDER, "id>1", "id<=long:4", "state!=PAID", "--all")
                        .out())
                .hasLineCount(2);
        assertThat(run("take", "shop", ORDER, "id>=3", "note=http://x").out()).contains("id=3");
        assertThat(run("why", "shop", ORDER, "id>=3", "state=enum:OPEN").exitCode())
                .isZero();
        assertThat(run("read", "shop", ORDER, "id>4").exitCode()).isEqualTo(1);
        assertThat(run("read", "shop", ORDER, "id>4", "--all")).isEqualTo(new Ran(0, "", ""));
        assertThat(List.of(
                        run("write", "shop", ORDER, "id>4"),
                        run("read", "shop", ORDER, "id=x"),
                        run("read", "shop", ORDER, "items=a")))
                .allSatisfy(ran -> assertThat(ran.exitCode()).isEqualTo(2));
    }
}
