package org.gridspace.viewer.sight;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PaceTest {
    private final Pace pace = new Pace();

    private boolean look(long millis) {
        return pace.note(new Ledger(), List.of(), TimeUnit.MILLISECONDS.toNanos(millis), millis);
    }

    @Test
    void note_rightAfterAnother_leavesTheRatesAtTheirMoment() {
        look(1_000);
        assertThat(look(2_000)).isTrue();
        assertThat(look(2_100)).isFalse();
        assertThat(pace.untilMillis()).isEqualTo(2_000);
    }
}
