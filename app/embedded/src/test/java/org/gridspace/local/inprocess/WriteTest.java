package org.gridspace.local.inprocess;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.gridspace.client.TypedSpace.FOREVER;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.gridspace.client.Claim;
import org.gridspace.client.Counts;
import org.gridspace.client.Query;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.TypedTransaction;
import org.gridspace.client.Write;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.junit.GridClock;
import org.gridspace.junit.GridTest;

/** Tests writes with delays and conditions, and removing and counting, as a program uses them. */
class WriteTest {
    private static final Query<Order> ORDERS = Query.of(Order.class);
    private static final Query<Survey> SURVEYS = Query.of(Survey.class);
    private static final Duration LONG = Duration.ofSeconds(30);

    record Order(int number) {}

    record Survey(int order) {}

    record Part(int batch, int number) {}

    record Finished(int batch) {}

    private static Claim<Order> claim(TypedSpace space) throws InterruptedException {
        return space.claim(ORDERS, Retry.DEFAULT, LONG).orElseThrow();
    }

    @GridTest
    void write_withADelayOrATime_appearsThenAndStaysForItsLease(Grid grid, GridClock clock) {
        TypedSpace space = grid.typedSpace();
        clock.advance(ofDays(10));
        space.writeAll(List.of(
                Write.of(new Order(1)).after(ofDays(1)).lease(ofHours(2)),
                Write.of(new Order(2)).at(clock.instant().plus(ofDays(1))),
                Write.of(new Order(3)).at(Instant.MIN),
                Write.of(new Order(4)).at(Instant.MAX)));
        assertThat(space.contents(ORDERS)).containsExactly(new Order(3));

        clock.advance(ofHours(25));
        assertThat(space.contents(ORDERS)).containsExactly(new Order(1), new Order(2), new Order(3));
        clock.advance(ofHours(2));
        assertThat(space.count(ORDERS)).isEqualTo(new Counts(2, 0, 1, 0));
    }

    @GridTest
    void once_skipsTheKeyOfAClassUntilItsWindowHasPassed(Grid grid, GridClock clock) throws Exception {
        TypedSpace space = grid.typedSpace();
        Write order = Write.of(new Order(1)).once("A-1", ofDays(7));
        assertThat(space.writeAll(List.of(order, order, Write.of(new Survey(1)).once("A-1", ofDays(7)))))
                .containsExactly(true, false, true);
        space.take(ORDERS, LONG);
        space.take(SURVEYS, LONG);

        clock.advance(ofDays(6));
        assertThat(space.write(order)).isFalse();
        assertThat(grid.space().takeIfExists(null, null, 0)).isNull();
        clock.advance(ofDays(1));
        assertThat(space.write(order)).isTrue();
    }

    @GridTest
    void conditions_ofHeldAndDeadEntries_countOnlyForUnless(Grid grid) throws Exception {
        TypedSpace space = grid.typedSpace();
        List<Write> writes = List.of(
                Write.of(new Survey(1)).unless(ORDERS), Write.of(new Survey(2)).unlessWaiting(ORDERS));
        space.write(new Order(1), FOREVER);
        assertThat(space.writeAll(writes)).containsExactly(false, false);

        Claim<Order> claim = claim(space);
        assertThat(space.writeAll(writes)).containsExactly(false, true);
        claim.reject("bad");
        assertThat(space.writeAll(writes)).containsExactly(false, true);
        space.removeDead(ORDERS);
        assertThat(space.writeAll(writes)).containsExactly(true, true);
    }

    @GridTest
    void remove_sparesHeldAndDeadEntries_howeverManyMatch(Grid grid) throws Exception {
        TypedSpace space = grid.typedSpace();
        space.writeAll(IntStream.range(0, 10_002)
                .mapToObj(number -> Write.of(new Order(number)).after(ofDays(number < 2 ? 0 : number % 2)))
                .toList());
        claim(space).reject("bad");
        try (Claim<Order> held = claim(space)) {
            assertThat(space.count(ORDERS)).isEqualTo(new Counts(5_000, 1, 5_000, 1));
            assertThat(space.count(ORDERS.where("number").lessThan(12)).total()).isEqualTo(12);

            assertThat(space.remove(ORDERS.where("number").is(7))).isOne();
            assertThat(space.remove(ORDERS)).isEqualTo(9_999);
            assertThat(space.count(ORDERS)).isEqualTo(new Counts(0, 1, 0, 1));
            held.release();
        }
    }

    @GridTest
    void commit_withWrites_givesOnlyTheOtherResultsItsLease(Grid grid, GridClock clock) throws Exception {
        TypedSpace space = grid.typedSpace();
        space.write(new Order(1), FOREVER);

        claim(space)
                .commit(
                        List.of(
                                new Survey(1),
                                Write.of(new Survey(2)).after(ofDays(1)).unless(ORDERS)),
                        ofHours(1));

        assertThat(space.contents(SURVEYS)).containsExactly(new Survey(1));
        clock.advance(ofDays(400));
        assertThat(space.contents(SURVEYS)).containsExactly(new Survey(2));
    }

    @GridTest(faultRuns = 10)
    void batches_whosePartsFinishInAnyOrder_getOneFinalEntryEach(Grid grid) throws Exception {
        TypedSpace space = grid.typedSpace();
        space.writeAll(IntStream.range(0, 24).mapToObj(i -> new Part(i % 3, i)).toList(), FOREVER);
        try (GridExecutor pool = grid.executor("parts")) {
            pool.consume(
                    Query.of(Part.class),
                    part -> List.of(Write.of(new Finished(part.batch()))
                            .unless(Query.of(Part.class).where("batch").is(part.batch()))));

            for (int batch = 0; batch < 3; batch++) {
                assertThat(space.take(Query.of(Finished.class).where("batch").is(batch), LONG))
                        .isPresent();
                assertThat(space.count(Query.of(Part.class).where("batch").is(batch))
                                .total())
                        .isZero();
            }
        }
        assertThat(space.count(Query.of(Finished.class)).total()).isZero();
    }

    @GridTest
    void misuse_isRefusedWithTheRemedy(Grid grid) {
        TypedSpace space = grid.typedSpace();
        Write write = Write.of(new Order(1));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> space.write(write, FOREVER))
                .withMessageContaining("write(Write)");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> space.writeAll(List.of(write), FOREVER))
                .withMessageContaining("write(Write)");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> write.once("x".repeat(1_025), LONG))
                .withMessageContaining("1024");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> write.once("x", Duration.ZERO))
                .withMessageContaining("window");
        try (TypedTransaction transaction = space.begin(LONG)) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> transaction.space().write(write))
                    .withMessageContainingAll("writeAll", "Claim.commit");
        }
        assertThat(space.count(ORDERS).total()).isZero();
    }
}
