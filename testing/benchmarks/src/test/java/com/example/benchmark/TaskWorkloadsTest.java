package com.example.benchmark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TaskWorkloadsTest {
    /** Falsifies every result slightly, and delivers one result of a stream twice instead of the last one. */
    private static final class FaultySystem implements TaskSystem {
        @Override
        @SuppressWarnings("unchecked") // the falsified value has the type of the result
        public <T> Future<T> submit(Task<T> task) {
            try {
                return CompletableFuture.completedFuture((T) falsify(task.call()));
            } catch (Exception e) {
                return CompletableFuture.failedFuture(e);
            }
        }

        private static Object falsify(Object result) {
            if (result instanceof Long number) {
                return number + 1;
            } else if (result instanceof Double number) {
                return number + 1;
            } else if (result instanceof long[] numbers) {
                numbers[0]++;
            } else if (result instanceof double[] numbers) {
                numbers[numbers.length - 1]++;
            }
            return result;
        }

        @Override
        public IntFunction<Task<Double>> broadcast(double[] data) {
            return slice -> () -> Kernels.sliceSum(data, slice);
        }

        @Override
        public long mapAndReduce(int count, int seeds, int iterations) {
            return LongStream.range(1, count)
                    .map(n -> Kernels.spin(n % seeds, iterations))
                    .sum();
        }

        @Override
        public long[][] kMeans(long[][] points, int rounds) {
            long[][] centers = KMeans.sequentially(points, rounds);
            centers[0][0]++;
            return centers;
        }

        @Override
        public void streamSquares(int count, LongConsumer results) {
            LongStream.range(0, count).map(n -> n % (count - 1)).forEach(n -> results.accept(n * n));
        }

        @Override
        public void close() {}
    }

    /** Runs tasks in the caller's thread, and compares the reported size of each part with the work done in it. */
    private static final class CountingSystem implements TaskSystem, TaskWorkloads.PartListener {
        private final List<Long> parts = new ArrayList<>();
        private long done;

        @Override
        public void start() {
            done = 0;
        }

        @Override
        public void end(long count) {
            assertThat(count).isEqualTo(done);
            parts.add(count);
        }

        @Override
        public <T> Future<T> submit(Task<T> task) {
            done++;
            var future = new FutureTask<>(task);
            future.run();
            return future;
        }

        @Override
        public IntFunction<Task<Double>> broadcast(double[] data) {
            return slice -> () -> Kernels.sliceSum(data, slice);
        }

        @Override
        public long mapAndReduce(int count, int seeds, int iterations) {
            done += count;
            return LongStream.range(0, count)
                    .map(n -> Kernels.spin(n % seeds, iterations))
                    .sum();
        }

        @Override
        public long[][] kMeans(long[][] points, int rounds) {
            done += (long) rounds * points.length;
            return KMeans.sequentially(points, rounds);
        }

        @Override
        public void streamSquares(int count, LongConsumer results) {
            done += count;
            LongStream.range(0, count).forEach(n -> results.accept(n * n));
        }

        @Override
        public void close() {}
    }

    /** With 20 tasks, the workloads that warm up run at least one task for that. */
    @ParameterizedTest
    @CsvSource({
        "first-tasks, 20",
        "trivial, 20",
        "round-trip, 20",
        "first-trips, 20",
        "k-means, 200000",
        "1ms, 20",
        "straggler, 84",
        "map, 20",
        "captured, 20",
        "broadcast, 20",
        "results, 20",
        "chain, 20",
        "stream, 20",
        "delay, 20"
    })
    void run_anyWorkload_reportsMeasuredPartsWithoutTheWarmUp(String workload, long tasks) throws Exception {
        var system = new CountingSystem();
        new TaskWorkloads(system, values -> {}, system).run(workload, 20);
        assertThat(system.parts).containsOnly(tasks);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "first-tasks",
                "trivial",
                "round-trip",
                "first-trips",
                "k-means",
                "1ms",
                "10ms",
                "straggler",
                "map",
                "captured",
                "broadcast",
                "results",
                "chain",
                "stream",
                "delay"
            })
    void run_withAWrongResult_fails(String workload) {
        var workloads = new TaskWorkloads(new FaultySystem(), values -> {}, new CountingSystem());
        assertThatIllegalStateException()
                .isThrownBy(() -> workloads.run(workload, 10))
                .withMessageContaining("WRONG RESULT");
    }

    /** Hazelcast and Ignite compile against these classes and reflect on them, without Gridspace on their class path. */
    @ParameterizedTest
    @ValueSource(classes = {TaskSystem.class, TaskWorkloads.class, TaskProgram.class})
    void sharedClasses_nameNoClassOfTheClientLibrary(Class<?> shared) throws IOException {
        try (InputStream in = shared.getResourceAsStream(shared.getSimpleName() + ".class")) {
            assertThat(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1))
                    .doesNotContain("org/gridspace/task/", "org/gridspace/grid/");
        }
    }
}
