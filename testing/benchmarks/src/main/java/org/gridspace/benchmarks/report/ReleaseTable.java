package org.gridspace.benchmarks.report;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.benchmarks.peer.PeerName;

/** Prints what two releases need for the same: a line an operation. Static functions. */
public final class ReleaseTable {
    /** So many times as much as the other release an operation may need. */
    private static final double MOST = 1.1;

    private ReleaseTable() {}

    /** Prints it, and answers whether no median is above what is allowed. */
    public static boolean print(PrintWriter out, Results results) {
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(
                "processor µs/op: median (range of the pairs)", "other release", "this one", "ratio", "to reach"));
        boolean reached = true;
        for (Metric metric : results.metrics()) {
            Spread ratio = results.cost(metric, PeerName.OTHER_RELEASE).orElseThrow();
            boolean met = ratio.median() <= MOST;
            reached &= met;
            rows.add(List.of(
                    metric.work(),
                    results.spread(metric, PeerName.OTHER_RELEASE).orElseThrow().text(),
                    results.spread(metric, PeerName.GRIDSPACE).orElseThrow().text(),
                    ratio.text(),
                    "≤ " + MOST + ": " + (met ? "met" : "NOT met")));
        }
        ReportTable.align(rows).forEach(out::println);
        out.flush();
        return reached;
    }
}
