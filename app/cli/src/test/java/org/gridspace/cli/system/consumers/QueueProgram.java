package org.gridspace.cli.system.consumers;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.Query;
import org.gridspace.client.Schedule;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;
import org.gridspace.grid.Grid;

/** A program with ordered groups, batches and a schedule. Its argument is the address of a space. */
@SuppressWarnings("checkstyle:RegexpSinglelineJava") // the program reports to the test on standard output
public final class QueueProgram {
    static final Query<Order> ORDERS = Query.of(Order.class);
    static final Query<Page> PAGES = Query.of(Page.class);

    private QueueProgram() {}

    record Order(int number, int customer) {}

    /** @param held the number of the customer's orders that handlers had meanwhile, including this one */
    record Shipped(int number, int customer, long held) {}

    record Page(int book, int number) {}

    record Finished(int book) {}

    record Tick(Instant due) {}

    public static void main(String[] args) throws InterruptedException {
        try (Grid grid = Grid.connect(args[0])) {
            TypedSpace space = grid.typedSpace();
            ConsumeOptions options = ConsumeOptions.builder().threads(8).build();
            space.schedule("ticks", Schedule.every(Duration.ofMillis(500)), Tick::new);
            space.consume(
                    PAGES,
                    2,
                    page -> List.of(Write.of(new Finished(page.book()))
                            .unless(PAGES.where("book").is(page.book()))));
            System.out.println("READY queues");
            space.consume(ORDERS.oneAtATime("customer"), options, order -> {
                        long held = space.count(ORDERS.where("customer").is(order.customer()))
                                .held();
                        return List.of(new Shipped(order.number(), order.customer(), held));
                    })
                    .await();
        }
    }
}
