package org.gridspace.task.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class GridCyclicBarrierTest {
    private static List<Long> evenRoundsFrom10(int count) {
        return LongStream.range(0, count).map(i -> 10 + 2 * i).boxed().toList();
    }

    @Test
    void round_olderThanAllThatAreRemembered_countsAsBrokenOnceSomeMayBeForgotten() {
        assertThat(GridCyclicBarrier.isBroken(9, evenRoundsFrom10(98))).isFalse();
        assertThat(GridCyclicBarrier.isBroken(9, evenRoundsFrom10(99))).isTrue();
        assertThat(GridCyclicBarrier.isBroken(10, evenRoundsFrom10(99))).isTrue();
        assertThat(GridCyclicBarrier.isBroken(11, evenRoundsFrom10(99))).isFalse();
    }
}
