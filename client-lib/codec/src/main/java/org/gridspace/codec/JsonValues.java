package org.gridspace.codec;

import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.io.KryoBufferOverflowException;
import java.time.DateTimeException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedFields;
import org.jspecify.annotations.Nullable;

/**
 * Converts the field values of one entry to the values of JSON and back, without loading any application class. A plain value
 * is null, a string, a boolean, a number, a list, or a map with string keys. What it cannot express stands in the two tables.
 * Confined to one thread.
 *
 * @param types the types by path, such as {@code int} for {@code items[].count}; that of a field is its declared type, followed
 *     by {@code as} and the value's own type if they differ
 * @param ordinals the positions of enum constants, by class and name
 */
public record JsonValues(Map<String, String> types, Map<String, Integer> ordinals) {
    /** The maximum number of values and names in the JSON of one entry. */
    public static final int MAX_VALUES = 4_000_000;

    static final int MAX_DIGITS = 100_000;
    static final String JSON = "json";
    static final String RECORD = "record";
    static final String OBJECT = "object";

    /** The highest integer up to which every reader of JSON is exact (RFC 7493). */
    static final long MAX_SAFE_INTEGER = (1L << 53) - 1;

    private static final String AS = " as ";
    private static final Pattern CLASS_NAME = Pattern.compile("(?![a-z0-9]*$)[.\\p{javaJavaIdentifierPart}]+");
    private static final Map<String, Class<?>> GENERAL_TYPES =
            Map.of("list", List.class, "set", Set.class, "map", Map.class, JSON, Object.class);
    private static final Map<String, String> PRIMITIVE_ARRAYS = Map.of(
            "boolean", "[Z", "byte", "[B", "char", "[C", "short", "[S", "int", "[I", "long", "[J", "float", "[F",
            "double", "[D");

    /** A number as it was written, because only the type of its field says how to read it. */
    public record Numeral(String text) {
        /** Returns whether the number is written without a fraction and an exponent. */
        boolean isWhole() {
            return text.chars().allMatch(c -> c == '-' || Character.isDigit(c));
        }

        double nearest() {
            return Double.parseDouble(text.replace("INF", "Infinity"));
        }
    }

    /**
     * A value that was stored with fewer digits than it was written with.
     *
     * @param path the place of the value, in all elements
     * @param type the short name of the value's type
     * @param exactTypes the types that would keep the digits
     */
    public record Rounding(String path, String type, String exactTypes) {}

    /**
     * Returns the plain form of a field's value, and adds to the tables.
     *
     * @throws IllegalArgumentException if the value could not be written back; the message names the field
     */
    public @Nullable Object decode(EntryType.Field field, byte @Nullable [] value) {
        var path = new ValuePath(field.name());
        String declared = nameOf(field.typeName());
        try {
            Object plain = value == null ? null : new JsonValueReader(this, value).field(path);
            types.merge(field.name(), declared, (own, any) -> own.equals(declared) ? own : declared + AS + own);
            return plain;
        } catch (UnreadableValue | KryoException | DateTimeException | ArithmeticException e) {
            throw path.refusal("the stored value is malformed: " + e.getMessage());
        }
    }

    /**
     * Encodes the plain form of a field's value. A stated type counts only if it fits the field's declared type.
     *
     * @param roundings is told of each value that has more digits than its type keeps
     * @throws IllegalArgumentException if the value does not fit, or its type is needed; the message names the field
     */
    public byte[] encode(EntryType.Field field, Object plain, Consumer<Rounding> roundings) {
        var path = new ValuePath(field.name());
        String stated = types.getOrDefault(field.name(), RECORD);
        if (JsonValueWriter.isApplicationClass(field.typeName())
                && !stated.equals(RECORD)
                && !stated.equals(OBJECT)
                && !field.typeName().equals(declaredType(field.name()))) {
            types.remove(field.name()); // it describes a field of another class
        }
        return encode(path, out -> new JsonValueWriter(this, out, roundings).value(plain, path, field.typeName()));
    }

    /** Returns the bytes that the action writes, or refuses a value that exceeds a limit. */
    static byte[] encode(ValuePath path, Consumer<ValueWriter> action) {
        try (var out = new ValueWriter(EncoderSelector::of)) {
            action.accept(out);
            return out.toBytes();
        } catch (KryoBufferOverflowException e) {
            throw path.refusal("the value is larger than the limit of " + PackedFields.MAX_BYTES + " bytes");
        } catch (ValueWriter.CyclicOrTooDeepException e) {
            throw path.refusal("the value is nested more than " + ValueWriter.MAX_DEPTH + " levels deep");
        }
    }

    /** Returns the binary name of the type that the table declares for a field, or null if it has none. */
    public @Nullable String declaredType(String field) {
        String stated = types.get(field);
        return stated == null ? null : binaryName(stated.split(AS, 2)[0].strip(), new ValuePath(field));
    }

    /** Returns the type that the table states for the value at a path, or null. */
    @Nullable
    String typeAt(ValuePath path) {
        String stated = types.getOrDefault(path.exact(), types.get(path.general()));
        int as = stated == null ? -1 : stated.indexOf(AS);
        return stated == null
                ? null
                : stated.substring(as < 0 ? 0 : as + AS.length()).strip();
    }

    /** Returns the name under which the table lists the type with this binary name. */
    static String nameOf(String binaryName) {
        TextParsers.TextType simple = TextParsers.findExact(binaryName);
        return simple == null ? EntryType.sourceName(binaryName) : simple.name();
    }

    static String binaryName(String name, ValuePath path) {
        if (name.length() > EntryType.MAX_NAME_LENGTH) {
            throw path.refusal("the name of its type is too long");
        } else if (name.endsWith("[]")) {
            String element = name.substring(0, name.length() - 2);
            String inner = binaryName(element, path);
            return PRIMITIVE_ARRAYS.getOrDefault(element, inner.startsWith("[") ? "[" + inner : "[L" + inner + ";");
        }
        TextParsers.TextType simple = TextParsers.findLenient(name);
        Class<?> known = simple == null ? GENERAL_TYPES.get(name.toLowerCase(Locale.ROOT)) : simple.type();
        if (known == null && !CLASS_NAME.matcher(name).matches()) {
            throw path.refusal("'" + name
                    + "' is not a type; use one such as string, int, long, double, list, map or json,"
                    + " or a binary class name. State the type of elements separately, under \"" + path.general()
                    + "[]\"");
        }
        return known != null
                ? known.getName()
                : CollectionForm.named(name).map(form -> form.type().getName()).orElse(name);
    }
}
