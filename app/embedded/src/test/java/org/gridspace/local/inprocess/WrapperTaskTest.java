package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.util.concurrent.ImmediateEventExecutor;
import io.netty.util.concurrent.NonStickyEventExecutorGroup;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.task.JobSpace;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests tasks that wrap the program's function in order to complete an object of the program. */
class WrapperTaskTest {
    @AutoClose
    private static final Grid GRID = Grid.inProcess();

    @AutoClose
    private final GridExecutor pool = GRID.executor("wrapped");

    /** Has the structure of Guava's tasks. */
    private static final class Promise extends CompletableFuture<Integer> implements Runnable {
        @Override
        public void run() {
            complete(42);
        }
    }

    @Test
    void runAsync_ofAFutureTask_runsItsFunctionOnTheGrid() throws Exception {
        var task = new FutureTask<>(() -> JobSpace.current().taskNumber());

        CompletableFuture.runAsync(task, pool).get();

        assertThat(task.get()).isZero();
    }

    @Test
    void execute_taskThatIsItsOwnFuture_isRefusedWithTheFormThatWorks() {
        assertThatThrownBy(() -> pool.execute(new Promise()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("only within one JVM", "pool.submit(() ->", "CompletionStage")
                .hasMessageNotContaining("get() first");
    }

    /** The library's task drains a queue, and is itself an executor. */
    @Test
    void execute_taskThatALibraryHasCreated_isRefusedWithTheLibrarysName() {
        var task = (Runnable) new NonStickyEventExecutorGroup(ImmediateEventExecutor.INSTANCE).next();

        assertThatThrownBy(() -> pool.execute(task))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("created by io.netty.", "pool.submit(() ->")
                .hasMessageNotContaining("start it in the task");
    }

    @Test
    void submit_ownTaskWithALatch_keepsTheAdviceAboutLatches() {
        var latch = new CountDownLatch(1);

        assertThatThrownBy(() -> pool.submit(latch::countDown))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("GridCountDownLatch");
    }
}
