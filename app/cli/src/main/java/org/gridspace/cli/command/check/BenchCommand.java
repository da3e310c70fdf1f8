package org.gridspace.cli.command.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.gridspace.benchmarks.grid.TaskBenchmark;
import org.gridspace.benchmarks.grid.TaskOptions;
import org.gridspace.benchmarks.grid.TaskRow;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.row.BenchmarkRows;
import org.gridspace.benchmarks.row.WorkloadScale;
import org.gridspace.benchmarks.run.BenchOptions;
import org.gridspace.benchmarks.run.BenchRun;
import org.gridspace.benchmarks.run.ReleaseComparison;
import org.gridspace.benchmarks.run.ReleaseComparison.CallCounts;
import org.gridspace.benchmarks.run.UnpackedRelease;
import org.gridspace.benchmarks.scale.MachineCapacity;
import org.gridspace.benchmarks.scale.ScaleOptions;
import org.gridspace.benchmarks.scale.ScaleRow;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.HelpFooterProvider;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.command.service.SimulatedNodeMain;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.outcome.SpellingSuggester;
import org.gridspace.cli.program.MavenTools;
import org.gridspace.common.ByteSizes;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code gridspace bench}, which benchmarks Gridspace against other spaces and compute grids in one run. */
@Command(
        name = "bench",
        header = "Benchmark the space and the grid against other systems.",
        description = {
            "Each benchmark is called a row. The rows that measure a space run the same workloads against several servers in turn, each in its own process:"
                    + " Gridspace; Outrigger 2.2.3 with Mahalo; Redis, beanstalkd and NATS,"
                    + " if they are installed; and a"
                    + " bare TCP echo server. Kryo and the NATS client are downloaded from your Maven repositories"
                    + " when needed. The report shows the median and range over all rounds, and the"
                    + " median ratio to each other server. Unless a row states otherwise,"
                    + " it uses 200-byte payloads, loopback and an in-memory space. All processes stop when"
                    + " the command exits. Running all space rows takes about half an hour.",
            "The task rows measure tasks from submit to get on two workers, and check every result. They compare"
                    + " Gridspace with Grid.local (local), Gridspace as between machines (remote), Gridspace while a console shows the job (watched),"
                    + " a JDK thread pool (threads), Hazelcast 5.7.0 and Ignite"
                    + " 2.18.0, which are downloaded from your Maven repositories when needed, and Dask and Ray, if"
                    + " they are installed. One round of all task rows takes about a quarter of an hour.",
            "The scale rows run only if they are named. They start many nodes in a few processes on loopback"
                    + " addresses, with credentials and with a stand-in for the sandbox, and need Linux. One round"
                    + " takes about three minutes for each number of nodes.",
            "Without --check, the exit code is 0 even if a server was unavailable."
        })
public final class BenchCommand extends BaseCommand implements HelpFooterProvider {
    private static final int MAX_ROUNDS = 100;
    private static final int DEFAULT_ROUNDS = 3;
    private static final int DEFAULT_PAIRS = 10;
    private static final List<Integer> DEFAULT_NODES = List.of(50, 200);

    @Parameters(
            paramLabel = "ROW",
            arity = "0..*",
            description = "Benchmark rows to run, from the list below. Default: all except the scale rows.")
    private List<String> rows = new ArrayList<>();

