package org.gridspace.server.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests that the timer of a space reveals the pauses of its host. */
class DeadlineTimerTest {
    private final Queue<Runnable> alarms = new ArrayDeque<>();
    private final List<Runnable> ticks = new ArrayList<>();
    private long hostMillis;
    private long deadlineMillis = 100;

    private final DeadlineTimer timer = new DeadlineTimer(
            new SpaceClock(
                    new HostClock(() -> hostMillis, () -> TimeUnit.MILLISECONDS.toNanos(hostMillis), () -> hostMillis)),
            (delayMillis, task) -> {
                alarms.add(task);
                return () -> alarms.remove(task);
            },
            () -> deadlineMillis,
            () -> false,
            ticks::add);

    @Test
    void pause_afterWhichACommandBringsAnEarlierDeadline_isLeftOutOfSpaceTime() {
        timer.arm();
        hostMillis += 60_000;

        deadlineMillis = 50;
        timer.arm();

        assertThat(timer.nowMillis()).isLessThan(2_000);
    }

    @Test
    void pause_whileATickIsInFlight_isLeftOutOfSpaceTime() {
        timer.arm();
        hostMillis = 100;
        alarms.remove().run();
        assertThat(ticks).hasSize(1);

        hostMillis += 60_000;

        assertThat(timer.nowMillis()).isLessThan(2_000);
        alarms.remove().run();
        assertThat(ticks).as("no second tick while the first is in flight").hasSize(1);
        ticks.get(0).run();
        alarms.remove().run();
        assertThat(ticks).hasSize(2);
    }
}
