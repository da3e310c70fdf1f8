package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KernelLimitsTest {
    @ParameterizedTest
    @CsvSource({
        "false, true, 6.1.0-35-amd64, true",
        "false, true, 5.14.0-570.el9.x86_64, true",
        "false, true, 5.10.0-34-amd64, false",
        "false, true, 4.18.0-553.el8.x86_64, false",
        "true, true, 4.18.0-553.el8.x86_64, true",
        "false, false, 6.1.0-35-amd64, false",
    })
    void countsApart_kernelAndUser_isWhetherOthersDontCount(
            boolean ownUser, boolean ownNamespace, String release, boolean apart) {
        assertThat(KernelLimits.countsApart(ownUser, ownNamespace, release)).isEqualTo(apart);
    }
}
