package myprogram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.gridspace.client.DeadEntry;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.Grid;
import org.gridspace.junit.GridClock;
import org.gridspace.junit.GridTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests both programs. Each run of a {@code @GridTest} gets a fresh grid in this JVM, which is closed afterwards. */
@Timeout(120)
class MyProgramTest {
    /** As on a real grid, the workers of a local grid run tasks in sandboxed processes. */
    @Test
    void tasks_inSandboxes_countThePrimes() {
        try (Grid grid = Grid.local(2)) {
            assertEquals(168, MyProgram.countPrimes(grid, 1_000));
        }
    }

    /** In each of the runs, some handlers are lost and run again, as after a crash. */
    @GridTest(faultRuns = 10)
    void consumer_despiteFaults_countsEachRangeOnce(Grid grid, TypedSpace space) throws Exception {
        MasterWorker.startConsumer(grid.executor("test"));

        assertEquals(25_997, MasterWorker.countPrimes(space, 300_000));
    }

    @GridTest
    void consumer_poisonEntry_setsItAsideAndCountsTheOthers(Grid grid, TypedSpace space, GridClock clock)
            throws Exception {
        var poison = new Range(9, 1);
        space.write(poison, TypedSpace.FOREVER);
        MasterWorker.startConsumer(grid.executor("test"));

        assertEquals(168, MasterWorker.countPrimes(space, 1_000));
        while (space.dead(Query.of(Range.class)).findAny().isEmpty()) {
            clock.advance(Duration.ofSeconds(10)); // skips the backoff before the next attempt
        }

        DeadEntry<Range> dead = space.dead(Query.of(Range.class)).findAny().orElseThrow();
        assertEquals(poison, dead.entry());
        assertEquals(3, dead.attempts());
        assertTrue(dead.reason().contains("ends before it starts"), dead.reason());
    }
}
