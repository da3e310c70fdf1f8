package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Filter;
import java.util.logging.Logger;
import org.gridspace.client.EntryConsumer.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests consumers whose own threads fail, are interrupted, or cannot be created. */
class ConsumerThreadsTest extends ConsumerRig {
    private static final Duration LIMIT = Duration.ofHours(1);
    private static final AtomicBoolean LACKS_THREADS = new AtomicBoolean();

    /** Fails the creation of a consumer's thread by any thread that has a value. */
    private static final InheritableThreadLocal<String> THREAD_LIMIT = new InheritableThreadLocal<>() {
        @Override
        protected String childValue(String parentValue) {
            if (LACKS_THREADS.get()
                    && StackWalker.getInstance()
                            .walk(frames -> frames.anyMatch(
                                    frame -> frame.getMethodName().equals("startThread")))) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            return parentValue;
        }
    };

    private final Logger logger = Logger.getLogger(EntryConsumer.class.getName());
    private final Filter filter = logger.getFilter();
    private final Semaphore permits = new Semaphore(0);

    @AfterEach
    void repair() {
        logger.setFilter(filter);
        LACKS_THREADS.set(false);
        THREAD_LIMIT.remove();
        permits.release();
    }

    /** Starts a consumer, and returns once its handler hangs on the first of two entries. */
    private EntryConsumer consumeUntilHanging() {
        write(0, 2);
        ConsumeOptions options = ConsumeOptions.builder()
                .threads(1)
                .retry(atOnce(1))
                .timeout(LIMIT)
                .build();
        EntryConsumer consumer = space.consume(WORK, options, work -> {
            permits.acquireUninterruptibly(work.number() == 0 ? 1 : 0);
            return solve(work);
        });
        await().until(permits::hasQueuedThreads);
        return consumer;
    }

    private void breakLogging() {
        logger.setFilter(record -> {
            throw new NoClassDefFoundError("the program's jar was replaced");
        });
    }

    private static void awaitClose(EntryConsumer consumer) {
        assertThat(CompletableFuture.runAsync(consumer::close)).succeedsWithin(Duration.ofSeconds(20));
    }

    @Test
    void timeout_whileNoThreadCanBeCreated_failsTheAttemptAndGoesOnLater() {
        THREAD_LIMIT.set("");
        EntryConsumer consumer = consumeUntilHanging();
        LACKS_THREADS.set(true);

        advance(LIMIT);

        await().until(() -> space.count(WORK).dead() == 1 && consumer.state() == State.WAITING);
        LACKS_THREADS.set(false);
        awaitDone(1);
        assertThat(space.contents(DONE)).containsExactly(new Done(1));
    }

    @Test
    void thread_thatFailsAndCannotReportIt_returnsItsEntryAndEndsTheConsumer() throws Exception {
        breakLogging();
        write(0, 1);

        EntryConsumer consumer = space.consume(WORK, 1, work -> null);

        await().until(() -> consumer.state() == State.FAILED);
        awaitClose(consumer);
        assertThat(nextAttempt()).isEqualTo(1);
    }

    @Test
    void action_thatFailsOnEveryThread_returnsItsEntryAndLetsCloseReturn() throws Exception {
        EntryConsumer consumer = consumeUntilHanging();
        breakLogging();

        advance(LIMIT);

        await().until(() -> consumer.state() == State.FAILED);
        awaitClose(consumer);
        assertThat(nextAttempt()).isEqualTo(1);
    }

    @Test
    void interrupt_ofAThreadThatWaitsForAnEntry_endsNeitherTheConsumerNorThatEntrysAttempt() {
        var consumer = (ConsumerCore<?>) space.consume(WORK, atOnce(1), 1, work -> {
            permits.acquire(0);
            return solve(work);
        });
        await().until(() -> claimRequests.get() == 1);

        consumer.threads.all.get(0).interrupt();
        write(0, 1);

        awaitDone(1);
        assertThat(consumer.state()).isEqualTo(State.RUNNING);
    }
}
