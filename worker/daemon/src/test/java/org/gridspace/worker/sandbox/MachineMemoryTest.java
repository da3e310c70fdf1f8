package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineMemoryTest {
    @ParameterizedTest
    @CsvSource({"1000, 8000, 6000", "7000, 8000, 7000", "9000, 8000, 7488", "4000, 1200, 900"})
    void sharedLimit_ofAnyConfiguredMemory_leavesRoomForTheWorker(long configured, long total, long mebibytes) {
        assertThat(MachineMemory.sharedLimit(configured << 20, total << 20)).isEqualTo(mebibytes << 20);
    }
}
