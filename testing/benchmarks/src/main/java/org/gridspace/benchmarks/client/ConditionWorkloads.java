package org.gridspace.benchmarks.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.client.Claim;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.Query;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;

/** Workloads with conditional writes and with groups. Each handles {@code count} entries with new numbers. */
final class ConditionWorkloads {
    private static final Query<Order> ORDERS = Query.of(Order.class);
    private static final AtomicLong NUMBERS = new AtomicLong();
    private static final long BLOCKED = -1;
    private static final int BATCH = 1_000;
    private static final int THREADS = 4;

    static final Workload FILL_KEYS = (server, request) -> add(server, request, ConditionWorkloads::once);
    static final Workload FILL_GROUPS = (server, request) -> add(server, request, number -> Write.of(order(number)));
    static final Workload WRITE = writing((space, number) -> space.write(order(number), TypedSpace.FOREVER) != null);
    static final Workload WRITE_ONCE = writing((space, number) -> space.write(once(number)));
    static final Workload WRITE_UNLESS = writing((space, number) ->
            space.write(Write.of(order(number)).unless(ORDERS.where("number").is(number))));
    static final Workload CONSUME = (server, request) -> consume(server, request, ORDERS);
    static final Workload CONSUME_GROUPS = (server, request) -> consume(server, request, ORDERS.oneAtATime("customer"));

    private ConditionWorkloads() {}

    record Order(long number, long customer) {}

    record Shipped(long number) {}

    /** Writes the order with a number, and returns false if it was skipped. */
    private interface Writer {
        boolean write(TypedSpace space, long number);
    }

    private static Order order(long number) {
        return new Order(number, number);
    }

    private static Write once(long number) {
        return Write.of(order(number)).once("order-" + number, Duration.ofDays(1));
    }

    private static Map<MeasuredQuantity, Double> add(
            ServerEndpoint server, WorkloadRequest request, LongFunction<Write> writeOf) throws Exception {
        TypedSpace space = TypedSpace.of(server.space());
        for (int left = request.getInt("count"); left > 0; left -= BATCH) {
            List<Write> writes = new ArrayList<>();
            while (writes.size() < Math.min(left, BATCH)) {
                writes.add(writeOf.apply(NUMBERS.incrementAndGet()));
            }
            space.writeAll(writes);
        }
        return Map.of();
    }

    /** Fills an empty space with the orders of one customer, whose first order is dead. */
    static Map<MeasuredQuantity, Double> fillBlocked(ServerEndpoint server, WorkloadRequest request) throws Exception {
        add(server, request, number -> Write.of(new Order(number, BLOCKED)));
        try (Claim<Order> first = TypedSpace.of(server.space())
                .claim(ORDERS, Retry.DEFAULT, Duration.ZERO)
                .orElseThrow()) {
            first.reject("rejected by the benchmark");
        }
        return Map.of();
    }

    private static Workload writing(Writer writer) {
        return (server, request) -> {
            TypedSpace space = TypedSpace.of(server.space());
            int count = request.getInt("count");
            long start = System.nanoTime();
            for (int i = 0; i < count; i++) {
                if (!writer.write(space, NUMBERS.incrementAndGet())) {
                    throw new IllegalStateException("a new order was skipped");
                }
            }
            return rate(count, System.nanoTime() - start);
        };
    }

    /** Adds orders, and consumes as many of the oldest ones, so that a backlog keeps its size. */
    private static Map<MeasuredQuantity, Double> consume(
            ServerEndpoint server, WorkloadRequest request, Query<Order> query) throws Exception {
        FILL_GROUPS.run(server, request);
        TypedSpace space = TypedSpace.of(server.space());
        var left = new CountDownLatch(request.getInt("count"));
        long start = System.nanoTime();
        EntryConsumer consumer = space.consume(query, THREADS, order -> {
            left.countDown();
            return List.of(new Shipped(order.customer() == BLOCKED ? BLOCKED : order.number()));
        });
        try (consumer) {
            if (!left.await(1, TimeUnit.MINUTES)) {
                throw new IllegalStateException("timed out with " + left.getCount() + " orders left");
            }
        }
        long nanos = System.nanoTime() - start;
        Query<Shipped> shipped = Query.of(Shipped.class);
        if (space.remove(shipped.where("number").lessThan(0L)) > 0) {
            throw new IllegalStateException("an order has overtaken a dead one");
        }
        return rate(space.remove(shipped), nanos);
    }

    private static Map<MeasuredQuantity, Double> rate(long entries, long nanos) {
        return Map.of(MeasuredQuantity.ENTRIES, entries * (double) TimeUnit.SECONDS.toNanos(1) / nanos);
    }
}
