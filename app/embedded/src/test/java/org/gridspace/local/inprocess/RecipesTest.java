package org.gridspace.local.inprocess;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.gridspace.client.Counts;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.junit.GridClock;
import org.gridspace.junit.GridTest;

/**
 * Runs the recipes of the guides with faults. Those for batches, groups and schedules are in {@link WriteTest},
 * {@link OneAtATimeTest} and {@link ScheduledEntriesTest}.
 */
class RecipesTest {
    private static final Query<Order> ORDERS = Query.of(Order.class);
    private static final Query<Done> DONE = Query.of(Done.class);

    record Order(String id) {}

    record Survey(String order) {}

    record Reindex(String product) {}

    record Tick() {}

    record Done(String id) {}

    @GridTest(faultRuns = 5)
    void order_writtenOnce_getsOneSurveyUnlessItIsReturned(Grid grid, GridClock clock) throws Exception {
        TypedSpace typed = grid.typedSpace();
        try (GridExecutor pool = grid.executor("shop")) {
            pool.consume(
                    ORDERS, order -> List.of(Write.of(new Survey(order.id())).after(ofDays(3))));
            pool.consume(Query.of(Survey.class), survey -> List.of(new Done(survey.order())));
            for (String id : List.of("A-6", "A-7", "A-6", "A-8", "A-7")) {
                typed.write(Write.of(new Order(id)).once(id, ofDays(7)));
                clock.awaitIdle();
            }

            assertThat(typed.remove(Query.of(Survey.class).where("order").is("A-7")))
                    .isOne();
            assertThat(typed.count(Query.of(Survey.class))).isEqualTo(new Counts(0, 0, 2, 0));
            clock.advance(ofDays(3));
            clock.awaitIdle();
            assertThat(typed.contents(DONE)).containsExactlyInAnyOrder(new Done("A-6"), new Done("A-8"));
        }
    }

    @GridTest(faultRuns = 5)
    void frequentRequests_areMergedPerProduct(TypedSpace typed, GridClock clock) throws Exception {
        typed.consume(Query.of(Reindex.class), 2, request -> List.of(new Done(request.product())));

        for (int round = 1; round <= 2; round++) {
            for (String product : List.of("tea", "tea", "rice", "tea")) {
                Query<Reindex> same = Query.of(Reindex.class).where("product").is(product);
                typed.write(Write.of(new Reindex(product)).after(ofDays(1)).unlessWaiting(same));
            }
            clock.advance(ofDays(1));
            clock.awaitIdle();
            assertThat(typed.takeAll(DONE, 9, ofSeconds(0)))
                    .containsExactlyInAnyOrder(new Done("tea"), new Done("rice"));
        }
    }

    @GridTest(faultRuns = 5)
    void limit_countsLostClaimsToo_andLosesNoEntry(TypedSpace typed, GridClock clock) throws Exception {
        typed.limit(Order.class, 3, ofDays(1));
        typed.consume(ORDERS, 2, order -> List.of(new Done(order.id())));
        typed.writeAll(IntStream.range(0, 9).mapToObj(i -> new Order("A-" + i)).toList(), TypedSpace.FOREVER);
        clock.awaitIdle();
        assertThat(typed.count(DONE).ready()).isLessThanOrEqualTo(3);

        typed.unlimit(Order.class);
        clock.awaitIdle();
        assertThat(typed.count(DONE).ready()).isEqualTo(9);
    }

    @GridTest(faultRuns = 5)
    void outbox_whoseDeletionsFail_givesEachRowOnceAndInOrder(TypedSpace typed, GridClock clock) throws Exception {
        List<Order> all =
                IntStream.range(0, 35).mapToObj(i -> new Order("A-" + i)).toList();
        Queue<Order> table = new ConcurrentLinkedQueue<>(all);
        var deletions = new AtomicInteger();
        Supplier<List<Order>> oldestRows = () -> table.stream().limit(10).toList();
        // Each tick stands for the timer of one program, which runs the relay again after a failure.
        typed.consume(Query.of(Tick.class), 2, tick -> {
            for (List<Order> rows = oldestRows.get(); !rows.isEmpty(); rows = oldestRows.get()) {
                typed.writeAll(rows.stream()
                        .map(row -> Write.of(row).once(row.id(), ofDays(7)))
                        .toList());
                if (deletions.incrementAndGet() == 2) {
                    throw new IllegalStateException("the database is away");
                }
                table.removeAll(rows);
            }
            return List.of();
        });

        for (int i = 0; i < 2; i++) {
            typed.writeAll(List.of(new Tick(), new Tick()), TypedSpace.FOREVER);
            clock.advance(ofSeconds(60));
            clock.awaitIdle();
        }

        assertThat(table).isEmpty();
        assertThat(typed.contents(ORDERS)).containsExactlyElementsOf(all);
    }

    /** The class as it was before its renaming. */
    record TrialEnd(String account) {}

    record TrialExpired(String account) {}

    @GridTest(faultRuns = 5)
    void renamedClass_isConvertedOnce_andKeepsItsDueTime(TypedSpace typed, GridClock clock) throws Exception {
        typed.write(new TrialEnd("ada"), TypedSpace.FOREVER);
        typed.write(Write.of(new TrialEnd("bob")).after(ofDays(14)));

        typed.consume(Query.of(TrialEnd.class), 1, old -> List.of(new TrialExpired(old.account())));
        typed.consume(Query.of(TrialExpired.class), 2, trial -> List.of(new Done(trial.account())));

        clock.advance(ofDays(13));
        clock.awaitIdle();
        assertThat(typed.contents(DONE)).containsExactly(new Done("ada"));
        clock.advance(ofDays(1));
        clock.awaitIdle();
        assertThat(typed.contents(DONE)).containsExactly(new Done("ada"), new Done("bob"));
        assertThat(typed.count(Query.of(TrialEnd.class))).isEqualTo(new Counts(0, 0, 0, 0));
    }
}
