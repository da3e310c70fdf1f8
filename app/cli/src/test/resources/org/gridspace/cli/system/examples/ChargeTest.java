package myfirstprogram;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.client.EntryHandler;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.Grid;
import org.gridspace.junit.GridClock;
import org.gridspace.junit.GridTest;
import org.junit.jupiter.api.BeforeEach;

class ChargeTest {
    static final AtomicInteger CHARGES = new AtomicInteger();
    static final Set<Integer> CHARGED = ConcurrentHashMap.newKeySet();

    record Order(int id) {}

    record Receipt(int order, long millis) {}

    @BeforeEach
    void placeOrders(TypedSpace space) {
        CHARGES.set(0);
        CHARGED.clear();
        for (int id = 0; id < 100; id++) {
            space.write(new Order(id), TypedSpace.FOREVER);
        }
    }

    @GridTest(faultRuns = 50)
    void chargesEachTime(Grid grid) throws Exception {
        check(grid, order -> {
            CHARGES.incrementAndGet();
            return List.of(new Receipt(order.id(), 0));
        });
    }

    @GridTest(faultRuns = 50)
    void chargesOnce(Grid grid, GridClock clock) throws Exception {
        check(grid, order -> {
            if (CHARGED.add(order.id())) {
                CHARGES.incrementAndGet();
            }
            return List.of(new Receipt(order.id(), clock.millis()));
        });
    }

    private static void check(Grid grid, EntryHandler<Order> handler) throws InterruptedException {
        grid.executor("charges").consume(Query.of(Order.class), handler);
        for (int i = 0; i < 100; i++) {
            grid.typedSpace().take(Query.of(Receipt.class), Duration.ofSeconds(60)).orElseThrow();
        }
        assertEquals(100, CHARGES.get());
    }
}
