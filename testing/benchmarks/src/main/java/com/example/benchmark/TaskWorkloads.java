package com.example.benchmark;

import com.example.benchmark.TaskSystem.Task;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.ObjIntConsumer;
import java.util.stream.LongStream;

/**
 * Runs the workloads of the task benchmarks and checks every result. Measures the time from the first submission to the
 * last result. Confined to one thread.
 */
public final class TaskWorkloads {
    /** The number of equal parts of the stream workload, each of which reports its own rate. */
    public static final int STREAM_INTERVALS = 10;

    private static final int WORKERS = 2;
    private static final int SEEDS = 16;
    private static final int MAX_BURSTS = 10;
    private static final double BURST_SECONDS = 10;
    private static final double ROUND_TRIP_SECONDS = 5;
    private static final int WARM_UP_ROUNDS = 3;
    private static final int SEARCH_LEAVES_PER_MILLI = 5;
    private static final int LOOP_ROUNDS = 200;
    private static final long STRAGGLER_NANOS_PER_TASK = 1_000_000;
    private static final int WARM_UP_SHARE = 20;
    private static final int RESULT_LENGTH = 1_000_000;
    private static final int LINK_LENGTH = 125_000;

    /** Limits the unread tasks that capture 20 MB, because some clients would buffer all of them and run out of heap. */
    private static final int LARGE_TASKS_IN_FLIGHT = 8;

    private final TaskSystem system;
    private final Consumer<double[]> replies;
    private final PartListener parts;

    /** Is told of each measured part of a workload. Warm-ups and baselines are outside these parts. */
    interface PartListener {
        /** Ignores the parts of a run that only provides the expected result. */
        PartListener NONE = new PartListener() {
            @Override
            public void start() {}

            @Override
            public void end(long count) {}
        };

        void start() throws InterruptedException;

        /** Ends a part that has run {@code count} tasks or elements. */
        void end(long count) throws InterruptedException;
    }

    /** The measured part of a workload, which returns its measurement. */
    private interface Part {
        double run() throws InterruptedException, ExecutionException;
    }

    TaskWorkloads(TaskSystem system, Consumer<double[]> replies, PartListener parts) {
        this.system = system;
        this.replies = replies;
        this.parts = parts;
    }

    /**
     * Runs a workload with {@code count} tasks or elements, and replies with the measured values.
     *
     * @throws IllegalStateException if a result is wrong
     */
    void run(String workload, int count) throws InterruptedException, ExecutionException {
        switch (workload) {
            case "first-tasks" -> reply(burst(count));
            case "trivial", "warm-up" -> reply(bestBurst(count));
            case "round-trip" -> roundTrips(count);
            case "first-trips" -> measureRoundTrips(count, Double.POSITIVE_INFINITY);
            case "1ms" -> compute(count, iterationsPerMilli());
            case "10ms" -> compute(count, 10 * iterationsPerMilli());
            case "straggler" -> straggler(count);
            case "map" -> map(count);
            case "map-loop" -> mapLoop(count);
            case "k-means" -> kMeans(count);
            case "captured" -> largeInput(count, false);
            case "broadcast" -> largeInput(count, true);
            case "results" -> largeResults(count);
            case "chain" -> reply(measured(count, () -> timeChain(count)));
            case "thumbnails", "folder", "each", "consume-command", "consume-stream" ->
                replies.accept(FileWorkloads.run(workload, count, system, parts));
            case "call", "calls", "resident-k-means", "stencil" ->
                replies.accept(ResidentWorkloads.run(workload, count, system, parts));
            case "search" -> search(count);
            case "stream" -> stream(count);
            case "delay" -> busy(count);
            default -> throw new IllegalArgumentException("unknown workload " + workload);
        }
    }

    /** Runs a part with {@code count} tasks or elements, whose CPU time the benchmark process measures. */
    private double measured(long count, Part part) throws InterruptedException, ExecutionException {
        parts.start();
        double value = part.run();
        parts.end(count);
        return value;
    }

    /** Submits trivial tasks, then reads their results, and returns the tasks per second. */
    private double burst(int count) throws InterruptedException, ExecutionException {
        IntFunction<Task<Long>> tasks = n -> () -> (long) n * n;
        ObjIntConsumer<Long> results = (value, n) -> check(value == (long) n * n, n);
        return count / measured(count, () -> time(system, count, count, tasks, results));
    }

