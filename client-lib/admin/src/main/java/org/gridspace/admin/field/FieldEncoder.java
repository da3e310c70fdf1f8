package org.gridspace.admin.field;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.gridspace.admin.session.Answers;
import org.gridspace.client.SpaceClient;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.codec.ValueDescription;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.EnumValues;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the text that a user has entered for fields of one entry. The application's classes are not available, so the
 * stored entries show which fields are enums, and which ordinals their constants have. Not thread-safe; methods block.
 */
public final class FieldEncoder {
    /** The prefix with which a user states that a field is an enum, as in {@code enum:OPEN}. */
    public static final String ENUM_PREFIX = "enum:";

    private static final int MAX_PAGES = 64;
    private static final Set<String> PRIMITIVES =
            Set.of("boolean", "byte", "char", "short", "int", "long", "float", "double");

    private final SpaceClient space;
    private final EntryType type;
    private final List<String> warnings = new ArrayList<>();

    /** Creates an encoder for an entry of the given type. */
    public FieldEncoder(SpaceClient space, EntryType type) {
        this.space = space;
        this.type = type;
    }

    /** Returns whether a field cannot be null. */
    public static boolean isPrimitive(EntryType.Field field) {
        return PRIMITIVES.contains(field.typeName());
    }

    /** Returns one sentence for each encoded value that could not be verified. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /**
     * Returns an entry in which the named fields have new values, and the others keep their bytes.
     *
     * @param fields the packed fields before the change
     * @param changes the new values as text, or null, by field name
     * @throws IllegalArgumentException if a value cannot be entered; the message names the field
     */
    public PackedEntry change(byte[] fields, Map<String, @Nullable String> changes) throws Exception {
        List<String> names = type.fields().stream().map(EntryType.Field::name).toList();
        byte[] @Nullable [] values = PackedFields.unpack(fields, names.size());
        for (Map.Entry<String, @Nullable String> change : changes.entrySet()) {
            int place = names.lastIndexOf(change.getKey());
            if (place < 0) {
                throw new IllegalArgumentException(type.className() + " has no field '" + change.getKey()
                        + "'; available fields: " + String.join(", ", names));
            }
            try {
                values[place] = encode(type.fields().get(place), values[place], change.getValue());
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("field '" + change.getKey() + "': " + e.getMessage(), e);
            }
        }
        return new PackedEntry(type, PackedFields.pack(values));
    }

    private byte @Nullable [] encode(EntryType.Field field, byte @Nullable [] old, @Nullable String text)
            throws Exception {
        if (text == null) {
            if (isPrimitive(field)) {
                throw new IllegalArgumentException("the primitive type " + field.typeName() + " requires a value");
            }
            return null;
        }
        Optional<String> textType = textType(field, old);
        if (textType.isPresent()) {
            return FieldValueTextConverter.parse(textType.get(), text);
        }
        String enumClass = enumClass(field, old)
                .orElseThrow(
                        () -> new IllegalArgumentException("a value of type " + EntryType.sourceName(field.typeName())
                                + " cannot be entered as text; write it from a program"));
        String name = text.strip();
        return name.startsWith(ENUM_PREFIX)
                ? constant(field.name(), enumClass, name.substring(ENUM_PREFIX.length()), true)
                : constant(field.name(), enumClass, name, old != null && isConstantOf(enumClass, old));
    }

    /** Returns the type as which text is parsed: the declared one or, if that is a supertype, that of the old value. */
    public static Optional<String> textType(EntryType.Field field, byte @Nullable [] old) {
        return FieldValueTextConverter.className(field.typeName())
                .or(() -> old == null || FieldValueTextConverter.mayBeEnum(field.typeName())
                        ? Optional.empty()
                        : FieldValueTextConverter.typeName(old));
    }

    /** Returns the class of the old constant, or else the declared class unless a stored value shows that it is no enum. */
    public Optional<String> enumClass(EntryType.Field field, byte @Nullable [] old) throws Exception {
        String declared = field.typeName();
        if (old != null && isObject(old)) {
            return FieldValueFormat.constant(old).map(ValueDescription.Constant::className);
        }
        boolean mayBeEnum = FieldValueTextConverter.mayBeEnum(declared)
                && stored(field.name(), List.of()).stream()
                        .filter(FieldEncoder::isObject)
                        .allMatch(value -> isConstantOf(declared, value));
        return mayBeEnum ? Optional.of(declared) : Optional.empty();
    }

    private static boolean isObject(byte[] value) {
        return FieldValueTextConverter.typeName(value).isEmpty();
    }

    private static boolean isConstantOf(String enumClass, byte[] value) {
        return FieldValueFormat.constant(value)
                .filter(constant -> constant.className().equals(enumClass))
                .isPresent();
    }

    /** Returns the names of the constants that programs have stored in a field of the newest entries. */
    public List<String> constantNames(String field, String enumClass) throws Exception {
        return stored(field, List.of()).stream()
                .filter(value -> EnumValues.hasOrdinal(value) && isConstantOf(enumClass, value))
                .flatMap(value -> FieldValueFormat.constant(value).stream())
                .map(ValueDescription.Constant::name)
                .distinct()
                .sorted()
                .toList();
    }

    private byte[] constant(String field, String enumClass, String name, boolean isKnownEnum) throws Exception {
        if (!name.matches("\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*")) {
            throw new IllegalArgumentException("'" + name + "' is not the name of an enum constant");
        }
        byte[] named = FieldValueTextConverter.constant(enumClass, name);
        if (EnumValues.hasOrdinal(named)) {
            return named;
        }
        for (byte[] value : stored(field, List.of(new Filter.Test(field, Filter.Comparison.IS, named)))) {
            if (EnumValues.hasOrdinal(value) && value.length == named.length) {
                return value;
            }
        }
        if (!isKnownEnum && constantNames(field, enumClass).isEmpty()) {
            throw new IllegalArgumentException("no recent entry shows that " + enumClass + " is an enum. If it is one,"
                    + " enter " + ENUM_PREFIX + name + "; otherwise write the value from a program");
        }
        warnings.add("No entry that a program wrote has " + field + "=" + name
                + ", so the name is unverified. A program" + " cannot read the entry unless " + enumClass
                + " has this constant, and ranges treat it as the last one.");
        return named;
    }

    private List<byte[]> stored(String field, List<Filter.Test> tests) throws Exception {
        return stored(space, new Filter(type.className(), tests), field);
    }

    /** Returns the values of a field in the newest entries that match a filter. Long values are cut off. */
    public static List<byte[]> stored(SpaceClient space, Filter filter, String field) throws Exception {
        var page = new Answer.Page(List.of(), 0, false);
        for (int i = 0; i < MAX_PAGES && page.rows().isEmpty() && !page.end(); i++) {
            var next = new Question.Browse(filter, page.reached(), true, Question.MOST_LINES);
            page = Answers.get(space.queries().look(next, Answer.Page.class));
        }
        var values = new ArrayList<byte[]>();
        for (RowFields row : Answers.get(RowFields.in(space, page))) {
            FieldPreview cell = row.cell(field);
            if (cell.shown() != null) {
                values.add(cell.shown());
            }
        }
        return values;
    }
}
