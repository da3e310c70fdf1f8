package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SandboxCallTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void batch_givesEachTaskTheFullWallTime() throws Exception {
        SandboxCall call = SandboxCall.batch(new SandboxRule("30s", "30s", "").profile(), Duration.ZERO);
        long start = call.startNanos();
        assertThat(call.isOverdue(start + 31 * SECOND)).isTrue();

        call.startNextTask(start + 20 * SECOND);

        assertThat(call.isOverdue(start + 49 * SECOND)).isFalse();
        assertThat(call.isOverdue(start + 51 * SECOND)).isTrue();
    }
}
