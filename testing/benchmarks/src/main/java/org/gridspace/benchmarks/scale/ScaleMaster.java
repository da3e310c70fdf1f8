package org.gridspace.benchmarks.scale;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.gridspace.grid.ConnectOptions;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;

/**
 * Main class of the process that submits jobs, through the public API. Each owner has its own credentials and uses the
 * space of its own node. Confined to one thread. The process answers these commands:
 *
 * <ul>
 *   <li>{@code connect OWNER TRACKER} connects to the owner's space.
 *   <li>{@code run OWNER TASKS} runs a job, and returns the time at which its last result arrived.
 *   <li>{@code open OWNER} starts a job, runs one task, and leaves the job open.
 *   <li>{@code begin OWNER TASKS} submits tasks to the open job without waiting for them.
 * </ul>
 */
public final class ScaleMaster {
    /** The result of every task. */
    static final int RESULT = 42;

    private static final Duration CONNECT_TIMEOUT = Duration.ofMinutes(2);

    private final Path folder;
    private final Map<String, Grid> grids = new HashMap<>();
    private final Map<String, GridExecutor> openJobs = new HashMap<>();
    private final ExecutorService submitters = Executors.newCachedThreadPool();

    private ScaleMaster(Path folder) {
        this.folder = folder;
    }

    /** Answers commands until standard input is closed. The argument is the directory with the owners' credentials. */
    public static void main(String[] args) {
        CommandLoop.serve(new ScaleMaster(Path.of(args[0]))::execute, Executors.newSingleThreadExecutor());
    }

    private Object execute(String command, List<String> arguments) throws ExecutionException, InterruptedException {
        switch (command) {
            case "connect" -> connect(arguments.get(0), arguments.get(1));
            case "run" -> {
                return run(arguments.get(0), Integer.parseInt(arguments.get(1)));
            }
            case "open" -> {
                GridExecutor job = newJob(arguments.get(0));
                submit(job, 1).get(0).get();
                openJobs.put(arguments.get(0), job);
            }
            case "begin" -> {
                GridExecutor job = Objects.requireNonNull(openJobs.get(arguments.get(0)));
                submitters.submit(() -> submit(job, Integer.parseInt(arguments.get(1))));
            }
            default -> throw new IllegalArgumentException("unknown command");
        }
        return "";
    }

    private void connect(String owner, String tracker) {
        ConnectOptions options = ConnectOptions.builder()
                .credentials(folder.resolve(owner))
                .timeout(CONNECT_TIMEOUT)
                .build();
        grids.computeIfAbsent(owner, space -> Grid.connect("jini://" + tracker + "/" + space, options));
    }

    private GridExecutor newJob(String owner) {
        return Objects.requireNonNull(grids.get(owner))
                .executor("scale", JobOptions.builder().anyWorker().build());
    }

    private long run(String owner, int tasks) throws ExecutionException, InterruptedException {
        try (GridExecutor job = newJob(owner)) {
            for (Future<Integer> task : submit(job, tasks)) {
                if (task.get() != RESULT) {
                    throw new IllegalStateException("a task returned " + task.get() + " instead of " + RESULT);
                }
            }
            return System.currentTimeMillis();
        }
    }

    private static List<Future<Integer>> submit(GridExecutor job, int tasks) {
        List<Future<Integer>> futures = new ArrayList<>();
        for (int i = 0; i < tasks; i++) {
            futures.add(job.submit(() -> RESULT));
        }
        return futures;
    }
}
