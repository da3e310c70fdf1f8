package org.gridspace.worker.hostile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.worker.sandbox.SandboxLevel;

/** The table of results in the documentation. Immutable. */
record CatalogueTable(Map<String, List<Line>> byUser) {
    private static final Path DOCUMENT = SourceCheckout.file("testing/results/hostile-tasks.md");
    private static final String BEGIN = "<!-- the catalogue's table: made by HostileCatalogueIT -->\n";
    private static final String END = "<!-- end of the catalogue's table -->";

    /** Puts this table in the place of the one that is there. */
    void write() throws IOException {
        String document = Files.readString(DOCUMENT);
        int begin = document.indexOf(BEGIN);
        int end = document.indexOf(END);
        if (begin < 0 || end < begin) {
            throw new IllegalStateException(DOCUMENT + " has no place for the table");
        }
        String fresh = document.substring(0, begin + BEGIN.length()) + text() + document.substring(end);
        if (!fresh.equals(document)) {
            Files.writeString(DOCUMENT, fresh);
        }
    }

    String text() {
        var table = new StringBuilder("| Attacks |");
        for (SandboxLevel level : CatalogueRun.LEVELS) {
            table.append(" `").append(level).append("` |");
        }
        table.append("\n|---|")
                .append("---|".repeat(CatalogueRun.LEVELS.size()))
                .append('\n');
        Map<Row, List<String>> titles = new LinkedHashMap<>();
        for (Catalogued attack : Catalogued.all()) {
            var row = new Row(attack.group(), cells(attack));
            titles.computeIfAbsent(row, key -> new ArrayList<>()).add(attack.title());
        }
        for (Map.Entry<Row, List<String>> row : titles.entrySet()) {
            table.append("| ").append(String.join("; ", row.getValue())).append(" |");
            table.append(row.getKey().cells()).append('\n');
        }
        return table.toString();
    }

    /** Identifies a row, which holds the attacks of one group that have the same outcomes. */
    private record Row(String group, String cells) {}

    private String cells(Catalogued attack) {
        var cells = new StringBuilder();
        for (SandboxLevel level : CatalogueRun.LEVELS) {
            cells.append(' ').append(cell(attack, level)).append(" |");
        }
        return cells.toString();
    }

    private String cell(Catalogued attack, SandboxLevel level) {
        Map<String, String> words = byUser.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        entry -> words(entry.getValue(), attack, level),
                        (a, b) -> b,
                        java.util.TreeMap::new));
        if (words.values().stream().distinct().count() == 1) {
            return words.values().iterator().next();
        }
        return words.entrySet().stream()
                .map(entry -> "as " + entry.getKey() + ": " + entry.getValue())
                .collect(Collectors.joining("; "));
    }

    private static String words(List<Line> lines, Catalogued attack, SandboxLevel level) {
        return lines.stream()
                .filter(line ->
                        line.ground().equals(level.toString()) && line.title().equals(attack.title()))
                .findFirst()
                .orElseThrow()
                .words();
    }
}
