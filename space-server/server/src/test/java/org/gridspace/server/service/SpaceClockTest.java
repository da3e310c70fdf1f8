package org.gridspace.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.OptionalLong;
import org.gridspace.server.engine.command.ClockState;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the downtime that a restarted host derives from its wall clock. */
class SpaceClockTest {
    private static final long LAST_STAMP_MILLIS = 1_800_000_000_000L;
    private static final long YEAR_MILLIS = Duration.ofDays(365).toMillis();

    /** The corrected clock can be behind the last command, because space time has started on a clock that was a little fast. */
    @ParameterizedTest
    @CsvSource({"5000, 5000", "-5000, 0"})
    void lead_clockThatWasSetBackIsCorrectedDuringTheStop_doesNotCountTheCorrection(
            long wallAheadMillis, long downtimeMillis) {
        var clock = new SpaceClock(new HostClock(() -> LAST_STAMP_MILLIS + wallAheadMillis, () -> 0, () -> 0));
        var logged = new ClockState(0, 0, -YEAR_MILLIS, -YEAR_MILLIS);

        assertThat(clock.lead(LAST_STAMP_MILLIS, logged, OptionalLong.empty())).isEqualTo(downtimeMillis);
    }
}
