package org.gridspace.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ClientEnvironmentTest {
    private final CompletableFuture<String> future = new CompletableFuture<>();

    @Test
    void await_completedByAnotherThread_returnsThen() {
        var other = ClientEnvironment.REAL.thread(() -> future.complete("done"), "completes");
        other.start();
        ClientEnvironment.REAL.await(future, Long.MAX_VALUE);
        assertThat(future).isCompletedWithValue("done");
        assertThat(other.isDaemon()).isTrue();
    }

    @Test
    void await_whenTheTimeIsUp_returnsWithoutAnOutcome() {
        long start = System.nanoTime();
        ClientEnvironment.REAL.await(future, 2_000_000);
        assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(2_000_000);
        assertThat(future).isNotDone();
    }

    @Test
    void await_interrupted_waitsOnAndKeepsTheInterrupt() {
        Thread.currentThread().interrupt();
        ClientEnvironment.REAL.await(future, 2_000_000);
        assertThat(Thread.interrupted()).isTrue();
    }
}
