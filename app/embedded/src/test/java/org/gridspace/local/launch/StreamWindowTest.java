package org.gridspace.local.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StreamWindowTest {
    private long nanos;
    private final StreamWindow window = new StreamWindow(() -> nanos);

    /** Sends whole windows over a link, and returns the size of the last. */
    private int settle(long bytesPerSecond) throws InterruptedException {
        for (int round = 0; round < 20; round++) {
            int room = window.awaitRoom();
            window.sent(room);
            nanos += TimeUnit.MILLISECONDS.toNanos(20 + 1_000L * room / bytesPerSecond);
            window.credit(room);
        }
        return window.awaitRoom();
    }

    @Test
    void fastLink_getsTheLargestWindow() throws InterruptedException {
        assertThat(settle(100_000_000)).isEqualTo(StreamWindow.MAX_BYTES);
    }

    @Test
    void linkThatBecomesSlow_holdsAboutASecondOfData() throws InterruptedException {
        settle(100_000_000);

        assertThat(settle(200_000)).isBetween(50_000, 200_000);
    }
}
