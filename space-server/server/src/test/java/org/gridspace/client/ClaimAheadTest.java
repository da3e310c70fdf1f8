package org.gridspace.client;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests consumers whose threads take entries that were claimed ahead. */
class ClaimAheadTest extends ConsumerRig {
    private static final int BACKLOG = 10_000;

    private final Queue<Integer> handled = new ConcurrentLinkedQueue<>();
    private final CountDownLatch slowHandlerEnds = new CountDownLatch(1);
    private CuttingProxy link;

    record Order(int customer, int number) {}

    record Special(int number) {}

    @AfterEach
    void endSlowHandler() {
        slowHandlerEnds.countDown();
    }

    private static ConsumeOptions.Builder threads(int count) {
        return ConsumeOptions.builder().retry(atOnce(3)).threads(count);
    }

    private List<Done> note(Work work) {
        handled.add(work.number());
        return solve(work);
    }

    private static List<Integer> numbers(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    /**
     * Connects a program whose round trips take much longer than a quick handler, so that its window grows. On loopback alone, the
     * space may answer each commit before the consumer's thread gets the processor back.
     */
    private TypedSpace distantProgram() throws IOException {
        link = newLink(0, 0);
        link.delayReplies(Duration.ofMillis(20));
        return connect(link.address());
    }

    /** Starts one thread on a backlog. Returns once its handler has turned slow while many entries are claimed ahead. */
    private ConsumerCore<?> consumeUntilSlow() throws Exception {
        TypedSpace program = distantProgram();
        write(0, BACKLOG);
        var consumer = new CompletableFuture<ConsumerCore<?>>();
        var isSlow = new CountDownLatch(1);
        consumer.complete((ConsumerCore<?>) program.consume(WORK, threads(1).build(), work -> {
            if (consumer.get().window.size() >= 16 && program.count(WORK).held() >= 8) {
                isSlow.countDown();
                slowHandlerEnds.await();
            }
            return note(work);
        }));
        assertThat(isSlow.await(LONG.toSeconds(), TimeUnit.SECONDS)).isTrue();
        link.delayReplies(Duration.ZERO);
        return consumer.join();
    }

    @ParameterizedTest
    @CsvSource({"1", "4", "64"})
    void backlog_ofQuickEntries_isClaimedInBatchesAndHandledOnce(int threads) {
        write(0, BACKLOG);

        space.consume(WORK, threads(threads).build(), this::note);

        awaitDone(BACKLOG);
        assertThat(handled.stream().sorted().toList()).isEqualTo(numbers(BACKLOG));
        assertThat(space.count(DONE).total()).isEqualTo(BACKLOG);
        assertThat(claimRequests).hasValueLessThan(BACKLOG / 2);
    }

    @ParameterizedTest
    @CsvSource({"false, 3", "true, 1"})
    void backlog_optionOffOrOneAttempt_isClaimedEntryByEntry(boolean claimAhead, int attempts) {
        write(0, 2_000);

        space.consume(
                WORK, threads(2).claimAhead(claimAhead).retry(atOnce(attempts)).build(), this::note);

        awaitDone(2_000);
        assertThat(claimRequests).hasValueGreaterThanOrEqualTo(2_000);
    }

    @Test
    void entriesAhead_ofASlowHandler_goToAnotherConsumerUncounted() throws Exception {
        consumeUntilSlow();

        otherProgram().consume(WORK, threads(1).build(), work -> {
            assertThat(Attempt.current().number()).isEqualTo(1);
            return note(work);
        });

        awaitDone(BACKLOG - 1);
        assertThat(space.count(WORK).held()).isEqualTo(1);
        assertThat(handled).hasSize(BACKLOG - 1);
    }

    @Test
    void oneThread_afterItsEntriesHaveGoneBack_keepsTheirOrder() throws Exception {
        consumeUntilSlow();
        await().until(() -> space.count(WORK).held() == 1);

        slowHandlerEnds.countDown();

        awaitDone(BACKLOG);
        assertThat(List.copyOf(handled)).isEqualTo(numbers(BACKLOG));
    }

    @Test
    void entriesAhead_whileTheSpaceIsAway_doNotStart() throws Exception {
        ConsumerCore<?> consumer = consumeUntilSlow();
        advance(Duration.ofHours(-1)); // so that they are not overdue
        link.refuse(true);
        int port = stopSpace();
        await().until(() -> consumer.state() == EntryConsumer.State.WAITING);
        int before = handled.size();

        slowHandlerEnds.countDown();

        await().until(() -> handled.size() > before && consumer.openClaims() <= 1);
        assertThat(handled).hasSize(before + 1);
        startSpace(port);
        link.refuse(false);
        awaitDone(BACKLOG);
    }

    @Test
    void close_inTheMiddleOfABacklog_commitsWhatHasRunAndReturnsTheRest() throws Exception {
        write(0, BACKLOG);
        for (int round = 1; round <= 10; round++) {
            var enough = new CountDownLatch(200);
            EntryConsumer consumer = space.consume(WORK, threads(4).build(), work -> {
                enough.countDown();
                return handled.size() < BACKLOG / 2 ? note(work) : postponed();
            });
            enough.await();

            consumer.close();

            assertThat(space.count(WORK).held()).isZero();
            assertThat(space.count(DONE).total()).isEqualTo(handled.size());
        }
        assertThat(nextAttempt()).isEqualTo(1);
    }

    private static List<Done> postponed() {
        throw new Postpone(Duration.ofMillis(1), "the test needs a backlog");
    }

    @Test
    void commitsThatWereNotAwaited_refusedByAFullSpace_areSentAgainWithoutASecondRun() throws Exception {
        write(0, BACKLOG);
        space.consume(WORK, threads(2).build(), work -> {
            if (work.number() == BACKLOG / 4) {
                isFull = true;
            }
            return note(work);
        });
        await().until(() ->
                refusals.get() >= 20 && space.contents(WORK).findAny().isPresent());

        isFull = false;

        awaitDone(BACKLOG);
        assertThat(handled).hasSize(BACKLOG);
    }

    @Test
    void failures_amongEntriesAhead_areRetriedAndReported() {
        write(0, 3_000);
        var reported = new AtomicInteger();

        space.consume(
                WORK,
                threads(4).onFailure(failure -> reported.incrementAndGet()).build(),
                work -> {
                    boolean fails =
                            work.number() % 100 == 99 && Attempt.current().number() == 1;
                    return fails ? null : note(work);
                });

        awaitDone(3_000);
        await().until(() -> reported.get() == 30);
        assertThat(handled.stream().sorted().toList()).isEqualTo(numbers(3_000));
    }

    @Test
    void oneThread_whoseResultHasANewClass_findsItInTheNextHandler() throws Exception {
        write(0, BACKLOG);
        var consumer = new CompletableFuture<ConsumerCore<?>>();
        TypedSpace program = distantProgram();
        var seen = new CompletableFuture<Long>();
        var hasReturnedIt = new AtomicBoolean();
        consumer.complete((ConsumerCore<?>) program.consume(WORK, threads(1).build(), work -> {
            if (hasReturnedIt.get() && !seen.isDone()) {
                seen.complete(program.count(WORK).total() + work.number());
            } else if (consumer.get().window.size() >= 16 && !hasReturnedIt.getAndSet(true)) {
                return List.of(new Special(work.number()));
            }
            return solve(work);
        }));

        assertThat(seen.get(LONG.toSeconds(), TimeUnit.SECONDS))
                .as("all earlier entries are gone")
                .isEqualTo(BACKLOG);
    }

    @Test
    void consumer_thatClaimsAhead_tellsTheSpaceItsThreads() {
        var consumer = (ConsumerCore<?>) space.consume(WORK, threads(3).build(), ConsumerRig::solve);
        advance(Duration.ofSeconds(5));

        write(0, BACKLOG);

        awaitDone(BACKLOG);
        await().until(() -> new SimpleCall<>(
                        Reply.Told.class, (Reply.Told told, long sent) -> (Answer.Accounts) told.answer())
                        .send(
                                consumer.source.current(),
                                0,
                                sequence -> new Request.Ask(sequence, new Question.Accounts(0)))
                        .get()
                        .classes()
                        .stream()
                        .anyMatch(each -> each.slots() == 3));
    }

    @Test
    void groups_claimedAhead_keepTheirOrder() {
        space.writeAll(
                IntStream.range(0, BACKLOG).mapToObj(i -> new Order(i % 300, i)).toList(), TypedSpace.FOREVER);

        space.consume(
                Query.of(Order.class).oneAtATime("customer"),
                threads(4).build(),
                order -> note(new Work(order.number())));

        awaitDone(BACKLOG);
        assertThat(handled.stream().collect(groupingBy(number -> number % 300)))
                .allSatisfy((customer, numbers) -> assertThat(numbers).isSorted());
        assertThat(handled).hasSize(BACKLOG);
    }

    @Test
    void twoEqualConsumers_shareABacklog() throws Exception {
        List<AtomicInteger> shares = List.of(new AtomicInteger(), new AtomicInteger());
        for (AtomicInteger share : shares) {
            otherProgram().consume(WORK, threads(2).build(), work -> {
                TimeUnit.MILLISECONDS.sleep(1); // the handler's work
                share.incrementAndGet();
                return solve(work);
            });
        }
        await().until(() -> claimRequests.get() == 4);

        write(0, 4_000);

        awaitDone(4_000);
        assertThat(shares).allSatisfy(share -> assertThat(share).hasValueBetween(1_600, 2_400));
    }

    @Test
    void pause_inTheMiddleOfABacklog_leavesNoEntryClaimedAndTheConsumerQuiet() {
        write(0, BACKLOG);
        space.consume(WORK, threads(4).build(), work -> {
            if (work.number() == 1_000) {
                space.pause(Work.class);
            }
            return note(work);
        });

        await().until(() -> handled.contains(1_000) && space.count(WORK).held() == 0);

        await().during(Duration.ofMillis(300)).until(() -> claimRequests.getAndSet(0) == 0);
        assertThat(space.count(DONE).total()).isEqualTo(handled.size());
    }
}
