package org.gridspace.benchmarks.report;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.benchmarks.peer.PeerName;

/** Prints a table that compares the CPU time of two releases, with one line per operation. */
public final class ReleaseComparisonTable {
    /** The highest ratio of this release's CPU time to that of the other release that {@code --check} accepts. */
    private static final double MAX_RATIO = 1.1;

    private ReleaseComparisonTable() {}

    /** Prints the table, and returns whether every median ratio is within the limit. */
    public static boolean print(PrintWriter out, BenchmarkResults results) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("processor µs/op: median (range of the pairs)", "other release", "this one", "ratio"));
        boolean isWithinLimit = true;
        for (Metric metric : results.metrics()) {
            MedianAndRange ratio = results.cost(metric, PeerName.OTHER_RELEASE).orElseThrow();
            isWithinLimit &= ratio.median() <= MAX_RATIO;
            rows.add(List.of(
                    metric.work(),
                    results.spread(metric, PeerName.OTHER_RELEASE).orElseThrow().text(),
                    results.spread(metric, PeerName.GRIDSPACE).orElseThrow().text(),
                    ratio.text()));
        }
        ReportTable.align(rows).forEach(out::println);
        out.flush();
        return isWithinLimit;
    }
}
