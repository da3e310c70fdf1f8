package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Loads JSON without types into new classes. A space never forgets a class, so each test has its own. */
class PlainJsonTest extends JsonCommandFixture {
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
    private static final List<String> KEYS = List.of(
            "class",
            "fields",
            "types",
            "after",
            "first name",
            "a",
            "a.b",
            "x[]",
            "",
            "größe",
            "job",
            "\\t",
            "(other JSON)",
            "k".repeat(2_000));
    private static final List<String> SCALARS = List.of(
            "null",
            "true",
            "\"\"",
            "\"7\"",
            "\"NaN\"",
            "\"\\udce9😀\"",
            "3",
            "3.0",
            "1e3",
            "-0.0",
            "1.5",
            "2e23",
            "1e400",
            "1e-400",
            "0.10000000000000001",
            "9007199254740993",
            "9223372036854775808");

    private int classes;

    record Sale(String id, long count, double price, boolean paid, List<String> tags, Map<String, Object> buyer) {}

    record Narrow(int n) {}

    record Rank(int n) {}

    record Event(String id, Instant when) {}

    record Holder(List<Object> items, Object any) {}

    private String newClass() {
        return "Plain" + ++classes;
    }

    private Ran loaded(String lines, String... arguments) {
        Ran ran = load(lines, arguments);
        assertThat(ran.exitCode()).as(ran.err()).isZero();
        return ran;
    }

