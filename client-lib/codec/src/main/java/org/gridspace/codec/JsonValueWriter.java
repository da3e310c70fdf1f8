package org.gridspace.codec;

import java.lang.reflect.Array;
import java.math.BigDecimal;
import java.time.Year;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.gridspace.codec.JsonValues.Numeral;
import org.gridspace.common.Texts;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.EnumValues;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the {@linkplain JsonValues plain form} of one value as a program would encode the value itself. Confined to one
 * thread.
 */
final class JsonValueWriter {
    private static final String ANY = Object.class.getName();
    private static final Pattern NUMBER =
            Pattern.compile("-?(0|[1-9]\\d*+)(\\.\\d++)?([eE][+-]?\\d++)?|NaN|-?Infinity");

    private final JsonValues tables;
    private final ValueWriter out;
    private final Consumer<JsonValues.Rounding> roundings;

    /** The types of the values that have been written. They tell the elements of a set apart, such as 1 and 1L. */
    private final List<String> writtenTypes = new ArrayList<>();

    private Map<String, Named> names = new HashMap<>();

    /** A class name in the current scope and, once an instance has been written, the names of its fields. */
    private static final class Named {
        final int number;

        @Nullable
        Set<String> fields;

        Named(int number) {
            this.number = number;
        }
    }

    JsonValueWriter(JsonValues tables, ValueWriter out, Consumer<JsonValues.Rounding> roundings) {
        this.tables = tables;
        this.out = out;
        this.roundings = roundings;
    }

    /** @param declared the binary name of a type that the value must fit */
    void value(@Nullable Object plain, ValuePath path, String declared) {
        if (plain == null) {
            out.writeByte(TypeTag.NULL);
            return;
        }
        String stated = tables.typeAt(path);
        if (JsonValues.JSON.equals(stated)) {
            Object tree = JsonTree.of(plain, path);
            Class<?> holder = ofJdk(declared);
            if (holder != null && holder.isInstance(tree)) {
                out.putValue(tree);
                return;
            }
            stated = null;
        }
        boolean isObject = JsonValues.RECORD.equals(stated) || JsonValues.OBJECT.equals(stated);
        String own = stated == null || isObject ? declared : JsonValues.binaryName(stated, path);
        boolean counts = fits(own, declared);
        String type = counts ? own : declared;
        TextParsers.TextType simple = TextParsers.findExact(type);
        out.enter(path);
        if (simple != null) {
            out.putValue(simple(plain, simple, path));
        } else if (type.startsWith("[") && plain instanceof List<?> elements) {
            array(elements, type, path);
        } else if (isApplicationClass(type) || isGeneral(type) && (isObject || hasClass(plain))) {
            applicationValue(plain, type, isObject ? stated : null, path);
        } else {
            jdkValue(plain, type, counts ? stated : null, path);
        }
        out.leave();
    }

    private static @Nullable Class<?> ofJdk(String type) {
        boolean mayBe = type.startsWith("java") || type.startsWith("["); // a failed search is slow
        return mayBe ? Reflection.load(type, ClassLoader.getPlatformClassLoader()) : null;
    }

    /** Returns whether a type may be an enum or a record. */
    static boolean isApplicationClass(String type) {
        Class<?> known = ofJdk(type);
        return known == null ? !type.startsWith("[") : known.isEnum();
    }

    /** Returns whether a type of the JDK can hold an application's records or constants. */
    private static boolean isGeneral(String type) {
        Class<?> known = ofJdk(type);
        return known != null && (known.isAssignableFrom(Enum.class) || known == Record.class);
    }

    private static boolean hasClass(Object plain) {
        return plain instanceof Map<?, ?> fields && fields.containsKey("class");
    }

    private static boolean fits(String type, String declared) {
        if (declared.equals(ANY) || TextParsers.findExact(declared) != null || declared.startsWith("[")) {
            return declared.equals(ANY);
        }
        Class<?> outer = ofJdk(declared);
        Class<?> inner = ofJdk(type);
        boolean isOpen = inner == null || inner.isInterface(); // as List is, which stands for List.of
        return isOpen && isGeneral(declared)
                || (inner == null ? outer == null : outer != null && outer.isAssignableFrom(inner));
    }

    private Object simple(@Nullable Object plain, TextParsers.TextType type, ValuePath path) {
        boolean isNumeric = Number.class.isAssignableFrom(type.type());
        writtenTypes.add(type.type().getName());
        String text;
        if (plain instanceof String string
                && (!isNumeric || NUMBER.matcher(string).matches())) {
            text = string;
        } else if (plain instanceof Boolean && type.name().endsWith("boolean")) {
            text = plain.toString();
        } else if (plain instanceof Numeral number && (isNumeric || type.type() == Year.class)) {
            text = number.text();
        } else {
            throw mismatch(plain, type.name(), path);
        }
        if ((isNumeric || plain instanceof Numeral) && text.length() > JsonValues.MAX_DIGITS) {
            throw path.refusal("a number can have at most " + JsonValues.MAX_DIGITS + " digits");
        }
        boolean hasFraction =
                type.type() == Double.class || type.type() == Float.class || type.type() == BigDecimal.class;
        try {
            return parse(plain instanceof Numeral && !hasFraction ? withoutFraction(text) : text, type, path);
        } catch (IllegalArgumentException e) {
            throw path.refusal(String.valueOf(e.getMessage()).replace(text, Texts.shortened(text, 100)));
        }
    }

