package org.gridspace.codec;

import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Year;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.gridspace.entry.EnumValues;
import org.jspecify.annotations.Nullable;

/** Converts one encoded value to its {@linkplain JsonValues plain form}, and records its types. Confined to one thread. */
final class JsonValueReader {
    private static final int MAX_TABLE_CHARS = 16 << 20;
    private static final String MIXED_KEYS = "in JSON, all keys of a map must have the same type";

    /** A time without seconds, which RFC 3339 does not allow. */
    private static final Pattern FULL_MINUTE = Pattern.compile("(^|T)\\d\\d:\\d\\d(?!:)");

    /** Unlike {@code toString}, these formats give every year the sign and the digits that ISO 8601 requires. */
    private static final DateTimeFormatter YEAR = DateTimeFormatter.ofPattern("uuuu", Locale.ROOT);

    private static final DateTimeFormatter YEAR_MONTH = DateTimeFormatter.ofPattern("uuuu-MM", Locale.ROOT);

    private final JsonValues tables;
    private final ValueReader in;
    private ScopedNames names = new ScopedNames();
    private long values;
    private long tableChars;

    JsonValueReader(JsonValues tables, byte[] encoded) {
        this.tables = tables;
        this.in = new ValueReader(encoded, new ClassResolver(new AllowList(null), null));
    }

    Object field(ValuePath path) throws UnreadableValue {
        Object plain = value(path, false);
        if (plain == null || in.position() != in.limit()) {
            throw UnreadableValue.malformed("a field must contain exactly one value");
        }
        return plain;
    }

    private @Nullable Object value(ValuePath path, boolean isScope) throws UnreadableValue {
        ScopedNames outer = names;
        names = isScope ? new ScopedNames() : outer;
        in.enter();
        Object plain = afterTag(in.readByteUnsigned(), path);
        in.leave();
        names = outer;
        return plain;
    }

    private @Nullable Object afterTag(int tag, ValuePath path) throws UnreadableValue {
        if (FieldValueTextConverter.typeName(tag).isPresent() || tag >= TypeTag.BOOLEANS && tag <= TypeTag.DOUBLES) {
            Object value = CodecRegistry.decoder(tag).read(in);
            values += value.getClass().isArray() && !(value instanceof byte[]) ? Array.getLength(value) : 0;
            note(path, JsonValues.nameOf(value.getClass().getName()));
            BigInteger digits = value instanceof BigDecimal decimal
                    ? decimal.unscaledValue()
                    : value instanceof BigInteger whole ? whole : BigInteger.ZERO;
            if (digits.bitLength() > 3 * JsonValues.MAX_DIGITS) {
                throw path.refusal("the number has too many digits for JSON");
            }
            return simple(value);
        }
        return switch (tag) {
            case TypeTag.NULL -> null;
            case TypeTag.ENUM -> constant(path);
            case TypeTag.RECORD, TypeTag.OBJECT -> object(tag, path);
            case TypeTag.OBJECTS -> {
                String component = names.read(in).name;
                note(path, JsonValues.nameOf(component.startsWith("[") ? "[" + component : "[L" + component + ";"));
                yield elements(path, false);
            }
            case TypeTag.VIEW -> {
                in.readByte();
                yield value(path, false);
            }
            case TypeTag.SERIALIZED ->
                throw path.refusal("a value that is stored with Java serialization has no JSON form; use a record");
            default ->
                collection(
                        CollectionForm.ofTag(tag)
                                .orElseThrow(() -> path.refusal(
                                        "an optional, a reference, a class or a bit set has no JSON form")),
                        path);
        };
    }

    /** The first type at a path stands for all elements. Only those that differ get an entry of their own. */
    private void note(ValuePath path, String type) {
        String usual = tables.types().putIfAbsent(path.general(), type);
        if (!type.equals(tables.types().getOrDefault(path.exact(), type))) {
            throw path.refusal(MIXED_KEYS);
        } else if (usual != null && !usual.equals(type)) {
            tables.types().put(path.exact(), type);
        }
        tableChars += type.equals(usual) ? 0 : path.exact().length() + type.length();
        if (++values > JsonValues.MAX_VALUES || tableChars > MAX_TABLE_CHARS) {
            throw path.refusal("the value has too many parts for JSON");
        }
    }

