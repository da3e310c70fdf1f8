package myprogram;

import static org.assertj.core.api.Assertions.assertThat;

import org.gridspace.junit.GridClock;
import org.gridspace.junit.GridTest;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

@SpringBootTest
class MyProgramTest {
    @Autowired
    OrderService service;

    /** Each run has a fresh space in memory, and loses some of the listener's work, as a crash would. */
    @GridTest(faultRuns = 10)
    void order_placedTwice_isShippedOnce(GridClock clock) throws Exception {
        service.place(new OrderService.NewOrder("A-1", "Ada"));
        service.place(new OrderService.NewOrder("A-1", "Ada"));

        clock.awaitIdle();

        assertThat(service.shipments()).containsExactly(new OrderService.Shipment("A-1"));
    }
}
