package org.gridspace.task.heap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.gridspace.task.sync.GridAtomicLong;
import org.gridspace.task.sync.GridAtomicReference;
import org.gridspace.task.sync.GridMap;
import org.gridspace.vocabulary.heap.HeapId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the requests and bytes that reading an atomic value or a map costs, and that the cheap reads are right. */
class ReadCostTest {
    private static final int VALUE_BYTES = 50_000;
    private static final int VALUES = 60;

    private final EngineSpace space = new EngineSpace(ReadCostTest.class.getClassLoader());
    private final EngineSpace.Process one = space.process();
    private final EngineSpace.Process other = space.process();

    @AfterEach
    void end() {
        space.close();
    }

    private static Cell root(EngineSpace.Process process, int heap) {
        return (Cell) process.heap(new HeapId(7, heap)).resolver().root(1, Cell::new);
    }

    private static GridAtomicLong number(EngineSpace.Process process, int heap) {
        return new GridAtomicLong(root(process, heap));
    }

    private static <V> Map<Integer, V> map(EngineSpace.Process process) {
        return new GridMap<>(root(process, 0));
    }

    /** Reads until a read needs no request. */
    private static void warmUp(EngineSpace.Process process, Runnable read) {
        await().pollInSameThread().until(() -> {
            read.run();
            read.run();
            return cost(process.requests::get, read) == 0;
        });
    }

    private static long cost(LongSupplier counter, Runnable action) {
        long before = counter.getAsLong();
        action.run();
        return counter.getAsLong() - before;
    }

    @Test
    void get_ofAtomicValuesByTwoProcessesInTurn_sendsNoRequest() {
        List<Runnable> reads = List.of(
                number(one, 1)::get,
                number(other, 1)::get,
                GridAtomicReference.in(root(one, 2))::get,
                GridAtomicReference.in(root(other, 2))::get);
        Runnable all = () -> reads.forEach(Runnable::run);
        warmUp(one, all);
        warmUp(other, all);

        long requests = cost(
                () -> one.requests.get() + other.requests.get(),
                () -> IntStream.range(0, 1_000).forEach(i -> all.run()));

        assertThat(requests).isZero();
    }

    @Test
    void get_withoutSynchronization_eventuallySeesAChange() {
        GridAtomicLong read = number(one, 1);
        warmUp(one, read::get);

        number(other, 1).set(5);

        await().until(() -> read.get() == 5);
    }

    @Test
    void get_afterReadingALaterChangeOfAnotherValue_seesTheEarlierOne() {
        GridAtomicLong data = number(one, 1);
        GridAtomicLong flag = number(one, 2);
        GridAtomicLong writtenData = number(other, 1);
        GridAtomicLong writtenFlag = number(other, 2);
        for (int round = 1; round <= 300; round++) {
            data.get();
            writtenData.set(round);
            writtenFlag.set(round);
            while (flag.get() < round) {
                Thread.yield();
            }

            assertThat(data.get()).isEqualTo(round);
        }
    }

    @Test
    void get_afterWritingAnotherValue_seesWhatWasWrittenBefore() {
        GridAtomicLong read = number(one, 1);
        GridAtomicLong written = number(one, 2);
        GridAtomicLong remote = number(other, 1);
        for (int round = 1; round <= 300; round++) {
            read.get();
            remote.set(round);
            written.set(round);

            assertThat(read.get()).isEqualTo(round);
        }
    }

    @Test
    void get_afterReleasingALock_asksTheSpace() {
        GridAtomicLong read = number(one, 1);
        warmUp(one, read::get);

        one.heap().order().release(true);

        assertThat(cost(one.requests::get, read::get)).isPositive();
    }

    @Test
    void acquisition_afterManyAtomicValuesWereRead_sendsNoRequestForThem() {
        for (int heap = 1; heap <= 10; heap++) {
            GridAtomicLong number = number(one, heap);
            IntStream.range(0, 5).forEach(i -> number.get());
        }

        assertThat(cost(one.requests::get, () -> one.heap().order().acquireAllBut(null)))
                .isZero();
    }