    /** Other languages compute with more digits than a field may keep, so such a value is rounded and reported. */
    private Object parse(String text, TextParsers.TextType type, ValuePath path) {
        String kept = type.type() == Date.class ? TimeParser.withoutMicroseconds(text) : text;
        Object value = type.parse(kept);
        if (!kept.equals(text)) {
            roundings.accept(new JsonValues.Rounding(path.general(), type.name(), "instant"));
        } else if ((value instanceof Float || value instanceof Double)
                && NumberParser.isRounded(text, (Number) value)) {
            String exactTypes = value instanceof Float ? "double" : "long or decimal";
            roundings.accept(new JsonValues.Rounding(path.general(), type.name(), exactTypes));
        }
        return value;
    }

    /** Some languages write 3 as 3.0. A large number in such a form has probably been rounded. */
    private static String withoutFraction(String numeral) {
        double value = Double.parseDouble(numeral);
        boolean isWhole = Math.abs(value) <= JsonValues.MAX_SAFE_INTEGER
                && new BigDecimal(numeral).compareTo(BigDecimal.valueOf((long) value)) == 0;
        return isWhole ? Long.toString((long) value) : numeral;
    }

    private static IllegalArgumentException mismatch(@Nullable Object plain, String type, ValuePath path) {
        String found = plain instanceof Map
                ? "an object"
                : plain instanceof List
                        ? "an array"
                        : plain instanceof Numeral
                                ? "a number"
                                : plain instanceof String
                                        ? "'" + Texts.shortened(plain.toString(), 100) + "'"
                                        : String.valueOf(plain);
        return path.refusal("a value of type " + EntryType.sourceName(type) + " cannot be made from " + found);
    }

    private static IllegalArgumentException needsType(ValuePath path, String example) {
        return path.refusal(
                "the space does not know the type of this value; state it beside \"class\" and \"fields\", as in \"types\":{\""
                        + path.general() + "\":\"" + example + "\"}, or state json for any JSON value");
    }

    private void array(List<?> elements, String type, ValuePath path) {
        TextParsers.TextType primitive =
                TextParsers.findExact(EntryType.sourceName(type).replaceFirst("\\[]$", ""));
        if (type.length() == 2 && primitive != null) {
            Object array = Array.newInstance(Objects.requireNonNull(ofJdk(type)).getComponentType(), elements.size());
            for (int i = 0; i < elements.size(); i++) {
                Array.set(array, i, simple(elements.get(i), primitive, path.element(i)));
            }
            out.putValue(array);
            return;
        }
        String component = type.substring(1).replaceFirst("^L(.*);$", "$1");
        out.writeByte(TypeTag.OBJECTS);
        putClass(component);
        for (int i = 0; i < elements.size(); i++) {
            value(elements.get(i), path.element(i), component);
        }
        out.writeByte(TypeTag.END);
    }

    private void applicationValue(Object plain, String type, @Nullable String form, ValuePath path) {
        Class<?> known = ofJdk(type);
        if (plain instanceof String name && isApplicationClass(type)) {
            writtenTypes.add(type);
            out.writeByte(TypeTag.ENUM);
            putClass(type);
            out.putRawShort(ordinal(type, name, path));
            out.putText(name);
        } else if (plain instanceof Map<?, ?> members && (known == null || !known.isEnum())) {
            object(members, type, form, path);
        } else {
            throw mismatch(plain, type, path);
        }
    }

    private int ordinal(String type, String name, ValuePath path) {
        try {
            if (!name.matches("\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*")) {
                throw new IllegalArgumentException(
                        "'" + Texts.shortened(name, 100) + "' is not the name of a constant of " + type);
            }
            return ofJdk(type) == null
                    ? tables.ordinals().getOrDefault(type + "." + name, EnumValues.UNKNOWN_ORDINAL)
                    : FieldValueTextConverter.ordinal(type, name);
        } catch (IllegalArgumentException e) {
            throw path.refusal(String.valueOf(e.getMessage()));
        }
    }