    /** Numbers that some reader of JSON would round become strings. */
    private static Object simple(Object value) {
        if (value instanceof Double || value instanceof Float) {
            return Double.isFinite(((Number) value).doubleValue()) ? value : value.toString();
        } else if (value instanceof Number number) {
            boolean isSafe = !(number instanceof BigDecimal || number instanceof BigInteger)
                    && Math.abs(number.doubleValue()) <= JsonValues.MAX_SAFE_INTEGER;
            return isSafe ? number : number.toString();
        } else if (value instanceof Boolean || value instanceof AtomicBoolean) {
            return Boolean.valueOf(value.toString());
        } else if (value instanceof byte[] bytes) {
            return HexFormat.of().formatHex(bytes);
        } else if (value.getClass().isArray()) {
            return IntStream.range(0, Array.getLength(value))
                    .mapToObj(i -> simple(Array.get(value, i)))
                    .toList();
        } else if (value instanceof Year || value instanceof YearMonth) {
            return (value instanceof Year ? YEAR : YEAR_MONTH).format((Temporal) value);
        } else if (value instanceof Temporal) {
            return FULL_MINUTE.matcher(value.toString()).replaceFirst("$0:00");
        }
        return (value instanceof Date date ? date.toInstant() : value).toString();
    }

    private String constant(ValuePath path) throws UnreadableValue {
        String type = names.read(in).name;
        int ordinal = in.rawShort();
        String name = in.text();
        note(path, type);
        if (ordinal != EnumValues.UNKNOWN_ORDINAL) {
            tables.ordinals().put(new ValuePath(type).field(name).exact(), ordinal);
        }
        return name;
    }

    private Object object(int tag, ValuePath path) throws UnreadableValue {
        ScopedNames.Named type = names.read(in);
        note(path, tag == TypeTag.RECORD ? JsonValues.RECORD : JsonValues.OBJECT);
        var fields = new LinkedHashMap<String, @Nullable Object>();
        fields.put("class", type.name);
        String previous = "";
        for (String field : type.fields(in)) {
            if (field.compareTo(previous) <= 0 || field.equals("class")) {
                throw path.refusal("an object with inherited fields has no JSON form; use a record");
            }
            fields.put(field, value(path.field(field), false));
            previous = field;
        }
        return fields;
    }

    private Object collection(CollectionForm form, ValuePath path) throws UnreadableValue {
        note(path, form.name());
        if (form.isSorted() && in.readByteUnsigned() != TypeTag.NULL) {
            throw path.refusal("a collection with a comparator has no JSON form");
        } else if (form.isOfEnum()) {
            note(form.isMap() ? path.keys() : path.element(0), names.read(in).name);
            return form.isMap() ? byConstant(path) : constants();
        }
        return form.isMap() ? entries(path, form.isUnordered()) : elements(path, form.isUnordered());
    }

    private Object elements(ValuePath path, boolean areScopes) throws UnreadableValue {
        var elements = new ArrayList<@Nullable Object>();
        while (in.more()) {
            elements.add(value(path.element(elements.size()), areScopes));
        }
        return elements;
    }

    private Object entries(ValuePath path, boolean areScopes) throws UnreadableValue {
        var entries = new LinkedHashMap<String, @Nullable Object>();
        String keyType = "";
        while (in.more()) {
            Object key = value(path.keys(), areScopes);
            String type = tables.typeAt(path.keys());
            if (key == null || key instanceof Collection || key instanceof Map) {
                throw path.refusal("in JSON, a key must be a string, a number, a time or an enum constant");
            } else if (!keyType.equals(type) && !entries.isEmpty()) {
                throw path.refusal(MIXED_KEYS);
            }
            keyType = String.valueOf(type);
            entries.put(key.toString(), value(path.valueOf(key.toString()), areScopes));
        }
        return entries;
    }

    private Object constants() throws UnreadableValue {
        var constants = new ArrayList<String>();
        while (in.more()) {
            constants.add(in.text());
        }
        return constants;
    }

    /** In an enum map, a value precedes its key. */
    private Object byConstant(ValuePath path) throws UnreadableValue {
        var entries = new LinkedHashMap<String, @Nullable Object>();
        while (in.more()) {
            Object value = value(path.element(entries.size()), false);
            entries.put(in.text(), value);
        }
        return entries;
    }
}
