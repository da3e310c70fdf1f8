package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.concurrent.TimeUnit;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.junit.jupiter.api.Test;

class ProcessLivenessTrackerTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final long start = System.nanoTime();
    private final ProcessLivenessTracker heartbeat =
            new ProcessLivenessTracker(new FrameOutput(new ByteArrayOutputStream()));

    private boolean isSilentAfter(int seconds) {
        boolean isSilent = false;
        for (int second = 1; second <= seconds; second++) {
            isSilent = heartbeat.isSilent(start + second * SECOND);
        }
        return isSilent;
    }

    @Test
    void isSilent_ofAChildThatWasntAsked_isFalse() {
        assertThat(isSilentAfter(60)).isFalse();
    }

    @Test
    void isSilent_ofAChildThatDoesntAnswer_isTrueInTime() {
        heartbeat.announce(start);

        assertThat(isSilentAfter(27)).isTrue();
    }

    @Test
    void isSilent_ofAChildThatTakes20Seconds_isFalse() {
        heartbeat.announce(start);

        assertThat(isSilentAfter(20)).isFalse();
    }

    @Test
    void isSilent_whenNobodyHasLookedForAMinute_isFalse() {
        heartbeat.announce(start);

        assertThat(heartbeat.isSilent(start + 60 * SECOND)).isFalse();
    }
}