    /** The time limit starts after the first burst, which alone can exceed it in a system that is still cold. */
    private double bestBurst(int count) throws InterruptedException, ExecutionException {
        double best = burst(count);
        long start = System.nanoTime();
        for (int i = 1; i < MAX_BURSTS && secondsSince(start) < BURST_SECONDS; i++) {
            best = Math.max(best, burst(count));
        }
        return best;
    }

    /**
     * Measures round trips after unmeasured ones, because bursts of tasks do not warm up the code for single tasks in a
     * system that batches them.
     */
    private void roundTrips(int count) throws InterruptedException, ExecutionException {
        for (int i = 0; i < WARM_UP_ROUNDS; i++) {
            timeRoundTrips(count, ROUND_TRIP_SECONDS);
        }
        measureRoundTrips(count, ROUND_TRIP_SECONDS);
    }

    /** Replies with the median and the 99th percentile in microseconds. */
    private void measureRoundTrips(int count, double maxSeconds) throws InterruptedException, ExecutionException {
        parts.start();
        double[] micros = timeRoundTrips(count, maxSeconds);
        parts.end(micros.length);
        Arrays.sort(micros);
        reply(micros[micros.length / 2], micros[micros.length * 99 / 100]);
    }

    private double[] timeRoundTrips(int count, double maxSeconds) throws InterruptedException, ExecutionException {
        double[] micros = new double[count];
        int done = 0;
        for (long start = System.nanoTime(); done < count && secondsSince(start) < maxSeconds; done++) {
            long n = done;
            long before = System.nanoTime();
            check(system.submit(() -> n * n).get() == n * n, n);
            micros[done] = 1e6 * secondsSince(before);
        }
        return Arrays.copyOf(micros, done);
    }

    /** Replies with the longest time in milliseconds until all quick tasks were done, over positions of the long task. */
    private void straggler(int count) throws InterruptedException, ExecutionException {
        long blockedNanos = count * STRAGGLER_NANOS_PER_TASK;
        double worstSeconds = 0;
        int[] positions = {0, count / 10, count / 2, count - count / 10 - 1};
        parts.start();
        for (int position : positions) {
            List<Future<Long>> quick = new ArrayList<>();
            List<Future<Long>> slow = new ArrayList<>();
            long start = System.nanoTime();
            for (int i = 0; i < count; i++) {
                long n = i;
                if (i == position) {
                    slow.add(system.submit(() -> Kernels.block(blockedNanos)));
                }
                quick.add(system.submit(() -> n * n));
            }
            for (int n = 0; n < count; n++) {
                check(quick.get(n).get() == (long) n * n, n);
            }
            worstSeconds = Math.max(worstSeconds, secondsSince(start));
            check(slow.get(0).get() == blockedNanos, position);
        }
        parts.end(positions.length * (count + 1));
        reply(1e3 * worstSeconds);
    }

    /** Replies with the speed in percent of a thread pool that has just run the same tasks. */
    private void compute(int count, int iterations) throws InterruptedException, ExecutionException {
        long[] expected = expectedSpins(iterations);
        IntFunction<Task<Long>> tasks = n -> () -> Kernels.spin(n % SEEDS, iterations);
        ObjIntConsumer<Long> results = (value, n) -> check(value == expected[n % SEEDS], n);
        double baseline;
        try (var threads = new ThreadPoolSystem()) {
            time(threads, count / WARM_UP_SHARE, count, tasks, results);
            baseline = time(threads, count, count, tasks, results);
        }
        time(system, count / WARM_UP_SHARE, count, tasks, results);
        reply(100 * baseline / measured(count, () -> time(system, count, count, tasks, results)));
    }

    /** Replies with the percentage of the time that the workers spent in tasks of 1 ms, and the tasks per second. */
    private void busy(int count) throws InterruptedException, ExecutionException {
        int iterations = iterationsPerMilli();
        long[] expected = expectedSpins(iterations);
        var busyNanos = new AtomicLong();
        IntFunction<Task<long[]>> tasks = n -> () -> Kernels.timedSpin(n % SEEDS, iterations);
        ObjIntConsumer<long[]> results = (value, n) -> {
            check(value[0] == expected[n % SEEDS], n);
            busyNanos.addAndGet(value[1]);
        };
        time(system, count / WARM_UP_SHARE, count, tasks, results);
        busyNanos.set(0);
        double seconds = measured(count, () -> time(system, count, count, tasks, results));
        reply(100 * (busyNanos.get() / 1e9) / WORKERS / seconds, count / seconds);
    }

