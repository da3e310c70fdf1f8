package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.Resident;
import org.gridspace.junit.GridTest;
import org.gridspace.task.sync.GridAtomicLong;
import org.junit.jupiter.api.Timeout;

/** Tests residents on an in-process grid. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ResidentsTest {
    private static final AtomicBoolean HAS_STARTED = new AtomicBoolean();
    private static final AtomicBoolean MAY_END = new AtomicBoolean();

    @GridTest(faultRuns = 3)
    void updates_whoseTasksAreLost_applyOnceAndInOrder(Grid grid) {
        GridFuture<List<Integer>> all;
        try (GridExecutor pool = grid.executor("order");
                Resident<List<Integer>> list = pool.resident(ArrayList::new)) {
            for (int i = 0; i < 30; i++) {
                int next = i;
                list.update(numbers -> numbers.add(next));
            }
            all = list.read(List::copyOf);
        }

        assertThat(all.resultNow()).hasSize(30).isSorted().doesNotHaveDuplicates();
    }

    @GridTest
    void factory_thatThrows_failsEachCall(Grid grid) {
        Resident<Integer> broken = grid.executor("factory").resident(() -> Integer.valueOf("none"));

        assertThatThrownBy(broken.read(value -> value)::join).hasCauseInstanceOf(NumberFormatException.class);
        assertThatThrownBy(broken.update(value -> value)::join).hasCauseInstanceOf(NumberFormatException.class);
    }

    @GridTest
    void cancel_dropsAWaitingCall_andLetsARunningOneFinish(Grid grid) {
        GridExecutor pool = grid.executor("cancel");
        Resident<int[]> counter = pool.resident(() -> new int[1]);
        GridFuture<Integer> running = counter.update(cell -> {
            HAS_STARTED.set(true);
            while (!MAY_END.get()) {
                Thread.yield();
            }
            return cell[0] += 1;
        });
        await().untilTrue(HAS_STARTED);

        counter.update(cell -> cell[0] += 10).cancel(true);
        running.cancel(true);
        MAY_END.set(true);

        assertThat(counter.read(cell -> cell[0]).join()).isEqualTo(1);
        assertThat(pool.explain()).singleElement().asString().contains("resident 0", "recoveries 0");
    }

    @GridTest
    void misuse_isRejected(Grid grid) {
        GridExecutor pool = grid.executor("misuse");
        Resident<int[]> counter = pool.resident(() -> new int[1]);
        GridAtomicLong shared = grid.atomicLong("shared");

        assertThatThrownBy(() -> pool.submit(() -> counter.read(cell -> cell[0]).join()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("only the program can call a resident");
        assertThatThrownBy(() -> counter.read(cell -> shared.get())).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(counter.read(cell -> cell[0]++)::join).hasMessageContaining("update instead");
        counter.close();
        assertThatThrownBy(() -> counter.read(cell -> cell[0])).isInstanceOf(RejectedExecutionException.class);
    }
}
