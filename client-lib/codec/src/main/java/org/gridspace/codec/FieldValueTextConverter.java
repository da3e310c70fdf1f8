package org.gridspace.codec;

import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.EnumValues;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.jspecify.annotations.Nullable;

/**
 * Converts encoded field values to a printable form, and user input to encoded values, without loading any application
 * class. Thread-safe.
 */
public final class FieldValueTextConverter {
    private static final Map<Integer, String> TAGGED = Map.ofEntries(
            Map.entry(TypeTag.FALSE, "boolean"),
            Map.entry(TypeTag.TRUE, "boolean"),
            Map.entry(TypeTag.BYTE, "byte"),
            Map.entry(TypeTag.SHORT, "short"),
            Map.entry(TypeTag.CHARACTER, "char"),
            Map.entry(TypeTag.INTEGER, "int"),
            Map.entry(TypeTag.LONG, "long"),
            Map.entry(TypeTag.FLOAT, "float"),
            Map.entry(TypeTag.DOUBLE, "double"),
            Map.entry(TypeTag.BIG_INTEGER, "bigint"),
            Map.entry(TypeTag.BIG_DECIMAL, "decimal"),
            Map.entry(TypeTag.LONG_DECIMAL, "decimal"),
            Map.entry(TypeTag.STRING, "string"),
            Map.entry(TypeTag.UUID, "uuid"),
            Map.entry(TypeTag.BYTES, "bytes"),
            Map.entry(TypeTag.DATE, "timestamp"),
            Map.entry(TypeTag.INSTANT, "instant"),
            Map.entry(TypeTag.DURATION, "duration"),
            Map.entry(TypeTag.LOCAL_DATE, "date"),
            Map.entry(TypeTag.LOCAL_TIME, "time"),
            Map.entry(TypeTag.LOCAL_DATE_TIME, "datetime"),
            Map.entry(TypeTag.OFFSET_DATE_TIME, "offsetdatetime"),
            Map.entry(TypeTag.ZONED_DATE_TIME, "zoneddatetime"),
            Map.entry(TypeTag.YEAR, "year"),
            Map.entry(TypeTag.YEAR_MONTH, "yearmonth"),
            Map.entry(TypeTag.ATOMIC_BOOLEAN, "atomicboolean"),
            Map.entry(TypeTag.ATOMIC_INTEGER, "atomicint"),
            Map.entry(TypeTag.ATOMIC_LONG, "atomiclong"));

    private FieldValueTextConverter() {}

    /** Returns the short names of the types that {@link #parse} accepts. */
    public static List<String> typeNames() {
        return TextParsers.names();
    }

    /**
     * Returns the binary name of the class of a type's values.
     *
     * @param typeName a short type name or the binary name of its class
     * @return empty if the type is unknown
     */
    public static Optional<String> className(String typeName) {
        return Optional.ofNullable(TextParsers.findExact(typeName))
                .map(type -> type.type().getName());
    }

    /**
     * Resolves an alias to one of {@link #typeNames}. For example, {@code Integer} and {@code integer} resolve to
     * {@code int}.
     *
     * @return empty if the name is unknown or ambiguous
     */
    public static Optional<String> resolveTypeName(String written) {
        return Optional.ofNullable(TextParsers.findLenient(written)).map(TextParsers.TextType::name);
    }

    /**
     * Parses text and returns the same bytes that {@link EntryCodec} produces for that value in a field. Byte arrays
     * are written in hexadecimal and times in ISO 8601. Other formats are accepted if they are unambiguous.
     *
     * @param typeName one of {@link #typeNames}, the name of its class, or an alias that {@link #resolveTypeName} accepts
     * @throws IllegalArgumentException if the type is unknown or the text is not a valid value; the message describes
     *     the expected input
     */
    public static byte[] parse(String typeName, String text) {
        Object value = valueOf(typeName, text);
        try (var out = new ValueWriter(EncoderSelector::of)) {
            out.putValue(value);
            return out.toBytes();
        } catch (RuntimeException e) {
            throw new IllegalArgumentException("'" + text + "' is not a valid " + typeName, e);
        }
    }

    /** Like {@link #parse}, but returns the value itself. */
    public static Object valueOf(String typeName, String text) {
        TextParsers.TextType type = TextParsers.findLenient(typeName);
        if (type == null) {
            throw new IllegalArgumentException(
                    typeName.equals("Date")
                            ? "the type Date is ambiguous: use either date (such as"
                                    + " 2026-12-31) or timestamp (for java.util.Date)"
                            : "values of type " + typeName + " cannot be entered as text; supported types: "
                                    + String.join(", ", typeNames()));
        }
        return type.parse(text);
    }

    /**
     * Returns whether a field with the given declared type can be filtered by the name of an enum constant. A space does
     * not know which of an application's classes are enums, so all of them qualify.
     */
    public static boolean mayBeEnum(String declaredType) {
        if (declaredType.startsWith("[") || className(declaredType).isPresent()) {
            return false;
        }
        Class<?> ofJdk = Reflection.load(declaredType, ClassLoader.getPlatformClassLoader());
        return ofJdk == null || ofJdk.isEnum();
    }

