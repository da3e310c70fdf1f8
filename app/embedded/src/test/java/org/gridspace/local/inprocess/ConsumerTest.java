package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.gridspace.client.Attempt;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.DeadEntry;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.EntryHandler;
import org.gridspace.client.FailedAttempt;
import org.gridspace.client.Postpone;
import org.gridspace.client.Query;
import org.gridspace.client.Reject;
import org.gridspace.client.ResultOptions;
import org.gridspace.client.Retry;
import org.gridspace.client.SpaceQueries;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks what the two kinds of consumer have in common.  */
class ConsumerTest {
    private static final Query<Work> WORK = Query.of(Work.class);
    private static final Query<Done> DONE = Query.of(Done.class);
    private static final Retry THRICE = Retry.attempts(3).backoff(Duration.ofMillis(1), Duration.ofMillis(5));
    private static final Duration LONG = Duration.ofSeconds(30);

    private final Grid grid = Grid.inProcess();
    private final TypedSpace space = grid.typedSpace();
    private final GridExecutor pool = grid.executor("consumers");

    record Work(int number) {}

    record Done(int number) {}

    enum Kind {
        THREADS,
        POOL
    }

    @AfterEach
    void close() {
        pool.close();
        grid.close();
    }

    private EntryConsumer consume(Kind kind, ResultOptions results, EntryHandler<Work> handler) {
        return kind == Kind.THREADS
                ? space.consume(WORK, THRICE, results, 4, handler)
                : pool.consume(WORK, THRICE, results, handler);
    }

    private void write(int count) {
        space.writeAll(IntStream.range(0, count).mapToObj(Work::new).toList(), TypedSpace.FOREVER);
    }

    private static Collection<?> solve(Work work) throws IOException {
        return switch (work.number()) {
            case 1 -> throw new IOException("no such street", new IllegalStateException("map is missing"));
            case 2 -> throw new AssertionError("impossible");
            case 3 -> null;
            case 4 -> List.of(new Done(4), "no entry");
            default -> List.of(new Done(work.number()));
        };
    }

    @ParameterizedTest
    @EnumSource
    @SuppressWarnings("try")
    void consume_someEntriesAreBad_handlesTheOthersOnceAndNamesTheCauses(Kind kind) {
        write(500);

        try (EntryConsumer consumer = consume(kind, ResultOptions.DEFAULT, ConsumerTest::solve)) {
            await().until(() ->
                    space.dead(WORK).count() == 4 && space.contents(DONE).count() >= 496);
        }

        assertThat(space.contents(DONE).map(Done::number))
                .hasSize(496)
                .doesNotHaveDuplicates()
                .doesNotContain(1, 2, 3, 4);
        List<DeadEntry<Work>> dead = space.dead(WORK).toList();
        assertThat(dead).extracting(DeadEntry::attempts).containsOnly(3);
        assertThat(dead.get(0).reason())
                .contains("IOException: no such street", "map is missing", "at ConsumerTest.java:");
        assertThat(dead.get(1).reason()).contains("impossible");
        assertThat(dead.get(2).reason()).contains("returned null");
        assertThat(dead.get(3).reason()).contains("cannot write", "String");
    }

    /** Uses system properties, because a task gets copies of the objects that it captures. */
    private static Collection<?> waitForSignal(Work work, String signal) {
        System.setProperty(signal + ".started." + work.number(), "yes");
        await().until(() -> System.getProperty(signal) != null);
        return List.of(new Done(work.number()));
    }

    @ParameterizedTest
    @EnumSource
    void close_whileHandlersRun_commitsThemAndReturnsTheRestUncounted(Kind kind) throws Exception {
        String signal = "test.signal." + UUID.randomUUID();
        write(200);
        EntryConsumer consumer = consume(kind, ResultOptions.DEFAULT, work -> waitForSignal(work, signal));
        await().until(() -> System.getProperty(signal + ".started.0") != null);
        var closer = new Thread(consumer::close);

        closer.start();
        await().until(() -> closer.getState() == Thread.State.WAITING);
        System.setProperty(signal, "go");
        closer.join();

        consumer.await();
        List<Integer> started = IntStream.range(0, 200)
                .filter(n -> System.clearProperty(signal + ".started." + n) != null)
                .boxed()
                .toList();
        assertThat(space.contents(DONE).map(Done::number)).containsExactlyInAnyOrderElementsOf(started);
        assertThat(started)
                .hasSizeLessThanOrEqualTo(Math.max(4, Runtime.getRuntime().availableProcessors() + 1));
        for (int i = started.size(); i < 200; i++) {
            assertThat(space.claim(WORK, THRICE, Duration.ZERO).orElseThrow().attempt())
                    .isEqualTo(1);
        }
    }

