package org.gridspace.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.failure.RequestDenied;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Draws values, conditions and changes of a class. Each query must select what the same predicate selects in Java, or be refused. */
class QueryPropertyTest extends ConsumerRig {
    private static final long SEED = Long.getLong("seed", 132);
    private static final int ENTRIES = 40;
    private static final int QUERIES = 60;
    private static final List<String> OPERATORS = List.of("is", "isNot", "<", "<=", ">", ">=", "between");

    private static final List<Long> LONGS = Arrays.asList(
            null, Long.MIN_VALUE, -1L, 0L, 3L, 1L << 53, (1L << 53) + 1, Long.MAX_VALUE - 1, Long.MAX_VALUE);
    private static final List<Double> DOUBLES =
            List.of(Double.NEGATIVE_INFINITY, -2.5, -0.0, 0.0, 0.5, 3.0, 0x1p53, Double.POSITIVE_INFINITY, Double.NaN);
    private static final List<BigDecimal> DECIMALS = Stream.of(
                    "-1.50", "-1.5", "0", "0.00", "1", "1.0", "1.00", "1E+1", "10")
            .map(BigDecimal::new)
            .toList();
    private static final List<Date> SQL_DATES = List.of(
            new java.sql.Date(0),
            new Time(1_499),
            new Timestamp(-1_500),
            new Timestamp(1_500),
            Timestamp.from(Instant.ofEpochSecond(1, 500_000_001)));
    private static final ZonedDateTime NOON = ZonedDateTime.parse("2027-01-01T12:00+01:00[Europe/Paris]");
    private static final List<Object> OF_EACH_TAG = List.of(
            true,
            'c',
            BigInteger.TEN.pow(30).negate(),
            new BigDecimal("-1.50"),
            BigDecimal.ZERO,
            new BigDecimal("7".repeat(1_001)),
            new UUID(1, 2),
            String.class,
            Date.from(Instant.EPOCH),
            NOON.toInstant(),
            Duration.ofDays(1),
            NOON.toLocalDate(),
            NOON.toLocalTime(),
            NOON.toLocalDateTime(),
            NOON.toOffsetDateTime(),
            NOON,
            Year.of(1),
            YearMonth.of(1, 2),
            BitSet.valueOf(new long[] {5}),
            Period.ofDays(1),
            NewLevel.LOW,
            NewLevel.HIGH);

    /** An entry. The classes with Old in their names are earlier versions of those with New. */
    interface Row {
        int id();

        default Object compared() {
            try {
                return getClass().getMethod("value").invoke(this);
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("no component value", e);
            }
        }
    }

    enum OldLevel {
        HIGH,
        LOW
    }

    enum NewLevel {
        LOW,
        MEDIUM,
        HIGH,
        TOP
    }

    record OldPart(int size, OldLevel level) {}

    record NewPart(long size, NewLevel level, int spares, String note) {}

    record OldLevels(int id, OldLevel value) implements Row {}

    record NewLevels(int id, NewLevel value) implements Row {}

    record Ints(int id, int value) implements Row {}

    record Longs(int id, Long value) implements Row {}

    record Floats(int id, float value) implements Row {}

    record Doubles(int id, double value) implements Row {}

    record Decimals(int id, BigDecimal value) implements Row {}

    record Texts(int id, String value) implements Row {}

    record Times(int id, OffsetDateTime value) implements Row {}

    record Dates(int id, Date value) implements Row {}

    record Letters(int id, char value) implements Row {}

    record Anything(int id, Object value) implements Row {}

    record Lists(int id, List<Object> value) implements Row {}

    record OldSets(int id, Set<OldLevel> value) implements Row {}

    record NewSets(int id, Set<NewLevel> value) implements Row {}

    record OldMaps(int id, Map<String, List<Integer>> value) implements Row {}

    record NewMaps(int id, Map<String, List<Long>> value) implements Row {}

    record OldParts(int id, Optional<OldPart> value) implements Row {}

    record NewParts(int id, Optional<NewPart> value) implements Row {}

    record Bare(int id) {}

    record Named(int id, int before) {}

    record Renamed(int id, @FormerName("before") int value) implements Row {}

