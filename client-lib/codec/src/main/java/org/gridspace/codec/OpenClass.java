package org.gridspace.codec;

import com.esotericsoftware.kryo.KryoException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.gridspace.codec.JsonValues.Numeral;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.jspecify.annotations.Nullable;

/**
 * A version of a class that JSON without types has started. Its entries keep any JSON object exactly. Each key becomes a field
 * with the type of its first value, so that conditions and Java programs can use it. A numeric field holds any number. One further field, {@link #OTHER}, marks
 * the class as open, and holds the members that the fields do not represent exactly: nulls, values of another type, and keys
 * without a field. A null field therefore stands for a missing key. Immutable.
 */
public final class OpenClass {
    /** The field for the remaining members. */
    public static final EntryType.Field OTHER = EntryType.OTHER_JSON;

    /** Each field costs every entry a byte, even if the entry lacks its key. */
    private static final int MAX_FIELDS = 256;

    private static final Pattern FIELD_NAME = Pattern.compile("\\P{C}{1,100}");
    private static final String STRING = String.class.getName();
    private static final String LONG = Long.class.getName();
    private static final String DOUBLE = Double.class.getName();

    /** A space treats two types as unrelated classes if only one has a field of this name. */
    private static final String JOB = "job";

    private final SortedMap<String, String> fieldTypes;
    private final EntryType type;
    private final boolean isFirst;

    private OpenClass(String className, SortedMap<String, String> fieldTypes, boolean isFirst) {
        var fields = new ArrayList<EntryType.Field>();
        fieldTypes.forEach((name, typeName) -> fields.add(new EntryType.Field(name, typeName)));
        this.fieldTypes = fieldTypes;
        this.type = new EntryType(List.of(new EntryType.Level(className, fields)));
        this.isFirst = isFirst;
    }

    /** Returns the open one of a class's versions that has the most fields, or else a new version without keys. */
    public static OpenClass of(String className, List<EntryType> versions) {
        var fieldTypes = new TreeMap<>(Map.of(OTHER.name(), OTHER.typeName()));
        if (!versions.isEmpty()
                && versions.get(0).fields().stream().map(EntryType.Field::name).anyMatch(JOB::equals)) {
            fieldTypes.put(JOB, STRING);
        }
        versions.stream()
                .filter(EntryType::isOpen)
                .reduce((older, newer) -> older.fieldCount() > newer.fieldCount() ? older : newer)
                .ifPresent(widest -> widest.fields().forEach(field -> fieldTypes.put(field.name(), field.typeName())));
        return new OpenClass(className, fieldTypes, versions.isEmpty());
    }

    /** Returns the binary name of the type that a {@linkplain JsonValues plain value} gives a new field. */
    public static String typeOf(Object plain) {
        if (plain instanceof Numeral number) {
            return number.isWhole() ? LONG : DOUBLE;
        }
        return (plain instanceof Map ? Map.class : plain instanceof List ? List.class : plain.getClass()).getName();
    }

    public EntryType type() {
        return type;
    }

    /**
     * Returns a version with fields for the new keys of these objects, or this version. An existing field keeps its type, because the
     * conditions of running consumers would otherwise match none of the later entries.
     */
    public OpenClass widenedFor(List<Map<String, @Nullable Object>> objects) {
        var changes = new TreeMap<String, String>();
        int room = MAX_FIELDS + 1 - fieldTypes.size();
        for (Map<String, @Nullable Object> object : objects) {
            for (Map.Entry<String, @Nullable Object> member : object.entrySet()) {
                String key = member.getKey();
                Object value = member.getValue();
                String present = changes.getOrDefault(key, fieldTypes.get(key));
                if (present == null && value != null && room > 0 && canName(key)) {
                    changes.put(key, typeOf(value));
                    room--;
                } else if (LONG.equals(changes.get(key)) && value instanceof Numeral number && !number.isWhole()) {
                    changes.put(key, DOUBLE);
                }
            }
        }
        if (changes.isEmpty()) {
            return this;
        }
        fieldTypes.forEach(changes::putIfAbsent);
        return new OpenClass(type.className(), changes, false);
    }

    private boolean canName(String key) {
        return FIELD_NAME.matcher(key).matches() && (isFirst || !key.equals(JOB));
    }

    /**
     * Encodes a JSON object.
     *
     * @param hidden receives each key whose value no field shows, and the short name of its field's type, or null
     * @throws IllegalArgumentException if a value exceeds a limit; the message names the field
     */
    public PackedEntry pack(Map<String, @Nullable Object> object, BiConsumer<String, @Nullable String> hidden) {
        var values = new TreeMap<String, Object>();
        var other = new LinkedHashMap<String, @Nullable Object>();
        object.forEach((key, plain) -> {
            Object exact = JsonTree.of(plain, new ValuePath(key.substring(0, Math.min(key.length(), 100))));
            String fieldType = key.equals(OTHER.name()) ? null : fieldTypes.get(key);
            Object value = inField(fieldType, exact);
            if (value != null) {
                values.put(key, value);
            } else if (exact != null) {
                hidden.accept(key, fieldType == null ? null : JsonValues.nameOf(fieldType));
            }
            if (value == null || !value.equals(exact) || value instanceof Long && DOUBLE.equals(fieldType)) {
                other.put(key, exact);
            }
        });
        if (!other.isEmpty()) {
            values.put(OTHER.name(), other);
        }
        byte[] @Nullable [] encoded = fieldTypes.keySet().stream()
                .map(name -> values.containsKey(name)
                        ? JsonValues.encode(new ValuePath(name), out -> out.putValue(values.get(name)))
                        : null)
                .toArray(byte[][]::new);
        return new PackedEntry(type, PackedFields.pack(encoded));
    }

