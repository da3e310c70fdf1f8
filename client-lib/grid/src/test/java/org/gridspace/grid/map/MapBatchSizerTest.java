package org.gridspace.grid.map;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MapBatchSizerTest {
    private static final long MICROSECOND = 1_000;
    private static final long SECOND = 1_000_000_000;

    private MapBatchSizer sizer = new MapBatchSizer(null, 0);
    private long nowNanos;

    private int size() {
        return sizer.next(-1, MapWindow.MIN);
    }

    /** Runs one batch on the fake clock, and returns its size. */
    private int run(long nanosEach, long bytesEach) {
        int count = size();
        long submittedNanos = nowNanos;
        nowNanos += count * nanosEach;
        sizer.onFinished(count, count * nanosEach, count * bytesEach, submittedNanos, nowNanos);
        return count;
    }

    private void settle(long nanosEach, long bytesEach) {
        for (int i = 0; i < 30; i++) {
            run(nanosEach, bytesEach);
        }
    }

    @Test
    void next_atTheStart_growsQuicklyOnlyWhileBatchesAreTiny() {
        assertThat(IntStream.range(0, 6).map(i -> run(100 * MICROSECOND, 0))).containsExactly(1, 8, 64, 128, 256, 512);
    }

    @Test
    void next_quickElements_settlesAtHalfASecond() {
        settle(MICROSECOND, 0);

        assertThat(size()).isEqualTo(500_000);
    }

    @Test
    void next_slowElements_staysAtOne() {
        settle(SECOND, 0);

        assertThat(size()).isEqualTo(1);
    }

    @Test
    void next_largeResults_settlesAtOneMebibyte() {
        settle(MICROSECOND, 1 << 16);

        assertThat(size()).isEqualTo(16);
    }

    @Test
    void next_elementsThreeTimesAsSlow_shrinksAtOnce() {
        settle(10 * MICROSECOND, 0);

        run(30 * MICROSECOND, 0);

        assertThat(size()).isEqualTo(16_666);
    }

    @Test
    void next_afterABatchRanOutOfTime_startsOverDespiteOlderBatches() {
        settle(MICROSECOND, 0);
        long submittedNanos = nowNanos;

        sizer.onFinished(400_000, sizer.limitNanos(), 0, submittedNanos, nowNanos + 2 * SECOND);
        sizer.onFinished(500_000, SECOND / 4, 0, submittedNanos, nowNanos + 3 * SECOND);

        assertThat(size()).isEqualTo(1);
    }

    @Test
    void next_afterABatchFailed_halves() {
        settle(MICROSECOND, 0);

        sizer.onFailed(500_000, nowNanos);

        assertThat(size()).isEqualTo(250_000);
    }

    @Test
    void next_nearTheEnd_sharesTheRestAmongTheWindow() {
        settle(MICROSECOND, 0);

        assertThat(sizer.next(800_000, 8)).isEqualTo(100_000);
        assertThat(sizer.next(15, 8)).isEqualTo(1);
    }

    @Test
    void next_lastQuickElements_needFewBatches() {
        settle(MICROSECOND, 0);
        int window = 32;
        int batches = 0;

        for (long remaining = 500_000; remaining > window; batches++) {
            remaining -= sizer.next(remaining, window);
        }

        assertThat(batches).isLessThan(80);
    }

    @Test
    void next_jobWithADeadline_leavesTimeForQueueing() {
        sizer = new MapBatchSizer(Duration.ofMillis(1_600), 0);

        settle(MICROSECOND, 0);

        assertThat(size()).isEqualTo(100_000);
    }
}