    /**
     * @param old creates the entry of an earlier version with an ID, or is null if the class has not changed
     * @param mayRefuse whether a query may be refused
     */
    record Case(String name, Class<? extends Row> type, List<?> values, IntFunction<Object> old, boolean mayRefuse) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static <T> T nth(List<T> values, int index) {
        return values.get(index % values.size());
    }

    static Stream<Case> scalars() {
        var noon = OffsetDateTime.parse("2027-01-01T12:00Z");
        return Stream.of(
                new Case(
                        "enum",
                        NewLevels.class,
                        Arrays.asList(null, NewLevel.LOW, NewLevel.MEDIUM, NewLevel.HIGH, NewLevel.TOP),
                        id -> new OldLevels(id, OldLevel.values()[id % 2]),
                        false),
                new Case("int to long", Longs.class, LONGS, id -> new Ints(id, id % 5 - 1), false),
                new Case(
                        "double to long",
                        Longs.class,
                        LONGS,
                        id -> new Doubles(id, nth(List.of(-0.0, 3.0, 0x1p53), id)),
                        false),
                new Case("int to double", Doubles.class, DOUBLES, id -> new Ints(id, id % 5 - 1), false),
                new Case(
                        "float to double",
                        Doubles.class,
                        DOUBLES,
                        id -> new Floats(id, nth(List.of(-2.5f, -0f, 0.5f, Float.NaN), id)),
                        false),
                new Case("decimal", Decimals.class, DECIMALS, null, false),
                new Case("int to decimal", Decimals.class, DECIMALS, id -> new Ints(id, id % 2), true),
                new Case(
                        "text",
                        Texts.class,
                        Arrays.asList(null, "", "\0", "a", "ab", "\uffff", "\ud83d\ude00"),
                        Bare::new,
                        false),
                new Case(
                        "time",
                        Times.class,
                        List.of(noon, noon.plusNanos(1), noon.withOffsetSameInstant(ZoneOffset.ofHours(2))),
                        null,
                        false),
                new Case(
                        "date",
                        Dates.class,
                        Arrays.asList(null, new Date(-1_501), new Date(0), new Date(1_499), new Date(1_501)),
                        id -> new Dates(id, nth(SQL_DATES, id)),
                        false),
                new Case(
                        "timestamp",
                        Dates.class,
                        SQL_DATES.stream().filter(Timestamp.class::isInstance).toList(),
                        null,
                        false),
                new Case(
                        "object",
                        Anything.class,
                        List.of(1, 1L, 1.0, "1", '1', true, NewLevel.LOW, List.of("1"), Set.of("1")),
                        null,
                        true),
                new Case("new primitive", Ints.class, List.of(-1, 0, 1), Bare::new, true),
                new Case("new character", Letters.class, List.of('a', 'b', 'c'), Bare::new, true),
                new Case("rename", Renamed.class, List.of(-1, 0, 1), id -> new Named(id, id % 2), true));
    }

    static Stream<Case> composites() {
        var lists = new ArrayList<List<?>>(List.of(
                List.of(),
                Collections.emptyList(),
                List.of("a"),
                Collections.singletonList("a"),
                Arrays.asList("a", "b"),
                Collections.unmodifiableList(List.of("a")),
                List.of("b", "a"),
                Collections.unmodifiableList(new ArrayList<>(List.of("a", "b"))),
                OF_EACH_TAG,
                new ArrayList<>(OF_EACH_TAG),
                new CopyOnWriteArrayList<>(OF_EACH_TAG.subList(1, OF_EACH_TAG.size()))));
        List<NewLevel> both = List.of(NewLevel.HIGH, NewLevel.LOW);
        List<Set<?>> sets = List.of(
                Set.of(),
                EnumSet.noneOf(NewLevel.class),
                Set.of(NewLevel.HIGH),
                Collections.singleton(NewLevel.HIGH),
                EnumSet.copyOf(both),
                new LinkedHashSet<>(both),
                new TreeSet<>(both),
                new HashSet<>(both));
        Map<String, List<Long>> two = Map.of("a", List.of(1L), "b", List.of());
        List<Map<?, ?>> maps = List.of(
                Map.of(),
                two,
                new TreeMap<>(two),
                new LinkedHashMap<>(new TreeMap<>(two).descendingMap()),
                new ConcurrentHashMap<>(two),
                Map.of("a", List.of(), "b", List.of(1L)),
                Collections.singletonMap("a", new ArrayList<>(List.of(1L))));
        List<Optional<?>> parts = List.of(
                Optional.empty(),
                Optional.of(new NewPart(0, NewLevel.HIGH, 0, null)),
                Optional.of(new NewPart(1, NewLevel.LOW, 0, null)),
                Optional.of(new NewPart(1, NewLevel.LOW, 1, null)),
                Optional.of(new NewPart(1, NewLevel.LOW, 0, "")),
                Optional.of(new NewPart(1, null, 0, null)));
        return Stream.of(
                new Case("list", Lists.class, lists, null, false),
                new Case(
                        "set",
                        NewSets.class,
                        sets,
                        id -> new OldSets(id, nth(List.of(Set.of(OldLevel.HIGH), EnumSet.allOf(OldLevel.class)), id)),
                        false),
                new Case("map", NewMaps.class, maps, id -> new OldMaps(id, Map.of("a", List.of(id % 2))), false),
                new Case(
                        "record",
                        NewParts.class,
                        parts,
                        id -> new OldParts(id, Optional.of(new OldPart(id % 2, OldLevel.values()[id % 2]))),
                        false));
    }

