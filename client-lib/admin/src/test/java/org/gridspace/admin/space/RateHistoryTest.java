package org.gridspace.admin.space;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Offset.offset;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.admin.queue.OperationCounter;
import org.junit.jupiter.api.Test;

class RateHistoryTest {
    private final RateHistory history = new RateHistory();

    private void add(long seconds, long written) {
        history.add(1_000 * seconds, TimeUnit.SECONDS.toNanos(seconds), new OperationCounter.Count(written, 0, 0), 0);
    }

    /** Returns the total number of writes: the sum of each point's rate multiplied by its interval. */
    private double sum() {
        List<RateHistory.Point> points = history.points();
        double sum = 0;
        long before = 1_000;
        for (RateHistory.Point point : points) {
            sum += point.written() * (point.at() - before) / 1000;
            before = point.at();
        }
        return sum;
    }

    @Test
    void whatHappensBetweenTwoPoints_isInTheNextOne() {
        add(1, 0);
        add(2, 100_000);
        assertThat(sum()).isEqualTo(100_000);
        for (int second = 3; second < 40; second++) {
            add(second, 100_000 + second);
            assertThat(sum()).isCloseTo(100_000 + second, offset(0.1));
        }
        assertThat(history.points()).hasSizeLessThan(6);
    }
}
