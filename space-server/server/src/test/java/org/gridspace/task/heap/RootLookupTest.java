package org.gridspace.task.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how a process finds the root object of a heap, which another process has created. */
class RootLookupTest {
    private final EngineSpace space = new EngineSpace(RootLookupTest.class.getClassLoader());

    @AfterEach
    void end() {
        space.close();
    }

    private Cell rootInNewProcess() {
        return (Cell) space.process().heap().resolver().root(1, Cell::new);
    }

    @Test
    void root_whileAnotherProcessHoldsItsMonitor_isFoundWithoutWaiting() throws Exception {
        Cell held = rootInNewProcess();
        held.enter();

        Cell found = CompletableFuture.supplyAsync(this::rootInNewProcess).get(20, TimeUnit.SECONDS);

        held.number(7);
        held.exit();
        found.enter();
        assertThat(found.number()).isEqualTo(7);
    }

    @Test
    void root_thatIsTooLargeForAReply_isFound() {
        String large = "x".repeat(1 << 20);
        Cell first = rootInNewProcess();
        first.enter();
        first.value(large);
        first.exit();

        Cell found = rootInNewProcess();

        found.enter();
        assertThat(large.equals(found.value())).isTrue();
    }
}