    /** Returns what a field of the given type holds for a value: the value itself, the nearest number, or null. */
    private static @Nullable Object inField(@Nullable String fieldType, @Nullable Object exact) {
        Object declared = asDeclared(fieldType, exact);
        if (exact instanceof Long && declared instanceof Double && ExactNumbers.convert(exact, Double.class) == null) {
            return exact;
        }
        return declared == null && LONG.equals(fieldType) ? asDeclared(DOUBLE, exact) : declared;
    }

    /** Like {@link #inField}, but returns only values of the field's type, which are all that earlier releases have stored. */
    private static @Nullable Object asDeclared(@Nullable String fieldType, @Nullable Object exact) {
        if (exact instanceof Double number && LONG.equals(fieldType)) {
            return number % 1 == 0 && Math.abs(number) < 0x1p63 ? number.longValue() : null;
        } else if (exact instanceof Number number && DOUBLE.equals(fieldType)) {
            return number instanceof Double || Double.isFinite(number.doubleValue()) ? number.doubleValue() : null;
        }
        return exact != null && typeOf(exact).equals(fieldType) ? exact : null;
    }

    /**
     * Returns the JSON object in an entry of an open class. A field that has been edited wins over {@link #OTHER}.
     *
     * @throws IllegalArgumentException if a value is malformed; the message names the field
     */
    public static Map<String, @Nullable Object> unpack(PackedEntry entry) {
        List<EntryType.Field> fields = entry.type().fields();
        byte[] @Nullable [] values = PackedFields.unpack(entry.fields(), fields.size());
        Map<String, @Nullable Object> other = other(fields, values);
        var object = new TreeMap<>(other);
        for (int i = 0; i < values.length; i++) {
            EntryType.Field field = fields.get(i);
            if (!field.equals(OTHER)) {
                Object value = decode(field, values[i]);
                Object exact = other.get(field.name());
                if (!Objects.equals(value, inField(field.typeName(), exact))
                        && !Objects.equals(value, asDeclared(field.typeName(), exact))) {
                    object.put(field.name(), value);
                }
            }
        }
        return object;
    }

    /**
     * Gives the fields of a program's class the values that the entry's own fields do not represent exactly, so that the
     * program gets neither 0 nor a rounded number in their place. Only a {@code double} keeps the nearest number.
     *
     * @param keys the key that each field of the program's class reads
     * @param translated the entry's fields in the layout of the program's class
     * @param lost receives the keys of the values that remain hidden from the program
     * @throws IllegalArgumentException if a value is malformed
     */
    static byte[] withExactValues(
            PackedEntry entry, EntryType local, List<String> keys, byte[] translated, Set<String> lost) {
        List<EntryType.Field> fields = entry.type().fields();
        byte[] @Nullable [] stored = PackedFields.unpack(entry.fields(), fields.size());
        Map<String, @Nullable Object> hidden = other(fields, stored);
        hidden.values().removeIf(Objects::isNull);
        if (hidden.isEmpty()) {
            return translated;
        }
        Map<String, @Nullable Object> object = unpack(entry);
        List<EntryType.Field> wanted = local.fields();
        byte[] @Nullable [] values = PackedFields.unpack(translated, wanted.size());
        for (int i = 0; i < values.length; i++) {
            String name = keys.get(i);
            byte[] shown = values[i];
            boolean isDouble = List.of("double", DOUBLE).contains(wanted.get(i).typeName());
            Object exact = hidden.remove(name) == null ? null : object.get(name);
            Object given = isDouble && exact instanceof Long whole ? (Object) whole.doubleValue() : exact;
            if (given != null && !(isDouble && shown != null && shown.length > 0 && shown[0] == TypeTag.DOUBLE)) {
                values[i] = JsonValues.encode(new ValuePath(name), out -> out.putValue(given));
            }
        }
        lost.addAll(hidden.keySet());
        return PackedFields.pack(values);
    }

    private static Map<String, @Nullable Object> other(List<EntryType.Field> fields, byte[] @Nullable [] values) {
        var other = new TreeMap<String, @Nullable Object>();
        if (decode(OTHER, values[fields.indexOf(OTHER)]) instanceof Map<?, ?> members) {
            members.forEach((key, value) -> other.put(key.toString(), value));
        }
        return other;
    }

    private static @Nullable Object decode(EntryType.Field field, byte @Nullable [] value) {
        try {
            return value == null
                    ? null
                    : JsonTree.read(new ValueReader(value, new ClassResolver(new AllowList(null), null)));
        } catch (UnreadableValue | KryoException | ArithmeticException e) {
            throw new ValuePath(field.name()).refusal("the stored value is malformed: " + e.getMessage());
        }
    }
}
