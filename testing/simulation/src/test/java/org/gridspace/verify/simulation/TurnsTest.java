package org.gridspace.verify.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TurnsTest {
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final CountDownLatch never = new CountDownLatch(1);

    private void waitForNobody() {
        try {
            never.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Thread daemon(Runnable task, String name) {
        var thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    @Test
    void threadThatWaitsOutsideTheSimulation_isNamedWithItsStack() {
        Turns[] turns = new Turns[1];
        Thread[] client = new Thread[1];
        turns[0] = new Turns(() -> turns[0].resume(client[0]), LOOK_NANOS);
        client[0] = daemon(
                () -> {
                    turns[0].await(Thread.currentThread());
                    waitForNobody();
                },
                "a client");
        assertThatThrownBy(turns[0]::live)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("\"a client\"")
                .hasMessageContaining("waitForNobody");
        assertThat(turns[0].isStuck()).isTrue();
        never.countDown();
    }

    @Test
    void eventThatWaitsOutsideTheSimulation_isNamedWithItsStack() {
        var turns = new Turns(this::waitForNobody, LOOK_NANOS);
        assertThatThrownBy(turns::live).hasMessageContaining("waitForNobody");
        turns.end();
        never.countDown();
    }

    @Test
    void interruptedMainThread_waitsAllTheSame() {
        List<String> happened = new ArrayList<>();
        Turns[] turns = new Turns[1];
        turns[0] = new Turns(
                () -> {
                    happened.add("an event");
                    turns[0].resumeMain();
                },
                LOOK_NANOS);
        Thread.currentThread().interrupt();
        turns[0].live();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(happened).containsExactly("an event");
        assertThat(turns[0].isStuck()).isFalse();
    }
}
