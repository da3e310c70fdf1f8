package org.gridspace.benchmarks.scale;

import static org.gridspace.benchmarks.scale.GridProcesses.ask;
import static org.gridspace.benchmarks.scale.SimulatedGrid.OWNERS;
import static org.gridspace.benchmarks.scale.SimulatedGrid.owner;

import java.io.IOException;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.process.ChildProcess;
import org.gridspace.benchmarks.scale.ConnectionTable.Connection;
import org.gridspace.benchmarks.scale.UsageWindow.Usage;

/** Measures the {@link ScaleRow}s on a running grid. Confined to one thread. */
final class Scenarios {
    private static final int ONE_TASK_JOBS = 3;
    private static final int MIN_TASKS_PER_SLOT = 3;
    private static final long SETTLE_SECONDS = 20;

    /** The number of tasks per slot over which shares are measured. With fewer, single tasks decide the result. */
    private static final int SHARE_ROUNDS = 30;

    /** The rate at which two cores can connect nodes to the spaces of several owners. */
    private static final int JOINING_NODES_PER_SECOND = 8;

    private static final double FILLED_SHARE = 0.9;

    /** Long enough for the members to turn to gossip. */
    private static final long OUTAGE_SECONDS = 5;

    private final SimulatedGrid grid;
    private final int slots;
    private final long settleSeconds;
    private final long windowSeconds;
    private final long taskMillis;
    private final int largeJobTasks;

    Scenarios(SimulatedGrid grid, ScaleOptions options) {
        this.grid = grid;
        boolean isQuick = options.isQuick();
        taskMillis = options.taskMillis();
        slots = grid.size() * SimulatedGrid.SLOTS;
        settleSeconds = isQuick ? 5 : SETTLE_SECONDS;
        windowSeconds = isQuick ? 20 : 40;
        int tasksPerSlot = (int) Math.max(MIN_TASKS_PER_SLOT, (isQuick ? 8_000 : 24_000) / taskMillis);
        largeJobTasks = options.largeJobTasks().orElse(tasksPerSlot * slots);
    }

    Map<MeasuredQuantity, Double> measure(ScaleRow row) throws IOException, InterruptedException {
        return switch (row) {
            case IDLE -> idle();
            case ONE_TASK -> oneTask();
            case LARGE_JOB -> largeJob();
            case TEN_OWNERS -> tenOwners();
            case RESTART -> restart();
        };
    }

    private Map<MeasuredQuantity, Double> perNode(Usage usage) {
        Map<MeasuredQuantity, Double> figures = new EnumMap<>(MeasuredQuantity.class);
        figures.put(
                MeasuredQuantity.NODE_CONNECTIONS, (double) usage.connections().size() / grid.size());
        figures.put(MeasuredQuantity.NODE_THREADS, (double) usage.nodeThreads() / grid.size());
        figures.put(MeasuredQuantity.TRACKER_THREADS, (double) usage.trackerThreads());
        figures.put(MeasuredQuantity.TRACKER_TRAFFIC, usage.trackerBytes() / usage.seconds() / grid.size());
        return figures;
    }

    private Map<MeasuredQuantity, Double> idle() throws IOException, InterruptedException {
        TimeUnit.SECONDS.sleep(settleSeconds);
        var window = new UsageWindow(grid);
        TimeUnit.SECONDS.sleep(windowSeconds);
        Usage usage = window.end();
        Map<MeasuredQuantity, Double> figures = perNode(usage);
        figures.put(MeasuredQuantity.NODE_TRAFFIC, usage.bytes() / usage.seconds() / grid.size());
        return figures;
    }

    /** Runs a first job, so that the measured ones neither load classes nor upload the class path. */
    private void warmUp() throws IOException, InterruptedException {
        grid.connectOwners(1);
        grid.setTaskMillis(0);
        ask(grid.master(), "run " + owner(0) + " 1");
    }

    /** Each job is the first in its space. Reports the median time, and the most workers that connected to one space. */
    private Map<MeasuredQuantity, Double> oneTask() throws IOException, InterruptedException {
        warmUp();
        grid.connectOwners(1 + ONE_TASK_JOBS);
        long[] millis = new long[ONE_TASK_JOBS];
        var window = new UsageWindow(grid);
        for (int job = 0; job < ONE_TASK_JOBS; job++) {
            long startMillis = System.currentTimeMillis();
            millis[job] = Long.parseLong(ask(grid.master(), "run " + owner(1 + job) + " 1")) - startMillis;
            TimeUnit.SECONDS.sleep(1); // workers that come too late count too
        }
        Set<Connection> connections = window.end().connections();
        long woken = IntStream.rangeClosed(1, ONE_TASK_JOBS)
                .mapToLong(job -> countTo(SimulatedGrid.FIRST_HOST + job, connections))
                .max()
                .orElseThrow();
        Arrays.sort(millis);
        return Map.of(
                MeasuredQuantity.FIRST_TASK, (double) millis[ONE_TASK_JOBS / 2],
                MeasuredQuantity.WOKEN_WORKERS, (double) woken);
    }

    private static long countTo(int server, Set<Connection> connections) {
        return connections.stream().filter(each -> each.server() == server).count();
    }