    @ParameterizedTest
    @EnumSource
    @SuppressWarnings("try")
    void consume_withALease_writesResultsThatExpire(Kind kind) throws Exception {
        CompletableFuture<Optional<Done>> seen = space.readAsync(DONE, LONG);
        write(1);

        try (EntryConsumer consumer =
                consume(kind, ResultOptions.DEFAULT.lease(Duration.ofMillis(50)), ConsumerTest::solve)) {
            assertThat(seen.get()).contains(new Done(0));
        }

        await().until(() -> space.read(DONE, Duration.ZERO).isEmpty());
    }

    @ParameterizedTest
    @EnumSource
    void await_gridIsClosed_returns(Kind kind) throws Exception {
        EntryConsumer consumer = consume(kind, ResultOptions.DEFAULT, ConsumerTest::solve);
        write(1);
        assertThat(space.take(DONE, LONG)).isPresent();

        grid.close();

        consumer.await();
    }

    @ParameterizedTest
    @EnumSource
    @SuppressWarnings("try")
    void consume_afterTheLastEntry_waitsInTheSpaceWithoutATimeout(Kind kind) throws Exception {
        SpaceQueries queries = space.standard().client().queries();
        try (EntryConsumer consumer = consume(kind, ResultOptions.DEFAULT, ConsumerTest::solve)) {
            write(1);
            assertThat(space.take(DONE, LONG)).isPresent();

            await().untilAsserted(() -> assertThat(waitsForWork(queries))
                    .hasSize(kind == Kind.THREADS ? 4 : 1)
                    .allMatch(wait -> wait.untilMillis() == Long.MAX_VALUE));
        }
    }

    private static List<Answer.Wait> waitsForWork(SpaceQueries queries) throws Exception {
        List<Answer.Wait> found = new ArrayList<>();
        for (Answer.Wait wait :
                queries.look(new Question.Waits(0), Answer.Waiting.class).get().waits()) {
            int type = wait.wanted().get(0).type();
            if (queries.typesOf(List.of(type)).get().get(type).className().equals(Work.class.getName())) {
                found.add(wait);
            }
        }
        return found;
    }

    private EntryConsumer consume(Kind kind, ConsumeOptions.Builder options, EntryHandler<Work> handler) {
        return kind == Kind.THREADS
                ? space.consume(WORK, options.build(), handler)
                : pool.consume(WORK, options.build(), handler);
    }

    private static Collection<?> decide(Work work) throws IOException {
        Attempt attempt = Attempt.current();
        switch (work.number()) {
            case 0 -> throw new Reject("no such customer");
            case 1 -> throw new CompletionException(new Reject("malformed", new IOException("bad digit")));
            default -> throw new IOException("attempt " + attempt.number() + (attempt.isLast() ? " is the last" : ""));
        }
    }

    @ParameterizedTest
    @EnumSource
    void handler_thatRejectsOrFails_isReportedOnceTheSpaceKnows(Kind kind) {
        write(3);
        var reported = new CopyOnWriteArrayList<FailedAttempt>();
        var deadAtReport = new CopyOnWriteArrayList<Boolean>();
        EntryConsumer consumer = consume(
                kind,
                ConsumeOptions.builder().retry(THRICE).onFailure(failure -> {
                    deadAtReport.add(
                            space.dead(WORK).anyMatch(dead -> dead.entry().equals(failure.entry())));
                    reported.add(failure);
                    throw new IllegalStateException("the listener is broken too");
                }),
                ConsumerTest::decide);

        await().until(() -> reported.size() == 5);

        assertThat(consumer.state()).isEqualTo(EntryConsumer.State.RUNNING);
        List<DeadEntry<Work>> dead = space.dead(WORK).toList();
        assertThat(dead).extracting(DeadEntry::attempts).containsExactly(1, 1, 3);
        assertThat(dead.get(0).reason()).isEqualTo("no such customer");
        assertThat(dead.get(1).reason()).startsWith("malformed: java.io.IOException: bad digit");
        assertThat(dead.get(2).reason()).contains("attempt 3 is the last");
        assertThat(reported)
                .extracting(FailedAttempt::entry, FailedAttempt::attempt, FailedAttempt::isDead)
                .containsExactlyInAnyOrder(
                        tuple(new Work(0), 1, true),
                        tuple(new Work(1), 1, true),
                        tuple(new Work(2), 1, false),
                        tuple(new Work(2), 2, false),
                        tuple(new Work(2), 3, true));
        for (int i = 0; i < reported.size(); i++) {
            assertThat(deadAtReport.get(i) || !reported.get(i).isDead()).isTrue();
        }
        assertThat(reported)
                .filteredOn(failure -> new Work(2).equals(failure.entry()))
                .allSatisfy(failure -> assertThat(failure.cause()).isInstanceOf(IOException.class));
        consumer.close();
        assertThat(consumer.state()).isEqualTo(EntryConsumer.State.STOPPED);
    }

