package org.gridspace.benchmarks.scale;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TaskRunTest {
    @Test
    void firstTimeWith_tasksThatFollowEachOther_countsOnlyThoseThatOverlap() {
        List<TaskRun> runs = List.of(new TaskRun("a", 0, 10), new TaskRun("a", 10, 20), new TaskRun("b", 15, 30));

        assertThat(TaskRun.firstTimeWith(2, runs)).hasValue(15);
        assertThat(TaskRun.firstTimeWith(3, runs)).isEmpty();
    }

    @Test
    void millisWithin_window_isTheOverlap() {
        var run = new TaskRun("a", 10, 20);

        assertThat(run.millisWithin(15, 40)).isEqualTo(5);
        assertThat(run.millisWithin(30, 40)).isZero();
    }
}
