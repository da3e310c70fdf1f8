package org.gridspace.codec;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.jspecify.annotations.Nullable;

/**
 * Field values for people: encoded bytes to something that can be printed, and text to encoded bytes, without loading a
 * class of anybody's. Thread-safe.
 */
public final class ValueText {
    private static final Map<Integer, String> TAGGED = Map.ofEntries(
            Map.entry(Tag.FALSE, "boolean"),
            Map.entry(Tag.TRUE, "boolean"),
            Map.entry(Tag.BYTE, "byte"),
            Map.entry(Tag.SHORT, "short"),
            Map.entry(Tag.CHARACTER, "char"),
            Map.entry(Tag.INTEGER, "int"),
            Map.entry(Tag.LONG, "long"),
            Map.entry(Tag.FLOAT, "float"),
            Map.entry(Tag.DOUBLE, "double"),
            Map.entry(Tag.BIG_INTEGER, "bigint"),
            Map.entry(Tag.BIG_DECIMAL, "decimal"),
            Map.entry(Tag.LONG_DECIMAL, "decimal"),
            Map.entry(Tag.STRING, "string"),
            Map.entry(Tag.UUID, "uuid"),
            Map.entry(Tag.BYTES, "bytes"),
            Map.entry(Tag.DATE, "timestamp"),
            Map.entry(Tag.INSTANT, "instant"),
            Map.entry(Tag.DURATION, "duration"),
            Map.entry(Tag.LOCAL_DATE, "date"),
            Map.entry(Tag.LOCAL_TIME, "time"),
            Map.entry(Tag.LOCAL_DATE_TIME, "datetime"),
            Map.entry(Tag.OFFSET_DATE_TIME, "offsetdatetime"),
            Map.entry(Tag.ZONED_DATE_TIME, "zoneddatetime"),
            Map.entry(Tag.YEAR, "year"),
            Map.entry(Tag.YEAR_MONTH, "yearmonth"),
            Map.entry(Tag.ATOMIC_BOOLEAN, "atomicboolean"),
            Map.entry(Tag.ATOMIC_INTEGER, "atomicint"),
            Map.entry(Tag.ATOMIC_LONG, "atomiclong"));

    private ValueText() {}

    /** The short names of the types that {@link #parse} takes. */
    public static List<String> typeNames() {
        return TextTypes.names();
    }

    /**
     * The binary name of the class that values of a type have.
     *
     * @param typeName a short name or the binary name of its class
     * @return empty if there's no such type
     */
    public static Optional<String> className(String typeName) {
        return Optional.ofNullable(TextTypes.exactly(typeName))
                .map(type -> type.type().getName());
    }

    /**
     * Which of {@link #typeNames} somebody means by a name: {@code Integer} and {@code integer} are {@code int}.
     *
     * @return empty if that isn't certain
     */
    public static Optional<String> typeMeant(String written) {
        return Optional.ofNullable(TextTypes.meant(written)).map(TextTypes.TextType::name);
    }

    /**
     * Encodes what a text says: the very bytes that {@link EntryCodec} gives the value in a field.
     *
     * @param typeName one of {@link #typeNames}, the name of its class, or another that {@link #typeMeant} knows; bytes are
     *     written in hexadecimal, times as ISO 8601, and other forms are taken where they have one meaning only
     * @throws IllegalArgumentException if there's no such type, or the text is none of its values; it says what would be right
     */
    public static byte[] parse(String typeName, String text) {
        TextTypes.TextType type = TextTypes.meant(typeName);
        if (type == null) {
            throw new IllegalArgumentException(
                    typeName.equals("Date")
                            ? "Date is either date, such as 2026-12-31, or timestamp, for java.util.Date"
                            : "values of " + typeName + " can't be typed in; these can: "
                                    + String.join(", ", typeNames()));
        }
        Object value = type.parse(text);
        try (var out = new ValueWriter(ClassForms::of)) {
            out.putScoped(value);
            return out.toBytes();
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("'" + text + "' is no " + typeName, e);
        }
    }

    /**
     * What an encoded value is, made of {@link String}, {@link Number}, {@link Boolean}, {@link List}, {@link Map} with
     * text as keys, and {@code null}, so that it can be printed as JSON. Objects, records and enum constants are maps
     * whose first key, {@code class}, names the class; an object's other keys are its fields. Byte arrays are maps with
     * their length and, in hexadecimal, their first {@value ValueDescriber#SHOWN_BYTES} bytes. Of what Java serialization
     * wrote, only the class and the length are told.
     *
     * @throws IllegalArgumentException if these bytes are no value
     */
    public static Object describe(byte[] value) {
        return Objects.requireNonNull(tree(value).plain());
    }

    /**
     * The same in its parts.
     *
     * @throws IllegalArgumentException if these bytes are no value
     */
    public static Described tree(byte[] value) {
        try {
            return ValueDescriber.describe(value);
        } catch (UnreadableValue e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /**
     * The array of bytes that an encoded value is; empty for any other value.
     *
     * @throws IllegalArgumentException if these bytes are no value
     */
    public static Optional<byte[]> bytes(byte[] value) {
        try {
            boolean isOne = value.length > 0 && value[0] == Tag.BYTES;
            return isOne ? Optional.of(ValueDescriber.array(value)) : Optional.empty();
        } catch (UnreadableValue e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Which of {@link #typeNames} an encoded value has, as far as its first byte tells; empty for any other. */
    public static Optional<String> typeName(byte[] value) {
        return Optional.ofNullable(value.length == 0 ? null : TAGGED.get((int) value[0]));
    }

    /**
     * What each field of an entry is, by name in matching order; of two fields of one name the subclass's. A value that
     * can't be told is a map with the key {@code unreadable}.
     */
    public static Map<String, @Nullable Object> describe(PackedEntry entry) {
        List<EntryType.Field> fields = entry.type().fields();
        byte[] @Nullable [] values = PackedFields.unpack(entry.fields(), fields.size());
        var described = new LinkedHashMap<String, @Nullable Object>();
        for (int i = 0; i < values.length; i++) {
            described.put(fields.get(i).name(), describeOrSayWhyNot(values[i]));
        }
        return Collections.unmodifiableMap(described);
    }

    private static @Nullable Object describeOrSayWhyNot(byte @Nullable [] value) {
        try {
            return value == null ? null : ValueDescriber.describe(value).plain();
        } catch (UnreadableValue e) {
            return Map.of("unreadable", String.valueOf(e.getMessage()));
        }
    }
}
