package org.gridspace.client.clock;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SpaceClockEstimateTest {
    private static final long MILLI = 1_000_000;

    @Test
    void estimate_changesOnlyWhenAMeasurementContradictsIt() {
        var clock = new SpaceClockEstimate();
        clock.measure(-10 * MILLI, 5_000, -8 * MILLI);
        assertThat(clock.toMicros(-9 * MILLI)).isEqualTo(5_000_500);

        clock.measure(0, 5_010, 900 * MILLI); // a slow reply
        assertThat(clock.toMicros(-9 * MILLI)).isEqualTo(5_000_500);

        clock.measure(1_000 * MILLI, 4_000, 1_001 * MILLI); // the space's clock has stopped
        assertThat(clock.toMicros(1_000 * MILLI)).isEqualTo(4_001_000);
    }
}
