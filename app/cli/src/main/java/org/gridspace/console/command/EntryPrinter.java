package org.gridspace.console.command;

import java.io.PrintWriter;
import java.util.StringJoiner;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.console.output.Json;
import org.gridspace.entry.PackedEntry;

/**
 * Prints an entry as JSON or as text. The text consists of the class name and one line per field.
 *
 * @param entry the entry to print
 */
record EntryPrinter(PackedEntry entry) {
    void print(PrintWriter out, boolean json) {
        if (json) {
            Json.print(
                    out,
                    Json.object("class", entry.type().className(), "fields", FieldValueTextConverter.describe(entry)));
            return;
        }
        var lines = new StringJoiner(System.lineSeparator(), "", System.lineSeparator());
        lines.add(entry.type().className());
        FieldValueTextConverter.describe(entry)
                .forEach((name, value) -> lines.add("  " + name + "=" + Json.text(value)));
        out.print(lines); // in one write, so that a reader of the first line cannot make the rest fail
        out.flush();
    }
}