    /** Replies with the speed in percent of a parallel stream that has just done the same, and the seconds. */
    private void map(int count) throws InterruptedException, ExecutionException {
        int iterations = Math.max(1, iterationsPerMilli() / 1_000);
        double baseline;
        try (var threads = new ThreadPoolSystem()) {
            baseline = timeMapping(threads, count, iterations);
        }
        double seconds = measured(count, () -> timeMapping(system, count, iterations));
        reply(100 * baseline / seconds, seconds);
    }

    private static double timeMapping(TaskSystem on, int count, int iterations) {
        long start = System.nanoTime();
        long sum = on.mapAndReduce(count, SEEDS, iterations);
        double seconds = secondsSince(start);
        checkSum(sum, count, iterations);
        return seconds;
    }

    /** Replies with the speed in percent of a fork/join pool that has just done the same, and the seconds. */
    private void search(int count) throws InterruptedException, ExecutionException {
        int iterations = iterationsPerMilli() / SEARCH_LEAVES_PER_MILLI;
        double baseline;
        try (var threads = new ThreadPoolSystem()) {
            baseline = timeSearch(threads, count, iterations);
        }
        double seconds = measured(count, () -> timeSearch(system, count, iterations));
        reply(100 * baseline / seconds, seconds);
    }

    private static double timeSearch(TaskSystem on, int count, int iterations)
            throws InterruptedException, ExecutionException {
        long start = System.nanoTime();
        checkSum(on.search(count, SEEDS, iterations), count, iterations);
        return secondsSince(start);
    }

    private static void checkSum(long sum, int count, int iterations) {
        long[] values = expectedSpins(iterations);
        if (sum
                != count / SEEDS * Arrays.stream(values).sum()
                        + Arrays.stream(values, 0, count % SEEDS).sum()) {
            throw new IllegalStateException("WRONG RESULT of the reduction");
        }
    }

    /** Replies with the median time of a round with automatic batches: relative to fixed ones, and in microseconds. */
    private void mapLoop(int count) throws InterruptedException {
        timeMapLoop(count);
        parts.start();
        double[] values = timeMapLoop(count);
        parts.end(2L * LOOP_ROUNDS * count);
        reply(values);
    }

    private double[] timeMapLoop(int count) {
        double[] automatic = new double[LOOP_ROUNDS];
        double[] fixed = new double[LOOP_ROUNDS];
        for (int round = 0; round < LOOP_ROUNDS; round++) {
            automatic[round] = timeSquares(count, 0);
            fixed[round] = timeSquares(count, count / (2 * WORKERS));
        }
        Arrays.sort(automatic);
        Arrays.sort(fixed);
        int middle = LOOP_ROUNDS / 2;
        return new double[] {automatic[middle] / fixed[middle], 1e6 * automatic[middle]};
    }

    private double timeSquares(int count, int batchSize) {
        long start = System.nanoTime();
        check(system.sumSquares(count, batchSize) == (count - 1L) * count * (2L * count - 1) / 6, 0);
        return secondsSince(start);
    }

    /** Replies with the mean milliseconds per round, and the speed in percent of a parallel stream. */
    private void kMeans(int rounds) throws InterruptedException, ExecutionException {
        long[][] points = KMeans.randomPoints();
        long[][] expected = KMeans.sequentially(points, rounds);
        double baseline;
        try (var threads = new ThreadPoolSystem()) {
            baseline = timeKMeans(threads, points, rounds, expected);
        }
        double seconds = measured((long) rounds * points.length, () -> timeKMeans(system, points, rounds, expected));
        reply(1e3 * seconds / rounds, 100 * baseline / seconds);
    }

    private static double timeKMeans(TaskSystem on, long[][] points, int rounds, long[][] expected) {
        long start = System.nanoTime();
        if (!Arrays.deepEquals(on.kMeans(points, rounds), expected)) {
            throw new IllegalStateException("WRONG RESULT of k-means");
        }
        return secondsSince(start);
    }

