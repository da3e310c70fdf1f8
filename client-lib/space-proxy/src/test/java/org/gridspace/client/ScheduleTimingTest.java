package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleTimingTest {
    private static final long HOUR = 3_600_000;
    private static final long DAY = 24 * HOUR;
    private static final long DUE = Instant.parse("2027-01-04T02:00:00Z").toEpochMilli();
    private static final Schedule NIGHTLY = Schedule.cron("0 2 * * *", ZoneOffset.UTC);
    private static final Schedule OFTEN = Schedule.every(Duration.ofSeconds(2));

    @Test
    void of_onTime_doesNotAskTheSpace() {
        ScheduleTiming timing = ScheduleTiming.of(NIGHTLY, DUE, DUE + 20, () -> {
            throw new AssertionError();
        });

        assertThat(timing).isEqualTo(new ScheduleTiming(DUE, DUE + DAY, DAY - 20));
    }

    @ParameterizedTest
    @ValueSource(longs = {5 * HOUR, DAY, 365 * DAY, -HOUR, -365 * DAY})
    void of_oneClockIsWrong_followsTheOther(long error) {
        var right = new ScheduleTiming(DUE, DUE + 2_000, 1_980);

        assertThat(ScheduleTiming.of(OFTEN, DUE, DUE + error, () -> DUE + 20)).isEqualTo(right);
        assertThat(ScheduleTiming.of(OFTEN, DUE, DUE + 2_020, () -> DUE + error).dueMillis())
                .isEqualTo(DUE + 2_000);
    }

    @Test
    void of_afterDowntime_givesTheLatestMissedTime() {
        long now = DUE + 3 * DAY + HOUR;

        assertThat(ScheduleTiming.of(NIGHTLY, DUE, now, () -> now))
                .isEqualTo(new ScheduleTiming(DUE + 3 * DAY, DUE + 4 * DAY, DAY - HOUR));
    }

    @Test
    void of_clocksSetBackByAnHour_repeatsNoTime_andKeepsRunningUntilTheTimesAgree() {
        long stored = DUE;
        long now = DUE - HOUR;
        for (int run = 0; run < 20_000; run++) {
            long clock = now;
            ScheduleTiming timing = ScheduleTiming.of(OFTEN, stored, now, () -> clock);
            assertThat(timing.dueMillis()).isEqualTo(stored);
            assertThat(timing.delayMillis()).isBetween(2_000L, 2_200L);
            stored = timing.nextMillis();
            now += timing.delayMillis();
        }

        assertThat(stored).isEqualTo(now);
    }

    @Test
    void of_clocksSetBackByFiveHours_runsANightlyScheduleOnce() {
        long now = DUE - 5 * HOUR;

        ScheduleTiming timing = ScheduleTiming.of(NIGHTLY, DUE, now, () -> now);

        assertThat(timing.dueMillis()).isEqualTo(DUE);
        assertThat(timing.nextMillis()).isEqualTo(DUE + DAY);
    }

    @Test
    void of_timeStoredByAClockThatWasADayAhead_returnsToThePresent() {
        long now = DUE + 20;

        assertThat(ScheduleTiming.of(OFTEN, DUE + DAY, now, () -> now))
                .isEqualTo(new ScheduleTiming(DUE, DUE + 2_000, 1_980));
        assertThat(ScheduleTiming.of(NIGHTLY, DUE + DAY, now, () -> now))
                .isEqualTo(new ScheduleTiming(DUE, DUE + DAY, DAY - 20));
    }
}