    /** Returns an input that seems to pause after each line, so that the command cannot read ahead. */
    private static ByteArrayInputStream lineByLine(String lines) {
        return new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8)) {
            @Override
            public synchronized int available() {
                return 0;
            }

            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                return super.read(bytes, offset, 1);
            }
        };
    }

    private static List<JsonNode> parse(String lines) throws IOException {
        return JSON.readerFor(JsonNode.class).<JsonNode>readValues(lines).readAll();
    }

    private List<JsonNode> fields(String spaceName, String... classAndConditions) throws IOException {
        Ran ran = run(
                "read",
                Stream.concat(Stream.of("--all", spaceName), Stream.of(classAndConditions))
                        .toArray(String[]::new));
        assertThat(ran.exitCode()).as(ran.err()).isZero();
        return parse(ran.out()).stream().map(entry -> entry.get("fields")).toList();
    }

    private static String randomObject(Random random, int depth) {
        return Stream.generate(() ->
                        random.nextInt(4) == 0 ? "k" + random.nextInt(400) : KEYS.get(random.nextInt(KEYS.size())))
                .limit(random.nextInt(6))
                .distinct()
                .map(key -> "\"" + key + "\":" + randomValue(random, depth + 1))
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static String randomValue(Random random, int depth) {
        return switch (random.nextInt(depth < 3 ? 8 : 6)) {
            case 0 -> new BigInteger(random.nextInt(90), random).negate().toString();
            case 1 -> Double.toString(random.nextGaussian() * Math.pow(10, random.nextInt(60) - 30));
            case 6 -> randomObject(random, depth);
            case 7 ->
                Stream.generate(() -> randomValue(random, depth + 1))
                        .limit(random.nextInt(4))
                        .collect(Collectors.joining(",", "[", "]"));
            default -> SCALARS.get(random.nextInt(SCALARS.size()));
        };
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void writeAndReadAll_randomObjects_returnEqual(long seed, boolean pauses) throws Exception {
        var random = new Random(seed);
        String name = newClass();
        String lines = Stream.generate(() -> randomObject(random, 0))
                .filter(line -> !line.contains("\"fields\":{") || !line.contains("\"class\":\""))
                .limit(1_500)
                .collect(Collectors.joining("\n"));

        Ran ran = pauses ? load(lineByLine(lines), "shop", name) : load(lines, "shop", name);
        copy();

        assertThat(ran.exitCode()).as(ran.err()).isZero();
        assertThat(fields("shop", name)).containsExactlyElementsOf(parse(lines));
        assertThat(fields("copy", name)).containsExactlyElementsOf(parse(lines));
    }

    @Test
    void readAll_numbersThatPythonWrites_printsThemAsNumbers() {
        String name = newClass();
        loaded("{\"a\":NaN,\"b\":[-Infinity,1.0,1],\"c\":18446744073709551615}", "shop", name);

        assertThat(run("read", "shop", name, "--all").out())
                .contains("\"fields\":{\"a\":NaN,\"b\":[-Infinity,1.0,1],\"c\":18446744073709551615},\"types\":{}");
    }

    @Test
    void conditions_onFieldsThatVary_findAllMatches() throws Exception {
        String name = newClass();
        String lines = """
                {"n":3,"state":null}
                {"n":1.5,"state":"OPEN","first name":"Ada"}
                {"n":3.0,"state":{"code":1}}
                """;
        List<JsonNode> all = parse(lines);

        Ran ran = loaded(lines, "shop", name);

        assertThat(ran.err()).contains("field 'state'", "conditions");
        assertThat(fields("shop", name, "n=3")).containsExactly(all.get(0), all.get(2));
        assertThat(fields("shop", name, "n<2", "state=OPEN", "first name=Ada")).containsExactly(all.get(1));
        assertThat(fields("shop", name, "state!=PAID")).containsExactly(all.get(1));
        assertThat(parse(run("read", "shop", name, "--json").out()).get(0).get("fields"))
                .isEqualTo(all.get(0));
        assertThat(run("take", "shop", name, "n=3").out()).contains("n=3", "state=null");
    }

    @Test
    void write_fractionAfterTheClassHasStarted_isComparedByValue() throws Exception {
        String name = newClass();
        loaded("{\"n\":1}", "shop", name);

        assertThat(loaded("{\"n\":1.5}", "shop", name).err()).isEmpty();
        loaded("{\"n\":2,\"more\":true}", "shop", name);
        assertThat(fields("shop", name)).isEqualTo(parse("{\"n\":1} {\"n\":1.5} {\"n\":2,\"more\":true}"));
        assertThat(fields("shop", name, "n>=1")).hasSize(3);
        assertThat(fields("shop", name, "n=1.5")).hasSize(1);
        assertThat(fields("shop", name, "n>1.2", "n!=2.0")).isEqualTo(parse("{\"n\":1.5}"));
    }

    @Test
    void query_ofARecordWithADouble_ordersLateFractionsByValue() throws Exception {
        record Offer(double price) {}
        loaded("{\"price\":20}", "shop", Offer.class.getName());
        loaded("{\"price\":19.99} {\"price\":9.5} {\"price\":10}", "shop", Offer.class.getName());

        assertThat(space.takeAll(Query.of(Offer.class).where("price").atLeast(10), 9, java.time.Duration.ZERO))
                .containsExactly(new Offer(10), new Offer(19.99), new Offer(20));
    }

    @Test
    void write_firstValueWithAFraction_keepsOneType() throws Exception {
        String name = newClass();

        Ran ran = load(lineByLine("{\"n\":1.0} {\"n\":1.5} {\"n\":2}"), "shop", name);

        assertThat(ran.err()).hasLineCount(1).contains("new class");
        assertThat(fields("shop", name, "n>=1")).hasSize(3);
    }

    @Test
    void record_ofTheObviousTypes_readsAndSelectsTheEntries() {
        loaded("""
                {"id":"a","count":1,"price":10,"paid":true,"tags":["x"],"buyer":{"age":7}}
                {"id":null,"count":2,"price":0.5}
                """, "shop", Sale.class.getName());

        assertThat(space.contents(Query.of(Sale.class).where("price").atLeast(0.5)))
                .containsExactlyInAnyOrder(
                        new Sale("a", 1, 10, true, List.of("x"), Map.of("age", 7L)),
                        new Sale(null, 2, 0.5, false, null, null));
    }

    @Test
    void query_ofARecordWithAnInt_comparesAndOrdersTheLongsOfJsonByValue() throws Exception {
        loaded("{\"n\":7} {\"n\":-3} {\"n\":5000000000}", "shop", Rank.class.getName());
        space.write(new Rank(5), TypedSpace.FOREVER);
        Query<Rank> small = Query.of(Rank.class).where("n").atMost(7).orderBy("n");
        List<Rank> sorted = List.of(new Rank(-3), new Rank(5), new Rank(7));

        assertThat(space.contents(Query.of(Rank.class).where("n").is(7))).containsExactly(new Rank(7));
        assertThat(space.contents(small)).containsExactlyElementsOf(sorted);
        assertThat(space.takeAll(small, 10, Duration.ZERO)).isEqualTo(sorted);
        assertThatThrownBy(() -> space.take(Query.of(Rank.class), Duration.ZERO))
                .hasMessageContainingAll("'n'", "from java.lang.Long to int");
    }

    @Test
    void write_afterAProgramHasUsedTheClass_prefersItsVersionAndCopiesBoth() throws Exception {
        String name = Narrow.class.getName();
        loaded("{\"n\":1}", "shop", name);
        space.write(new Narrow(2), TypedSpace.FOREVER);

        loaded("{\"n\":3} {\"n\":4,\"more\":true}", "shop", name);
        copy();

        assertThat(space.contents(Query.of(Narrow.class).where("n").atLeast(2)))
                .containsExactly(new Narrow(2), new Narrow(3), new Narrow(4));
        assertThat(fields("copy", name)).hasSize(4).isEqualTo(fields("shop", name));
    }

    @Test
    void write_typeOfOnlyOneField_infersTheOthers() {
        loaded("""
                {"class":"%s","fields":{"id":"a","when":"1970-01-01T00:00:00Z"},"types":{"when":"instant"}}
                """.formatted(Event.class.getName()), "shop");

        assertThat(space.contents(Query.of(Event.class))).containsExactly(new Event("a", Instant.EPOCH));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"items\":[1]",
                "\"items\":[0.9]",
                "\"items\":[12345678901]",
                "\"any\":{\"label\":\"cat\",\"score\":0.9}",
                "\"any\":{\"class\":17}"
            })
    void advice_forAValueOfUnknownType_works(String field) throws Exception {
        space.read(Query.of(Holder.class), Duration.ZERO);
        String line = "{\"class\":\"" + Holder.class.getName() + "\",\"fields\":{" + field + "}";

        loaded(line + "," + advice(load(line + "}", "shop"), "\"types\":\\{.*?}") + "}", "shop");

        assertThat(run("read", "shop", Holder.class.getName(), "--all").out()).contains(field);
    }

    private static String advice(Ran refused, String pattern) {
        Matcher matcher = Pattern.compile(pattern).matcher(refused.err());
        assertThat(matcher.find()).as(refused.err()).isTrue();
        return matcher.group();
    }

    @Test
    void advice_forAFurtherFieldOfAClassWithTypes_works() throws Exception {
        String name = newClass();
        loaded("{\"class\":\"" + name + "\",\"fields\":{\"a\":1},\"types\":{\"a\":\"int\"}}", "shop");
        String line = "{\"a\":1,\"first name\":\"Ada\"}";

        loaded(advice(load(line, "shop", name), "\\{\"class\".*true}").replace("{…}", line), "shop", name);

        assertThat(fields("shop", name, "a=1")).isEqualTo(parse("{\"a\":1}" + line));
    }

    @Test
    void define_nullInAKnownField_takesItsType() throws Exception {
        String line = "{\"class\":\"" + newClass() + "\",\"fields\":%s}";
        loaded(line.formatted("{\"a\":1},\"types\":{\"a\":\"int\"}"), "shop");

        loaded(line.formatted("{\"a\":null,\"b\":2},\"define\":true"), "shop");

        assertThat(run("read", "shop", "java.lang.Object", "--all").out()).contains("{\"a\":\"int\",\"b\":\"long\"}");
    }

    @Test
    void define_moreVersionsThanASpaceRelates_isRefused() throws Exception {
        String name = newClass();
        String line = "{\"class\":\"" + name + "\",\"fields\":{\"k%d\":1},\"define\":true}\n";

        Ran ran = load(IntStream.range(0, 65).mapToObj(line::formatted).collect(Collectors.joining()), "shop");

        assertThat(ran.err()).contains("line 65: ", "new class");
        assertThat(fields("shop", name)).hasSize(64);
    }

    @Test
    void advice_forDataThatLooksLikeAnEntry_works() throws Exception {
        String name = newClass();
        String line = "{\"class\":\"First\",\"fields\":{\"a\":1}}";

        loaded(advice(load(line, "shop", name), "\\{\"class\".*LINE}").replace("LINE", line), "shop", name);

        assertThat(fields("shop", name)).isEqualTo(parse(line));
    }

    @Test
    void advice_toContinueInAnArray_works() throws Exception {
        String name = newClass();
        String array = "[{\"n\":1},{\"n\":2},%s,{\"n\":4}]";

        String skip = advice(load(array.formatted("3"), "shop", name), "--skip \\d+");
        loaded(array.formatted("{\"n\":3}"), "shop", name, skip.replace(' ', '='));

        assertThat(fields("shop", name))
                .extracting(each -> each.get("n").asInt())
                .containsExactly(1, 2, 3, 4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"id,name\n1,Ada\n", "\"id\";\"name\"\n", "1,2\n"})
    void write_csv_saysThatItMustBeConverted(String text) {
        assertThat(load(text, "shop", newClass()).err()).contains("CSV").doesNotContain("malformed");
    }

    @Test
    void write_valueBeyondALimit_namesItsKey() {
        String deep = "[".repeat(300) + "]".repeat(300);

        assertThat(load("{\"deep\":" + deep + "}", "shop", newClass()).err()).contains("field 'deep'", "256 levels");
        assertThat(load("{\"e\":1e9999999999}", "shop", newClass()).err()).contains("field 'e'", "as a string");
    }

    @Test
    void write_newKeyInEveryLine_leavesVersionsForPrograms() throws Exception {
        String name = newClass();
        String lines =
                IntStream.range(0, 100).mapToObj("{\"k%d\":1}"::formatted).collect(Collectors.joining("\n"));

        Ran ran = load(lineByLine(lines), "shop", name);

        assertThat(ran.err()).contains("key 'k32'");
        assertThat(spaces.get("shop").client().census().get())
                .filteredOn(count -> count.type().className().equals(name))
                .hasSize(32);
        assertThat(fields("shop", name)).isEqualTo(parse(lines));
    }
}
