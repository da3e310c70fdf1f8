package org.gridspace.benchmarks.scale;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.process.TemporaryFolder;
import org.gridspace.benchmarks.report.BenchmarkResults;

/** Runs the scale benchmarks, on a new grid for each size and round. Confined to one thread. */
public final class ScaleBenchmark {
    private final ScaleOptions options;
    private final Consumer<String> progress;
    private final BenchmarkResults results = new BenchmarkResults();

    /** Creates a benchmark for one call of {@link #run}, which sends one line at a time to {@code progress}. */
    public ScaleBenchmark(ScaleOptions options, Consumer<String> progress) {
        this.options = options;
        this.progress = progress;
    }

    /** Measures the rows and returns the results. If a grid fails, they give the reason for each missing row. */
    public BenchmarkResults run(List<ScaleRow> rows, int rounds) throws IOException, InterruptedException {
        for (int round = 0; round < rounds; round++) {
            for (int size : options.sizes()) {
                try (TemporaryFolder folder = TemporaryFolder.create("gridspace-bench-scale");
                        AddressBlock addresses = AddressBlock.claim();
                        var processes = new GridProcesses(folder.path(), options.nodeMain())) {
                    measure(rows, size, folder, addresses, processes);
                }
            }
        }
        results.addNote(
                "a task takes " + options.taskMillis() + " ms, and a node has " + SimulatedGrid.SLOTS + " slots");
        return results;
    }

    private void measure(
            List<ScaleRow> rows, int size, TemporaryFolder folder, AddressBlock addresses, GridProcesses processes)
            throws InterruptedException {
        Queue<ScaleRow> left = new ArrayDeque<>(rows);
        try {
            progress.accept("scale: starting " + size + " nodes");
            var grid = new SimulatedGrid(size, folder.path(), addresses, processes);
            grid.startNodes();
            progress.accept("scale: the tracker lists all " + size + " nodes");
            var scenarios = new Scenarios(grid, options);
            for (ScaleRow row : rows) {
                Map<MeasuredQuantity, Double> figures = scenarios.measure(row);
                results.add(row.work(size), PeerName.GRIDSPACE, figures);
                progress.accept(row.work(size) + ": " + describe(figures));
                left.remove();
            }
        } catch (IOException e) {
            String reason =
                    processes.shortage().map(what -> "stopped, because " + what).orElse(String.valueOf(e.getMessage()));
            left.forEach(row -> results.unavailable(row.work(size), PeerName.GRIDSPACE, reason));
        }
    }

    private static String describe(Map<MeasuredQuantity, Double> figures) {
        return new TreeMap<>(figures)
                .entrySet().stream()
                        .map(each -> String.format(
                                Locale.ROOT,
                                "%.1f %s",
                                each.getValue(),
                                each.getKey().text()))
                        .collect(Collectors.joining(", "));
    }
}
