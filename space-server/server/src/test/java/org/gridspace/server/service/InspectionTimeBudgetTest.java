package org.gridspace.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class InspectionTimeBudgetTest {
    private static final long SLICE = TimeUnit.MILLISECONDS.toNanos(1);

    @Test
    void whoeverLooksAllTheTime_getsThreeHundredths() {
        var budget = new InspectionTimeBudget(0);
        long now = 0;
        long used = 0;
        while (now < TimeUnit.MINUTES.toNanos(1)) {
            long pause = budget.pauseNanos(now);
            if (pause == 0) {
                budget.use(SLICE);
                used += SLICE;
                now += SLICE;
            }
            now += pause;
        }
        assertThat(used / (double) now).isBetween(0.025, 0.035);
    }

    @Test
    void pause_afterTheProcessHasStoodStillInAQuery_isUnderASecond() {
        var budget = new InspectionTimeBudget(0);
        budget.use(TimeUnit.SECONDS.toNanos(5));

        assertThat(budget.pauseNanos(0)).isPositive().isLessThan(TimeUnit.SECONDS.toNanos(1));
    }

    @Test
    void whoeverLooksNowAndThen_waitsForNothing() {
        var budget = new InspectionTimeBudget(0);
        for (int second = 1; second < 10; second++) {
            for (int slice = 0; slice < 25; slice++) {
                assertThat(budget.pauseNanos(TimeUnit.SECONDS.toNanos(second))).isZero();
                budget.use(SLICE);
            }
        }
    }
}
