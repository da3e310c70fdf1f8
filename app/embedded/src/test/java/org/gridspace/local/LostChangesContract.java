package org.gridspace.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.text.SimpleDateFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.StringTokenizer;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.task.GridCallable;
import org.gridspace.task.JobSpace;
import org.gridspace.task.Subtask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a task fails if it makes a change that would be lost. Every kind of grid with two slots must pass. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class LostChangesContract {
    private static final String HERE = " (LostChangesContract.java:";

    protected Grid grid;
    protected GridExecutor pool;

    record Order(int number) {}

    record Basket(List<String> items) {}

    record Receipt(int items) {}

    protected abstract Grid startGrid();

    @BeforeAll
    void start() {
        grid = startGrid();
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    @BeforeEach
    void startJob() {
        pool = grid.executor("changes");
    }

    @AfterEach
    void endJob() {
        pool.close();
    }

    protected static void assertLost(Future<?> task, String... facts) {
        assertThatThrownBy(task::get)
                .rootCause()
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll(facts)
                .hasMessageContaining("allowLocalChanges()");
    }

    protected static void announceStart() throws InterruptedException {
        JobSpace.current().shared("started", false).update(before -> true);
    }

    /** Keeps a parent from taking its subtask back. */
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // polls for a condition inside a task
    protected static void awaitStart() throws InterruptedException {
        while (!JobSpace.current().shared("started", false).get()) {
            Thread.sleep(10);
        }
    }

    @Test
    void submit_addsToACounterAndFillsAnArray_failsEveryTask() {
        var sum = new AtomicLong();
        int[] squares = new int[4];

        for (int i = 1; i < 4; i++) {
            int n = i;
            Future<?> task = pool.submit(() -> {
                squares[n] = n * n;
                sum.addAndGet(n);
            });

            assertLost(task, "`squares`" + HERE, "`sum`" + HERE, "GridAtomicLong");
        }
    }

    @Test
    void close_taskWithALostChangeWhoseFutureIsIgnored_throws() {
        var total = new AtomicLong();
        GridExecutor own = grid.executor("ignored");
        own.submit(() -> total.incrementAndGet() > 0);

        assertThatThrownBy(own::close).isInstanceOf(TaskFailed.class).hasMessageContaining("`total`");
    }

    @Test
    void close_taskThatHasThrownAndWhoseFutureIsIgnored_isSilentAsWithThreads() {
        GridExecutor own = grid.executor("ignored");
        own.submit(() -> Integer.parseInt("none"));

        assertThatCode(own::close).doesNotThrowAnyException();
    }

    @Test
    void submit_appendsToABufferThatTheCallReturns_fails() {
        var text = new StringBuffer();

        assertLost(pool.submit(() -> text.append("a")), "`text`" + HERE);
        assertThat(pool.submit(() -> new StringBuilder(text))
                        .thenApplyAsync(own -> own.append("b"), pool)
                        .toCompletableFuture()
                        .join())
                .hasToString("b");
    }

    @Test
    void submit_changesALargeValue_failsOnlyThatTask() {
        double[][] matrix = new double[600][1000];

        for (int i = 0; i < 5; i++) {
            int added = i == 3 ? 1 : 0;
            var task = pool.submit(() -> "saw " + (matrix[5][5] += added));

            if (added == 0) {
                assertThat(task.join()).isEqualTo("saw 0.0");
            } else {
                assertLost(task, "`matrix`" + HERE);
            }
        }
    }

    @Test
    void submit_harmlessChanges_succeed() throws Exception {
        var format = new SimpleDateFormat("yyyy", Locale.ROOT);
        var digest = MessageDigest.getInstance("SHA-256");
        var random = new Random(1);
        int[] numbers = {3, 1, 2};

        assertThat(pool.submit(() -> format.format(format.parse("1999"))).get()).isEqualTo("1999");
        assertThat(pool.submit(() -> digest.digest(new byte[1])).get()).hasSize(32);
        assertThat(pool.submit(() -> random.nextInt(1)).get()).isZero();
        assertThat(pool.submit(() -> {
                            Arrays.sort(numbers);
                            return numbers;
                        })
                        .get())
                .containsExactly(1, 2, 3);
    }

    @Test
    void allowLocalChanges_scratchSpaceOfEveryKind_succeeds() throws Exception {
        int[] numbers = {3, 1, 2};
        var options = JobOptions.builder().allowLocalChanges().build();

        try (GridExecutor lenient = grid.executor("lenient", options)) {
            Supplier<Map<Integer, Integer>> memo = lenient.broadcast(new HashMap<>());

            assertThat(lenient.submit(() -> median(numbers)).get()).isEqualTo(2);
            assertThat(lenient.submit(() -> JobSpace.current()
                                    .submit(() -> median(numbers))
                                    .get())
                            .get())
                    .isEqualTo(2);
            assertThat(lenient.map(List.of(2, 3), n -> memo.get().computeIfAbsent(n, k -> k * k))
                            .toList())
                    .containsExactly(4, 9);
        }
        assertThat(numbers).containsExactly(3, 1, 2);
        assertLost(pool.submit(() -> median(numbers)), "`numbers`");
    }

    private static int median(int[] numbers) {
        Arrays.sort(numbers);
        return numbers[numbers.length / 2];
    }

    @Test
    void runAsync_addsToAList_fails() {
        List<String> found = new ArrayList<>();

        assertLost(CompletableFuture.runAsync(() -> found.add("needle"), pool), "`found`" + HERE);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 50})
    void map_addsToAList_fails(int batch) {
        List<Integer> seen = new ArrayList<>();

        assertThatThrownBy(() -> pool.map(IntStream.range(0, 100).boxed(), n -> seen.add(n))
                        .batch(batch)
                        .toList())
                .hasStackTraceContaining("`seen`" + HERE);
    }

    @Test
    void map_changesItsElements_fails() {
        List<int[]> rows = List.of(new int[1], new int[1]);

        assertThatThrownBy(() -> pool.map(rows, row -> ++row[0]).toList()).hasStackTraceContaining("`row`" + HERE);
    }

    @Test
    void broadcast_changedByEqualTasks_failsEach() {
        Supplier<int[]> counter = pool.broadcast(new int[1]);

        for (int i = 0; i < 5; i++) {
            assertLost(pool.submit(() -> ++counter.get()[0]), "broadcast value", "`counter`" + HERE);
        }
        assertThat(pool.submit(() -> 1).join()).isOne();
    }

    @Test
    void broadcast_changedAfterManyReads_fails() {
        Supplier<List<String>> words = pool.broadcast(new ArrayList<>(List.of("a")));
        for (int i = 0; i < 10; i++) {
            assertThat(pool.submit(() -> words.get().size()).join()).isOne();
        }

        assertLost(pool.submit(() -> words.get().add("b")), "broadcast value", "`words`");
    }

    @Test
    void broadcast_drawsFromItsGenerator_fails() {
        Supplier<List<Random>> model = pool.broadcast(List.of(new Random(1)));

        assertLost(pool.submit(() -> model.get().get(0).nextLong()), "java.util.Random", "own seed");
    }

    @Test
    void perProcess_changedByTasks_succeeds() {
        Supplier<Map<Integer, Integer>> memo = pool.perProcess(HashMap::new);

        assertThat(pool.map(List.of(2, 3, 2), n -> memo.get().computeIfAbsent(n, k -> k * k))
                        .toList())
                .containsExactly(4, 9, 4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void subtask_changesWhatItCaptures_fails(boolean isOnAnotherWorker) {
        Callable<Integer> parent = () -> {
            int[] total = {0};
            Subtask<Integer> subtask = JobSpace.current().submit(() -> {
                announceStart();
                return ++total[0];
            });
            if (isOnAnotherWorker) {
                awaitStart();
            }
            return subtask.get() + total[0];
        };

        assertLost(pool.submit(parent), "int[]", "subtask", "LostChangesContract");
    }

    @Test
    void subtask_returnsWhatItChanges_succeeds() {
        Callable<int[]> parent = () -> {
            int[] half = {2, 1};
            return JobSpace.current()
                    .submit(() -> {
                        Arrays.sort(half);
                        return half;
                    })
                    .get();
        };

        assertThat(pool.submit(parent).join()).containsExactly(1, 2);
    }

    @Test
    void consume_handlerCountsInACapturedValue_failsTheAttempt() throws Exception {
        var handled = new AtomicLong();
        var reason = new CompletableFuture<String>();
        var options = ConsumeOptions.builder()
                .onFailure(failure -> reason.complete(failure.reason()))
                .build();
        pool.consume(Query.of(Order.class), options, order -> {
            handled.incrementAndGet();
            return List.of();
        });

        grid.typedSpace().write(new Order(1), TypedSpace.FOREVER);

        assertThat(reason.get(1, TimeUnit.MINUTES)).contains("`handled`" + HERE, "allowLocalChanges()");
    }

    @Test
    void consume_handlerChangesItsEntry_succeeds() throws Exception {
        pool.consume(Query.of(Basket.class), basket -> {
            basket.items().add("gift");
            return List.of(new Receipt(basket.items().size()));
        });

        grid.typedSpace().write(new Basket(new ArrayList<>()), TypedSpace.FOREVER);

        assertThat(grid.typedSpace().take(Query.of(Receipt.class), Duration.ofMinutes(1)))
                .contains(new Receipt(1));
    }

    @Test
    void submit_secondTaskAdvancesTheSameIterator_fails() {
        Iterator<Integer> numbers = new ArrayList<>(List.of(1, 2, 3)).iterator();
        var words = new StringTokenizer("a b");

        assertThat(pool.submit(() -> numbers.next() + words.nextToken()).join()).isEqualTo("1a");
        assertThat(pool.submit(() -> numbers.hasNext()).join()).isTrue();
        assertThatThrownBy(pool.submit(() -> numbers.next())::join)
                .hasMessageContainingAll("the same state", "GridQueue");
        assertThatThrownBy(pool.submit(() -> words.nextToken())::join).hasMessageContaining("StringTokenizer");
    }

    @Test
    void submit_secondTaskBuildsOnTheSameTool_fails() throws Exception {
        var sum = new CRC32();
        Calendar due = new GregorianCalendar(2020, Calendar.JANUARY, 1);
        Calendar day = new GregorianCalendar(2020, Calendar.JANUARY, 1);
        var digits = Pattern.compile("[0-9]").matcher("1 2 3");
        var cipher = Cipher.getInstance("AES/CTR/NoPadding");
        cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(new byte[16], "AES"), new IvParameterSpec(new byte[16]));
        List<GridCallable<?>> tasks = List.of(
                () -> {
                    sum.update(1);
                    return sum.getValue();
                },
                () -> {
                    due.add(Calendar.DATE, 1);
                    return due.get(Calendar.DATE);
                },
                () -> {
                    day.set(Calendar.DATE, day.get(Calendar.DATE) + 1);
                    return day.get(Calendar.DATE);
                },
                () -> digits.find() ? digits.group() : "",
                () -> cipher.update(new byte[16]));

        for (GridCallable<?> task : tasks) {
            assertThat(pool.submit(task).join()).isNotNull();
            assertThatThrownBy(pool.submit(task)::join)
                    .hasMessageContainingAll("the same state", "allowLocalChanges()");
        }
    }

    @Test
    void submit_tasksResetTheSameTool_succeed() {
        var sum = new CRC32();
        var format = new SimpleDateFormat("d", Locale.ROOT);
        Calendar start = new GregorianCalendar(2020, Calendar.JANUARY, 1);
        var digits = Pattern.compile("[0-9]").matcher("1 2 3");

        for (int day = 2; day <= 4; day++) {
            int days = day - 1;
            Calendar own = new GregorianCalendar(2020, Calendar.JANUARY, 1);
            var text = pool.submit(() -> {
                own.add(Calendar.DATE, days);
                sum.reset();
                sum.update(0);
                return format.format(own.getTime()) + " " + sum.getValue();
            });
            var distance = pool.submit(() -> {
                var later = (Calendar) start.clone();
                later.add(Calendar.DATE, days);
                return later.get(Calendar.DATE) - start.get(Calendar.DATE);
            });

            assertThat(text.join()).isEqualTo(day + " " + 0xD202EF8DL);
            assertThat(distance.join()).isEqualTo(days);
            assertThat(pool.submit(() -> digits.find(0) ? digits.group() : "").join())
                    .isEqualTo("1");
        }
    }

    @Test
    void submit_streamFeedsADigestThatTheTaskNeverReads_fails() throws Exception {
        var digest = MessageDigest.getInstance("SHA-256");

        var read =
                pool.submit(() -> new DigestInputStream(new ByteArrayInputStream(new byte[3]), digest).readAllBytes());

        assertThatThrownBy(read::join).hasMessageContaining("`digest`" + HERE);
    }

    @Test
    void map_elementsWithIteratorsOfTheirOwn_advancesThem() {
        var iterators = Stream.of(1, 2, 3, 4).map(n -> new ArrayList<>(List.of(n)).iterator());

        assertThat(pool.map(iterators, each -> each.next()).toList()).containsExactly(1, 2, 3, 4);
    }
}
