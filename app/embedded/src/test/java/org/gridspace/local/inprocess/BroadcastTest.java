package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.Serializable;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.task.GridCallable;
import org.gridspace.task.JobSpace;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tasks of an in-process grid share the static fields of this class with the tests. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BroadcastTest {
    private static final AtomicInteger CALLS = new AtomicInteger();

    private static final CountDownLatch OTHER_TASK_STARTED = new CountDownLatch(1);
    private static final CountDownLatch OTHER_TASK_MAY_END = new CountDownLatch(1);

    private final Grid grid = Grid.inProcess();
    private GridExecutor pool;

    @BeforeEach
    void startJob() {
        CALLS.set(0);
        pool = grid.executor("broadcast");
    }

    @AfterEach
    void endJob() {
        pool.close();
    }

    @AfterAll
    void closeGrid() {
        grid.close();
    }

    @Test
    void broadcast_valueChangedAfterwards_reachesTasksSubtasksAndMappingsAsItWas() throws Exception {
        List<String> words = new ArrayList<>(List.of("a", "b"));
        Supplier<List<String>> sent = pool.broadcast(words);
        words.clear();

        assertThat(pool.submit(() -> sent.get().size()).get()).isEqualTo(2);
        assertThat(pool.submit(() -> JobSpace.current()
                                .submit(() -> sent.get().get(1))
                                .get())
                        .get())
                .isEqualTo("b");
        assertThat(pool.map(List.of(1, 0), i -> sent.get().get(i)).toList()).containsExactly("b", "a");
    }

    @Test
    void broadcast_inTheProgram_suppliesTheValueItself() {
        int[] value = {1};

        assertThat(pool.broadcast(value).get()).isSameAs(value);
        assertThat(pool.broadcast(value)).isInstanceOf(Serializable.class);
    }

    @Test
    void broadcast_unsendableValue_isRefused() {
        assertThatThrownBy(() -> pool.broadcast(List.of(new Thread())))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("broadcast value", "java.lang.Thread");
    }

    @Test
    void broadcast_afterShutdown_isRejected() {
        pool.shutdown();

        assertThatThrownBy(() -> pool.broadcast(1)).isInstanceOf(RejectedExecutionException.class);
    }

    @Test
    void submit_supplierOfAnotherExecutor_isRefused() {
        Supplier<Integer> one = pool.broadcast(1);

        try (GridExecutor other = grid.executor("other")) {
            assertThatThrownBy(() -> other.submit(() -> one.get()))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("executor that created it");
        }
    }

    @Test
    void broadcast_byTheExecutorInATask_works() throws Exception {
        GridExecutor captured = pool;

        assertThat(pool.submit(() -> captured.broadcast(2).get()
                                * captured.perProcess(() -> 3).get())
                        .get())
                .isEqualTo(6);
    }

    @Test
    void perProcess_manyTasks_callsEachFactoryOnce() {
        List<Supplier<Integer>> two = IntStream.range(0, 2)
                .mapToObj(i -> pool.<Integer>perProcess(() -> CALLS.incrementAndGet()))
                .toList();

        List<Integer> sums = pool.map(
                        IntStream.range(0, 20).boxed(),
                        i -> two.get(0).get() + two.get(1).get())
                .batch(1)
                .toList();

        assertThat(sums).containsOnly(3);
        assertThat(CALLS).hasValue(2);
    }

    @Test
    void perProcess_failingFactory_failsThatTaskAndIsCalledAgain() throws Exception {
        Supplier<String> model = pool.perProcess(() -> {
            if (CALLS.incrementAndGet() == 1) {
                throw new IOException("not yet");
            }
            return "loaded";
        });

        assertThatThrownBy(() -> pool.submit(() -> model.get()).get()).hasRootCauseMessage("not yet");
        assertThat(pool.submit(() -> model.get()).get()).isEqualTo("loaded");
    }

    @Test
    void perProcess_inTheProgram_callsTheFactoryOnceAndOnlyOnDemand() {
        Supplier<Integer> value = pool.perProcess(() -> CALLS.incrementAndGet());

        assertThat(CALLS).hasValue(0);
        assertThat(List.of(value.get(), value.get())).containsOnly(1);
    }

    /** Calls a supplier on a thread that belongs to no task, like the threads of a parallel stream. */
    private record GetElsewhere(Supplier<Integer> value) implements GridCallable<Integer> {
        @Override
        public Integer call() {
            return CompletableFuture.supplyAsync(value, work -> new Thread(null, work, "other", 0, false).start())
                    .join();
        }
    }

    @Test
    void get_firstCalledOnAnotherThreadWhileSeveralTasksRun_returnsTheValue() throws Exception {
        Supplier<Integer> sent = pool.broadcast(1);
        Supplier<Integer> inner = pool.broadcast(2);
        Supplier<Integer> made = pool.perProcess(() -> inner.get());
        List<Supplier<Integer>> large = new ArrayList<>(Collections.nCopies(5_000_000, pool.broadcast(3)));
        Supplier<Integer> ofSubtask = pool.broadcast(4);
        pool.submit(() -> {
            OTHER_TASK_STARTED.countDown();
            return OTHER_TASK_MAY_END.await(1, TimeUnit.MINUTES);
        });
        OTHER_TASK_STARTED.await();

        try {
            assertThat(pool.submit(() -> List.of(
                                    new GetElsewhere(sent).call(),
                                    new GetElsewhere(made).call(),
                                    new GetElsewhere(large.get(0)).call(),
                                    JobSpace.current()
                                            .submit(new GetElsewhere(ofSubtask))
                                            .get()))
                            .get())
                    .containsExactly(1, 2, 3, 4);
        } finally {
            OTHER_TASK_MAY_END.countDown();
        }
    }

    @Test
    void release_valueOfAnUnfinishedTask_servesThatTaskButNoLaterOne() {
        Supplier<String> inner = pool.broadcast("inner");
        Supplier<List<Supplier<String>>> outer = pool.broadcast(List.of(inner));
        GridFuture<String> running = pool.submit(() -> {
            await().until(() -> CALLS.get() > 0);
            return outer.get().get(0).get();
        });

        pool.release(inner);
        pool.release(outer);
        pool.release(outer);
        CALLS.set(1);

        assertThat(running.join()).isEqualTo("inner");
        assertThatThrownBy(() -> pool.submit(() -> outer.get()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("released");
    }

    @Test
    void release_valueInAPerProcessFactory_isNotKeptByTheFactory() {
        Supplier<String> text = pool.broadcast("text");
        Supplier<Integer> length = pool.perProcess(() -> text.get().length());
        assertThat(pool.submit(() -> length.get()).join()).isEqualTo(4);

        pool.release(text);

        assertThatThrownBy(() -> pool.submit(() -> length.get()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("released");
    }

    @Test
    void release_otherSuppliers_areRefused() {
        try (GridExecutor other = grid.executor("other")) {
            for (Supplier<?> supplier : List.<Supplier<?>>of(() -> 1, other.broadcast(1), pool.perProcess(() -> 1))) {
                assertThatThrownBy(() -> pool.release(supplier)).isInstanceOf(IllegalArgumentException.class);
            }
        }
    }

    @Test
    void broadcast_onlyAReturnedCopyOfTheSupplierIsLeft_keepsTheValue() {
        Supplier<String> copy = pool.map(List.of(pool.broadcast("kept")), supplier -> supplier)
                .toList()
                .get(0);
        var dropped = new WeakReference<>(pool.broadcast("dropped"));

        await().until(() -> {
            System.gc();
            return dropped.refersTo(null);
        });

        assertThat(pool.submit(() -> copy.get()).join()).isEqualTo("kept");
    }
}
