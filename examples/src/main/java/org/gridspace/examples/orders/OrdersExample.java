package org.gridspace.examples.orders;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.gridspace.client.DeadEntry;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.Query;
import org.gridspace.client.ResultOptions;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.examples.Example;
import org.gridspace.examples.ExampleArguments;
import org.gridspace.examples.ExampleOption;
import org.gridspace.examples.ProgressListener;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;

/** The {@code orders} example, in which one order is retried, one is delayed and one ends up dead. Stateless. */
public final class OrdersExample implements Example {
    private static final String PLAIN = "A-1";
    private static final String RETRIED = "A-2";
    private static final String DELAYED = "A-3";
    private static final String UNDELIVERABLE = "A-4";
    private static final int ORDERS = 4;
    private static final int ATTEMPTS = 3;
    private static final Retry RETRY = Retry.attempts(ATTEMPTS).backoff(Duration.ofMillis(200), Duration.ofSeconds(1));
    private static final Duration LEASE = Duration.ofHours(1);
    private static final ResultOptions RESULTS = ResultOptions.DEFAULT.lease(LEASE);

    /** Creates the example. */
    public OrdersExample() {}

    @Override
    public String name() {
        return "orders";
    }

    @Override
    public String summary() {
        return "Charge and ship orders with consumers, including a retry, a delay and a dead entry.";
    }

    @Override
    public List<ExampleOption> options() {
        return List.of();
    }

    @Override
    public int run(Grid grid, ExampleArguments arguments, PrintWriter out, ProgressListener progress)
            throws InterruptedException {
        String shop = UUID.randomUUID().toString().substring(0, 8); // separates the runs that share a space
        return runShop(grid, shop, out, progress);
    }

    int runShop(Grid grid, String shop, PrintWriter out, ProgressListener progress) throws InterruptedException {
        TypedSpace space = grid.typedSpace();
        Query<Order> placed = Query.of(Order.class).where("shop").is(shop);
        Query<PaidOrder> paid = Query.of(PaidOrder.class).where("shop").is(shop);
        var bank = new Bank(RETRIED);

        EntryConsumer payments = space.consume(placed, RETRY, RESULTS, 2, order -> List.of(bank.charge(order)));
        try (payments;
                GridExecutor pool = grid.executor(name())) {
            pool.consume(paid, RETRY, RESULTS, order -> List.of(order.ship()));

            space.write(new Order(shop, PLAIN, "1 Elm Street"), LEASE);
            space.write(new Order(shop, RETRIED, "2 Oak Lane"), LEASE);
            space.writeAfter(new Order(shop, DELAYED, "3 Ash Road"), Duration.ofSeconds(1), LEASE);
            space.write(new Order(shop, UNDELIVERABLE, ""), LEASE);

            List<String> shipped = awaitOutcomes(space, shop, paid, progress);
            return report(shipped, space.dead(paid).toList(), out);
        }
    }

    /** Waits until each order is shipped, dead or expired, and returns the sorted IDs of those that were shipped. */
    private static List<String> awaitOutcomes(
            TypedSpace space, String shop, Query<PaidOrder> paid, ProgressListener progress)
            throws InterruptedException {
        Query<Shipment> shipments = Query.of(Shipment.class).where("shop").is(shop);
        List<String> shipped = new ArrayList<>();
        long startNanos = System.nanoTime();
        long done = 0;
        progress.progress(done, ORDERS);
        while (done < ORDERS && System.nanoTime() - startNanos < LEASE.toNanos()) {
            space.take(shipments, Duration.ofMillis(200)).ifPresent(shipment -> shipped.add(shipment.order()));
            done = shipped.size() + space.dead(paid).count();
            progress.progress(done, ORDERS);
        }
        return shipped.stream().sorted().toList();
    }

    /** Prints the outcomes, and returns the exit code. */
    private static int report(List<String> shipped, List<DeadEntry<PaidOrder>> dead, PrintWriter out) {
        out.println("shipped: " + String.join(", ", shipped));
        for (DeadEntry<PaidOrder> order : dead) {
            out.println("dead: " + order.entry().id() + " after " + order.attempts() + " attempts: " + order.reason());
        }
        boolean isRight = shipped.equals(List.of(PLAIN, RETRIED, DELAYED))
                && dead.size() == 1
                && dead.get(0).entry().id().equals(UNDELIVERABLE)
                && dead.get(0).attempts() == ATTEMPTS;
        out.println(
                isRight
                        ? "As intended, " + RETRIED + " needed a retry, " + DELAYED + " was delayed, and "
                                + UNDELIVERABLE + " has no address."
                        : "The result is wrong: only " + UNDELIVERABLE + " should be dead, and the others shipped.");
        return isRight ? 0 : 1;
    }
}
