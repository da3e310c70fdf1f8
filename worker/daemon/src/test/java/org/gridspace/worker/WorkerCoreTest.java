package org.gridspace.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.ExecutorService;
import org.junit.jupiter.api.Test;

class WorkerCoreTest {
    @Test
    void blockingExecutor_afterShutdown_stillRunsALateCallback() {
        ExecutorService executor = WorkerCore.newBlockingExecutor();
        executor.shutdown();

        assertThat(executor.submit(() -> "ran"))
                .succeedsWithin(Duration.ofMinutes(1))
                .isEqualTo("ran");
    }
}