    @ParameterizedTest
    @MethodSource({"scalars", "composites"})
    void query_anyConditionOnAnyVersion_selectsWhatJavaSelectsOrIsRefused(Case drawn) throws Exception {
        var random = new Random(SEED + drawn.name().hashCode());
        Query<? extends Row> all = Query.of(drawn.type());
        for (int id = 0; id < ENTRIES; id++) {
            if (drawn.old() != null && random.nextInt(3) == 0) {
                writeAs(drawn.old().apply(id), drawn.type());
            } else {
                space.write(
                        drawn.type()
                                .getDeclaredConstructors()[0]
                                .newInstance(id, nth(drawn.values(), random.nextInt(1_000))),
                        TypedSpace.FOREVER);
            }
        }
        List<?> wanted = drawn.values().stream().filter(Objects::nonNull).toList();
        for (int i = 0; i < QUERIES; i++) {
            Object value = nth(wanted, random.nextInt(1_000));
            Object other = nth(wanted, random.nextInt(1_000));
            String operator = OPERATORS.get(
                    random.nextInt(value instanceof Comparable && other instanceof Comparable ? OPERATORS.size() : 2));
            String text = "seed " + SEED + ": " + operator + " " + value + " " + other;
            try {
                check(
                        text,
                        all,
                        with(all, operator, value, other),
                        row -> row.compared() != null && holds(row.compared(), operator, value, other),
                        !operator.startsWith("is"),
                        i >= QUERIES - 2);
            } catch (IllegalArgumentException | RequestDenied refusal) {
                assertThat(drawn.mayRefuse()).as("%s: %s", text, refusal).isTrue();
                assertThat(refusal).hasMessageContaining("value");
            }
        }
    }

    private void check(
            String text,
            Query<? extends Row> all,
            Query<? extends Row> query,
            Predicate<Row> test,
            boolean isRange,
            boolean removes)
            throws Exception {
        List<? extends Row> stored = space.contents(all).toList();
        List<? extends Row> expected = stored.stream().filter(test).toList();
        assertThat(ids(space.contents(query).toList())).as(text).isEqualTo(ids(expected));
        assertThat(space.count(query).ready()).as(text).isEqualTo(expected.size());
        Comparator<Row> order = Comparator.<Row, Object>comparing(
                        Row::compared, Comparator.nullsLast(QueryPropertyTest::compare))
                .thenComparingInt(row -> row.compared() instanceof BigDecimal decimal ? decimal.scale() : 0);
        assertThat(taken(query))
                .as(text)
                .isEqualTo(ids(isRange ? expected.stream().sorted(order).toList() : expected));
        if (isRange) {
            assertThat(ids(space.contents(query.orderBy("value")).toList()))
                    .as(text)
                    .isEqualTo(taken(query));
            assertThat(taken(all.orderBy("value")))
                    .as(text)
                    .isEqualTo(ids(stored.stream().sorted(order).toList()))
                    .isEqualTo(ids(space.contents(all.orderBy("value")).toList()));
        }
        if (removes) {
            space.remove(query);
            assertThat(ids(space.contents(all).toList()))
                    .as(text)
                    .isEqualTo(ids(stored.stream().filter(test.negate()).toList()));
        }
    }

