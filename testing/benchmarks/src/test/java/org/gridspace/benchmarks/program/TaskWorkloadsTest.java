package org.gridspace.benchmarks.program;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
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
        public void streamSquares(int count, LongConsumer results) {
            LongStream.range(0, count).map(n -> n % (count - 1)).forEach(n -> results.accept(n * n));
        }

        @Override
        public void close() {}
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "first-tasks",
                "trivial",
                "round-trip",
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
        var workloads = new TaskWorkloads(new FaultySystem(), values -> {});
        assertThatIllegalStateException()
                .isThrownBy(() -> workloads.run(workload, 10))
                .withMessageContaining("WRONG RESULT");
    }
}
