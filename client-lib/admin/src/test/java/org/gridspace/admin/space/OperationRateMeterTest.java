package org.gridspace.admin.space;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.admin.queue.OperationCounter;
import org.junit.jupiter.api.Test;

class OperationRateMeterTest {
    private final OperationRateMeter rateMeter = new OperationRateMeter();

    private boolean look(long millis) {
        return rateMeter.update(new OperationCounter(), List.of(), TimeUnit.MILLISECONDS.toNanos(millis), millis);
    }

    @Test
    void note_rightAfterAnother_leavesTheRatesAtTheirMoment() {
        look(1_000);
        assertThat(look(2_000)).isTrue();
        assertThat(look(2_100)).isFalse();
        assertThat(rateMeter.untilMillis()).isEqualTo(2_000);
    }
}