    private List<Integer> taken(Query<? extends Row> query) throws InterruptedException {
        try (TypedTransaction aborted = space.begin(LONG)) {
            return ids(aborted.space().takeAll(query, ENTRIES, Duration.ZERO));
        }
    }

    private static List<Integer> ids(List<? extends Row> rows) {
        return rows.stream().map(Row::id).toList();
    }

    private static <T> Query<T> with(Query<T> all, String operator, Object value, Object other) {
        Query<T>.Field field = all.where("value");
        return switch (operator) {
            case "is" -> field.is(value);
            case "isNot" -> field.isNot(value);
            case "<" -> field.lessThan((Comparable<?>) value);
            case "<=" -> field.atMost((Comparable<?>) value);
            case ">" -> field.greaterThan((Comparable<?>) value);
            case ">=" -> field.atLeast((Comparable<?>) value);
            default -> field.between((Comparable<?>) value, (Comparable<?>) other);
        };
    }

    private static boolean holds(Object stored, String operator, Object value, Object other) {
        if (operator.startsWith("is")) {
            boolean areZeros = stored instanceof Double one && value instanceof Double two && one == 0 && two == 0;
            return (stored.equals(value) || areZeros) == operator.equals("is");
        } else if (stored.equals(Double.NaN) || value.equals(Double.NaN)) {
            return false;
        }
        int order = compare(stored, value);
        return switch (operator) {
            case "<" -> order < 0;
            case "<=" -> order <= 0;
            case ">" -> order > 0;
            case ">=" -> order >= 0;
            default -> order >= 0 && holds(stored, "<=", other, other);
        };
    }

    /** Compares as Java does, with both zeros equal. */
    @SuppressWarnings("unchecked")
    private static int compare(Object one, Object other) {
        return one instanceof Double number
                ? Double.compare(number + 0.0, (Double) other + 0.0)
                : ((Comparable<Object>) one).compareTo(other);
    }

    private void writeAs(Object entry, Class<?> type) throws Exception {
        PackedEntry packed = Query.CODEC.packObject(entry);
        List<EntryType.Field> fields = packed.type().fields().stream()
                .map(field -> new EntryType.Field(field.name(), field.typeName().replace("$Old", "$New")))
                .toList();
        byte[] values =
                new String(packed.fields(), ISO_8859_1).replace("$Old", "$New").getBytes(ISO_8859_1);
        var version = new EntryType(List.of(new EntryType.Level(type.getName(), fields)));
        space.standard()
                .client()
                .writePacked(new PackedEntry(version, values), Long.MAX_VALUE)
                .get();
    }

    @Test
    void blockedTakes_entriesOfAnotherVersion_getWhatJavaSelects() throws Exception {
        var urgent = space.takeAsync(Query.of(NewLevels.class).where("value").atLeast(NewLevel.HIGH), LONG);
        var three = space.takeAsync(Query.of(Doubles.class).where("value").is(3), LONG);
        var list = space.takeAsync(Query.of(Lists.class).where("value").is(List.of("a")), LONG);
        space.standard().client().census().get();
        startSpace(stopSpace());

        writeAs(new OldLevels(1, OldLevel.LOW), NewLevels.class);
        writeAs(new OldLevels(2, OldLevel.HIGH), NewLevels.class);
        writeAs(new Ints(3, 3), Doubles.class);
        space.write(new Lists(4, new ArrayList<>(List.of("a"))), TypedSpace.FOREVER);

        assertThat(ids(List.of(
                        urgent.get().orElseThrow(),
                        three.get().orElseThrow(),
                        list.get().orElseThrow())))
                .containsExactly(2, 3, 4);
    }

    @Test
    void condition_onARenamedField_isRefusedOnlyWhileOldEntriesWait() throws Exception {
        Query<Renamed> one = Query.of(Renamed.class).where("value").is(1);
        writeAs(new Named(1, 1), Renamed.class);

        assertThatThrownBy(() -> space.remove(one))
                .isInstanceOf(RequestDenied.class)
                .hasMessageContaining("another name");
        assertThat(space.take(Query.of(Renamed.class), LONG)).contains(new Renamed(1, 1));
        assertThat(space.remove(one)).isZero();
    }
}
