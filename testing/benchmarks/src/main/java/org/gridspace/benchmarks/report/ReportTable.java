package org.gridspace.benchmarks.report;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.gridspace.benchmarks.peer.PeerName;

/**
 * Prints benchmark results as a table with one line per metric and one column per compared system. The table also shows
 * the ratios between the systems, and the performance targets.
 */
public final class ReportTable {
    private static final String GAP = "  ";
    private static final String NO_VALUE = "–";

    /** The layouts in which a table shows the ratios between Gridspace and other systems. */
    public enum Ratios {
        /** One column shows the ratio to Outrigger. */
        TO_OUTRIGGER,
        /** A line below each metric shows the ratio to every peer. */
        TO_EVERY_PEER
    }

    private ReportTable() {}

    /**
     * Prints {@code results} under the heading {@code title}, followed by notes on the test conditions and the reasons
     * for missing measurements.
     */
    public static void print(
            PrintWriter out, String title, BenchmarkResults results, List<PerformanceTarget> targets, Ratios ratios) {
        List<PeerName> peers =
                Arrays.stream(PeerName.values()).filter(results::has).toList();
        Set<Metric> metrics = new LinkedHashSet<>(results.metrics());
        targets.forEach(target -> metrics.add(target.metric()));
        List<List<String>> rows = new ArrayList<>();
        rows.add(headings(title, peers, ratios));
        for (Metric metric : metrics) {
            rows.add(row(results, metric, peers, targets, ratios));
            if (ratios == Ratios.TO_EVERY_PEER) {
                ratioRow(results, metric, peers).ifPresent(rows::add);
            }
        }
        align(rows).forEach(out::println);
        results.notes().forEach(out::println);
        results.problems().forEach(out::println);
        out.flush();
    }

    private static List<String> headings(String title, List<PeerName> peers, Ratios ratios) {
        List<String> headings = new ArrayList<>();
        headings.add(title);
        peers.forEach(peer -> headings.add(peer.text()));
        if (ratios == Ratios.TO_OUTRIGGER) {
            headings.add("ratio to outrigger");
        }
        headings.add("to reach");
        return headings;
    }

    private static List<String> row(
            BenchmarkResults results,
            Metric metric,
            List<PeerName> peers,
            List<PerformanceTarget> targets,
            Ratios ratios) {
        List<String> row = new ArrayList<>();
        row.add(metric.text());
        for (PeerName peer : peers) {
            row.add(results.spread(metric, peer).map(MedianAndRange::text).orElse(NO_VALUE));
        }
        if (ratios == Ratios.TO_OUTRIGGER) {
            row.add(results.ratio(metric, PeerName.OUTRIGGER)
                    .map(MedianAndRange::text)
                    .orElse(NO_VALUE));
        }
        row.add(targets.stream()
                .filter(target -> target.metric().equals(metric))
                .map(target -> target.line(results))
                .collect(Collectors.joining("; ")));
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
        row.add("");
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
