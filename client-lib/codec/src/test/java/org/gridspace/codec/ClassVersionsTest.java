package org.gridspace.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jini.core.entry.Entry;
import net.jini.core.entry.UnusableEntryException;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.junit.jupiter.api.Test;

/** Tests reading entries that were written when their class had different fields. */
class ClassVersionsTest {
    /** An entry class with a default value for a field. */
    public static class Order implements Entry {
        public String customer;
        public Integer id;
        public String priority = "normal";

        /** Creates an entry, as the Entry specification requires. */
        public Order() {}
    }

    record Measured(double weight, long serial) {}

    record Part(String name, int count, boolean spare, Long weight) {}

    private final List<String> warnings = new ArrayList<>();
    private final EntryCodec codec = new EntryCodec(new CodecWarnings(warnings::add));

    private PackedEntry written(Class<?> type, List<EntryType.Field> fields, Object... values) {
        byte[][] encoded = new byte[values.length][];
        for (int i = 0; i < values.length; i++) {
            encoded[i] = values[i] == null ? null : codec.encode(values[i]);
        }
        var level = new EntryType.Level(type.getName(), fields);
        return new PackedEntry(new EntryType(List.of(level)), PackedFields.pack(encoded));
    }

    private static EntryType.Field field(String name, Class<?> type) {
        return new EntryType.Field(name, type.getName());
    }

    @Test
    void unpack_entryThatLacksAField_hasNullThere() throws Exception {
        var fields = List.of(field("customer", String.class), field("id", Integer.class));
        Order order = (Order) codec.unpack(written(Order.class, fields, "ada", 7));
        assertThat(order.customer).isEqualTo("ada");
        assertThat(order.id).isEqualTo(7);
        assertThat(order.priority).isNull();
    }

    @Test
    void unpack_entryWithAFieldThatTheClassLacks_leavesItOut() throws Exception {
        var fields = List.of(
                field("customer", String.class),
                field("discount", Double.class),
                field("id", Integer.class),
                field("priority", String.class));
        Order order = (Order) codec.unpack(written(Order.class, fields, "ada", 0.5, 7, "high"));
        assertThat(List.of(order.customer, order.id, order.priority)).containsExactly("ada", 7, "high");
    }

    @Test
    void unpack_numberOfAnotherType_isConvertedWithoutAWarning() throws Exception {
        var fields = List.of(field("customer", String.class), field("id", Long.class));
        Order order = (Order) codec.unpack(written(Order.class, fields, "ada", 7L));
        assertThat(order.id).isEqualTo(7);
        assertThat(warnings).isEmpty();
    }

    @Test
    void unpack_numberThatDoesNotFit_isAnUnusableFieldOfAPartialEntry() {
        var fields = List.of(field("customer", String.class), field("id", Long.class));
        assertThatThrownBy(() -> codec.unpack(written(Order.class, fields, "ada", 1L << 40)))
                .isInstanceOfSatisfying(UnusableEntryException.class, problem -> {
                    assertThat(problem.unusableFields).containsExactly("id");
                    assertThat(((Order) problem.partialEntry).customer).isEqualTo("ada");
                });
    }

    @Test
    void unpackObject_nullWhoseFieldHasBecomePrimitive_isUnusable() {
        assertThat(reasonFor(List.of(field("count", Integer.class)), (Object) null))
                .contains("'count'", "from java.lang.Integer to int", "null");
    }

    @Test
    void unpackObject_numberWithAHugeExponent_isUnusable() {
        assertThat(reasonFor(List.of(field("weight", BigDecimal.class)), new BigDecimal("1e2000000000")))
                .contains("'weight'", "BigDecimal", "Long");
    }

    @Test
    void unpackObject_jsonThatItsFieldsDoNotHold_givesTheExactValues() throws Exception {
        PackedEntry later =
                json(Map.of("weight", "1", "serial", "0.5"), Map.of("weight", "1.5", "serial", "9007199254740993"));

        assertThat(codec.unpackObject(later)).isEqualTo(new Measured(1.5, 9007199254740993L));
        assertThat(warnings).isEmpty();
    }

    @Test
    void unpackObject_jsonWithoutAKeyOrWithManyDigits_givesZeroOrTheNearestDouble() throws Exception {
        PackedEntry later = json(Map.of("weight", "0.5", "serial", "1"), Map.of("weight", "0.10000000000000001"));

        assertThat(codec.unpackObject(later)).isEqualTo(new Measured(0.1, 0));
    }

    @Test
    void unpackObject_lateFractionInJsonForALong_isUnusable() {
        assertThatThrownBy(() -> codec.unpackObject(json(Map.of("serial", "1"), Map.of("serial", "1.5"))))
                .isInstanceOfSatisfying(
                        UnusableEntryException.class,
                        problem -> assertThat(problem.nestedExceptions[0])
                                .hasMessageContainingAll("'serial'", "long", "double"));
    }

    /** Packs the numbers of a later line of plain JSON, whose first line has given the fields their types. */
    private PackedEntry json(Map<String, String> first, Map<String, String> later) {
        return OpenClass.of(codec.typeOf(Measured.class).className(), List.of())
                .widenedFor(List.of(numerals(first)))
                .pack(numerals(later), (key, type) -> {});
    }

    private static Map<String, Object> numerals(Map<String, String> texts) {
        var numerals = new HashMap<String, Object>();
        texts.forEach((key, text) -> numerals.put(key, new JsonValues.Numeral(text)));
        return numerals;
    }

    private String reasonFor(List<EntryType.Field> fields, Object... values) {
        codec.typeOf(Part.class);
        return catchThrowableOfType(
                        UnusableEntryException.class, () -> codec.unpackObject(written(Part.class, fields, values)))
                .nestedExceptions[0]
                .getMessage();
    }

    @Test
    void unpackObject_record_hasNullZeroOrFalseWhereItLacksFields() throws Exception {
        codec.typeOf(Part.class);
        assertThat(codec.unpackObject(written(Part.class, List.of(field("name", String.class)), "wheel")))
                .isEqualTo(new Part("wheel", 0, false, null));
    }

    @Test
    void unpackObject_primitiveThatWasItsWrapper_isTheSameField() throws Exception {
        codec.typeOf(Part.class);
        var fields = List.of(field("count", Integer.class), field("weight", long.class));
        assertThat(codec.unpackObject(written(Part.class, fields, 4, 9L))).isEqualTo(new Part(null, 4, false, 9L));
    }

    @Test
    void unpack_classWithOtherSuperclasses_isUnusable() {
        codec.typeOf(Order.class);
        var levels = new ArrayList<>(List.of(new EntryType.Level("java.util.Observable", List.of())));
        levels.addAll(codec.typeOf(Order.class).levels());
        var packed = new PackedEntry(new EntryType(levels), new byte[3]);
        assertThatThrownBy(() -> codec.unpack(packed))
                .isInstanceOfSatisfying(
                        UnusableEntryException.class,
                        problem ->
                                assertThat(problem.nestedExceptions[0]).hasMessageContaining("different superclasses"));
    }
}
