package org.gridspace.benchmarks.scale;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalInt;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.junit.jupiter.api.Test;

class ScaleRowTest {
    @Test
    void targets_ofAJobThatGrowsWithTheGrid_includeFillingEveryGrid() {
        assertThat(casesWithTarget(MeasuredQuantity.FILL_TIME, OptionalInt.empty()))
                .containsExactly("scale-large, 50 nodes", "scale-large, 1000 nodes");
    }

    @Test
    void targets_ofAJobWithFewerTasksThanSlots_compareRequestsButNotTheTimeToFill() {
        assertThat(casesWithTarget(MeasuredQuantity.FILL_TIME, OptionalInt.of(100)))
                .containsExactly("scale-large, 50 nodes");
        assertThat(casesWithTarget(MeasuredQuantity.TASK_REQUESTS, OptionalInt.of(100)))
                .containsExactly("scale-large, 1000 nodes");
    }

    private static List<String> casesWithTarget(MeasuredQuantity figure, OptionalInt tasks) {
        return ScaleRow.LARGE_JOB.targets(new ScaleOptions(List.of(50, 1_000), tasks, true, Void.class)).stream()
                .filter(target -> target.metric().figure() == figure)
                .map(target -> target.metric().work())
                .toList();
    }
}
