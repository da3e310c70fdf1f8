package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.gridspace.client.TypedSpace.FOREVER;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.Counts;
import org.gridspace.client.Query;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.junit.GridClock;
import org.gridspace.junit.GridTest;

/** Tests {@link GridClock#awaitIdle}. */
class AwaitIdleTest {
    private static final Query<Ping> PINGS = Query.of(Ping.class);

    record Ping(int left) {}

    record Pong(int left) {}

    record Done() {}

    @GridTest(faultRuns = 10)
    void consumers_thatGiveEachOtherWork_areAwaitedToTheEnd(Grid grid, GridClock clock) throws Exception {
        TypedSpace space = grid.typedSpace();
        try (GridExecutor pool = grid.executor("pong")) {
            space.consume(PINGS, 3, ping -> List.of(ping.left() == 0 ? new Done() : new Pong(ping.left())));
            pool.consume(Query.of(Pong.class), pong -> List.of(new Ping(pong.left() - 1)));

            for (int round = 1; round <= 10; round++) {
                space.write(new Ping(round), FOREVER);
                clock.awaitIdle();
                assertThat(space.count(Query.of(Done.class)).ready()).isEqualTo(round);
            }
        }
    }

    @GridTest
    void entries_thatAreRetriedDeadOrPaused_doNotCountAsWork(TypedSpace space, GridClock clock) throws Exception {
        var reported = new AtomicInteger();
        ConsumeOptions options = ConsumeOptions.builder()
                .retry(Retry.attempts(3).backoff(Duration.ofHours(1), Duration.ofHours(1)))
                .onFailure(failure -> reported.incrementAndGet())
                .build();
        space.consume(PINGS, 1, ping -> List.of()).close();
        space.consume(PINGS, options, ping -> {
            throw new IllegalStateException("expected");
        });
        space.write(new Ping(1), FOREVER);

        for (int attempt = 1; attempt <= 3; attempt++) {
            clock.awaitIdle();
            assertThat(reported).hasValue(attempt);
            clock.advance(Duration.ofHours(2));
        }
        space.pause(Ping.class);
        space.write(new Ping(2), FOREVER);
        clock.awaitIdle();
        assertThat(space.count(PINGS)).isEqualTo(new Counts(1, 0, 0, 1));
    }

    @GridTest
    void handler_thatDoesNotEnd_isNamedAfterTheTimeout(TypedSpace space, GridClock clock) {
        space.write(new Ping(1), FOREVER);
        space.consume(PINGS, 2, ping -> {
            new CountDownLatch(1).await();
            return List.of();
        });

        assertThatIllegalStateException()
                .isThrownBy(() -> clock.awaitIdle(Duration.ofMillis(100)))
                .withMessageContaining(Ping.class.getName());
    }
}
