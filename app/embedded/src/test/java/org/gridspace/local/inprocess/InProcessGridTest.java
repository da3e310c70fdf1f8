package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.task.GridCallable;
import org.gridspace.task.JobBound;
import org.gridspace.task.JobLock;
import org.gridspace.task.JobSpace;
import org.gridspace.task.Subtask;
import org.gridspace.testkit.TransformingClassLoader;
import org.gridspace.weaving.LambdaWeaver;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InProcessGridTest {
    private static final AtomicInteger SEEN = new AtomicInteger();
    private static final CountDownLatch BEGUN = new CountDownLatch(1);
    private static final CountDownLatch INTERRUPTED = new CountDownLatch(1);

    private Grid grid;

    /** An entry that tasks share. */
    public static class Word extends JobBound {
        private static final long serialVersionUID = 1L;

        public @Nullable String text;

        public static Word of(@Nullable String text) {
            var word = new Word();
            word.text = text;
            return word;
        }
    }

    @BeforeAll
    void start() {
        grid = Grid.inProcess();
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    @Test
    void submit_lambda_usesTheProgramsOwnClassesOnACopyOfWhatItCaptured() throws Exception {
        List<String> texts = new ArrayList<>(List.of("a"));
        var options = JobOptions.builder().allowLocalChanges().build();
        try (GridExecutor pool = grid.executor("own", options)) {
            GridFuture<Integer> future = pool.submit(() -> {
                SEEN.incrementAndGet();
                texts.add("b");
                return texts.size();
            });

            assertThat(future.get()).isEqualTo(2);
            assertThat(texts).containsExactly("a");
            assertThat(SEEN).hasValue(1);
            assertThat(future.worker()).hasValue("in-process");
        }
    }

    @Test
    void submit_whatCannotTravel_isRefusedAsOnAnyGrid() {
        var thread = new Thread();
        try (GridExecutor pool = grid.executor("refused")) {
            assertThatThrownBy(() -> pool.submit(() -> thread.getName()))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("java.lang.Thread");
            assertThatThrownBy(pool.submit(() -> new Thread())::get)
                    .isInstanceOf(ExecutionException.class)
                    .hasMessageContaining("java.lang.Thread");
        }
    }

    @Test
    void submit_taskThatThrows_givesItsException() {
        try (GridExecutor pool = grid.executor("trouble")) {
            GridFuture<Object> future = pool.submit(() -> {
                throw new IOException("as ordered");
            });

            assertThatThrownBy(future::get)
                    .isInstanceOf(ExecutionException.class)
                    .cause()
                    .isInstanceOf(IOException.class)
                    .hasMessage("as ordered");
        }
    }

    @Test
    void jobSpace_locksAndSharedValues_workAmongTasks() throws Exception {
        try (GridExecutor pool = grid.executor("shared")) {
            List<GridCallable<Integer>> tasks = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                tasks.add(() -> {
                    JobSpace space = JobSpace.current();
                    for (int n = 0; n < 10; n++) {
                        JobLock lock = space.lock("count");
                        lock.lock();
                        try {
                            int count = space.takeIfExists(Word.of(null), Duration.ZERO)
                                    .map(word -> Integer.parseInt(String.valueOf(word.text)))
                                    .orElse(0);
                            space.write(Word.of(String.valueOf(count + 1)), Duration.ofMinutes(1));
                        } finally {
                            lock.unlock();
                        }
                        space.shared("hits", 0).update(hits -> hits + 1);
                    }
                    return 0;
                });
            }
            for (Future<Integer> done : pool.invokeAll(tasks)) {
                done.get();
            }

            assertThat(pool.submit(() -> JobSpace.current()
                                            .take(Word.of(null), Duration.ofSeconds(5))
                                            .orElseThrow()
                                            .text
                                    + " "
                                    + JobSpace.current().shared("hits", 0).get())
                            .get())
                    .isEqualTo("80 80");
        }
    }

    private static long sum(long from, long to) throws Exception {
        if (to - from < 10) {
            return LongStream.range(from, to).sum();
        }
        long middle = (from + to) / 2;
        Subtask<Long> half = JobSpace.current().submit(() -> sum(from, middle));
        return sum(middle, to) + half.get();
    }

    @Test
    void jobSpace_subtasksOfSubtasks_giveTheWhole() throws Exception {
        try (GridExecutor pool = grid.executor("divided")) {
            assertThat(pool.submit(() -> sum(0, 500)).get()).isEqualTo(500 * 499 / 2);
        }
    }

    private static final class Solver implements Serializable {
        private static final long serialVersionUID = 1L;

        transient int visited;
    }

    @Test
    void subtask_thatCapturesATransientField_findsItReset() throws Exception {
        try (GridExecutor pool = grid.executor("transient")) {
            GridFuture<Integer> visited = pool.submit(() -> {
                var solver = new Solver();
                solver.visited = 5;
                return JobSpace.current().submit(() -> solver.visited).get();
            });

            assertThat(visited.get()).isZero();
        }
    }

    @Test
    void progress_ofATask_isThereForTheMaster() throws Exception {
        try (GridExecutor pool = grid.executor("progress")) {
            GridFuture<UUID> task = pool.submit(() -> {
                JobSpace.current().progress(0.5, "half of it");
                return JobSpace.current().jobId();
            });

            assertThat(task.get()).isEqualTo(pool.jobId());
            assertThat(task.progress())
                    .hasValueSatisfying(progress -> assertThat(progress.note).isEqualTo("half of it"));
        }
    }

    @Test
    void cancel_ofARunningTask_interruptsItsThread() throws Exception {
        try (GridExecutor pool = grid.executor("cancelled")) {
            GridFuture<?> task = pool.submit(() -> {
                BEGUN.countDown();
                try {
                    new CountDownLatch(1).await();
                } catch (InterruptedException e) {
                    INTERRUPTED.countDown();
                    throw e;
                }
                return 0;
            });
            BEGUN.await();

            task.cancel(true);

            INTERRUPTED.await();
            assertThatThrownBy(task::get).isInstanceOf(CancellationException.class);
        }
    }

    @Test
    void completionService_asTheJdkHasIt_givesResultsAsTheyCome() throws Exception {
        try (GridExecutor pool = grid.executor("as completed")) {
            var service = new ExecutorCompletionService<Integer>(pool);
            for (int i = 0; i < 100; i++) {
                int number = i;
                service.submit((GridCallable<Integer>) () -> number);
            }
            int sum = 0;
            for (int i = 0; i < 100; i++) {
                sum += service.take().get();
            }
            assertThat(sum).isEqualTo(4950);
        }
    }

    @Test
    void submitAll_moreTasksThanMayBeUnfinished_givesAllResults() {
        try (GridExecutor pool = grid.executor("stream");
                Stream<GridFuture<Long>> done =
                        pool.submitAll(LongStream.range(0, 12_000).mapToObj(n -> () -> n))) {
            assertThat(done.mapToLong(GridFuture::join).sum()).isEqualTo(12_000L * 11_999 / 2);
        }
    }

    @Test
    void submit_resultLargerThanAnEntry_comesBack() throws Exception {
        try (GridExecutor pool = grid.executor("large")) {
            List<Object> result = pool.submit(() -> List.of(new Point(1, List.of()), new long[2_000_000]))
                    .get();

            assertThat(result.get(0)).isEqualTo(new Point(1, List.of()));
            assertThat((long[]) result.get(1)).hasSize(2_000_000);
        }
    }

    /** As on a real worker, a waiting task releases its slot to the next task. */
    @Test
    void jobSpace_moreTasksWaitThanThereAreSlots_letsTheOneRunThatTheyWaitFor() throws Exception {
        int waiting = Runtime.getRuntime().availableProcessors() + 4;
        try (GridExecutor pool = grid.executor("waiting")) {
            List<GridFuture<String>> readers = IntStream.range(0, waiting)
                    .mapToObj(n -> pool.submit(() -> JobSpace.current()
                            .read(Word.of(null), Duration.ofMinutes(1))
                            .orElseThrow()
                            .text))
                    .toList();
            pool.submit(() -> {
                JobSpace.current().write(Word.of("go"), Duration.ofMinutes(1));
                return 0;
            });

            assertThat(readers).map(GridFuture::join).hasSize(waiting).containsOnly("go");
        }
    }

    @Test
    void write_onATrustedWorker_getsTheRequestedLease() throws Exception {
        try (GridExecutor pool = grid.executor("lease")) {
            assertThat(pool.submit(() -> JobSpace.current().write(Word.of("kept"), Duration.ofDays(1)))
                            .get())
                    .hasDays(1);
        }
    }

    @Test
    void submit_throughAPlainExecutorService_isRun() throws Exception {
        try (GridExecutor pool = grid.executor("plain")) {
            ExecutorService plain = pool;

            assertThat(plain.submit(() -> 1).get()).isEqualTo(1);
        }
    }

    @Test
    void callbacks_waitingForOtherTasks_getThem() throws Exception {
        try (GridExecutor pool = grid.executor("callbacks")) {
            List<GridFuture<Integer>> firsts =
                    IntStream.range(0, 20).mapToObj(n -> pool.submit(() -> n)).toList();
            int sum = 0;
            for (var both : firsts.stream()
                    .map(first -> first.thenApply(n -> n + pool.submit(() -> 1).join()))
                    .toList()) {
                sum += both.toCompletableFuture().get();
            }
            assertThat(sum).isEqualTo(210);
        }
    }

    /** Not serializable, like most classes. */
    private static final class Account {
        private final String name;
        private final List<Account> friends = new ArrayList<>();
        private int balance = 5;

        Account(String name) {
            this.name = name;
        }

        Future<Integer> grown(GridExecutor pool) {
            return pool.submit(() -> {
                balance++;
                return balance + friends.get(0).friends.get(0).balance;
            });
        }
    }

    @Test
    void submit_objectsThatAreNotSerializable_areCopiedWithTheirCycles() throws Exception {
        var one = new Account("one");
        var other = new Account("other");
        one.friends.add(other);
        other.friends.add(one);
        var options = JobOptions.builder().allowLocalChanges().build();
        try (GridExecutor pool = grid.executor("accounts", options)) {
            assertThat(one.grown(pool).get()).isEqualTo(12);
            assertThat(pool.submit(() -> one.friends.get(0).name).get()).isEqualTo("other");
        }
        assertThat(one.balance).isEqualTo(5);
    }

    private record Point(int x, List<String> names) {}

    @Test
    void submit_resultThatIsNotSerializable_comesBack() throws Exception {
        try (GridExecutor pool = grid.executor("points")) {
            assertThat(pool.submit(() -> new Point(3, List.of("a"))).get()).isEqualTo(new Point(3, List.of("a")));
            assertThat(pool.submit(() -> new Account("new")).get().name).isEqualTo("new");
            assertThat(pool.submit(() -> Optional.of(new Point(4, List.of()))).get())
                    .contains(new Point(4, List.of()));
            OptionalInt most = OptionalInt.of(7);
            assertThat(pool.submit(() -> most).get()).hasValue(7);
        }
    }

    /** Loads the program with its lambdas woven, as the Java agent does. */
    @Test
    void submit_plainLambdasOfAWovenProgram_runAsOnAThreadPool() throws Exception {
        Class<?> woven = new TransformingClassLoader(PoolProgram.class, LambdaWeaver::weave).load();
        try (GridExecutor pool = grid.executor("woven")) {
            assertThat(woven.getMethod("run", ExecutorService.class).invoke(null, pool))
                    .isEqualTo(PoolProgram.run(ForkJoinPool.commonPool()));
        }
    }

    @Test
    void input_andLargeCapturedArray_areThisProcesssFiles(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("notes.txt"), "hello");
        JobOptions options = JobOptions.builder().input("notes", file).build();
        int[] numbers = IntStream.range(0, 100_000).toArray();
        try (GridExecutor pool = grid.executor("inputs", options)) {
            assertThat(pool.submit(() -> Files.readString(JobSpace.current().input("notes")) + numbers[99_999])
                            .get())
                    .isEqualTo("hello99999");
        }
    }
}
