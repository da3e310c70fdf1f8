package org.gridspace.admin.entry;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.gridspace.admin.action.QueueActions;
import org.gridspace.admin.field.FieldEncoder;
import org.gridspace.admin.field.FieldValueFormat;
import org.gridspace.admin.field.RowFields;
import org.gridspace.admin.session.ConsolePermissions;
import org.gridspace.client.SpaceClient;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.codec.ValueDescription;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.FieldPreview;
import org.jspecify.annotations.Nullable;

/**
 * The inputs with which a user edits or copies an entry. Immutable.
 *
 * @param job whether the entry belongs to a job, and therefore cannot be replaced
 * @param spaceId the ID of the space in which the entry's number is valid
 */
public record EntryForm(List<Input> inputs, boolean job, String spaceId) {
    /**
     * The input for one field.
     *
     * @param declared the declared type, without its package
     * @param kind {@code string}, {@code constant}, {@code value}, or {@code kept} if the value cannot be entered as text
     * @param text the value as a user enters it, or a description of a kept value; null if the field is null
     * @param constants the known names of the enum's constants
     */
    public record Input(
            String name,
            String declared,
            String kind,
            @Nullable String text,
            boolean nullable,
            List<String> constants) {}

    /** Returns the form for an entry. Blocks. */
    public static EntryForm of(SpaceClient space, long entry) throws Exception {
        RowFields source = QueueActions.inConsole(space, ConsolePermissions.AS_THIS_PROCESS)
                .entry(entry);
        var encoder = new FieldEncoder(space, source.type());
        List<EntryType.Field> fields = source.type().fields();
        List<String> names = fields.stream().map(EntryType.Field::name).toList();
        var inputs = new ArrayList<Input>();
        for (int i = 0; i < fields.size(); i++) {
            if (names.lastIndexOf(names.get(i)) == i) { // a subclass's field hides a superclass's of the same name
                inputs.add(input(encoder, fields.get(i), source.row().cells().get(i)));
            }
        }
        return new EntryForm(
                List.copyOf(inputs),
                source.type().isJobEntry(),
                space.address().spaceId().toString());
    }

    private static Input input(FieldEncoder encoder, EntryType.Field field, FieldPreview cell) throws Exception {
        byte[] old = cell.shown();
        FieldValueFormat.DisplayValue shown = FieldValueFormat.of(cell);
        Optional<String> textType = FieldEncoder.textType(field, old).flatMap(FieldValueTextConverter::resolveTypeName);
        Optional<String> enumClass = textType.isPresent() ? Optional.empty() : encoder.enumClass(field, old);
        String kind = "kept";
        if (enumClass.isPresent()) {
            kind = "constant";
        } else if (textType.isPresent() && (old == null || cell.isWhole() && isEnteredBy(shown, old))) {
            kind = textType.get().equals("string") ? "string" : "value";
        }
        return new Input(
                field.name(),
                EntryType.simpleName(EntryType.sourceName(field.typeName())),
                kind,
                old == null ? null : shown.readable(),
                !FieldEncoder.isPrimitive(field),
                enumClass.isPresent() ? encoder.constantNames(field.name(), enumClass.get()) : List.of());
    }

    /** Returns whether a value's text enters that very value. Half of a surrogate pair, for example, has no text. */
    private static boolean isEnteredBy(FieldValueFormat.DisplayValue shown, byte[] value) {
        try {
            return FieldValueTextConverter.tree(value) instanceof ValueDescription.Simple
                    && Arrays.equals(FieldValueTextConverter.parse(shown.kind(), shown.readable()), value);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
