package org.gridspace.cli.command.entry;

import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import org.gridspace.admin.field.FieldValueFormat;
import org.gridspace.cli.output.Json;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.codec.ValueDescription;
import org.gridspace.common.Texts;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.jspecify.annotations.Nullable;

/**
 * Prints an entry as JSON or as text. The text consists of the class name and one line per field.
 *
 * @param entry the entry to print
 */
public record EntryPrinter(PackedEntry entry) {
    void print(PrintWriter out, boolean json) {
        if (json) {
            Json.print(
                    out,
                    Json.object("class", entry.type().className(), "fields", FieldValueTextConverter.describe(entry)));
            return;
        }
        var lines = new StringJoiner(System.lineSeparator(), "", System.lineSeparator());
        lines.add(cleaned(entry.type().className()));
        fields().forEach(field -> lines.add("  " + field));
        out.print(lines); // in one write, so that a reader of the first line cannot make the rest fail
        out.flush();
    }

    private static String cleaned(String name) {
        return Texts.cleaned(name, name.length());
    }

    /** Returns each field as {@code name=value}. A value is JSON, except that an enum constant is its name. */
    public List<String> fields() {
        List<EntryType.Field> declared = entry.type().fields();
        byte[] @Nullable [] values = PackedFields.unpack(entry.fields(), declared.size());
        List<String> names = declared.stream().map(EntryType.Field::name).toList();
        return FieldValueTextConverter.describe(entry).entrySet().stream()
                .map(field -> cleaned(field.getKey()) + "="
                        + Optional.of(names.lastIndexOf(field.getKey()))
                                .filter(index -> index >= 0)
                                .map(index -> values[index])
                                .flatMap(FieldValueFormat::constant)
                                .map(ValueDescription.Constant::name)
                                .filter(name -> name.matches("[\\p{L}\\p{N}_$]+"))
                                .orElseGet(() -> Json.text(field.getValue())))
                .toList();
    }
}
