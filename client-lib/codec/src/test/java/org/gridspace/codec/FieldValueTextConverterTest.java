package org.gridspace.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.gridspace.entry.PackedEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests parsing and displaying field values as text, without access to their classes. */
class FieldValueTextConverterTest {
    private final EntryCodec codec = new EntryCodec();

    @ParameterizedTest
    @CsvSource({
        "int, 42",
        "long, -7",
        "short, 300",
        "byte, -1",
        "float, 1.5",
        "double, -0.25",
        "boolean, true",
        "char, x",
        "string, some text",
        "bigint, 123456789012345678901234567890",
        "decimal, 1.00",
        "uuid, 00112233-4455-6677-8899-aabbccddeeff",
        "bytes, 00ff10",
        "instant, 2026-01-01T00:00:00Z",
        "timestamp, 2026-01-01T00:00:00Z",
        "duration, PT1M",
        "date, 2026-01-31",
        "time, 10:15:30",
        "datetime, 2026-01-31T10:15:30",
        "offsetdatetime, 2026-01-31T10:15:30+01:00",
        "zoneddatetime, 2026-01-31T10:15:30+01:00[Europe/Berlin]",
        "year, 2026",
        "yearmonth, 2026-01",
        "atomicint, 5",
        "atomiclong, 6",
        "atomicboolean, false"
    })
    void parse_text_givesTheBytesOfTheCodecByEitherName(String type, String text) throws Exception {
        byte[] encoded = FieldValueTextConverter.parse(type, text);

        Object value = Holder.decode(codec, encoded);
        assertThat(Holder.encode(codec, value)).isEqualTo(encoded);
        assertThat(FieldValueTextConverter.parse(value.getClass().getName(), text))
                .isEqualTo(encoded);
        Object described = FieldValueTextConverter.describe(encoded);
        assertThat(described instanceof Map<?, ?> bytes ? bytes.get("hex") : described.toString())
                .isEqualTo(text);
    }

    @Test
    void parse_everyTypeName_isTried() {
        assertThat(FieldValueTextConverter.typeNames()).hasSize(26).contains("int", "string", "bytes");
    }

