package org.gridspace.worker.slot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;

class PollingDetectorTest {
    private static final long STEP = PollingDetector.IDLE_NANOS;

    private final AtomicLong used = new AtomicLong();
    private final PollingDetector polling = new PollingDetector(used::get, () -> false);

    private static Request step(List<HeapStep.Signal> signals) {
        return new HeapRequest.Sync(
                1,
                new HeapStep(
                        new HeapId(1, 2),
                        0,
                        1,
                        List.of(),
                        List.of(),
                        signals,
                        List.of(),
                        new HeapStep.Nothing(),
                        List.of()));
    }

    @Test
    void look_taskThatSharesNothing_isNoPolling() {
        polling.asks(new Request.AcquireLock(1, "lock", 1_000));

        assertThat(polling.check(0, 0)).isFalse();
        assertThat(polling.check(100 * STEP, 0)).isFalse();
        assertThat(polling.isSharing()).isFalse();
    }

    @Test
    void look_idleTaskThatChangesNothing_isPollingUntilItDoes() {
        polling.asks(step(List.of()));
        assertThat(polling.check(0, 0)).isFalse();
        assertThat(polling.check(STEP / 2, 0)).isFalse();
        polling.asks(step(List.of()));
        assertThat(polling.check(STEP, 0)).isTrue();

        polling.asks(step(List.of(new HeapStep.Signal(1, true))));

        assertThat(polling.check(STEP + 1, 0)).isFalse();
        assertThat(polling.isPolling()).isFalse();
    }

    @Test
    void look_busyTask_countsLaterTheMoreOthersDo() {
        polling.asks(step(List.of()));
        polling.check(0, 0);
        used.set(STEP);
        assertThat(polling.check(STEP, 0)).isFalse();
        used.set(PollingDetector.BUSY_NANOS);
        assertThat(polling.check(PollingDetector.BUSY_NANOS, 1)).isFalse();
        used.set(2 * PollingDetector.BUSY_NANOS);
        assertThat(polling.check(2 * PollingDetector.BUSY_NANOS, 1)).isTrue();
        assertThat(polling.isBusy()).isTrue();
    }
}
