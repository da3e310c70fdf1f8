package org.gridspace.grid.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchSizeEstimatorTest {
    private static final long MILLISECOND = 1_000_000;

    private final BatchSizeEstimator sizes = new BatchSizeEstimator();

    private void recordSingles(int count, long nanos) {
        for (int i = 0; i < count; i++) {
            sizes.record(1, nanos, false);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 512", "1, 70", "10, 7", "36, 1", "60000, 1"})
    void steadyTasks_fillAbout70Milliseconds(long millis, int limit) {
        recordSingles(20, millis * MILLISECOND);

        assertThat(sizes.limit()).isEqualTo(limit);
    }

    @Test
    void aFewDelayedResults_doNotShrinkTheBatches() {
        recordSingles(20, MILLISECOND);

        recordSingles(7, 100 * MILLISECOND);

        assertThat(sizes.limit()).isEqualTo(70);
    }

    @Test
    void oneQuickTaskAmongSlowOnes_onlyDoublesTheLimit() {
        recordSingles(20, 100 * MILLISECOND);

        recordSingles(1, 1);

        assertThat(sizes.limit()).isEqualTo(2);
    }

    @Test
    void tasksThatLeaveTheirBatches_endBatching() {
        for (int i = 0; i < 6; i++) {
            sizes.record(0, 0, true);
        }

        assertThat(sizes.limit()).isOne();
    }
}
