package org.gridspace.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.Test;

class StandstillTest {
    private static final long STEP = Standstill.FIRST_NANOS;
    private static final Request LOCK = new Request.AcquireLock(1, "lock", 1_000);
    private static final Reply NOTHING = new Reply.NothingFound(1);

    private final AtomicLong used = new AtomicLong();
    private final AtomicBoolean computing = new AtomicBoolean();
    private final Standstill standstill = new Standstill(used::get, computing::get, () -> {}, () -> {});

    @Test
    void look_requestWithoutAnswerForAWhile_findsThatItWaits() {
        Consumer<Reply> answer = standstill.asks(LOCK, reply -> {});
        assertThat(standstill.look(0)).isFalse();
        assertThat(standstill.look(STEP / 2)).isFalse();
        assertThat(standstill.look(STEP)).isTrue();
        assertThat(standstill.look(2 * STEP)).isTrue();

        answer.accept(NOTHING);

        assertThat(standstill.look(3 * STEP)).isFalse();
        assertThat(standstill.isAsking()).isFalse();
    }

    @Test
    void look_requestThatIsAnsweredAtOnce_isNoWait() {
        standstill.asks(new Request.AcquireLock(1, "lock", 0), reply -> {});

        assertThat(standstill.isAsking()).isFalse();
    }

    @Test
    void look_otherRequestsAnsweredMeanwhile_beginsAnew() {
        standstill.asks(LOCK, reply -> {});
        standstill.look(0);
        standstill.asks(LOCK, reply -> {}).accept(NOTHING);

        assertThat(standstill.look(STEP)).isFalse();
        assertThat(standstill.look(2 * STEP)).isTrue();
    }

    @Test
    void look_processThatComputes_isNoWait() {
        standstill.asks(LOCK, reply -> {});
        standstill.look(0);
        used.set(STEP / 2);
        assertThat(standstill.look(STEP)).isFalse();
        computing.set(true); // and gets no processor
        assertThat(standstill.look(2 * STEP)).isFalse();
        computing.set(false);
        assertThat(standstill.look(3 * STEP)).isTrue();
    }
}
