package org.gridspace.worker.slot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapStep;
import org.gridspace.wire.HeapRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;

class StallDetectorTest {
    private static final long TICK_MILLIS = 50;

    private final StallDetector detector = new StallDetector();
    private long nowMillis;

    private void pass(long millis, boolean isBlocked) {
        for (long end = nowMillis + millis; nowMillis < end; nowMillis += TICK_MILLIS) {
            detector.check(isBlocked, nowMillis * 1_000_000);
        }
    }

    /** Waits for a signal for the given time, as a synchronizer does. */
    private void await(long millis, boolean isSignalled) {
        var wait = new HeapStep.Await(new HeapStep.Monitor(1, 1), millis);
        var step = new HeapStep(new HeapId(1, 2), 0, 1, List.of(), List.of(), List.of(), List.of(), wait, List.of());
        Consumer<Reply> answer = detector.asks(new HeapRequest.Sync(1, step));
        pass(100, false);
        pass(millis - 100, true);
        answer.accept(new Reply.Synced(1, new HeapNews(1, isSignalled, 1, false, List.of(), List.of())));
    }

    @Test
    void isStalled_waitIsRepeatedWithoutASignal_holdsAfterTenSecondsUntilASignal() {
        await(5_000, false);
        assertThat(detector.isStalled()).isFalse();
        await(5_000, false);
        await(5_000, false);
        assertThat(detector.isStalled()).isTrue();

        await(5_000, true);
        assertThat(detector.isStalled()).isFalse();
        await(5_000, false);
        assertThat(detector.isStalled()).isFalse();
    }

    @Test
    void isStalled_taskComputesBetweenItsWaits_isFalse() {
        await(8_000, false);
        pass(2_000, false);
        await(8_000, false);

        assertThat(detector.isStalled()).isFalse();
    }

    @Test
    void isStalled_taskPacesItselfWithShortWaits_isFalse() {
        for (int i = 0; i < 20; i++) {
            await(1_000, false);
        }
        pass(TICK_MILLIS, false);

        assertThat(detector.isStalled()).isFalse();
    }

    @Test
    void isStalled_longWaitForALock_isTrue() {
        detector.asks(new Request.AcquireLock(1, "lock", Long.MAX_VALUE));
        pass(11_000, true);

        assertThat(detector.isStalled()).isTrue();
    }

    @Test
    void isStalled_anotherThreadPollsForAnEntry_isTrue() {
        var poll = new Request.Match(2, MatchKind.READ_IF_EXISTS, 0, new EncodedTemplate(2, new byte[] {0}), 10_000, 0);
        detector.asks(new Request.AcquireLock(1, "lock", Long.MAX_VALUE));
        for (int i = 0; i < 11; i++) {
            detector.asks(poll).accept(new Reply.NothingFound(2));
            pass(150, false);
            pass(850, true);
        }

        assertThat(detector.isStalled()).isTrue();
    }

    @Test
    void isStalled_longWaitForAnEntry_isFalse() {
        detector.asks(new Request.Match(1, MatchKind.TAKE, 0, new EncodedTemplate(2, new byte[] {0}), 60_000, 0));
        pass(30_000, true);

        assertThat(detector.isStalled()).isFalse();
    }
}
