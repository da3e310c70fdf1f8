package org.gridspace.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProbeScheduleTest {
    private static final long SEED = 17;

    private final Random random = new Random(SEED);

    @ParameterizedTest
    @CsvSource({
        "5, 0, 3, 5",
        "5, 60000, 3, 5",
        "200, 1000, 5, 120",
        "1000, 0, 21, 120",
        "1000, 5000, 21, 120",
        "1000, 300000, 21, 120",
        "5000, 5000, 21, 600"
    })
    void members_afterAnOutage_returnSoonAndNotAllAtOnce(int members, long outageMillis, int seconds, int perSecond) {
        int[] arrivals = new int[60];
        for (int member = 0; member < members; member++) {
            var schedule = new ProbeSchedule(random);
            long millis = schedule.afterLoss(members, 60_000);
            while (millis < outageMillis) {
                millis += schedule.afterFailure(false);
            }
            arrivals[(int) ((millis - outageMillis) / 1_000)]++;
        }
        assertThat(Arrays.stream(arrivals, 0, seconds).sum()).as("seed " + SEED).isEqualTo(members);
        assertThat(Arrays.stream(arrivals).max().orElseThrow()).isLessThanOrEqualTo(perSecond);
    }

    @Test
    void afterFailure_overloadedTracker_backsOffUntilItAnswers() {
        var schedule = new ProbeSchedule(random);
        assertThat(schedule.afterFailure(true)).isBetween(1_000L, 2_000L);
        assertThat(schedule.afterFailure(true)).isBetween(2_000L, 4_000L);
        assertThat(schedule.afterFailure(true)).isBetween(4_000L, 8_000L);
        schedule.afterAnswer();
        assertThat(schedule.afterFailure(true)).isBetween(1_000L, 2_000L);
    }

    @Test
    void afterLoss_sessionThatEndedAtOnce_pauses() {
        assertThat(new ProbeSchedule(random).afterLoss(1, 0)).isGreaterThanOrEqualTo(ProbeSchedule.RETRY_MILLIS);
    }
}
