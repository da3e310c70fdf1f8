package org.gridspace.cli.system;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.task.JobSpace;

/**
 * A program that does not specify a grid address. The arguments select what it does:
 *
 * <ul>
 *   <li>{@code everywhere N} submits tasks until N workers have run one.
 *   <li>{@code slow N} submits N tasks that each take a minute on their first attempt.
 *   <li>{@code local} runs one task, which reads the file {@code note}, on an embedded grid.
 * </ul>
 */
@SuppressWarnings("checkstyle:RegexpSinglelineJava") // reports to the test on standard output; its tasks simulate work
public final class NearProgram {
    private NearProgram() {}

    /** Runs the mode that the arguments select. */
    public static void main(String[] args) throws Exception {
        try (Grid grid = args[0].equals("local") ? Grid.local(1) : Grid.connect();
                GridExecutor job = grid.executor(args[0])) {
            switch (args[0]) {
                case "everywhere" -> everywhere(job, Integer.parseInt(args[1]));
                case "slow" -> slow(job, Integer.parseInt(args[1]));
                default ->
                    System.out.println(
                            job.submit(() -> Files.readString(Path.of("note"))).get());
            }
        }
    }

    private static void everywhere(GridExecutor job, int count) throws Exception {
        Set<String> workers = new HashSet<>();
        while (workers.size() < count) {
            List<GridFuture<Integer>> tasks = new ArrayList<>();
            for (int i = 0; i < 4 * count; i++) {
                tasks.add(job.submit(() -> {
                    Thread.sleep(200);
                    return 1;
                }));
            }
            for (GridFuture<Integer> task : tasks) {
                task.get();
                workers.add(task.worker().orElseThrow());
            }
        }
        System.out.println("workers " + workers.size());
    }

    private static void slow(GridExecutor job, int count) throws Exception {
        List<GridFuture<Integer>> tasks = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            int number = i;
            tasks.add(job.submit(() -> {
                JobSpace own = JobSpace.current();
                if (own.restore().isEmpty()) {
                    own.checkpoint("begun");
                    System.out.println("begun");
                    Thread.sleep(600_000);
                }
                return number;
            }));
        }
        int sum = 0;
        for (GridFuture<Integer> task : tasks) {
            sum += task.get();
        }
        System.out.println("sum " + sum);
    }
}
