package org.gridspace.cli.output;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.common.Texts;

/**
 * Prints rows of text in aligned columns under headings. Cells are sanitized so that untrusted text cannot control the
 * terminal. Confined to one thread.
 */
public final class Table {
    private static final String GAP = "  ";

    private final List<List<String>> rows = new ArrayList<>();
    private final int columns;

    /** Creates a table with one column per heading. */
    public Table(String... headings) {
        columns = headings.length;
        rows.add(List.of(headings));
    }

    /** Adds a row, which must have one cell per column. */
    public void add(String... cells) {
        if (cells.length != columns) {
            throw new IllegalArgumentException(
                    "the row has " + cells.length + " cells, but the table has " + columns + " columns");
        }
        rows.add(
                Stream.of(cells).map(cell -> Texts.cleaned(cell, cell.length())).toList());
    }

    /** Prints the headings and rows without trailing spaces. */
    public void print(PrintWriter out) {
        int[] widths = new int[columns];
        for (List<String> row : rows) {
            for (int i = 0; i < columns; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        for (List<String> row : rows) {
            var line = new StringBuilder();
            for (int i = 0; i < columns; i++) {
                line.append(row.get(i))
                        .append(" ".repeat(widths[i] - row.get(i).length()))
                        .append(GAP);
            }
            out.println(line.toString().stripTrailing());
        }
        out.flush();
    }
}
