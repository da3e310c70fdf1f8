package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.gridspace.failure.RequestDenied;
import org.gridspace.server.engine.command.FeatureLevel;
import org.junit.jupiter.api.Test;

/** Tests the calls that feature level 7 has added on a space whose level has not risen yet. */
class SpaceBelowLevel7Test extends ConsumerRig {
    @Override
    int level() {
        return FeatureLevel.CONSUMERS;
    }

    @Test
    void newerCalls_areRefusedWithTheRemedy() {
        write(0, 1);
        List<ThrowingCallable> calls = List.of(
                () -> space.write(Write.of(new Work(1)).once("A-1", LONG)),
                () -> space.count(WORK),
                () -> space.remove(WORK),
                () -> space.limit(Work.class, 9, LONG),
                () -> space.pause(Work.class),
                () -> space.claim(WORK.oneAtATime("number"), Retry.DEFAULT, Duration.ZERO),
                () -> space.schedule("often", Schedule.every(LONG), due -> new Done(0))
                        .close(),
                () -> space.unschedule("often"));

        assertThat(calls)
                .allSatisfy(call -> assertThatThrownBy(call)
                        .isInstanceOf(RequestDenied.class)
                        .hasMessageContaining("upgrade all its hosts"));
        assertThat(space.contents(WORK)).containsExactly(new Work(0));
    }
}
