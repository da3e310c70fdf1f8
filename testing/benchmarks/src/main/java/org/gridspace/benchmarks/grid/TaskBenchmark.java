package org.gridspace.benchmarks.grid;

import java.io.IOException;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.gridspace.benchmarks.grid.GridspaceContestant.Topology;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.report.BenchmarkResults;

/**
 * Runs the task benchmarks for all compared systems. Only one system runs at a time, because an idle grid also uses CPU
 * time. Each round starts new grids. Confined to one thread.
 */
public final class TaskBenchmark {
    /** The systems that can take part, in the order in which they run. */
    public static final List<PeerName> SYSTEMS = List.of(
            PeerName.GRIDSPACE,
            PeerName.LOCAL,
            PeerName.REMOTE,
            PeerName.WATCHED,
            PeerName.THREADS,
            PeerName.HAZELCAST,
            PeerName.IGNITE,
            PeerName.DASK,
            PeerName.RAY);

    private final TaskOptions options;
    private final Consumer<String> progress;
    private final BenchmarkResults results = new BenchmarkResults();
    private final Set<String> notes = new LinkedHashSet<>();

    /** Creates a benchmark for one call of {@link #run}, which sends one line at a time to {@code progress}. */
    public TaskBenchmark(TaskOptions options, Consumer<String> progress) {
        this.options = options;
        this.progress = progress;
    }

    /** Measures the rows for all systems except those in {@code without}, and returns the results. */
    public BenchmarkResults run(List<TaskRow> rows, Set<PeerName> without, int rounds) throws InterruptedException {
        Map<PeerName, Contestant> contestants = new EnumMap<>(PeerName.class);
        for (PeerName system : SYSTEMS) {
            if (!without.contains(system) && rows.stream().anyMatch(row -> row.appliesTo(system))) {
                try {
                    contestants.put(system, prepare(system));
                } catch (IOException e) {
                    notes.add(system.text() + " is missing: " + e.getMessage());
                }
            }
        }
        for (int round = 0; round < rounds; round++) {
            for (Map.Entry<PeerName, Contestant> each : contestants.entrySet()) {
                measure(each.getKey(), each.getValue(), rows);
            }
        }
        if (options.percent() < 100) {
            notes.add("the rows ran at a reduced size, so the results are not representative");
        }
        notes.forEach(results::addNote);
        return results;
    }

    private Contestant prepare(PeerName system) throws IOException, InterruptedException {
        return switch (system) {
            case GRIDSPACE -> new GridspaceContestant(Topology.SERVICES, notes::add);
            case LOCAL -> new GridspaceContestant(Topology.LOCAL, notes::add);
            case REMOTE -> new GridspaceContestant(Topology.REMOTE, notes::add);
            case WATCHED -> new GridspaceContestant(Topology.WATCHED, notes::add);
            case THREADS -> new ThreadPoolContestant();
            case HAZELCAST -> HazelcastOrIgniteContestant.hazelcast(options);
            case IGNITE -> HazelcastOrIgniteContestant.ignite(options);
            case DASK -> PythonContestant.find(options.python(), "dask", "distributed");
            case RAY -> PythonContestant.find(options.python(), "ray", "ray");
            default -> throw new IllegalArgumentException(system.text() + " does not run tasks");
        };
    }

    private void measure(PeerName system, Contestant contestant, List<TaskRow> selected) throws InterruptedException {
        List<TaskRow> rows =
                selected.stream().filter(row -> row.appliesTo(system)).toList();
        measureOnNewGrid(
                system,
                contestant,
                rows.stream()
                        .filter(row -> row != TaskRow.FIRST_TRIPS && row != TaskRow.STREAM && row != TaskRow.DELAY)
                        .toList());
        if (rows.contains(TaskRow.FIRST_TRIPS)) { // no other row may warm up its grid, or be warmed up by it
            measureOnNewGrid(system, contestant, List.of(TaskRow.FIRST_TRIPS));
        }
        if (rows.contains(TaskRow.STREAM)) { // the peak memory must not include that of other rows
            measureOnNewGrid(system, contestant, List.of(TaskRow.STREAM));
        }
        if (rows.contains(TaskRow.DELAY)) {
            measureOnNewGrid(system, new GridspaceContestant(Topology.DISTANT, notes::add), List.of(TaskRow.DELAY));
        }
    }

    private void measureOnNewGrid(PeerName system, Contestant contestant, List<TaskRow> rows)
            throws InterruptedException {
        new ContestantRun(system, contestant, options.percent(), results, progress).run(rows);
    }
}
