package org.gridspace.grid.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.gridspace.job.OfferedJava;
import org.gridspace.job.SandboxDemand;
import org.gridspace.job.TaskQueues;
import org.junit.jupiter.api.Test;

class WorkerRequirementTest {
    private static final Map<String, String> WORKER = Map.of(
            "sandbox",
            "full",
            "accepts",
            "all",
            "owner",
            "ann",
            OfferedJava.ATTRIBUTE,
            "17 full all, 25 os own",
            TaskQueues.ATTRIBUTE,
            TaskQueues.VERSION);

    private static boolean isMet(int java, SandboxDemand sandbox, String owner) {
        return new WorkerRequirement(java, null, sandbox, owner, null).isMetNowBy(WORKER);
    }

    @Test
    void isMetNowBy_taskForANewerJava_followsThatJavaAndNotTheDefaultOne() {
        assertThat(isMet(17, SandboxDemand.FULL, "bob")).isTrue();
        assertThat(isMet(21, SandboxDemand.OS, "ann")).isTrue();
        assertThat(isMet(21, SandboxDemand.FULL, "ann")).isFalse();
        assertThat(isMet(21, SandboxDemand.OS, "bob")).isFalse();
        assertThat(isMet(26, SandboxDemand.PROCESS, "ann")).isFalse();
    }
}
