package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.gridspace.grid.ElementFailed;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests how a mapping reads sources that wait, fail or never end. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MappingSourceTest {
    private final Grid grid = Grid.inProcess();
    private final GridExecutor pool = grid.executor("sources");

    @AfterAll
    void close() {
        pool.close();
        grid.close();
    }

    private static Stream<Integer> endless() {
        return Stream.iterate(0, n -> n + 1);
    }

    private static Integer take(BlockingQueue<Integer> queue) {
        try {
            return queue.take();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void stream_sourceWaitsForEachAnswer_deliversItAndStopsWaitingWhenClosed() {
        var requests = new LinkedTransferQueue<>(endless().limit(500).toList());

        try (Stream<Integer> results = pool.map(Stream.generate(() -> take(requests)), n -> -n).stream()) {
            Iterator<Integer> answers = results.iterator();
            for (int n = 0; n < 510; n++) {
                if (n >= 500) {
                    requests.add(n);
                }
                assertThat(answers.next()).isEqualTo(-n);
            }
        }

        await().until(() -> !requests.hasWaitingConsumer());
    }

    @Test
    void stream_sourceThrows_deliversAllEarlierResultsFirst() {
        List<Integer> seen = new ArrayList<>();

        assertThatThrownBy(() -> pool.map(endless().map(n -> n + 0 / (n - 5_000)), n -> n).stream()
                        .forEach(seen::add))
                .isInstanceOf(ArithmeticException.class);
        assertThat(seen).isEqualTo(endless().limit(5_000).toList());
    }

    @Test
    void stream_elementCannotBeSent_deliversAllEarlierResultsFirst() {
        List<Object> seen = new ArrayList<>();
        Stream<Object> source = endless().map(n -> n == 700 ? Thread.currentThread() : n);

        assertThatThrownBy(() -> pool.map(source, n -> n).stream().forEach(seen::add))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(seen).isEqualTo(endless().limit(700).toList());
    }

    @Test
    void flatMap_endlessInnerStream_isReadOnlyAsFarAsNeededAndClosed() {
        var closed = new AtomicInteger();
        Supplier<Stream<Integer>> source =
                () -> Stream.of(1).flatMap(n -> endless().onClose(closed::incrementAndGet));

        try (Stream<Integer> results = pool.map(source.get(), n -> n).stream()) {
            assertThat(results.limit(3).toList()).containsExactly(0, 1, 2);
        }
        assertThatThrownBy(() -> pool.map(source.get(), n -> 1 / (n - 999)).reduce(0, Integer::sum))
                .isInstanceOf(ElementFailed.class);
        await().until(() -> closed.get() == 2);
    }

    @Test
    void toList_sourceCatchesTheExceptionsOfLaterStages_stillFails() {
        var caught = new AtomicInteger();
        Stream<Integer> source = endless().limit(2_000).mapMulti((n, next) -> {
            try {
                next.accept(n);
            } catch (RuntimeException e) {
                caught.incrementAndGet();
            }
        });

        assertThatThrownBy(pool.map(source, n -> 1 / n).batch(1)::toList).isInstanceOf(ElementFailed.class);
    }

    @Test
    void source_ofAListOrUnderAMonitor_isReadByTheCallingThread() {
        Set<Thread> readers = ConcurrentHashMap.newKeySet();
        Supplier<Stream<Integer>> source = () -> endless().limit(50).peek(n -> readers.add(Thread.currentThread()));

        assertThat(pool.map(source.get(), n -> n).toList()).hasSize(50);
        synchronized (readers) {
            assertThat(pool.map(source.get(), n -> n).stream().toList()).hasSize(50);
        }

        assertThat(readers).containsExactly(Thread.currentThread());
    }

    @Test
    void stream_droppedWithoutBeingClosed_endsItsThread() {
        var reader = new AtomicReference<Thread>();

        assertThat(pool.map(endless().peek(n -> reader.set(Thread.currentThread())), n -> n).stream()
                        .findFirst())
                .contains(0);

        await().atMost(Duration.ofMinutes(1)).until(() -> {
            System.gc();
            return !reader.get().isAlive();
        });
    }
}
