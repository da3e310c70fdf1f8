package org.gridspace.client.consumer;

import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.gridspace.client.consumer.ClaimWindow.Route;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ClaimWindowTest {
    private static final int SLOTS = 4;

    private long nowNanos;

    /** Returns a window that has measured the given round trip. */
    private ClaimWindow window(Route route, long tripMillis) {
        var window = new ClaimWindow(route, true, () -> nowNanos);
        for (int i = 0; i < 100; i++) {
            var reply = new CompletableFuture<Void>();
            window.onFinished(SLOTS, 0, reply);
            nowNanos += MILLISECONDS.toNanos(tripMillis);
            reply.complete(null);
        }
        return window;
    }

    private void finish(ClaimWindow window, int entries, long handlerMicros, long resultBytes) {
        for (int i = 0; i < entries; i++) {
            nowNanos += MICROSECONDS.toNanos(handlerMicros) / SLOTS;
            window.onFinished(SLOTS, resultBytes, new CompletableFuture<>());
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 2048", "1000, 23", "10000, 2", "100000, 0"})
    void size_forThreads_isWhatTheyFinishInThreeRoundTrips(long handlerMicros, int size) {
        ClaimWindow window = window(Route.THREADS, 2);

        finish(window, 10_000, handlerMicros, 0);

        assertThat(window.size()).isEqualTo(size);
    }

    @Test
    void size_slowHandlersThatFinishTogether_staysZero() {
        ClaimWindow window = window(Route.THREADS, 2);
        window.onReturned();
        for (int round = 0; round < 5; round++) {
            nowNanos += MILLISECONDS.toNanos(round % 2 == 0 ? 1_000 : 100);
            finish(window, SLOTS, 0, 0);

            assertThat(window.size()).isZero();
        }
    }

    @Test
    void size_workersBehindASlowLog_growsUntilTheLogIsNoLongerTheLimit() {
        ClaimWindow window = window(Route.WORKERS, 20);
        for (int cycle = 0; cycle < 20; cycle++) {
            int held = SLOTS + window.size();
            finish(window, held, SLOTS * 5 * 20_000L / held, 0); // all of them need five round trips
        }

        assertThat(window.size()).isEqualTo(2_048);
    }

    @Test
    void size_largeEntriesOrResults_isBoundedInBytesUntilTheyHavePassed() {
        ClaimWindow window = window(Route.THREADS, 2);
        finish(window, 10_000, 1, 0);

        window.onClaimed(2 << 20);
        assertThat(window.size()).isEqualTo(8);

        finish(window, 100, 1, 4 << 20);
        assertThat(window.size()).isEqualTo(4);

        finish(window, 10_000, 1, 100);
        assertThat(window.size()).isEqualTo(2_048);
    }

    @Test
    void mayAsk_afterEmptyAnswers_needsAFinishedEntryAndAGrowingPause() {
        ClaimWindow window = window(Route.THREADS, 2);
        for (int i = 0; i < 20; i++) {
            window.onEmpty();
        }
        finish(window, 99, SLOTS * 1_000, 0);
        assertThat(window.mayAsk()).isFalse();
        nowNanos += MILLISECONDS.toNanos(1_000);
        assertThat(window.mayAsk()).isFalse();

        finish(window, 1, 0, 0);
        assertThat(window.mayAsk()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void patience_onAQuickSpace_leavesTimeToReturnWithinASecond(Route route) {
        assertThat(window(route, 20).patienceNanos()).isLessThanOrEqualTo(MILLISECONDS.toNanos(650));
    }

    @ParameterizedTest
    @EnumSource
    void patience_afterOneVerySlowReply_leavesTimeToReturnWithinASecond(Route route) {
        ClaimWindow window = window(route, 1);
        var reply = new CompletableFuture<Void>();
        window.onFinished(SLOTS, 0, reply);
        nowNanos += MILLISECONDS.toNanos(5_000);
        reply.complete(null);

        assertThat(window.patienceNanos()).isLessThanOrEqualTo(MILLISECONDS.toNanos(900));
    }

    @ParameterizedTest
    @CsvSource({"THREADS, 5", "WORKERS, 19"})
    void patience_onASlowSpace_isBoundedInRoundTrips(Route route, long trips) {
        assertThat(window(route, 500).patienceNanos()).isLessThanOrEqualTo(MILLISECONDS.toNanos(trips * 500));
    }
}
