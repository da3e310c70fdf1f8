package org.gridspace.worker.slot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;

class BlockedTaskDetectorTest {
    private static final long STEP = BlockedTaskDetector.FIRST_CHECK_NANOS;
    private static final Request LOCK = new Request.AcquireLock(1, "lock", 1_000);
    private static final Reply NOTHING = new Reply.NothingFound(1);

    private final AtomicLong used = new AtomicLong();
    private final AtomicBoolean computing = new AtomicBoolean();
    private final BlockedTaskDetector blockDetector =
            new BlockedTaskDetector(used::get, computing::get, () -> {}, () -> {});

    @Test
    void look_requestWithoutAnswerForAWhile_findsThatItWaits() {
        Consumer<Reply> answer = blockDetector.asks(LOCK, reply -> {});
        assertThat(blockDetector.check(0)).isFalse();
        assertThat(blockDetector.check(STEP / 2)).isFalse();
        assertThat(blockDetector.check(STEP)).isTrue();
        assertThat(blockDetector.check(2 * STEP)).isTrue();

        answer.accept(NOTHING);

        assertThat(blockDetector.check(3 * STEP)).isFalse();
        assertThat(blockDetector.hasBlockingRequest()).isFalse();
    }

    @Test
    void look_requestThatIsAnsweredAtOnce_isNoWait() {
        blockDetector.asks(new Request.AcquireLock(1, "lock", 0), reply -> {});

        assertThat(blockDetector.hasBlockingRequest()).isFalse();
    }

    @Test
    void look_otherRequestsAnsweredMeanwhile_beginsAnew() {
        blockDetector.asks(LOCK, reply -> {});
        blockDetector.check(0);
        blockDetector.asks(LOCK, reply -> {}).accept(NOTHING);

        assertThat(blockDetector.check(STEP)).isFalse();
        assertThat(blockDetector.check(2 * STEP)).isTrue();
    }

    @Test
    void look_processThatComputes_isNoWait() {
        blockDetector.asks(LOCK, reply -> {});
        blockDetector.check(0);
        used.set(STEP / 2);
        assertThat(blockDetector.check(STEP)).isFalse();
        computing.set(true); // runnable, but gets no CPU time
        assertThat(blockDetector.check(2 * STEP)).isFalse();
        computing.set(false);
        assertThat(blockDetector.check(3 * STEP)).isTrue();
    }
}
