package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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

    @Test
    void close_afterAChangeToAValueOfAMap_throws() {
        Grid own = Grid.inProcess();
        Map<String, List<Integer>> lists = own.map("lists");
        lists.put("a", new ArrayList<>());

        lists.get("a").add(1);

        assertThatThrownBy(own::close).hasMessageContainingAll("This program changes", "ArrayList", "compute");
    }

    @GridTest
    void submit_inAGridTest_failsToo(Grid ofTest) {
        var sum = new AtomicInteger();

        try (GridExecutor own = ofTest.executor("sum")) {
            assertLost(own.submit(() -> sum.addAndGet(2)), "`sum`");
        }
    }
}