    private static Collection<?> waitForTheLast(Work work, String signal) {
        if (work.number() == 2) {
            System.setProperty(signal, "seen");
        } else if (System.getProperty(signal) == null) {
            throw new Postpone(Duration.ZERO, "busy");
        }
        return List.of(new Done(Attempt.current().number()));
    }

    @ParameterizedTest
    @EnumSource
    @SuppressWarnings("try")
    void handler_thatPostpones_usesNoAttemptAndHoldsUpNoOther(Kind kind) {
        String signal = "test.signal." + UUID.randomUUID();
        write(3);

        try (EntryConsumer consumer = consume(
                kind, ConsumeOptions.builder().retry(Retry.attempts(1)), work -> waitForTheLast(work, signal))) {
            await().until(() -> space.contents(DONE).count() == 3);
        }

        assertThat(space.contents(DONE)).containsOnly(new Done(1));
        assertThatIllegalStateException().isThrownBy(Attempt::current).withMessageContaining("handler");
    }

    @ParameterizedTest
    @EnumSource
    void close_calledByTheListener_ends(Kind kind) throws Exception {
        var self = new CompletableFuture<EntryConsumer>();
        self.complete(consume(
                kind, ConsumeOptions.builder().onFailure(failure -> self.join().close()), ConsumerTest::decide));
        write(1);

        self.get().await();

        assertThat(space.dead(WORK)).hasSize(1);
    }

    @Test
    void claim_thatIsPostponed_returnsWithTheSameAttempt() throws Exception {
        write(1);

        space.claim(WORK, Retry.attempts(1), LONG).orElseThrow().postpone(Duration.ofMillis(50), "busy");

        assertThat(space.claim(WORK, Retry.attempts(1), LONG).orElseThrow().attempt())
                .isEqualTo(1);
    }

    @Test
    void close_calledByTheHandler_commitsAndEnds() throws Exception {
        var self = new CompletableFuture<EntryConsumer>();
        self.complete(space.consume(WORK, 1, work -> {
            self.get().close();
            return solve(work);
        }));
        write(10);

        self.get().await();

        assertThat(space.contents(DONE)).containsExactly(new Done(0));
        assertThat(space.contents(WORK)).hasSize(9);
    }

    @Test
    void consume_entriesOfAnotherSpace_writesTheResultsThere() throws Exception {
        try (Grid other = Grid.inProcess()) {
            other.typedSpace().write(new Work(7), TypedSpace.FOREVER);

            EntryConsumer consumer = pool.consume(other.typedSpace(), WORK, ConsumerTest::solve);

            assertThat(other.typedSpace().take(DONE, LONG)).contains(new Done(7));
            pool.shutdown();
            consumer.await();
        }
    }

    @Test
    void consume_handlerCannotBeSent_isRefusedBeforeAnyClaim() {
        var thread = new Thread(() -> {});

        assertThatIllegalArgumentException()
                .isThrownBy(() -> pool.consume(WORK, work -> List.of(new Done(thread.getPriority()))))
                .withMessageContaining("Thread");
    }

    @Test
    void close_whileTheExecutorStaysOpen_releasesTheConsumer() {
        var consumer = new WeakReference<>(consume(Kind.POOL, ResultOptions.DEFAULT, ConsumerTest::solve));

        consumer.get().close();

        await().atMost(LONG).until(() -> {
            System.gc();
            return consumer.get() == null;
        });
    }
}
