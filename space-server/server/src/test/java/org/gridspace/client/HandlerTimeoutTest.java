package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Filter;
import java.util.logging.Logger;
import org.gridspace.client.EntryConsumer.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the time limit of handlers on the program's threads. */
class HandlerTimeoutTest extends ConsumerRig {
    private static final Duration LIMIT = Duration.ofHours(1);

    private final Semaphore permits = new Semaphore(0);
    private final List<FailedAttempt> failures = new CopyOnWriteArrayList<>();

    record Order(int customer, int number) {}

    @AfterEach
    void endHandlers() {
        permits.release(10_000);
    }

    private ConsumeOptions options(int threads, int attempts) {
        return ConsumeOptions.builder()
                .threads(threads)
                .retry(atOnce(attempts))
                .timeout(LIMIT)
                .onFailure(failures::add)
                .build();
    }

    private void awaitHanging(int count) {
        await().until(() -> permits.getQueueLength() == count);
    }

    @Test
    void handler_thatSleeps_isInterruptedAndFailsItsAttempt() {
        var interrupts = new AtomicInteger();
        write(0, 3);
        space.consume(WORK, options(1, 1), work -> {
            try {
                permits.acquire(work.number() == 0 ? 1 : 0);
            } catch (InterruptedException e) {
                interrupts.incrementAndGet();
            }
            return solve(work);
        });
        awaitHanging(1);

        advance(LIMIT);

        awaitDone(2);
        await().until(() -> interrupts.get() == 1 && failures.size() == 1);
        assertThat(failures.get(0).cause()).isInstanceOf(TimeoutException.class);
        assertThat(space.contents(DONE)).containsExactly(new Done(1), new Done(2));
        assertThat(space.dead(WORK))
                .singleElement()
                .satisfies(dead -> assertThat(dead.reason()).contains("3600 s", "HandlerTimeoutTest.java"));
    }

    @Test
    void handler_thatIgnoresItsInterrupt_holdsUpNeitherItsGroupNorTheEndAndWritesNothing() {
        space.writeAll(List.of(new Order(7, 0), new Order(7, 1)), TypedSpace.FOREVER);
        var consumer =
                (ConsumerCore<?>) space.consume(Query.of(Order.class).oneAtATime("customer"), options(1, 2), order -> {
                    if (order.number() == 0 && Attempt.current().number() == 1) {
                        permits.acquireUninterruptibly();
                    }
                    return List.of(new Done(order.number()));
                });
        awaitHanging(1);

        advance(LIMIT);
        awaitDone(2);
        consumer.close();
        permits.release();

        await().until(consumer.threads.all::isEmpty);
        assertThat(space.contents(DONE)).containsExactly(new Done(0), new Done(1));
        assertThat(failures).hasSize(1);
    }

    @Test
    void handler_thatIgnoresItsInterrupt_hasItsStackInTheTextOfAWarning() {
        Logger logger = Logger.getLogger(EntryConsumer.class.getName());
        Filter before = logger.getFilter();
        var messages = new CopyOnWriteArrayList<String>();
        logger.setFilter(logged -> messages.add(logged.getMessage()));
        try {
            write(0, 1);
            space.consume(WORK, options(1, 1), work -> {
                permits.acquireUninterruptibly();
                return solve(work);
            });
            awaitHanging(1);

            advance(LIMIT);

            await().untilAsserted(() -> assertThat(messages)
                    .anySatisfy(text -> assertThat(text).contains("ignores its interrupt", "acquireUninterruptibly")));
        } finally {
            logger.setFilter(before);
        }
    }

    @Test
    void handlers_tooManyThatIgnoreTheirInterrupts_getNoMoreThreadsUntilOneReturns() {
        int threads = ConsumerThreads.MAX_ABANDONED / 2;
        write(0, 4 * threads);
        EntryConsumer consumer = space.consume(WORK, options(threads, 1), work -> {
            permits.acquireUninterruptibly();
            return solve(work);
        });
        for (int round = 1; round <= 3; round++) {
            awaitHanging(round * threads);
            advance(LIMIT);
        }

        await().until(() ->
                consumer.state() == State.WAITING && space.count(WORK).dead() == 3L * threads);
        assertThat(space.count(WORK).ready()).isEqualTo(threads);
        permits.release(4 * threads);

        awaitDone(threads);
        assertThat(consumer.state()).isEqualTo(State.RUNNING);
        assertThat(space.contents(DONE)).hasSize(threads);
    }

    @Test
    void close_whileAHandlerHangs_waitsOnlyUntilItsTimeout() throws Exception {
        write(0, 1);
        var consumer = (ConsumerCore<?>) space.consume(WORK, options(1, 2), work -> {
            permits.acquireUninterruptibly();
            return solve(work);
        });
        awaitHanging(1);
        consumer.stop(null);

        advance(LIMIT);

        consumer.await();
        assertThat(nextAttempt()).isEqualTo(2);
    }

    @Test
    void timeout_thatIsNotPositive_isRefused() {
        assertThatThrownBy(() -> ConsumeOptions.builder().timeout(Duration.ZERO))
                .hasMessageContaining("positive");
        assertThat(ConsumeOptions.builder().timeout(TypedSpace.FOREVER).build().timeout())
                .isEmpty();
    }
}
