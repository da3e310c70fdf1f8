package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.Mapping;
import org.gridspace.task.JobSpace;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares chained functions, collectors and reducers with a sequential stream. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MappingCollectTest {
    private static final long[] ONE = {1};
    private final Grid grid = Grid.inProcess();
    private final GridExecutor pool = grid.executor("collect");

    @AfterAll
    void close() {
        pool.close();
        grid.close();
    }

    private static Stream<Integer> upTo(int end) {
        return IntStream.range(0, end).boxed();
    }

    static Stream<Collector<Integer, ?, ?>> collectors() {
        return Stream.of(
                Collectors.toList(),
                Collectors.toUnmodifiableList(),
                Collectors.toSet(),
                Collectors.groupingBy(n -> n % 7, Collectors.counting()),
                Collectors.groupingByConcurrent(n -> n % 7, Collectors.averagingInt(n -> n)),
                Collectors.partitioningBy(n -> n % 3 == 0),
                Collectors.mapping(String::valueOf, Collectors.joining(",", "<", ">")),
                Collectors.toMap(
                        n -> n % 9, n -> n, Integer::sum, () -> new TreeMap<>(Comparator.<Integer>reverseOrder())),
                Collectors.maxBy(Comparator.comparing(n -> n % 101)),
                Collectors.teeing(Collectors.summarizingInt(n -> n), Collectors.counting(), (a, b) -> a + " " + b));
    }

    @ParameterizedTest
    @MethodSource("collectors")
    void collect_anyCollector_equalsASequentialStream(Collector<Integer, ?, ?> collector) {
        for (int count : new int[] {0, 2_000}) {
            Object collected = pool.map(upTo(count), n -> n + 1).map(n -> 3 * n).collect(collector);

            assertThat(collected).isEqualTo(upTo(count).map(n -> 3 * (n + 1)).collect(collector));
        }
    }

    @Test
    void collect_valuesThatCannotBeSent_stayOnTheWorker() {
        assertThat(pool.map(upTo(100), n -> Thread.currentThread())
                        .map(Optional::of)
                        .collect(Collectors.counting()))
                .isEqualTo(100);
    }

    @Test
    void map_onAMapping_keepsItsSettingsAndReplacesIt() {
        Mapping<Integer> first = pool.map(upTo(6), n -> n).batch(3);

        assertThat(first.map(n -> JobSpace.current().taskNumber()).collect(Collectors.toSet()))
                .hasSize(2);
        assertThatThrownBy(first::toList).isInstanceOf(IllegalStateException.class);
    }

    private static long[] addTo(long[] sum, long[] more) {
        sum[0] += more[0];
        return sum;
    }

    @Test
    void reduce_reducerChangesItsFirstArgument_equalsASequentialStream() {
        Supplier<long[][]> table = pool.broadcast(new long[][] {{1}, {2}});

        assertThat(pool.map(upTo(1_000), n -> table.get()[n % 2]).reduce(new long[] {5}, MappingCollectTest::addTo))
                .containsExactly(1_505);
        assertThat(pool.map(upTo(1_000), n -> ONE).reduce(new long[] {5}, MappingCollectTest::addTo))
                .containsExactly(1_005);
    }

    @Test
    void thenApplyAsync_afterAllOf_mayJoinTheCompletedParts() {
        for (int round = 0; round < 5; round++) {
            var gate = new CompletableFuture<Integer>();
            List<CompletableFuture<Integer>> parts = List.of(
                    pool.submit(() -> 1).toCompletableFuture(),
                    CompletableFuture.supplyAsync(() -> 2, pool),
                    gate.thenApplyAsync(n -> n, pool));
            var sum = CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new))
                    .thenApplyAsync(
                            done -> parts.stream()
                                    .mapToInt(CompletableFuture::join)
                                    .sum(),
                            pool);
            gate.complete(4);

            assertThat(sum.join()).isEqualTo(7);
        }
    }
}