    @Test
    void parse_whatIsNoValue_saysWhy() {
        assertThatThrownBy(() -> FieldValueTextConverter.parse("int", "4.5"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("'4.5' is not a valid int: expected a whole number, such as 42");
        assertThatThrownBy(() -> FieldValueTextConverter.parse("boolean", "yes"))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> FieldValueTextConverter.parse("char", "ab"))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> FieldValueTextConverter.parse("java.util.List", "x"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("java.util.List")
                .hasMessageContaining("uuid");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            integer   | 5                  | int           | 5
            Integer   | ' +5 '             | int           | 5
            int       | 1,234,567          | int           | 1234567
            String    | ' a '              | string        | ' a '
            BigDecimal| 1,5                | decimal       | 1.5
            double    | 1.234,5            | double        | 1234.5
            double    | 0,125              | double        | 0.125
            double    | -Infinity          | double        | -Infinity
            double    | 0e5                | double        | 0
            bool      | TRUE               | boolean       | true
            date      | 20.12.2026         | date          | 2026-12-20
            LocalDate | 12/20/2026         | date          | 2026-12-20
            date      | 20261220           | date          | 2026-12-20
            datetime  | 20.12.2026 9:15    | datetime      | 2026-12-20T09:15
            instant   | 2026-12-20 09:15:00Z | instant     | 2026-12-20T09:15:00Z
            uuid      | {00112233-4455-6677-8899-AABBCCDDEEFF} | uuid | 00112233-4455-6677-8899-aabbccddeeff
            """)
    void parse_otherFormWithOneMeaning_isTaken(String type, String text, String exactType, String exactText) {
        assertThat(FieldValueTextConverter.parse(type, text))
                .isEqualTo(FieldValueTextConverter.parse(exactType, exactText));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            uuid          | 0011223-4455-6677-8899-aabbccddeeff    | such as 00112233-4455
            uuid          | 1-2-3-4-5                              | such as 00112233-4455
            double        | 1e400                                  | too large
            double        | 1e-400                                 | too small
            float         | 1e39                                   | too large
            float         | 1e-50                                  | too small
            double        | 1,500                                  | write 1.500 or 1500
            int           | 1,500                                  | write 1500
            int           | 3000000000                             | range is -2147483648 to 2147483647
            date          | 05.06.2026                             | write 2026-06-05 or 2026-05-06
            date          | 2026-02-30                             | such as 2026-12-31
            date          | 31.02.2026                             | such as 2026-12-31
            date          | tomorrow                               | such as 2026-12-31
            instant       | 2026-12-31T23:59:60Z                   | leap seconds
            instant       | 2026-12-31T23:59                       | such as 2026-12-31T10:15:30Z
            timestamp     | 2026-12-31T23:59:59.1234Z              | milliseconds
            zoneddatetime | 2026-03-29T02:30:00+01:00[Europe/Berlin] | showed 2026-03-29T03:30+02:00
            bytes         | abc                                    | two hexadecimal digits
            Date          | 2026-12-31                             | either date
            """)
    void parse_textThatJavaWouldChangeOrThatIsUnclear_isRefusedWithTheRightForm(String type, String text, String form) {
        assertThatThrownBy(() -> FieldValueTextConverter.parse(type, text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(form);
    }

    @Test
    void describe_structures_areMapsAndLists() {
        assertThat(describe(new ArrayList<>(List.of(1, "a", List.of(true))))).isEqualTo(List.of(1, "a", List.of(true)));
        assertThat(describe(new TreeMap<>(Map.of(1, "one", 2, new int[] {1, 2}))))
                .isEqualTo(Map.of("1", "one", "2", List.of(1, 2)));
        assertThat(describe(new String[] {"a", null})).isEqualTo(Arrays.asList("a", null));
        assertThat(describe(Samples.Colour.GREEN))
                .isEqualTo(Map.of("class", Samples.Colour.class.getName(), "name", "GREEN"));
        assertThat(describe(new Samples.Pair(new Samples.Shape("s", 3), new Samples.Shape("t", 4))))
                .isEqualTo(Map.of(
                        "class",
                        Samples.Pair.class.getName(),
                        "left",
                        Map.of("class", Samples.Shape.class.getName(), "name", "s", "sides", 3),
                        "right",
                        Map.of("class", Samples.Shape.class.getName(), "name", "t", "sides", 4)));
        assertThat(describe(new Samples.WithoutNoArgConstructor(1)))
                .isInstanceOfSatisfying(
                        Map.class,
                        map -> assertThat(map.get("class")).isEqualTo(Samples.WithoutNoArgConstructor.class.getName()));
        assertThat(describe(Double.NaN)).isEqualTo("NaN");
        assertThat(describe(new BigDecimal("1.50"))).isEqualTo(new BigDecimal("1.50"));
    }

    @Test
    void describe_everyGoldenValue_isMadeOfPlainThings() throws Exception {
        for (String line : ImageRoundTrip.golden()) {
            requirePlain(FieldValueTextConverter.describe(HexFormat.of().parseHex(line.split(" ")[1])), line);
        }
    }

    private static void requirePlain(Object described, String line) {
        if (described instanceof List<?> list) {
            list.forEach(element -> requirePlain(element, line));
        } else if (described instanceof Map<?, ?> map) {
            assertThat(map.keySet()).as(line).allMatch(String.class::isInstance);
            map.values().forEach(element -> requirePlain(element, line));
        } else if (described != null) {
            assertThat(described).as(line).isInstanceOfAny(String.class, Number.class, Boolean.class);
        }
    }

    @Test
    void describe_entry_namesFieldsInOrderAndSaysWhatCannotBeRead() {
        var entry = new EntryCodecTest.Base();
        entry.stamp = 3L;
        entry.name = "n";
        PackedEntry packed = codec.pack(entry);
        byte[] broken = packed.fields().clone();
        broken[broken.length - 3] = 0x7e; // corrupts the type tag of the name field

        assertThat(FieldValueTextConverter.describe(packed))
                .containsExactly(Map.entry("stamp", 3L), new SimpleEntry<>("count", null), Map.entry("name", "n"));
        assertThat(FieldValueTextConverter.describe(new PackedEntry(packed.type(), broken))
                        .get("name"))
                .isInstanceOfSatisfying(Map.class, map -> assertThat(map).containsOnlyKeys("unreadable"));
    }

    @Test
    void describe_randomAndMutatedBytes_endsInAnIllegalArgumentExceptionAtWorst() {
        var random = new SplittableRandom(5);
        for (int i = 0; i < 20_000; i++) {
            byte[] bytes;
            if (i % 2 == 0) {
                bytes = new byte[random.nextInt(1, 60)];
                random.nextBytes(bytes);
                bytes[0] &= 0x7f;
            } else {
                bytes = Holder.encode(codec, new ValueGenerator(random.nextLong(), false).value(2));
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            try {
                requirePlain(FieldValueTextConverter.describe(bytes), "round " + i);
            } catch (IllegalArgumentException e) {
                assertThat(e).hasCauseInstanceOf(UnreadableValue.class);
            }
        }
    }

    private Object describe(Object value) {
        return FieldValueTextConverter.describe(Holder.encode(codec, value));
    }
}
