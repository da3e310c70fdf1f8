package org.gridspace.worker.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TaskScopeTest {
    private final AtomicInteger outages = new AtomicInteger();

    @Test
    void open_spaceDoesNotAnswerInTime_givesTheTaskBack() {
        new TaskScope().open(CompletableFuture::new, outages::incrementAndGet).cancel(false);

        assertThat(outages).hasValue(1);
    }

    @Test
    void open_spaceRefuses_leavesTheFailureToTheTask() {
        new TaskScope()
                .open(() -> CompletableFuture.failedFuture(new IllegalStateException()), outages::incrementAndGet)
                .cancel(false);

        assertThat(outages).hasValue(0);
    }
}
