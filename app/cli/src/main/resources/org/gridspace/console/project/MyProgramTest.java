package myprogram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.gridspace.client.DeadEntry;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests both programs on a local grid. As on a real grid, its workers run tasks in sandboxed processes. */
class MyProgramTest {
    @AutoClose
    private static final Grid grid = Grid.local(2);

    @Test
    void tasks_belowAThousand_countItsPrimes() {
        assertEquals(168, MyProgram.countPrimes(grid, 1_000));
    }

    @Test
    @Timeout(120)
    void consumer_poisonEntry_setsItAsideAndCountsTheOthers() throws Exception {
        TypedSpace space = grid.typedSpace();
        var poison = new Range(9, 1);
        space.write(poison, TypedSpace.FOREVER);

        try (GridExecutor pool = grid.executor("test")) {
            MasterWorker.startConsumer(pool);
            assertEquals(168, MasterWorker.countPrimes(space, 1_000));
            while (space.dead(Query.of(Range.class)).findAny().isEmpty()) {
                Thread.sleep(50); // the poison entry still has attempts left
            }
        }

        DeadEntry<Range> dead = space.dead(Query.of(Range.class)).findAny().orElseThrow();
        assertEquals(poison, dead.entry());
        assertEquals(3, dead.attempts());
        assertTrue(dead.reason().contains("ends before it starts"), dead.reason());
    }
}