    @Option(
            names = "--quick",
            description = "Run one round with small workloads, as a smoke test that"
                    + " takes seconds per row. Default: off.")
    private boolean quick;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "Number of measurement rounds, 1 to 100. Each round consists of 5 short runs per"
                    + " server. For the task and scale rows, it is one run on a newly started grid."
                    + " Default: 1 with --quick or a scale row, 10 with --against, otherwise 3.")
    private @Nullable Integer rounds;

    @Option(
            names = "--max-entries",
            paramLabel = "N",
            defaultValue = "1000000",
            description = "Maximum number of entries to fill a space with. Default: ${DEFAULT-VALUE}.")
    private long maxEntries;

    @Option(
            names = "--backlog",
            paramLabel = "SIZE",
            description = "Size of the backlog in the row backlog, such as 200m or 20g. The temporary directory needs"
                    + " twice as much free space, and 2 GB more. Default: 50m with --quick, otherwise 2g.")
    private @Nullable String backlog;

    @Option(
            names = "--without",
            paramLabel = "SYSTEM",
            split = ",",
            description =
                    "Systems to skip, separated by commas: outrigger, redis, beanstalkd, nats, tcp,"
                            + " gridspace (only in the task rows), local, remote, watched, threads, hazelcast, ignite, dask or ray. Default: none.")
    private List<String> without = new ArrayList<>();

    @Option(
            names = "--with",
            paramLabel = "SYSTEM",
            split = ",",
            description = "Systems to run, separated by commas and named as for --without; all others are skipped."
                    + " Default: all.")
    private List<String> with = new ArrayList<>();

    @Option(
            names = "--size",
            paramLabel = "PERCENT",
            description = "Number of tasks in the task rows, as a percentage of the full number, such as 10 or 0.5."
                    + " Default: 1 with --quick, otherwise 100.")
    private @Nullable Double size;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            split = ",",
            description = "Numbers of nodes in the scale rows, separated by commas. A number that does not fit on this"
                    + " machine is refused. Default: 50,200.")
    private List<Integer> nodes = new ArrayList<>();

    @Option(
            names = "--tasks",
            paramLabel = "N",
            description = "Number of tasks in the row scale-large, to run the same job on grids of different sizes."
                    + " Default: at least three for each slot.")
    private @Nullable Integer largeJobTasks;

    @Option(
            names = "--python",
            paramLabel = "PROGRAM",
            defaultValue = "python3",
            description = "Python interpreter that has NumPy, and Dask or Ray. Default: ${DEFAULT-VALUE}.")
    private String python;

    @Option(
            names = "--json",
            paramLabel = "FILE",
            description = "File to which the results of every round are written as JSON. Default: none.")
    private @Nullable Path json;

    @Option(
            names = "--against",
            paramLabel = "DIST",
            description = {
                "Another Gridspace release to compare with instead of the other servers, given"
                        + " as an archive or an unpacked directory. The benchmark measures the CPU"
                        + " time per operation of servers and clients, alternating between the"
                        + " releases for --rounds pairs of runs. Default: none."
            })
    private @Nullable Path against;

    @Option(
            names = "--only",
            paramLabel = "TEXT",
            description = "Run only the operations whose names contain TEXT, such as task."
                    + " Requires --against. Default: all operations.")
    private String only = "";

    @Option(
            names = "--check",
            description = "Exit with code 1 if a measurement of Gridspace failed. With --against, exit with code 1 if"
                    + " an operation needs more than 1.1 times the CPU time of the other release. Default: off.")
    private boolean check;

    @Override
    public Integer call() throws Exception {
        rows.forEach(BenchCommand::requireRow);
        if (maxEntries < 1) {
            throw UsageErrors.of("--max-entries " + maxEntries + ": must be at least 1");
        }
        boolean hasScaleRows = !ScaleRow.selectedBy(rows).isEmpty();
        if (!hasScaleRows && !nodes.isEmpty()) {
            throw UsageErrors.of("--nodes requires a scale row, as in `gridspace bench scale --nodes 50`");
        }
        checkLargeJobTasks();
        int times =
                rounds != null ? rounds : quick || hasScaleRows ? 1 : against != null ? DEFAULT_PAIRS : DEFAULT_ROUNDS;
        if (times < 1 || times > MAX_ROUNDS) {
            throw UsageErrors.of("--rounds " + times + ": must be between 1 and " + MAX_ROUNDS);
        }
        if (against != null) {
            return code(compareWith(against, times));
        }
        if (!only.isEmpty()) {
            throw UsageErrors.of("--only requires --against; to select rows, pass their names as arguments");
        }
        requireWritable(json);
        WorkloadScale scale = quick
                ? WorkloadScale.quick(times, maxEntries, backlogBytes())
                : WorkloadScale.full(times, maxEntries, backlogBytes());
        double percent = size != null ? size : quick ? 1 : 100;
        if (!(percent > 0 && percent <= 100)) {
            throw UsageErrors.of("--size " + percent + ": must be greater than 0 and at most 100");
        }
        var tasks = new TaskOptions(percent, python, MavenTools::libraries);
        var options = new BenchOptions(
                rows, scale, excludedSystems(), json, tasks, hasScaleRows ? scaleOptions() : ScaleOptions.NONE);
        return code(new BenchRun(options, out(), this::progress).run());
    }

    private long backlogBytes() {
        String text = backlog != null ? backlog : quick ? "50m" : "2g";
        long bytes;
        try {
            bytes = ByteSizes.parse(text);
        } catch (IllegalArgumentException e) {
            throw UsageErrors.of("--backlog " + text + ": " + e.getMessage());
        }
        if (bytes < 1L << 20 || bytes > 1000L << 30) {
            throw UsageErrors.of("--backlog " + text + ": must be between 1m and 1000g");
        }
        return bytes;
    }

    private void checkLargeJobTasks() {
        if (largeJobTasks == null) {
            return;
        }
        if (!ScaleRow.selectedBy(rows).contains(ScaleRow.LARGE_JOB)) {
            throw UsageErrors.of("--tasks requires the row scale-large; for the task rows, use --size");
        }
        if (largeJobTasks < 1 || largeJobTasks > ScaleOptions.MAX_TASKS) {
            throw UsageErrors.of("--tasks " + largeJobTasks + ": must be between 1 and " + ScaleOptions.MAX_TASKS);
        }
    }

    private ScaleOptions scaleOptions() throws IOException {
        OptionalInt tasks = largeJobTasks == null ? OptionalInt.empty() : OptionalInt.of(largeJobTasks);
        var options = new ScaleOptions(nodes.isEmpty() ? DEFAULT_NODES : nodes, tasks, quick, SimulatedNodeMain.class);
        for (int count : options.sizes()) {
            if (count < ScaleOptions.MIN_NODES || count > ScaleOptions.MAX_NODES) {
                throw UsageErrors.of("--nodes " + count + ": must be between " + ScaleOptions.MIN_NODES + " and "
                        + ScaleOptions.MAX_NODES);
            }
            MachineCapacity.read().refusal(count).ifPresent(reason -> {
                throw UsageErrors.of("--nodes " + count + ": " + reason);
            });
        }
        return options;
    }

    private int code(boolean passed) {
        return (passed || !check ? ExitCode.DONE : ExitCode.FAILED).number();
    }

    private void progress(String line) {
        err().println(line);
        err().flush();
    }

    private boolean compareWith(Path release, int pairs) throws IOException, InterruptedException {
        if (!rows.isEmpty() || !without.isEmpty() || !with.isEmpty() || size != null || json != null) {
            throw UsageErrors.of("--against runs its own operations and can be combined only"
                    + " with --only, --quick, --rounds and --check");
        }
        if (!ReleaseComparison.hasLine(only)) {
            throw UsageErrors.of(
                    "--only " + only + ": no operation name contains this text; omit --only to run all operations");
        }
        CallCounts effort = quick ? CallCounts.QUICK : CallCounts.FULL;
        if (!UnpackedRelease.isReleaseOrArchive(release)) {
            throw UsageErrors.of(
                    "--against " + release + ": not an archive or a directory with the Gridspace jars in lib");
        }
        try (UnpackedRelease other = UnpackedRelease.open(release)) {
            return new ReleaseComparison(other.folder(), only, pairs, effort, out(), this::progress).run();
        }
    }

    @Override
    public String[] footer() {
        return rowTitles().entrySet().stream()
                .map(row -> String.format(Locale.ROOT, "  %-13s %s", row.getKey(), row.getValue()))
                .toArray(String[]::new);
    }

    private static Map<String, String> rowTitles() {
        Map<String, String> titles = new LinkedHashMap<>();
        BenchmarkRows.all().forEach(row -> titles.put(row.name(), row.title()));
        titles.put(TaskRow.ALL, "all task rows, which are the following");
        Stream.of(TaskRow.values()).forEach(row -> titles.put(row.text(), row.title()));
        titles.put(ScaleRow.ALL, "all scale rows, which are the following");
        Stream.of(ScaleRow.values()).forEach(row -> titles.put(row.text(), row.title()));
        return titles;
    }

    @Override
    public String footerHeading() {
        return "%nRows:%n";
    }

    /** Checks the output file before the benchmark starts, so that the command does not fail after half an hour. */
    private static void requireWritable(@Nullable Path file) {
        if (file == null) {
            return;
        }
        Path folder = file.toAbsolutePath().getParent();
        if (folder == null
                || !Files.isDirectory(folder)
                || Files.isDirectory(file)
                || !Files.isWritable(Files.exists(file) ? file : folder)) {
            throw UsageErrors.of("--json " + file + ": cannot write to this file; name one in a writable directory");
        }
    }

    private static void requireRow(String name) {
        List<String> names = List.copyOf(rowTitles().keySet());
        if (!names.contains(name)) {
            Optional<String> meant = SpellingSuggester.nearest(name, names);
            throw UsageErrors.of("unknown row " + name
                    + meant.map(word -> "; did you mean " + word + "?")
                            .orElse("; available rows: " + String.join(", ", names)));
        }
    }

    private Set<PeerName> excludedSystems() {
        Set<PeerName> excluded = systems("--without", without);
        if (!with.isEmpty()) {
            Set<PeerName> others = systems("--with", List.copyOf(systemsByName().keySet()));
            others.removeAll(systems("--with", with));
            excluded.addAll(others);
        }
        return excluded;
    }

    private static Set<PeerName> systems(String option, List<String> names) {
        Map<String, List<PeerName>> known = systemsByName();
        Set<PeerName> systems = EnumSet.noneOf(PeerName.class);
        for (String name : names) {
            List<PeerName> named = known.get(name);
            if (named == null) {
                throw UsageErrors.of(option + " " + name + ": must be one of " + String.join(", ", known.keySet()));
            }
            systems.addAll(named);
        }
        return systems;
    }

    private static Map<String, List<PeerName>> systemsByName() {
        Map<String, List<PeerName>> systems = new LinkedHashMap<>();
        systems.put("outrigger", List.of(PeerName.OUTRIGGER));
        systems.put("redis", List.of(PeerName.REDIS));
        systems.put("beanstalkd", List.of(PeerName.BEANSTALKD));
        systems.put("nats", List.of(PeerName.NATS));
        systems.put("tcp", List.of(PeerName.TCP));
        TaskBenchmark.SYSTEMS.forEach(system -> systems.put(system.text(), List.of(system)));
        return systems;
    }
}
