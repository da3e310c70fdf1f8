package org.gridspace.common;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JvmArgumentsTest {
    @Test
    void allocationRetries_fromJava25On_areLeftOut() {
        assertThat(JvmArguments.allocationRetries(24)).anyMatch(option -> option.contains("GCLockerRetry"));
        assertThat(JvmArguments.allocationRetries(25)).isEmpty();
    }
}
