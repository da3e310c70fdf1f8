package org.gridspace.benchmarks.grid;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/**
 * The options that apply only to the task benchmarks.
 *
 * @param percent the number of tasks in each benchmark, as a percentage of the full number
 * @param python the Python interpreter that runs Dask and Ray
 * @param libraries returns the jars for Maven coordinates, or throws an unchecked exception that says why it cannot
 */
public record TaskOptions(double percent, String python, Function<List<String>, List<Path>> libraries) {
    /** The options for a run without task rows. */
    public static final TaskOptions NONE = new TaskOptions(100, "python3", coordinates -> List.of());
}
