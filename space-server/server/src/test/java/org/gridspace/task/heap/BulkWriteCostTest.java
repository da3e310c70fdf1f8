package org.gridspace.task.heap;

import static org.assertj.core.api.Assertions.assertThat;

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
}
