package org.gridspace.cli.command.entry;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.gridspace.admin.entry.EntryBrowser;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.common.Texts;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.jspecify.annotations.Nullable;

/**
 * A command-line argument that names a field and a value. Immutable.
 *
 * @param name the field name
 * @param typeName the value's type, as accepted by {@link FieldValueTextConverter}, or empty for the field's own
 * @param text the value
 */
public record FieldArgument(String name, String typeName, String text) {
    /** The list of supported types, for help texts. */
    public static final String TYPES =
            "Types include int, long, double, boolean, string, uuid, instant and bytes (in hexadecimal).";

    /** Returns the field and the value of a condition. An invalid value fails the command with exit code 2. */
    static FieldArgument of(EntryBrowser.FieldCondition condition) {
        String type = FieldValueTextConverter.resolveTypeName(condition.type()).orElse("");
        var field = new FieldArgument(condition.field(), type, condition.value());
        if (field.isTyped()) {
            field.encoded();
        }
        return field;
    }

    /** Parses the arguments for an entry, and rejects comparisons and duplicate field names. */
    static List<FieldArgument> parseAll(List<String> arguments) {
        List<FieldArgument> fields = new ArrayList<>();
        for (EntryBrowser.FieldCondition each :
                ConditionArguments.parse(arguments).conditions()) {
            if (!each.comparison().equals("is")) {
                throw UsageErrors.of(
                        "field '" + each.field() + "' of a new entry needs a value after =, not a comparison");
            }
            fields.add(of(each));
        }
        return distinct(fields);
    }

    /** Rejects duplicate field names. */
    static List<FieldArgument> distinct(List<FieldArgument> fields) {
        Set<String> names = new HashSet<>();
        for (FieldArgument field : fields) {
            if (!names.add(field.name())) {
                throw UsageErrors.of("field '" + field.name() + "' is specified more than once; specify it once");
            }
        }
        return fields;
    }

    /** Returns a new entry type consisting of one class that declares all {@code fields}. */
    static EntryType define(String className, List<FieldArgument> fields) {
        String names = className + fields.stream().map(FieldArgument::name).collect(Collectors.joining());
        if (!Texts.cleaned(names, names.length()).equals(names)) {
            throw UsageErrors.of(
                    "the name of the class " + className + " or of one of its fields has a control character");
        }
        for (FieldArgument field : fields) {
            if (!field.isTyped()) {
                throw UsageErrors.of("field '" + field.name() + "' needs a type, as in " + field.name() + "=string:"
                        + field.text() + ", because the space does not know the class " + className + " yet");
            }
        }
        return UsageErrors.validate(() -> new EntryType(List.of(new EntryType.Level(
                className,
                fields.stream()
                        .map(field -> new EntryType.Field(field.name(), field.className()))
                        .sorted(Comparator.comparing(EntryType.Field::name))
                        .toList()))));
    }

    /** Returns an entry of {@code type} with the values that have a type. Its other fields are null. */
    static PackedEntry pack(EntryType type, List<FieldArgument> fields) {
        byte[] @Nullable [] values = new byte[type.fieldCount()][];
        fields.stream()
                .filter(FieldArgument::isTyped)
                .forEach(field -> values[field.positionIn(type)] = field.encoded());
        return new PackedEntry(type, PackedFields.pack(values));
    }

    /**
     * Returns the index of this field in {@code type}, or -1 if there is none. If several fields have this name, the
     * one in the most derived class is used.
     */
    int positionIn(EntryType type) {
        var names = new ArrayList<String>();
        type.fields().forEach(field -> names.add(field.name()));
        return names.lastIndexOf(name);
    }

    boolean isTyped() {
        return !typeName.isEmpty();
    }

    /** Returns the name of the Java class that represents values of this type. */
    String className() {
        return FieldValueTextConverter.className(typeName).orElseThrow();
    }

    /** Returns the encoded value. An invalid value fails the command with exit code 2. */
    byte[] encoded() {
        return UsageErrors.checking("field '" + name + "'", value -> FieldValueTextConverter.parse(typeName, value))
                .apply(text);
    }
}