    private void object(Map<?, ?> members, String type, @Nullable String form, ValuePath path) {
        if (form == null && members.keySet().equals(Set.of("class", "name"))) {
            throw path.refusal("this may be an enum constant or a record; write a constant as a string,"
                    + " and for a record state \"types\":{\"" + path.general() + "\":\"record\"}");
        }
        if (members.get("class") != null && !(members.get("class") instanceof String)) {
            throw path.refusal("in a record, the member \"class\" must be the name of its class; for other data, state"
                    + " \"types\":{\"" + path.general() + "\":\"json\"}");
        }
        var fields = new TreeMap<String, @Nullable Object>();
        members.forEach((name, value) -> fields.put(name.toString(), value));
        String className = fields.remove("class") instanceof String own ? own : type;
        if (!isApplicationClass(className)) {
            throw path.refusal("a record needs the member \"class\" with the binary name of its class");
        }
        writtenTypes.add(className);
        out.writeByte(JsonValues.OBJECT.equals(form) ? TypeTag.OBJECT : TypeTag.RECORD);
        Named named = putClass(className);
        if (named.fields == null) {
            named.fields = fields.keySet();
            out.writeVarInt(fields.size(), true);
            fields.keySet().forEach(out::putText);
        } else if (!named.fields.equals(fields.keySet())) {
            throw path.refusal(
                    "an earlier " + className + " has the fields " + named.fields + "; give all fields, even if null");
        }
        fields.forEach((name, value) -> value(value, path.field(name), ANY));
    }

    private void jdkValue(Object plain, String type, @Nullable String stated, ValuePath path) {
        Class<?> known = ofJdk(type);
        if (known != null && known.isInstance(plain) && (plain instanceof String || plain instanceof Boolean)) {
            writtenTypes.add(plain.getClass().getName());
            out.putValue(plain);
        } else if (known != null && plain instanceof Numeral number && known.isAssignableFrom(Long.class)) {
            Object exact = Objects.requireNonNull(JsonTree.of(number, path));
            boolean isInt = exact instanceof Long whole && whole == whole.intValue();
            throw needsType(
                    path, isInt ? "int" : JsonValues.nameOf(exact.getClass().getName()));
        } else if (plain instanceof Map && isGeneral(type)) {
            throw path.refusal(
                    "the space does not know whether this is a record or a map; for a record, add the member \"class\""
                            + " with its binary class name, and for other data state \"types\":{\"" + path.general()
                            + "\":\"json\"}");
        } else {
            CollectionForm form = Optional.ofNullable(stated)
                    .flatMap(CollectionForm::named)
                    .or(() -> known == null ? Optional.empty() : CollectionForm.fitting(known, plain instanceof Map))
                    .filter(found -> found.isMap() ? plain instanceof Map : plain instanceof List)
                    .orElseThrow(() -> mismatch(plain, type, path));
            collection(plain, form, path);
        }
    }

    private void collection(Object plain, CollectionForm form, ValuePath path) {
        out.writeByte(form.tag());
        ValuePath constants = form.isMap() ? path.keys() : path.element(0);
        String enumClass = form.isOfEnum() ? tables.typeAt(constants) : "";
        if (enumClass == null) {
            throw needsType(constants, "com.acme.State");
        } else if (form.isOfEnum()) {
            putClass(enumClass);
        } else if (form.isSorted()) {
            out.writeByte(TypeTag.NULL); // the natural order
        }
        var sorter = new ByteRangeSorter(out);
        if (plain instanceof Map<?, ?> entries) {
            entries(entries, form, path, sorter);
        } else {
            elements((List<?>) plain, form, path, sorter);
        }
        if (form.isUnordered()) {
            sorter.finish();
        }
        out.writeByte(TypeTag.END);
    }

    private void elements(List<?> elements, CollectionForm form, ValuePath path, ByteRangeSorter sorter) {
        boolean isSet = Set.class.isAssignableFrom(form.type());
        writtenTypes.add(isSet ? "set" : "list");
        Set<List<?>> seen = new HashSet<>();
        for (int i = 0; i < elements.size(); i++) {
            int firstType = writtenTypes.size();
            if (!form.isOfEnum()) {
                member(elements.get(i), form, path.element(i));
            } else if (elements.get(i) instanceof String name) {
                out.putText(name);
            } else {
                throw mismatch(elements.get(i), "enum", path.element(i));
            }
            if (isSet
                    && !seen.add(Arrays.asList(
                            elements.get(i), List.copyOf(writtenTypes.subList(firstType, writtenTypes.size()))))) {
                throw path.refusal("a set cannot have an element twice");
            }
            sorter.endPart();
        }
    }

    private void entries(Map<?, ?> entries, CollectionForm form, ValuePath path, ByteRangeSorter sorter) {
        int index = 0;
        for (Map.Entry<?, ?> entry : entries.entrySet()) {
            String key = entry.getKey().toString();
            if (form.isOfEnum()) {
                member(entry.getValue(), form, path.element(index++));
                out.putText(key);
            } else {
                member(key, form, path.keys());
                member(entry.getValue(), form, path.valueOf(key));
            }
            sorter.endPart();
        }
    }

    private void member(@Nullable Object plain, CollectionForm form, ValuePath path) {
        if (plain == null && !form.allowsNull()) {
            throw path.refusal("a " + form.name() + " cannot hold null");
        }
        Map<String, Named> outer = names;
        names = form.isUnordered() ? new HashMap<>() : outer;
        value(plain, path, ANY);
        names = outer;
    }

    private Named putClass(String name) {
        Named named = names.get(name);
        out.writeVarInt(named == null ? 0 : named.number, true);
        if (named == null) {
            out.putText(name);
            named = new Named(names.size() + 1);
            names.put(name, named);
        }
        return named;
    }
}
