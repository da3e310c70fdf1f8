package org.gridspace.grid.map;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.LongSupplier;
import org.gridspace.grid.state.TaskWindow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MapWindowTest {
    private static final long MILLISECOND = 1_000_000;
    private static final long BATCH_NANOS = 500 * MILLISECOND;

    private static final LongSupplier MANY_SLOTS = () -> 100_000;
    private final MapWindow window = new MapWindow();

    private record Batch(long submittedNanos, long arrivalNanos) {}

    /** Runs a simulated grid for a minute of fake time, and returns the share of that time in which its slots worked. */
    private double simulate(int slots, long latencyNanos) {
        Queue<Long> freeAtNanos = new PriorityQueue<>(Collections.nCopies(slots, 0L));
        Queue<Batch> running = new ArrayDeque<>();
        long now = 0;
        long finished = 0;
        while (now < 60_000 * MILLISECOND) {
            while (running.size() < window.size()) {
                long end = Math.max(freeAtNanos.remove(), now + latencyNanos) + BATCH_NANOS;
                freeAtNanos.add(end);
                running.add(new Batch(now, end + latencyNanos));
            }
            Batch batch = running.remove();
            now = batch.arrivalNanos;
            finished++;
            window.onFinished(BATCH_NANOS, now - batch.submittedNanos, true);
        }
        return (double) finished * BATCH_NANOS / slots / now;
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "16, 1", "16, 40", "500, 1", "500, 40"})
    void size_onAnyGrid_keepsTheSlotsBusyWithAShortQueue(int slots, long latencyMillis) {
        assertThat(simulate(slots, latencyMillis * MILLISECOND)).isGreaterThan(0.9);
        assertThat(window.size()).isBetween(slots, Math.max(MapWindow.MIN, 4 * slots));
    }

    @Test
    void size_afterTheGridHasShrunk_narrows() {
        simulate(100, MILLISECOND);

        simulate(10, MILLISECOND);

        assertThat(window.size()).isLessThanOrEqualTo(40);
    }

    @Test
    void size_programReadsSlowly_doesNotWiden() {
        for (int i = 0; i < 100; i++) {
            window.onFinished(BATCH_NANOS, BATCH_NANOS, false);
        }

        assertThat(window.size()).isEqualTo(MapWindow.MIN);
    }

    @Test
    void size_noBatchFinishesForTenSeconds_widensToTheMaximum() {
        for (int i = 0; i < 100; i++) {
            window.onSilence(100 * MILLISECOND, MANY_SLOTS);
        }

        assertThat(window.size()).isEqualTo(MapWindow.MAX);
    }

    @ParameterizedTest
    @CsvSource({"16, 8", "512, 32"})
    void size_streamWithoutAResult_widensOnlyAsFarAsItsMemoryAllows(long mebibytes, int expected) {
        MapWindow stream = MapWindow.ofStream(mebibytes << 20);
        for (int i = 0; i < 100; i++) {
            stream.onSilence(100 * MILLISECOND, MANY_SLOTS);
        }
        assertThat(stream.size()).isEqualTo(expected);

        stream.onFinished(BATCH_NANOS, BATCH_NANOS, false);
        stream.onSilence(2 * BATCH_NANOS, MANY_SLOTS);

        assertThat(stream.size()).isEqualTo(2 * expected);
    }

    @Test
    void size_withAMinimum_startsThereAndDoesNotShrink() {
        MapWindow wide = MapWindow.atLeast(300);

        wide.onFinished(BATCH_NANOS, 100 * BATCH_NANOS, false);

        assertThat(wide.size()).isEqualTo(300);
    }

    @Test
    void size_inAGridWithManySlots_widensToSeveralBatchesForEachSlot() {
        int slots = 8_000;
        for (int i = 0; i < 200; i++) {
            window.fitTo(() -> slots * TaskWindow.TASKS_PER_SLOT);
            window.onSilence(100 * MILLISECOND, MANY_SLOTS);
        }

        assertThat(window.size()).isBetween(3 * slots, 4 * slots);
    }

    @Test
    void size_longOutageOfASmallGrid_staysSmall() {
        for (int i = 0; i < 6_000; i++) {
            window.onSilence(100 * MILLISECOND, () -> 4);
        }

        assertThat(window.size()).isLessThan(100);
    }
}
