package org.gridspace.benchmarks.grid;

import static org.gridspace.benchmarks.order.MeasuredQuantity.BUSY;
import static org.gridspace.benchmarks.order.MeasuredQuantity.ENTRIES;
import static org.gridspace.benchmarks.order.MeasuredQuantity.GAP;
import static org.gridspace.benchmarks.order.MeasuredQuantity.OF_EACH;
import static org.gridspace.benchmarks.order.MeasuredQuantity.OF_PARALLEL_STREAM;
import static org.gridspace.benchmarks.order.MeasuredQuantity.OF_THREAD_POOL;
import static org.gridspace.benchmarks.order.MeasuredQuantity.P50;
import static org.gridspace.benchmarks.order.MeasuredQuantity.P99;
import static org.gridspace.benchmarks.order.MeasuredQuantity.ROUND_TIME;
import static org.gridspace.benchmarks.order.MeasuredQuantity.SECONDS;
import static org.gridspace.benchmarks.order.MeasuredQuantity.STEADINESS;
import static org.gridspace.benchmarks.order.MeasuredQuantity.TASKS;
import static org.gridspace.benchmarks.order.MeasuredQuantity.TIMES_FIXED_BATCHES;
import static org.gridspace.benchmarks.order.MeasuredQuantity.TIMES_PARALLEL;
import static org.gridspace.benchmarks.order.MeasuredQuantity.TIMES_SMALL_FOLDER;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.peer.PeerName;

/**
 * The task benchmarks, in the order in which they run. The name of each benchmark also selects the workload that the
 * task-submitting program runs.
 */
public enum TaskRow {
    /** Starts a grid and runs one task. */
    START("start", "Grid.local(2), from process start to the first result", 1, SECONDS),
    /** Lets the program of {@link #START} close its grid and exit. */
    EXIT("exit", "Grid.local(2) and one task, from process start to the program's exit", 1, SECONDS),
    /** Connects to a grid that has already served another program, and runs one task. */
    NEW_PROGRAM("new-program", "a new program on a running grid, from process start to the first result", 1, SECONDS),
    /** Runs trivial tasks before the JIT compilers have warmed up. */
    FIRST_TASKS("first-tasks", "the first 20,000 trivial tasks of a new program", 20_000, TASKS),
    /** Runs bursts of trivial tasks and reports the best. */
    TRIVIAL("trivial", "trivial tasks sent with submit, after warm-up", 20_000, TASKS),
    /** Runs one trivial task at a time. */
    ROUND_TRIP("round-trip", "one trivial task at a time, from submit to get", 5_000, P50, P99),
    /** Runs short CPU-bound tasks. */
    ONE_MILLI("1ms", "2,000 tasks of 1 ms, compared with a thread pool", 2_000, OF_THREAD_POOL),
    /** Runs longer CPU-bound tasks. */
    TEN_MILLIS("10ms", "400 tasks of 10 ms, compared with a thread pool", 400, OF_THREAD_POOL),
    /** Runs quick tasks with one long task among them, and reports the time until all quick tasks have finished. */
    STRAGGLER(
            "straggler", "1,000 trivial tasks beside one task of 1 s: time until all trivial tasks finish", 1_000, GAP),
    /** Maps and reduces many small elements. */
    MAP(
            "map",
            "map and reduce over 100 million elements of 1 µs, compared with a parallel stream",
            100_000_000,
            OF_PARALLEL_STREAM,
            SECONDS),
    /** Repeats a short mapping, alternately with automatic batches and with four batches of equal size. */
    MAP_LOOP(
            "map-loop",
            "a loop of map over 10,000 trivial elements, compared with batch(2500)",
            10_000,
            TIMES_FIXED_BATCHES,
            P50),
    /** Runs the rounds of k-means, each with one broadcast and one mapping. */
    K_MEANS(
            "k-means",
            "1,000 rounds of k-means with map, compared with a parallel stream",
            1_000,
            ROUND_TIME,
            OF_PARALLEL_STREAM),
    /** Passes each result to the next task through the program. */
    CHAIN("chain", "a chain of 200 tasks that pass on 1 MB", 200, SECONDS),
    /** Distributes a large value explicitly. */
    BROADCAST("broadcast", "200 tasks that read the same 20 MB from a broadcast", 200, SECONDS),
    /** Returns large values. */
    RESULTS("results", "100 tasks that each return 8 MB", 100, SECONDS),
    /** Captures a large value in every task. */
    CAPTURED("captured", "200 tasks that capture the same 20 MB", 200, SECONDS),
    /** Calls a resident, and waits for each answer. */
    CALL("call", "one call of a resident at a time, from update to get", 5_000, P50, P99),
    /** Calls a resident without waiting. */
    CALLS("calls", "20,000 calls of a resident without waiting", 20_000, TASKS),
    /** Reads large residents in rounds. */
    RESIDENT_K_MEANS("resident-k-means", "rounds of k-means on 320 MiB in 16 residents", 10 << 20, ROUND_TIME),
    /** Updates large residents in steps. */
    STENCIL("stencil", "steps of a stencil on 160 MB in two residents", 20_000_000, ROUND_TIME),
    /** Splits a task recursively. */
    SEARCH(
            "search",
            "50,000 subtasks with 10 s of work, compared with a fork/join pool",
            50_000,
            OF_THREAD_POOL,
            SECONDS),
    /** Turns files into files. */
    THUMBNAILS("thumbnails", "thumbnails of 1,000 pictures, compared with a thread pool", 1_000, OF_THREAD_POOL),
    /** Reads many small files. */
    FOLDER(
            "folder",
            "a folder of 100,000 small files, compared with one of 10,000",
            100_000,
            TIMES_SMALL_FOLDER,
            SECONDS),
    /** Runs trivial commands on this machine, if GNU parallel is installed. */
    EACH(
            "each",
            "10,000 trivial commands with gridspace each, compared with GNU parallel",
            10_000,
            TIMES_PARALLEL,
            SECONDS),
    /** Runs a trivial command for each entry of a space on this machine. */
    CONSUME_COMMAND(
            "consume-command",
            "10,000 trivial commands with gridspace consume, compared with gridspace each",
            10_000,
            OF_EACH,
            SECONDS),
    /** Passes the entries of a space on this machine to four Python workers that stay running, if Python is installed. */
    CONSUME_STREAM(
            "consume-stream",
            "200,000 entries for a trivial Python worker with gridspace consume --stream",
            200_000,
            ENTRIES,
            SECONDS),
    /** Runs one trivial task at a time on a new grid, before the JIT compilers have warmed up. */
    FIRST_TRIPS("first-trips", "the first 5,000 round trips of a new program, without warm-up", 5_000, P50, P99),
    /** Runs a long stream of trivial tasks on a new grid. */
    STREAM("stream", "10 million tasks by submitAll: rate over time and peak memory", 10_000_000, STEADINESS),
    /** Runs short tasks on a secured grid whose space is far away. */
    DELAY("delay", "10,000 tasks of 1 ms with TLS and 20 ms of delay in each direction", 10_000, BUSY, TASKS);

