package org.gridspace.task.heap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gridspace.task.sync.GridMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the requests that storing many values at once costs, and that other processes get all of them. */
class BulkWriteCostTest {
    private final EngineSpace space = new EngineSpace(BulkWriteCostTest.class.getClassLoader());
    private final EngineSpace.Process one = space.process();
    private final EngineSpace.Process other = space.process();

    @AfterEach
    void end() {
        space.close();
    }

    private static Map<Integer, Object> map(EngineSpace.Process process) {
        return new GridMap<>((Cell) process.heap().resolver().root(1, Cell::new));
    }

    @Test
    void putAll_intoAnEmptyMap_sendsOneRequestForManyMappings() {
        Map<Integer, String> all = IntStream.range(0, 5_000).boxed().collect(Collectors.toMap(i -> i, i -> "v" + i));

        map(one).putAll(all);

        assertThat(one.requests.get()).isLessThan(all.size() / 25);
        assertThat(new HashMap<>(map(other))).isEqualTo(all);
    }

    @Test
    void putAll_ofSmallAndLargeValuesByTwoProcessesInTurn_agreesWithAHashMap() {
        var random = new Random(1);
        Map<Integer, Object> expected = new HashMap<>();
        for (int round = 0; round < 12; round++) {
            Map<Integer, Object> more = new HashMap<>();
            for (int i = 0; i < 1 << round; i++) {
                more.put(random.nextInt(1_500), List.of(round + "x".repeat(1 << random.nextInt(12))));
            }
            map(round % 2 == 0 ? one : other).putAll(more);
            expected.putAll(more);
        }

        Map<Integer, Object> read = map(space.process());
        assertThat(read).hasSameSizeAs(expected);
        expected.forEach((key, value) -> assertThat(read.get(key)).isEqualTo(value));
    }

    /** Lets another thread run until it ends or waits, and then fails to be serialized. */
    private static final class Unsendable implements Serializable {
        private static final long serialVersionUID = 1L;
        private final transient Thread meanwhile;

        Unsendable(Thread meanwhile) {
            this.meanwhile = meanwhile;
        }

        private void writeObject(ObjectOutputStream out) throws IOException {
            if (meanwhile.getState() == Thread.State.NEW) {
                meanwhile.start();
                await().until(() -> meanwhile.getState() != Thread.State.RUNNABLE);
            }
            throw new IOException("cannot be sent");
        }
    }

    @Test
    void putAll_thatFailsAfterSplittingABucket_keepsTheChangeOfAnotherThread() throws InterruptedException {
        Map<Integer, Object> map = map(one);
        var meanwhile = new Thread(() -> map.put(-1, "kept"));
        Map<Integer, Object> all = new HashMap<>(Map.of(100, new Unsendable(meanwhile)));
        IntStream.range(0, 100).forEach(i -> all.put(i, i));

        assertThatThrownBy(() -> map.putAll(all)).isInstanceOf(IllegalArgumentException.class);
        meanwhile.join();

        assertThat(map(other).get(-1)).isEqualTo("kept");
    }
}