    private void largeInput(int count, boolean isBroadcast) throws InterruptedException, ExecutionException {
        // New values in each run, so that no cache has them.
        double[] data = new SplittableRandom()
                .doubles((long) Kernels.SLICES * Kernels.SLICE_LENGTH)
                .toArray();
        reply(measured(count, () -> timeLargeInput(data, count, isBroadcast)));
    }

    private double timeLargeInput(double[] data, int count, boolean isBroadcast)
            throws InterruptedException, ExecutionException {
        ObjIntConsumer<Double> results = (value, n) -> check(value == Kernels.sliceSum(data, n), n);
        long start = System.nanoTime();
        if (isBroadcast) {
            time(system, count, count, system.broadcast(data), results);
        } else {
            time(system, count, LARGE_TASKS_IN_FLIGHT, n -> () -> Kernels.sliceSum(data, n), results);
        }
        return secondsSince(start);
    }

    /** No two results have a value in common, so a system cannot save work by comparing their content. */
    private void largeResults(int count) throws InterruptedException, ExecutionException {
        IntFunction<Task<double[]>> tasks = n -> () -> Kernels.ramp((long) n * RESULT_LENGTH, RESULT_LENGTH);
        ObjIntConsumer<double[]> results =
                (values, n) -> check(Kernels.isRamp(values, (long) n * RESULT_LENGTH, RESULT_LENGTH), n);
        reply(measured(count, () -> time(system, count, count, tasks, results)));
    }

    private double timeChain(int count) throws InterruptedException, ExecutionException {
        double[] link = Kernels.ramp(0, LINK_LENGTH);
        long start = System.nanoTime();
        for (int n = 0; n < count; n++) {
            double[] previous = link;
            link = system.submit(() -> Kernels.plusOne(previous)).get();
            check(Kernels.isRamp(link, n + 1L, LINK_LENGTH), n);
        }
        return secondsSince(start);
    }

    /** Replies with the tasks per second after each interval, and without a value when all results are checked. */
    private void stream(int count) throws InterruptedException {
        int interval = count / STREAM_INTERVALS;
        int total = interval * STREAM_INTERVALS;
        var seen = new BitSet(total);
        var done = new AtomicInteger();
        parts.start();
        var start = new AtomicLong(System.nanoTime());
        system.streamSquares(total, square -> {
            int n = (int) Math.sqrt((double) square);
            check(n < total && (long) n * n == square && !seen.get(n), n);
            seen.set(n);
            if (done.incrementAndGet() % interval == 0) {
                reply(interval / secondsSince(start.getAndSet(System.nanoTime())));
            }
        });
        parts.end(total);
        check(done.get() == total, seen.nextClearBit(0));
        reply();
    }

    /** Runs tasks with at most {@code window} unread results, and returns the elapsed seconds. */
    private static <T> double time(
            TaskSystem on, int count, int window, IntFunction<Task<T>> tasks, ObjIntConsumer<T> results)
            throws InterruptedException, ExecutionException {
        Deque<Future<T>> unread = new ArrayDeque<>();
        long start = System.nanoTime();
        int submitted = 0;
        for (int read = 0; read < count; read++) {
            while (submitted < count && unread.size() < window) {
                unread.add(on.submit(tasks.apply(submitted++)));
            }
            results.accept(unread.remove().get(), read);
        }
        return secondsSince(start);
    }

    /** Calibrates {@link Kernels#spin}, so that tasks take the same time on every machine. */
    private static int iterationsPerMilli() {
        ThreadMXBean clock = ManagementFactory.getThreadMXBean();
        int trial = 500_000;
        long bestNanos = Long.MAX_VALUE;
        for (int seed = 0; seed < 50; seed++) {
            long before = clock.getCurrentThreadCpuTime();
            check(Kernels.spin(seed, trial) != 0, seed);
            bestNanos = Math.min(bestNanos, clock.getCurrentThreadCpuTime() - before);
        }
        return (int) (trial * 1e6 / bestNanos);
    }

    private static long[] expectedSpins(int iterations) {
        return LongStream.range(0, SEEDS)
                .map(seed -> Kernels.spin(seed, iterations))
                .toArray();
    }

    private void reply(double... values) {
        replies.accept(values);
    }

    private static double secondsSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    static void check(boolean isRight, long task) {
        if (!isRight) {
            throw new IllegalStateException("WRONG RESULT of task " + task);
        }
    }
}