    private Map<MeasuredQuantity, Double> largeJob() throws IOException, InterruptedException {
        warmUp();
        grid.setTaskMillis(taskMillis);
        long requests = grid.requests();
        var window = new UsageWindow(grid);
        long startMillis = System.currentTimeMillis();
        long endMillis = Long.parseLong(ask(grid.master(), "run " + owner(0) + " " + largeJobTasks));
        Usage usage = window.end();
        Map<MeasuredQuantity, Double> figures = perNode(usage);
        figures.put(MeasuredQuantity.TASK_REQUESTS, (double) (grid.requests() - requests) / largeJobTasks);
        figures.put(MeasuredQuantity.TASK_BYTES, (double) usage.bytes() / largeJobTasks);
        List<TaskRun> runs = grid.runs();
        figures.put(MeasuredQuantity.BUSY, busyPercent(runs, startMillis, endMillis));
        TaskRun.firstTimeWith((long) Math.ceil(FILLED_SHARE * slots), runs)
                .ifPresent(millis -> figures.put(MeasuredQuantity.FILL_TIME, (millis - startMillis) / 1e3));
        return figures;
    }

    private double busyPercent(List<TaskRun> runs, long fromMillis, long toMillis) {
        long busy = runs.stream()
                .mapToLong(run -> run.millisWithin(fromMillis, toMillis))
                .sum();
        return 100.0 * busy / slots / (toMillis - fromMillis);
    }

    /**
     * Each owner submits three times as many tasks as its share can run until the window ends. All jobs are opened first,
     * because an owner who starts early gets less afterwards. For the same reason, the large job's owner does not compete.
     */
    private Map<MeasuredQuantity, Double> tenOwners() throws IOException, InterruptedException {
        grid.connectOwners(1 + OWNERS);
        grid.setTaskMillis(0);
        for (int i = 1; i <= OWNERS; i++) {
            ask(grid.master(), "open " + owner(i));
        }
        grid.setTaskMillis(taskMillis);
        long joinSeconds = SETTLE_SECONDS + grid.size() / JOINING_NODES_PER_SECOND;
        long shareMillis = SHARE_ROUNDS * taskMillis;
        long tasks = 3 * slots * (TimeUnit.SECONDS.toMillis(joinSeconds) + shareMillis) / taskMillis / OWNERS;
        for (int i = 1; i <= OWNERS; i++) {
            ask(grid.master(), "begin " + owner(i) + " " + tasks);
        }
        TimeUnit.SECONDS.sleep(joinSeconds);
        long requests = grid.requests();
        var window = new UsageWindow(grid);
        long fromMillis = System.currentTimeMillis();
        TimeUnit.MILLISECONDS.sleep(shareMillis);
        long toMillis = System.currentTimeMillis();
        Usage usage = window.end();
        requests = grid.requests() - requests;
        List<TaskRun> runs = grid.runs();

        LongSummaryStatistics shares = IntStream.rangeClosed(1, OWNERS)
                .mapToLong(i -> runs.stream()
                        .filter(run -> run.owner().equals(owner(i)))
                        .mapToLong(run -> run.millisWithin(fromMillis, toMillis))
                        .sum())
                .summaryStatistics();
        double mean = shares.getAverage();
        double done = (double) shares.getSum() / taskMillis;
        Map<MeasuredQuantity, Double> figures = perNode(usage);
        figures.put(MeasuredQuantity.TASK_REQUESTS, requests / done);
        figures.put(MeasuredQuantity.TASK_BYTES, usage.bytes() / done);
        figures.put(MeasuredQuantity.BUSY, busyPercent(runs, fromMillis, toMillis));
        figures.put(
                MeasuredQuantity.SHARE_ERROR, 100 * Math.max(shares.getMax() - mean, mean - shares.getMin()) / mean);
        return figures;
    }

    /** Kills the tracker, and starts a new one that knows no members. The time counts from when it is ready. */
    private Map<MeasuredQuantity, Double> restart() throws IOException, InterruptedException {
        ConnectionTable table = grid.connections();
        grid.tracker().kill();
        var recovery = new FutureTask<>(() -> {
            TimeUnit.SECONDS.sleep(OUTAGE_SECONDS);
            ChildProcess tracker = grid.relaunchTracker();
            tracker.awaitReady(GridProcesses.TIMEOUT);
            long readyNanos = System.nanoTime();
            grid.awaitListed();
            return (System.nanoTime() - readyNanos) / 1e9;
        });
        var thread = new Thread(recovery, "gridspace-restart");
        thread.start();
        try {
            long opened = 0;
            double peak = 0;
            for (long sampledNanos = System.nanoTime(); !recovery.isDone(); ) {
                TimeUnit.SECONDS.sleep(1);
                ConnectionTable now = grid.connections();
                long nanos = System.nanoTime();
                Set<Connection> fresh = now.openedSince(table);
                opened += fresh.size();
                peak = Math.max(peak, countTo(SimulatedGrid.TRACKER, fresh) * 1e9 / (nanos - sampledNanos));
                table = now;
                sampledNanos = nanos;
            }
            return Map.of(
                    MeasuredQuantity.RECOVERY_TIME,
                    recovery.get(),
                    MeasuredQuantity.NODE_CONNECTIONS,
                    (double) opened / grid.size(),
                    MeasuredQuantity.TRACKER_PEAK,
                    peak);
        } catch (ExecutionException e) {
            throw new IOException(String.valueOf(e.getCause()), e);
        } finally {
            thread.interrupt();
            thread.join();
        }
    }
}
