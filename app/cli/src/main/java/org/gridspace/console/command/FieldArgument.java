package org.gridspace.console.command;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.viewer.model.FieldEncoder;
import org.jspecify.annotations.Nullable;

/**
 * A command-line argument of the form {@code field=type:value} that sets one field of an entry or template.
 * The form {@code field=NAME} or {@code field=enum:NAME} stands for an enum constant. Immutable.
 *
 * @param name the field name
 * @param typeName the value's type, as accepted by {@link FieldValueTextConverter}, or {@value #CONSTANT}
 * @param text the value
 */
record FieldArgument(String name, String typeName, String text) {
    /** The list of supported types, for help texts. */
    static final String TYPES =
            "Types include int, long, double, boolean, string, uuid, instant and bytes (in hexadecimal).";

    /** The description of a template's arguments, for help texts. */
    static final String TEMPLATE =
            "Value that a field must have, or field=NAME for an enum constant. Omitted fields match any value.";

    private static final String CONSTANT = "enum";
    private static final Pattern NAMES_CONSTANT = Pattern.compile(
            "([^=]+)=((?:" + FieldEncoder.ENUM_PREFIX + ")?\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*)");

    /** Parses and validates one argument. */
    static FieldArgument parse(String argument) {
        int equals = argument.indexOf('=');
        int colon = argument.indexOf(':', equals);
        if (equals <= 0 || colon < 0) {
            throw UsageErrors.of("'" + argument + "' is not of the form field=type:value");
        }
        String type = argument.substring(equals + 1, colon);
        var field = new FieldArgument(
                argument.substring(0, equals),
                FieldValueTextConverter.resolveTypeName(type).orElse(type),
                argument.substring(colon + 1));
        field.encoded();
        return field;
    }

    /** Parses the arguments for an entry or a template, and rejects duplicate field names. */
    static List<FieldArgument> parseAll(List<String> arguments) {
        return distinct(
                arguments.stream().map(FieldArgument::parseValueOrConstant).toList());
    }

    private static FieldArgument parseValueOrConstant(String argument) {
        Matcher constant = NAMES_CONSTANT.matcher(argument);
        return constant.matches() ? new FieldArgument(constant.group(1), CONSTANT, constant.group(2)) : parse(argument);
    }

    private static List<FieldArgument> distinct(List<FieldArgument> fields) {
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
        for (FieldArgument field : fields) {
            if (field.isConstant()) {
                throw UsageErrors.of(
                        "field '" + field.name() + "' needs a type, as in " + field.name() + "=string:" + field.text()
                                + ". It cannot be an enum constant until a program has used the class " + className);
            }
        }
        return UsageErrors.validate(() -> new EntryType(List.of(new EntryType.Level(
                className,
                fields.stream()
                        .map(field -> new EntryType.Field(field.name(), field.className()))
                        .sorted(Comparator.comparing(EntryType.Field::name))
                        .toList()))));
    }

    /** Returns an entry or template of {@code type} in which the fields that are not given are null. */
    static PackedEntry pack(EntryType type, List<FieldArgument> fields, int spaceVersion) {
        byte[] @Nullable [] values = new byte[type.fieldCount()][];
        for (FieldArgument field : fields) {
            int position = field.positionIn(type);
            String declared = type.fields().get(position).typeName();
            values[position] = field.isConstant()
                    ? UsageErrors.checking(
                                    "field '" + field.name() + "'",
                                    name -> FieldValueTextConverter.constant(declared, name, spaceVersion))
                            .apply(field.text().replace(FieldEncoder.ENUM_PREFIX, ""))
                    : field.encoded();
        }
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

    boolean isConstant() {
        return typeName.equals(CONSTANT);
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
