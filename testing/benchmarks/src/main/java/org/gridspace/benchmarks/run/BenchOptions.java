package org.gridspace.benchmarks.run;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.gridspace.benchmarks.grid.TaskOptions;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.row.WorkloadScale;
import org.gridspace.benchmarks.scale.ScaleOptions;
import org.jspecify.annotations.Nullable;

/**
 * The options of a benchmark run.
 *
 * @param rows the names of the benchmarks to run, or an empty list for all but the scale benchmarks
 * @param scale the size of the workloads
 * @param without the compared systems to skip
 * @param json the file to which the results are also written as JSON, or null for none
 * @param tasks the options of the task benchmarks
 * @param nodes the options of the scale benchmarks
 */
public record BenchOptions(
        List<String> rows,
        WorkloadScale scale,
        Set<PeerName> without,
        @Nullable Path json,
        TaskOptions tasks,
        ScaleOptions nodes) {
    /** Makes immutable copies of the collections. */
    public BenchOptions {
        rows = List.copyOf(rows);
        without = Set.copyOf(without);
    }
}
