package com.example.benchmark;

import static com.example.benchmark.ResidentKernels.CLUSTERS;
import static com.example.benchmark.ResidentKernels.DIMENSIONS;
import static com.example.benchmark.ResidentKernels.WIDTH;
import static com.example.benchmark.TaskWorkloads.check;

import com.example.benchmark.TaskSystem.Holder;
import com.example.benchmark.TaskWorkloads.PartListener;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** Runs the workloads whose data stays on the workers, and checks their results against threads. Confined to one thread. */
final class ResidentWorkloads {
    private static final int WARM_UPS = 3;
    private static final int PARTS = 16;
    private static final int ROUNDS = 20;
    private static final int STRIPS = 2;
    private static final int STEPS = 200;

    private final TaskSystem system;
    private final PartListener parts;
    private double seconds;

    private ResidentWorkloads(TaskSystem system, PartListener parts) {
        this.system = system;
        this.parts = parts;
    }

    /** Runs a workload, and returns the measured values. */
    static double[] run(String workload, int count, TaskSystem system, PartListener parts)
            throws InterruptedException, ExecutionException {
        var measured = new ResidentWorkloads(system, parts);
        if (workload.startsWith("call")) {
            return workload.equals("call") ? measured.singleCalls(count) : new double[] {measured.callRate(count)};
        }
        boolean isStencil = workload.equals("stencil");
        double[] result = isStencil ? measured.stencil(count) : measured.kMeans(count);
        try (var threads = new ThreadPoolSystem()) {
            var oracle = new ResidentWorkloads(threads, PartListener.NONE);
            check(Arrays.equals(result, isStencil ? oracle.stencil(count) : oracle.kMeans(count)), 0);
        }
        return new double[] {1e3 * measured.seconds / (isStencil ? STEPS : ROUNDS)};
    }

    /** Returns the median and the 99th percentile of a call's time in microseconds. */
    private double[] singleCalls(int count) throws InterruptedException, ExecutionException {
        double[] micros = new double[count];
        try (Holder<long[]> counter = system.hold(() -> new long[1])) {
            for (int n = 0; n < (WARM_UPS + 1) * count; n++) {
                if (n == WARM_UPS * count) {
                    parts.start();
                }
                long start = System.nanoTime();
                check(counter.update(value -> value[0]++).get() == n, n);
                micros[n % count] = (System.nanoTime() - start) / 1e3;
            }
            parts.end(count);
        }
        Arrays.sort(micros);
        return new double[] {micros[count / 2], micros[count * 99 / 100]};
    }

    /** Returns the calls per second of the last of several bursts. */
    private double callRate(int count) throws InterruptedException, ExecutionException {
        try (Holder<long[]> counter = system.hold(() -> new long[1])) {
            for (int burst = 0; burst < WARM_UPS; burst++) {
                burst(counter, burst * count, count);
            }
            measure(count, () -> burst(counter, WARM_UPS * count, count));
        }
        return count / seconds;
    }

    private static void burst(Holder<long[]> counter, int first, int count)
            throws InterruptedException, ExecutionException {
        List<Future<Long>> calls = new ArrayList<>();
        for (int n = 0; n < count; n++) {
            calls.add(counter.update(value -> value[0]++));
        }
        for (int n = 0; n < count; n++) {
            check(calls.get(n).get() == first + n, n);
        }
    }

    /** Returns the centers of {@code count} points. The first round, which waits for the loading, is not measured. */
    private double[] kMeans(int count) throws InterruptedException, ExecutionException {
        int numbers = Math.max(CLUSTERS, count / PARTS) * DIMENSIONS;
        List<Holder<double[]>> points = IntStream.range(0, PARTS)
                .mapToObj(part -> system.hold(() -> ResidentKernels.numbers(part, numbers)))
                .toList();
        double[] centers = ResidentKernels.numbers(0, CLUSTERS * DIMENSIONS);
        moveCenters(points, centers);
        measure(ROUNDS * PARTS, () -> {
            for (int round = 0; round < ROUNDS; round++) {
                moveCenters(points, centers);
            }
        });
        points.forEach(Holder::close);
        return centers;
    }

    private static void moveCenters(List<Holder<double[]>> points, double[] centers)
            throws InterruptedException, ExecutionException {
        double[] now = centers.clone();
        List<double[][]> sums = results(points.stream()
                .map(part -> part.read(numbers -> ResidentKernels.assign(numbers, now)))
                .toList());
        Arrays.setAll(
                centers, i -> total(sums, i / DIMENSIONS, i % DIMENSIONS) / total(sums, i / DIMENSIONS, DIMENSIONS));
    }

    private static double total(List<double[][]> sums, int cluster, int index) {
        return sums.stream().mapToDouble(sum -> sum[cluster][index]).sum();
    }

    /** Returns the first strip's last row after all steps on {@code count} cells. */
    private double[] stencil(int count) throws InterruptedException, ExecutionException {
        int rows = Math.max(2, count / WIDTH / STRIPS);
        List<Holder<double[][]>> strips = IntStream.range(0, STRIPS)
                .mapToObj(strip -> system.hold(() -> ResidentKernels.strip(strip, rows)))
                .toList();
        List<double[][]> edges = results(
                strips.stream().map(strip -> strip.read(ResidentKernels::edges)).toList());
        measure(STEPS * STRIPS, () -> {
            for (int step = 0; step < STEPS; step++) {
                List<Future<double[][]>> next = new ArrayList<>();
                for (int i = 0; i < STRIPS; i++) {
                    double[] above = edges.get((i + STRIPS - 1) % STRIPS)[1];
                    double[] below = edges.get((i + 1) % STRIPS)[0];
                    next.add(strips.get(i).update(strip -> ResidentKernels.step(strip, above, below)));
                }
                edges.clear();
                edges.addAll(results(next));
            }
        });
        strips.forEach(Holder::close);
        return edges.getFirst()[1];
    }

    private static <T> List<T> results(List<Future<T>> calls) throws InterruptedException, ExecutionException {
        List<T> results = new ArrayList<>();
        for (Future<T> call : calls) {
            results.add(call.get());
        }
        return results;
    }

    private interface Part {
        void run() throws InterruptedException, ExecutionException;
    }

    private void measure(int calls, Part part) throws InterruptedException, ExecutionException {
        parts.start();
        long start = System.nanoTime();
        part.run();
        seconds = (System.nanoTime() - start) / 1e9;
        parts.end(calls);
    }
}
