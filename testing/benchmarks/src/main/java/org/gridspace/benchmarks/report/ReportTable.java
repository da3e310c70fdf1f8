package org.gridspace.benchmarks.report;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.gridspace.benchmarks.peer.PeerName;

/**
 * Prints benchmark results as a table with one line per metric and one column per compared system. A line below each
 * metric shows the ratio between Gridspace and every other system.
 */
public final class ReportTable {
    private static final String GAP = "  ";
    private static final String NO_VALUE = "–";

    private ReportTable() {}

    /**
     * Prints {@code results} under the heading {@code title}, followed by notes on the test conditions and the reasons
     * for missing measurements.
     */
    public static void print(PrintWriter out, String title, BenchmarkResults results) {
        List<PeerName> peers =
                Arrays.stream(PeerName.values()).filter(results::has).toList();
        List<List<String>> rows = new ArrayList<>();
        rows.add(headings(title, peers));
        for (Metric metric : results.metrics()) {
            rows.add(row(results, metric, peers));
            ratioRow(results, metric, peers).ifPresent(rows::add);
        }
        align(rows).forEach(out::println);
        results.notes().forEach(out::println);
        results.problems().forEach(out::println);
        out.flush();
    }

    private static List<String> headings(String title, List<PeerName> peers) {
        List<String> headings = new ArrayList<>();
        headings.add(title);
        peers.forEach(peer -> headings.add(peer.text()));
        return headings;
    }

    private static List<String> row(BenchmarkResults results, Metric metric, List<PeerName> peers) {
        List<String> row = new ArrayList<>();
        row.add(metric.text());
        for (PeerName peer : peers) {
            row.add(results.spread(metric, peer).map(MedianAndRange::text).orElse(NO_VALUE));
        }
        return row;
    }

    /** Returns the line with the median ratio to each peer, or empty if there is nothing to compare. */
    private static Optional<List<String>> ratioRow(BenchmarkResults results, Metric metric, List<PeerName> peers) {
        List<String> row = new ArrayList<>();
        for (PeerName peer : peers) {
            row.add(results.ratio(metric, peer)
                    .filter(ratio -> peer != PeerName.GRIDSPACE)
                    .map(ratio -> NumberFormatter.text(ratio.median()) + " ×")
                    .orElse(""));
        }
        if (row.stream().allMatch(String::isEmpty)) {
            return Optional.empty();
        }
        row.add(0, "  speed-up of gridspace");
        return Optional.of(row);
    }

    /** Formats rows as lines with aligned columns. */
    static List<String> align(List<List<String>> rows) {
        int columns = rows.get(0).size();
        int[] widths = new int[columns];
        for (List<String> row : rows) {
            for (int i = 0; i < columns; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        List<String> lines = new ArrayList<>();
        for (List<String> row : rows) {
            var line = new StringBuilder();
            for (int i = 0; i < columns; i++) {
                line.append(row.get(i))
                        .append(" ".repeat(widths[i] - row.get(i).length()))
                        .append(GAP);
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }
}