    @Test
    void get_whileAnotherThreadFailsToPublishAChange_neverReturnsIt() {
        GridAtomicLong number = number(one, 1);
        warmUp(one, number::get);
        var read = new CompletableFuture<Long>();
        var reader = new Thread(() -> read.complete(number.get()));
        EngineSpace.Event readAndFail = () -> {
            reader.start();
            await().until(() -> read.isDone() || reader.getState() == Thread.State.WAITING);
            throw new HeapFailure(HeapFailure.Reason.REFUSED, "no right to write", null);
        };

        assertThatThrownBy(() -> number.updateAndGet(before -> {
                    one.delayNext(readAndFail, () -> {});
                    return 9;
                }))
                .isInstanceOf(HeapFailure.class);

        assertThat(read.join()).isZero();
    }

    private Map<Integer, Object> mapOfLargeValues(EngineSpace.Process process) {
        Map<Integer, Object> map = map(process);
        for (int key = 0; key < VALUES; key++) {
            map.put(key, key % 2 == 0 ? new byte[VALUE_BYTES] : "x".repeat(VALUE_BYTES));
        }
        return map;
    }

    @Test
    void put_ofLargeValues_sendsEachOnce() {
        assertThat(cost(one.bytes::get, () -> mapOfLargeValues(one))).isLessThan((VALUES + 2L) * VALUE_BYTES);
    }

    @Test
    void operations_thatReturnNoValue_moveNone() {
        mapOfLargeValues(one);
        Map<Integer, Object> map = map(other);

        long bytes = cost(other.bytes::get, () -> {
            assertThat(map.size()).isEqualTo(VALUES);
            assertThat(map.containsKey(3)).isTrue();
            assertThat(List.copyOf(map.keySet())).hasSize(VALUES);
            assertThat(map.keySet().remove(3)).isTrue();
            map.clear();
        });

        assertThat(bytes).isLessThan(VALUE_BYTES);
        assertThat(map(one)).isEmpty();
    }

    @Test
    void get_ofALargeValue_movesOnlyThatValue_evenIfOthersHaveChanged() {
        mapOfLargeValues(one);
        Map<Integer, Object> map = map(other);
        map.size();
        map.get(1);
        mapOfLargeValues(one);

        assertThat(cost(other.bytes::get, () -> map.get(7))).isBetween((long) VALUE_BYTES, 2L * VALUE_BYTES - 1);
    }

    @Test
    void iterator_whoseLargeValuesAreRemovedMeanwhile_returnsNoNull() {
        Map<Integer, Object> written = mapOfLargeValues(one);
        Iterator<Object> values = map(other).values().iterator();
        values.next();

        written.clear();

        assertThat(values).toIterable().doesNotContainNull();
    }

    @Test
    void map_withRandomOperationsOnValuesOfAllSizes_equalsAHashMap() {
        var random = new Random(1);
        List<Map<Integer, Object>> maps = List.of(map(one), map(other));
        Map<Integer, Object> expected = new HashMap<>();
        for (int step = 0; step < 1_500; step++) {
            Map<Integer, Object> map = maps.get(random.nextInt(2));
            int key = random.nextInt(50);
            String text = step + "x".repeat(1 << random.nextInt(16));
            Object value = random.nextBoolean() ? text : List.of(text);
            switch (random.nextInt(12)) {
                case 0, 1, 2, 3 -> assertThat(map.put(key, value)).isEqualTo(expected.put(key, value));
                case 4 -> assertThat(map.remove(key)).isEqualTo(expected.remove(key));
                case 5 ->
                    assertThat(map.keySet().remove(key))
                            .isEqualTo(expected.keySet().remove(key));
                case 6 -> assertThat(map.putIfAbsent(key, value)).isEqualTo(expected.putIfAbsent(key, value));
                case 7 -> assertThat(new HashMap<>(map)).isEqualTo(expected);
                default -> assertThat(map.get(key)).isEqualTo(expected.get(key));
            }
        }
        assertThat(new HashMap<>(map(space.process()))).isEqualTo(expected);
    }
}
