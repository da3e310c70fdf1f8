package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.junit.GridTest;
import org.gridspace.local.LostChangesContract;
import org.junit.jupiter.api.Test;

/** Tests lost changes on an in-process grid, whose tasks share static fields with the program. */
class LostChangesTest extends LostChangesContract {
    private static final AtomicInteger CALLS = new AtomicInteger();

    @Override
    protected Grid startGrid() {
        return Grid.inProcess();
    }

    @Test
    void submit_changesAStaticField_isSeenByTheProgram() {
        CALLS.set(0);
        AtomicInteger alias = CALLS;

        pool.submit(() -> CALLS.incrementAndGet()).join();
        pool.submit(() -> CALLS.get() + alias.incrementAndGet()).join();

        assertThat(CALLS).hasValue(2);
    }

    @GridTest
    void submit_inAGridTest_failsToo(Grid ofTest) {
        var sum = new AtomicInteger();

        try (GridExecutor own = ofTest.executor("sum")) {
            assertLost(own.submit(() -> sum.addAndGet(2)), "`sum`");
        }
    }
}
