package org.gridspace.task.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LocalGcTriggerTest {
    private static final long COLLECTION_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private long nowNanos;
    private int collections;
    private final LocalGcTrigger garbage = new LocalGcTrigger(() -> nowNanos, () -> {
        nowNanos += COLLECTION_NANOS;
        collections++;
    });

    @Test
    void collect_soonAfterOneThatTheProgramsOwnObjectsMadeLong_isLeftOutUnlessNeeded() {
        garbage.collect(false, 0);
        nowNanos += 9 * COLLECTION_NANOS;
        garbage.collect(false, 0);
        assertThat(collections).isEqualTo(1);
        garbage.collect(true, 0);
        assertThat(collections).isEqualTo(2);
        nowNanos += 10 * COLLECTION_NANOS;
        garbage.collect(false, 0);
        assertThat(collections).isEqualTo(3);
    }

    @Test
    void collect_afterOneThatSharedGarbageMadeLong_isNotPutOff() {
        garbage.collect(false, 600_000);
        garbage.collect(false, 600_000);
        assertThat(collections).isEqualTo(2);
    }
}
