package org.gridspace.examples.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import org.gridspace.examples.ProgressListener;
import org.gridspace.grid.Grid;
import org.gridspace.junit.GridClock;
import org.gridspace.junit.GridTest;

class OrdersTest {
    @GridTest(faultRuns = 3)
    void shop_despiteFaults_shipsEachOrderWithAnAddressOnce(Grid grid, GridClock clock) throws Exception {
        var printed = new StringWriter();
        ProgressListener skipsDelays = (done, total) -> clock.advance(Duration.ofSeconds(1));

        int exitCode = new OrdersExample().runShop(grid, "test", new PrintWriter(printed), skipsDelays);

        assertThat(printed.toString()).contains("shipped: A-1, A-2, A-3", "dead: A-4 after 3 attempts");
        assertThat(exitCode).isZero();
    }
}
