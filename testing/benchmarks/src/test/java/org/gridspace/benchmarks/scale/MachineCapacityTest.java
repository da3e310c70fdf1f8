package org.gridspace.benchmarks.scale;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MachineCapacityTest {
    private static final long MEMORY = 20L << 30;

    @Test
    void refusal_largeMachine_isEmpty() {
        assertThat(new MachineCapacity(400, Long.MAX_VALUE, MEMORY, 20_000).refusal(1_000))
                .isEmpty();
    }

    @Test
    void refusal_eachLimit_isNamed() {
        assertThat(new MachineCapacity(400, 4_096, MEMORY, 20_000)
                        .refusal(1_000)
                        .orElseThrow())
                .contains("at most", "threads", "4096");
        assertThat(new MachineCapacity(400, 99_999, 2L << 30, 20_000)
                        .refusal(1_000)
                        .orElseThrow())
                .contains("at most", "2048 MiB");
        assertThat(new MachineCapacity(400, 99_999, MEMORY, 1_024)
                        .refusal(1_000)
                        .orElseThrow())
                .contains("1024", "ulimit -n");
    }

    @Test
    void shortage_nearALimit_isReported() {
        assertThat(new MachineCapacity(20_000, 32_768, MEMORY, 1).shortage()).isEmpty();
        assertThat(new MachineCapacity(30_000, 32_768, MEMORY, 1).shortage()).isPresent();
        assertThat(new MachineCapacity(400, 32_768, 1 << 20, 1).shortage()).isPresent();
    }
}
