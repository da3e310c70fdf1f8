package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.gridspace.client.TypedSpace.FOREVER;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.gridspace.client.Claim;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.Query;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.junit.GridClock;
import org.gridspace.junit.GridTest;
import org.junit.jupiter.api.Test;

/** Tests claims and consumers that take one entry at a time per value of a field. */
@SuppressWarnings("try") // the consumers only have to run
class OneAtATimeTest {
    private static final Query<Order> BY_CUSTOMER = Query.of(Order.class).oneAtATime("customer");
    private static final Query<Shipped> SHIPPED = Query.of(Shipped.class);
    private static final Duration LONG = Duration.ofSeconds(30);

    record Order(String customer, int number) {}

    record Shipped(String customer, int number) {}

    private static List<Claim<Order>> claimAll(TypedSpace space) throws InterruptedException {
        var claims = new ArrayList<Claim<Order>>();
        for (int before = -1; before < claims.size(); ) {
            before = claims.size();
            space.claim(BY_CUSTOMER, Retry.DEFAULT, Duration.ZERO).ifPresent(claims::add);
        }
        return claims;
    }

    @GridTest
    void claim_ofAGroup_waitsForItsFailedPostponedOrDeadEntry(Grid grid, GridClock clock) throws Exception {
        TypedSpace space = grid.typedSpace();
        space.write(Write.of(new Order("ada", 0)).after(Duration.ofDays(9)));
        space.writeAll(
                List.of(new Order("ada", 1), new Order("ada", 2), new Order(null, 3), new Order(null, 4)), FOREVER);
        List<Claim<Order>> claims = claimAll(space);
        assertThat(claims).extracting(claim -> claim.entry().number()).containsExactly(1, 3, 4);

        claims.get(0).retryIn(Duration.ofHours(1), "later");
        assertThat(claimAll(space)).isEmpty();
        clock.advance(Duration.ofHours(1));
        claimAll(space).get(0).postpone(Duration.ofHours(1), "later");
        assertThat(claimAll(space)).isEmpty();
        clock.advance(Duration.ofHours(1));
        claimAll(space).get(0).reject("bad");
        assertThat(claimAll(space)).isEmpty();
        assertThat(space.read(BY_CUSTOMER, Duration.ZERO)).contains(new Order("ada", 2));

        try (EntryConsumer consumer =
                space.consume(BY_CUSTOMER, 1, order -> List.of(new Shipped("ada", order.number())))) {
            space.removeDead(BY_CUSTOMER);
            assertThat(space.take(SHIPPED, LONG)).contains(new Shipped("ada", 2));
        }
    }

    @GridTest(faultRuns = 5)
    void consumers_onThreadsAndInAPool_keepEachGroupInOrder(Grid grid) throws Exception {
        TypedSpace space = grid.typedSpace();
        space.writeAll(
                IntStream.range(0, 120)
                        .mapToObj(i -> new Order("customer " + i % 6, i / 6))
                        .toList(),
                FOREVER);
        Set<String> running = ConcurrentHashMap.newKeySet();
        Set<String> overlapping = ConcurrentHashMap.newKeySet();
        Map<String, Integer> counts = new ConcurrentHashMap<>();
        try (GridExecutor pool = grid.executor("orders");
                EntryConsumer threads = space.consume(
                        BY_CUSTOMER, ConsumeOptions.builder().threads(4).build(), order -> {
                            if (!running.add(order.customer())) {
                                overlapping.add(order.customer());
                            }
                            space.count(SHIPPED); // gives another thread time to start
                            running.remove(order.customer());
                            return List.of(new Shipped(order.customer(), order.number()));
                        })) {
            pool.consume(BY_CUSTOMER, order -> List.of(new Shipped(order.customer(), order.number())));

            for (int i = 0; i < 120; i++) {
                Shipped next = space.take(SHIPPED, LONG).orElseThrow();
                assertThat(next.number() + 1).isEqualTo(counts.merge(next.customer(), 1, Integer::sum));
            }
        }
        assertThat(overlapping).isEmpty();
    }

    @Test
    void oneAtATime_withAnUnknownFieldOrAnOrder_isRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BY_CUSTOMER.oneAtATime("client"))
                .withMessageContainingAll("client", "customer");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> BY_CUSTOMER.where("number").is(1).orderBy("number"))
                .withMessageContaining("orderBy");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Query.of(Order.class).orderBy("number").oneAtATime("customer"))
                .withMessageContaining("orderBy");
    }
}
