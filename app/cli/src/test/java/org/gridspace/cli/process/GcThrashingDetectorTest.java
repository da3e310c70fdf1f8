package org.gridspace.cli.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GcThrashingDetectorTest {
    private final GcThrashingDetector load = new GcThrashingDetector();

    /**
     * Simulates a minute of garbage collections with pauses between them. Returns the milliseconds until the detector
     * reports thrashing, or -1 if it never does.
     */
    private long givenUpAfter(long lengthMillis, long pauseMillis, double full) {
        for (long now = 1_000; now < 61_000; now += lengthMillis + pauseMillis) {
            if (load.add(now, lengthMillis, full)) {
                return now - 1_000;
            }
        }
        return -1;
    }

    @Test
    void add_collectionsWithoutPause_givesUpAfterSeconds() {
        assertThat(givenUpAfter(100, 2, 0.99)).isBetween(4_500L, 6_000L);
    }

    @Test
    void add_longCollectionsOfALargeHeap_givesUpAfterSeveral() {
        assertThat(givenUpAfter(3_000, 10, 0.99)).isBetween(15_000L, 30_000L);
    }

    @Test
    void add_halfOfTheTime_goesOn() {
        assertThat(givenUpAfter(100, 100, 0.99)).isEqualTo(-1);
    }

    @Test
    void add_heapThatIsntFull_goesOn() {
        assertThat(givenUpAfter(100, 2, 0.5)).isEqualTo(-1);
    }

    @Test
    void add_machineSleptDuringOneCollection_goesOn() {
        for (int i = 0; i < 10; i++) {
            assertThat(load.add(1_000 + i * 10L, 9, 0.9)).isFalse();
        }
        assertThat(load.add(1_100, 3_600_000, 0.9)).isFalse();
        assertThat(load.add(3_601_101, 9, 0.9)).isFalse();
    }
}
