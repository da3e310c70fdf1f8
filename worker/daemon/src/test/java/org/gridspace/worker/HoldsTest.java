package org.gridspace.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HoldsTest {
    private long nanos;
    private final Holds holds = new Holds(10_000, true, () -> nanos);

    @Test
    void after_aTaskThatHasRunLong_growsToTheLongest() {
        assertThat(List.of(holds.after(0), holds.after(6_000), holds.after(60_000)))
                .containsExactly(750L, 3_000L, 10_000L);
        assertThat(Holds.of(2_000).after(0)).isEqualTo(2_000);
    }

    @Test
    void lost_againAndAgain_doublesOnceForEachCauseUntilThingsAreCalm() {
        holds.lost();
        holds.lost();
        assertThat(holds.after(0)).isEqualTo(1_500);
        nanos += TimeUnit.SECONDS.toNanos(2);
        holds.lost();
        holds.recover();
        assertThat(holds.after(0)).isEqualTo(3_000);
        nanos += TimeUnit.SECONDS.toNanos(31);
        holds.recover();
        assertThat(holds.after(0)).isEqualTo(1_500);
    }
}
