package org.gridspace.task.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.gridspace.task.sync.GridAtomicLong;
import org.gridspace.task.sync.GridAtomicReference;
import org.gridspace.task.sync.GridCountDownLatch;
import org.gridspace.task.sync.GridMap;
import org.gridspace.task.sync.GridQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the engine recognizes the contents that the client's maps, queues and atomic values store. */
class LastingContentsTest {
    private final EngineSpace space = new EngineSpace(getClass().getClassLoader());

    @AfterEach
    void stop() {
        space.close();
    }

    private void assertLastsUntilEmptied(String name, Supplier<Cell> first, Consumer<Cell> fill, Consumer<Cell> empty) {
        assertThat(space.outlastsItsLease(name, first, cell -> {})).as("new").isFalse();
        assertThat(space.outlastsItsLease(name, first, fill)).as("filled").isTrue();
        assertThat(space.outlastsItsLease(name, first, cell -> {}))
                .as("used again")
                .isTrue();
        assertThat(space.outlastsItsLease(name, first, empty)).as("emptied").isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300})
    void map_withOneMappingLeft_lastsUntilEmptied(int largestSize) {
        assertLastsUntilEmptied(
                "map:m",
                Cell::new,
                cell -> {
                    var map = new GridMap<Integer, String>(cell);
                    IntStream.range(0, largestSize).forEach(key -> map.put(key, "v"));
                    IntStream.range(1, largestSize).forEach(map::remove);
                },
                cell -> assertThat(new GridMap<Integer, String>(cell).remove(0)).isEqualTo("v"));
    }

    @Test
    void map_ofEmptyMaps_lastsUntilEmptied() {
        assertLastsUntilEmptied(
                "map:m",
                Cell::new,
                cell -> IntStream.range(0, 4).forEach(key -> new GridMap<>(cell).put(key, new GridMap<>())),
                cell -> new GridMap<>(cell).clear());
    }

    @Test
    void queue_withElements_lastsUntilEmptied() {
        assertLastsUntilEmptied(
                "queue:q",
                () -> GridQueue.make(10),
                cell -> new GridQueue<String>(cell).addAll(List.of("a", "b")),
                cell -> {
                    var queue = new GridQueue<String>(cell);
                    assertThat(List.of(queue.remove(), queue.remove())).containsExactly("a", "b");
                });
    }

    @ParameterizedTest
    @ValueSource(longs = {1, -1, Long.MIN_VALUE})
    void atomicLong_otherThanZero_lasts(long value) {
        assertLastsUntilEmptied(
                "atomicLong:n",
                Cell::new,
                cell -> new GridAtomicLong(cell).set(value),
                cell -> assertThat(new GridAtomicLong(cell).getAndSet(0)).isEqualTo(value));
    }

    @Test
    void atomicReference_otherThanNull_lasts() {
        assertLastsUntilEmptied(
                "atomicReference:r",
                Cell::new,
                cell -> GridAtomicReference.in(cell).set(""),
                cell -> assertThat(GridAtomicReference.in(cell).getAndSet(null)).isEqualTo(""));
    }

    @Test
    void sharedObject_evenInItsInitialState_lasts() {
        assertThat(space.outlastsItsLease("share:visits", Cell::new, cell -> {}))
                .isTrue();
    }

    @Test
    void latch_withACount_expires() {
        assertThat(space.outlastsItsLease("countDownLatch:l", () -> GridCountDownLatch.make(2), cell -> {}))
                .isFalse();
    }
}
