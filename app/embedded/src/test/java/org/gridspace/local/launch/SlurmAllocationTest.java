package org.gridspace.local.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlurmAllocationTest {
    @ParameterizedTest
    @CsvSource({"0:59,59", "59:01,3541", "4:00:00,14400", "2-01:00:01,176401", "UNLIMITED,0", "'',0"})
    void timeLeft_asSqueuePrintsIt(String text, long seconds) {
        assertThat(SlurmAllocation.of(Map.of(), text).leftMillis()).isEqualTo(seconds * 1_000);
    }

    @ParameterizedTest
    @CsvSource({"1000M,1000", "1.50G,1536", "2T,2097152"})
    void memory_withoutAVariable_isThatOfSqueue(String text, long mebibytes) {
        assertThat(SlurmAllocation.of(Map.of(), "1:00     cpu=1,mem=" + text + ",node=1,gres/gpumem=9G   "))
                .isEqualTo(new SlurmAllocation(0, mebibytes << 20, 60_000));
    }

    @Test
    void memory_isPerNodeOrPerCore() {
        assertThat(SlurmAllocation.of(Map.of("SLURM_CPUS_ON_NODE", "4", "SLURM_MEM_PER_CPU", "512"), ""))
                .isEqualTo(new SlurmAllocation(4, 2L << 30, 0));
        assertThat(SlurmAllocation.of(Map.of("SLURM_CPUS_ON_NODE", "4", "SLURM_MEM_PER_NODE", "1024"), ""))
                .isEqualTo(new SlurmAllocation(4, 1L << 30, 0));
    }
}
