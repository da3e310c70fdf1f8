package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.gridspace.failure.ResidentLost;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.Resident;
import org.gridspace.junit.GridTest;
import org.gridspace.task.GridFunction;
import org.gridspace.task.sync.GridAtomicLong;
import org.junit.jupiter.api.Timeout;

/** Tests residents on an in-process grid. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ResidentsTest {
    private static final AtomicBoolean HAS_STARTED = new AtomicBoolean();
    private static final AtomicBoolean MAY_END = new AtomicBoolean();
    private static final AtomicInteger WRITES = new AtomicInteger();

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
    void read_thatChangesTheValueInAnUncheckedCall_isNoticedByTheNextCheckOrUpdate(Grid grid) {
        GridExecutor pool = grid.executor("unchecked");
        Resident<int[]> thenRead = pool.resident(() -> new int[1]);
        Resident<int[]> thenUpdated = pool.resident(() -> new int[1]);
        for (int term : new int[] {0, 0, 1}) {
            thenRead.read(adding(term)).join();
            thenUpdated.read(adding(term)).join();
        }

        for (GridFuture<?> call : List.of(thenRead.read(adding(0)), thenUpdated.update(adding(0)))) {
            assertThatThrownBy(call::join)
                    .hasCauseInstanceOf(ResidentLost.class)
                    .hasMessageContaining("update instead");
        }
    }

    private static GridFunction<int[], Integer> adding(int term) {
        return cell -> cell[0] += term;
    }

    @GridTest
    void update_ofABroadcastValueThatResidentsShare_failsBeforeAnotherSeesIt(Grid grid) {
        GridExecutor pool = grid.executor("shared");
        Supplier<int[]> start = pool.broadcast(new int[1]);
        List<Resident<int[]>> all = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            all.add(pool.resident(() -> start.get()));
        }
        all.forEach(each -> each.read(adding(0)).join());

        assertThatThrownBy(all.getFirst().update(adding(1))::join).hasMessageContaining("broadcast");
        assertThatThrownBy(all.getLast().read(adding(0))::join).hasMessageContaining("broadcast");
    }

    /** Keeps its state in an inner object, whose method uses a field that the factory does not. */
    private static final class Model {
        private final int[] rates = {3};
        private final GridExecutor pool;
        private final Resident<Cell> cell;

        private final class Cell {
            int step() {
                return rates[0];
            }
        }

        Model(GridExecutor pool) {
            this.pool = pool;
            this.cell = pool.resident(() -> new Cell());
        }

        Resident<Model> itself() {
            return pool.resident(() -> this);
        }
    }

    @GridTest
    void value_thatKeepsThis_hasTheFieldsThatOnlyLaterCallsUse(Grid grid) {
        var model = new Model(grid.executor("inner"));
        assertThat(model.cell.read(cell -> cell.step()).join()).isEqualTo(3);

        var other = new Model(grid.executor("itself"));
        assertThat(other.itself().read(copy -> copy.rates[0]).join()).isEqualTo(3);
    }

    private static final class CountingWrites implements Serializable {
        private static final long serialVersionUID = 1L;

        private void writeObject(ObjectOutputStream out) throws IOException {
            WRITES.incrementAndGet();
            out.defaultWriteObject();
        }
    }

    @GridTest
    void updates_thatShareOneLargeValue_causeNoSave(Grid grid) {
        GridExecutor pool = grid.executor("saves");
        Supplier<byte[]> table = pool.broadcast(new byte[2 << 20]);
        Resident<CountingWrites> value = pool.resident(CountingWrites::new);
        value.read(_ -> 0).join();
        int before = WRITES.get();

        for (int i = 0; i < 40; i++) { // more than any history could keep if each had a table of its own
            value.update(_ -> table.get().length).join();
        }

        assertThat(WRITES).hasValue(before);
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