    /** Returns those of {@link #typeNames} whose values a field with the given declared type can hold. */
    public static List<String> typesHeldBy(String declaredType) {
        TextParsers.TextType own = TextParsers.findExact(declaredType);
        Class<?> declared =
                own == null ? Reflection.load(declaredType, ClassLoader.getPlatformClassLoader()) : own.type();
        return typeNames().stream()
                .filter(name -> declared != null
                        && declared.isAssignableFrom(Objects.requireNonNull(TextParsers.findExact(name))
                                .type()))
                .toList();
    }

    /** Returns whether a range can start or end at a value that {@link #parse} has returned. */
    public static boolean isOrdered(byte[] value) {
        return typeName(value)
                .map(TextParsers::findExact)
                .filter(type -> ValueBounds.isOrdered(type.type()) && value[0] != TypeTag.LONG_DECIMAL)
                .isPresent();
    }

    /**
     * Encodes an enum constant by its name. Unless the enum belongs to the JDK, the result has
     * {@link EnumValues#UNKNOWN_ORDINAL}, which is right for a test of equality but not for a range.
     *
     * @throws IllegalArgumentException if the JDK's enum lacks the constant
     */
    public static byte[] constant(String enumClass, String name) {
        try (var out = new ValueWriter(EncoderSelector::of)) {
            out.writeByte(TypeTag.ENUM);
            out.writeByte(0); // a class name follows
            out.putText(enumClass);
            out.putRawShort(ordinal(enumClass, name));
            out.putText(name);
            return out.toBytes();
        }
    }

    static int ordinal(String enumClass, String name) {
        Class<?> ofJdk = Reflection.load(enumClass, ClassLoader.getPlatformClassLoader());
        Object[] constants = ofJdk == null ? null : ofJdk.getEnumConstants();
        if (constants == null) {
            return EnumValues.UNKNOWN_ORDINAL;
        }
        List<String> names =
                Arrays.stream(constants).map(each -> ((Enum<?>) each).name()).toList();
        if (!names.contains(name)) {
            throw new IllegalArgumentException(
                    enumClass + " has no constant '" + name + "'; its constants are " + String.join(", ", names));
        }
        return names.indexOf(name);
    }

    /**
     * Describes an encoded value in a form that can be printed as JSON. The result consists of {@link String},
     * {@link Number}, {@link Boolean}, {@link List}, {@link Map} with string keys, and {@code null}.
     *
     * <p>Objects, records and enum constants become maps whose first key, {@code class}, names the class. The other
     * keys of an object are its fields. A byte array becomes a map with its length and its first
     * {@value ValueDescriber#SHOWN_BYTES} bytes in hexadecimal. For a value written with Java serialization, only the
     * class and the length are reported.
     *
     * @throws IllegalArgumentException if the bytes are not a valid encoded value
     */
    public static Object describe(byte[] value) {
        return Objects.requireNonNull(tree(value).plain());
    }

    /**
     * Describes an encoded value as a tree.
     *
     * @throws IllegalArgumentException if the bytes are not a valid encoded value
     */
    public static ValueDescription tree(byte[] value) {
        try {
            return ValueDescriber.describe(value);
        } catch (UnreadableValue e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /**
     * Returns the contents of an encoded byte array, or an empty result for any other value.
     *
     * @throws IllegalArgumentException if the bytes are not a valid encoded value
     */
    public static Optional<byte[]> bytes(byte[] value) {
        try {
            boolean isOne = value.length > 0 && value[0] == TypeTag.BYTES;
            return isOne ? Optional.of(ValueDescriber.array(value)) : Optional.empty();
        } catch (UnreadableValue e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /**
     * Returns the type of an encoded value, determined by its first byte, or an empty result if the type is not one of
     * {@link #typeNames}.
     */
    public static Optional<String> typeName(byte[] value) {
        return value.length == 0 ? Optional.empty() : typeName(value[0]);
    }

    static Optional<String> typeName(int tag) {
        return Optional.ofNullable(TAGGED.get(tag));
    }

    /**
     * Describes each field of an entry, keyed by field name in matching order. If two fields have the same name, the
     * field of the subclass is used. A value that cannot be described becomes a map with the key {@code unreadable}.
     * An entry of an {@link OpenClass} is described as the JSON object that was written.
     */
    public static Map<String, @Nullable Object> describe(PackedEntry entry) {
        try {
            return entry.type().isOpen() ? OpenClass.unpack(entry) : describeFields(entry);
        } catch (IllegalArgumentException e) {
            return describeFields(entry);
        }
    }

    private static Map<String, @Nullable Object> describeFields(PackedEntry entry) {
        List<EntryType.Field> fields = entry.type().fields();
        byte[] @Nullable [] values = PackedFields.unpack(entry.fields(), fields.size());
        var described = new LinkedHashMap<String, @Nullable Object>();
        for (int i = 0; i < values.length; i++) {
            described.put(fields.get(i).name(), describeOrError(values[i]));
        }
        return Collections.unmodifiableMap(described);
    }

    private static @Nullable Object describeOrError(byte @Nullable [] value) {
        try {
            return value == null ? null : ValueDescriber.describe(value).plain();
        } catch (UnreadableValue e) {
            return Map.of("unreadable", String.valueOf(e.getMessage()));
        }
    }
}