    /** The name that selects all task rows. */
    public static final String ALL = "grid";

    private static final int MIN_COUNT = 4;
    private static final int MIN_STREAM_COUNT = 100;

    private final String text;
    private final String title;
    private final int fullCount;

    @SuppressWarnings("ImmutableEnumChecker") // the list is immutable
    private final List<MeasuredQuantity> quantities;

    TaskRow(String text, String title, int fullCount, MeasuredQuantity... quantities) {
        this.text = text;
        this.title = title;
        this.fullCount = fullCount;
        this.quantities = List.of(quantities);
    }

    /** Returns the task rows among the given row names. An empty list selects all rows. */
    public static List<TaskRow> selectedBy(List<String> names) {
        return Stream.of(values())
                .filter(row -> names.isEmpty() || names.contains(ALL) || names.contains(row.text))
                .toList();
    }

    /** Returns the name that selects this row on the command line. */
    public String text() {
        return text;
    }

    /** Returns a one-line description for the help text. */
    public String title() {
        return title;
    }

    /** Returns the number of tasks or elements at the given percentage of the full size. */
    int count(double percent) {
        return Math.max(this == STREAM ? MIN_STREAM_COUNT : MIN_COUNT, (int) Math.round(fullCount * percent / 100));
    }

    /** Returns the quantities that the program replies with. */
    List<MeasuredQuantity> quantities() {
        return quantities;
    }

    /** Returns whether the row measures a grid whose JIT compilers have warmed up. */
    boolean isWarm() {
        return compareTo(TRIVIAL) > 0 && compareTo(FIRST_TRIPS) < 0;
    }

    /** Returns whether the row measures the start of a program, or its first tasks. */
    boolean isCold() {
        return compareTo(TRIVIAL) < 0 || this == FIRST_TRIPS;
    }

    /** Returns whether the row is measured for a system. */
    boolean appliesTo(PeerName system) {
        if (system == PeerName.WATCHED) {
            return this == TRIVIAL || this == ONE_MILLI || this == TEN_MILLIS;
        } else if (system == PeerName.REMOTE) {
            return this == CHAIN || this == BROADCAST || this == RESULTS || this == CAPTURED;
        }
        return switch (this) {
            case START, EXIT -> system != PeerName.LOCAL; // the column of Gridspace shows Grid.local
            case NEW_PROGRAM -> system != PeerName.LOCAL && system != PeerName.THREADS;
            case EACH -> system == PeerName.GRIDSPACE && Files.isExecutable(Path.of("/usr/bin/parallel"));
            case CONSUME_STREAM -> system == PeerName.GRIDSPACE && Files.isExecutable(Path.of("/usr/bin/python3"));
            case CALL, CALLS, RESIDENT_K_MEANS, STENCIL ->
                system != PeerName.HAZELCAST && system != PeerName.IGNITE && system != PeerName.DASK;
            case MAP, MAP_LOOP, K_MEANS, SEARCH, STRAGGLER, THUMBNAILS, FOLDER ->
                system == PeerName.GRIDSPACE || system == PeerName.LOCAL;
            case STREAM, DELAY, CONSUME_COMMAND -> system == PeerName.GRIDSPACE;
            case FIRST_TASKS, FIRST_TRIPS, TRIVIAL, ROUND_TRIP, ONE_MILLI, TEN_MILLIS -> true;
            case CHAIN, BROADCAST, RESULTS, CAPTURED -> true;
        };
    }
}
