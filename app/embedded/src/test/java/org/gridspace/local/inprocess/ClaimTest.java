package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.gridspace.client.Claim;
import org.gridspace.client.DeadEntry;
import org.gridspace.client.Query;
import org.gridspace.client.Retry;
import org.gridspace.client.SpaceLease;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.TypedTransaction;
import org.gridspace.failure.EntryUnusable;
import org.gridspace.failure.LeaseExpired;
import org.gridspace.grid.Grid;
import org.gridspace.vocabulary.RequestLimits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ClaimTest {
    private static final Query<Order> ORDERS = Query.of(Order.class);
    private static final Retry TWICE = Retry.attempts(2).backoff(Duration.ZERO, Duration.ZERO);
    private static final Duration LONG = Duration.ofSeconds(30);

    private final Grid grid = Grid.inProcess();
    private final TypedSpace space = grid.typedSpace();

    record Order(int number) {}

    record Shipment(int number) {}

    /** Can be written, but not read while the flag is set. */
    record Fragile(int number) {
        static volatile boolean breaks;

        Fragile {
            if (breaks && number == 1) {
                throw new IllegalArgumentException("no such number");
            }
        }
    }

    @AfterEach
    void close() {
        Fragile.breaks = false;
        grid.close();
    }

    private Claim<Order> claim() throws InterruptedException {
        return space.claim(ORDERS, TWICE, LONG).orElseThrow();
    }

    @Test
    void commit_withResults_replacesTheEntry() throws Exception {
        space.write(new Order(1), TypedSpace.FOREVER);

        try (Claim<Order> claim = claim()) {
            assertThat(claim.attempt()).isEqualTo(1);
            assertThat(space.read(ORDERS, Duration.ZERO)).isEmpty();
            claim.commit(List.of(new Shipment(claim.entry().number())));
            assertThatIllegalStateException().isThrownBy(() -> claim.reject("too late"));
        }

        assertThat(space.contents(Query.of(Shipment.class))).containsExactly(new Shipment(1));
        assertThat(space.contents(ORDERS)).isEmpty();
        assertThat(space.dead(ORDERS)).isEmpty();
    }

    @Test
    void commit_withAnInvalidResult_leavesTheClaimOpen() throws Exception {
        space.write(new Order(1), TypedSpace.FOREVER);

        try (Claim<Order> claim = claim()) {
            assertThatIllegalArgumentException().isThrownBy(() -> claim.commit(List.of("no entry")));
            claim.reject("bad\naddress");
        }

        assertThat(space.dead(ORDERS))
                .extracting(DeadEntry::entry, DeadEntry::attempts, DeadEntry::reason)
                .containsExactly(tuple(new Order(1), 1, "bad address"));
    }

    @Test
    void close_withoutADecision_usesUpTheAttempts() throws Exception {
        space.write(new Order(1), TypedSpace.FOREVER);

        claim().close();
        try (Claim<Order> second = claim()) {
            assertThat(second.attempt()).isEqualTo(2);
        }

        assertThat(space.takeIfExists(ORDERS, LONG)).isEmpty();
        assertThat(space.dead(ORDERS)).singleElement().satisfies(dead -> {
            assertThat(dead.attempts()).isEqualTo(2);
            assertThat(dead.reason()).contains("closed without a commit");
        });
    }

    @Test
    void release_always_usesNoAttempt() throws Exception {
        space.write(new Order(1), TypedSpace.FOREVER);

        claim().release();

        assertThat(claim().attempt()).isEqualTo(1);
    }

    @Test
    void retryIn_always_hidesOnlyThatEntry() throws Exception {
        space.writeAll(List.of(new Order(1), new Order(2)), TypedSpace.FOREVER);

        claim().retryIn(Duration.ofHours(1), "no stock");
        claim().retryIn(Duration.ofMillis(20), "no stock");

        try (Claim<Order> next = claim()) {
            assertThat(next.entry()).isEqualTo(new Order(2));
            assertThat(next.attempt()).isEqualTo(2);
        }
    }

    @Test
    void claim_entryCannotBeUnpacked_failsItsAttemptsAndGoesOn() throws Exception {
        Query<Fragile> all = Query.of(Fragile.class);
        space.writeAll(List.of(new Fragile(1), new Fragile(2)), TypedSpace.FOREVER);
        Fragile.breaks = true;

        assertThat(space.claim(all, TWICE, LONG).orElseThrow().entry()).isEqualTo(new Fragile(2));

        DeadEntry<Fragile> dead = space.dead(all).findFirst().orElseThrow();
        assertThat(dead.reason()).contains("no such number");
        assertThatThrownBy(dead::entry).isInstanceOf(EntryUnusable.class);
    }

    @Test
    void dead_afterAnEntryThatCannotBeUnpacked_listsRevivesAndRemovesTheOthers() throws Exception {
        Query<Fragile> all = Query.of(Fragile.class);
        for (int number = 1; number <= 3; number++) {
            space.write(new Fragile(number), TypedSpace.FOREVER);
            space.claim(all, TWICE, LONG).orElseThrow().reject("declined " + number);
        }
        Fragile.breaks = true;

        List<DeadEntry<Fragile>> dead = space.dead(all).toList();

        assertThat(dead).extracting(DeadEntry::reason).containsExactly("declined 1", "declined 2", "declined 3");
        assertThat(dead.get(0)).asString().contains("Fragile", "declined 1");
        assertThatThrownBy(dead.get(0)::entry).isInstanceOf(EntryUnusable.class);
        assertThat(dead.get(1).entry()).isEqualTo(new Fragile(2));
        assertThat(space.revive(all.where("number").is(2))).isEqualTo(1);
        assertThat(space.removeDead(all)).isEqualTo(2);
    }

    @Test
    void writeAfter_leaseShorterThanTheDelay_reachesAWaitingTake() throws Exception {
        space.writeAfter(new Order(1), Duration.ofHours(1), TypedSpace.FOREVER);
        CompletableFuture<Optional<Order>> taken = space.takeAsync(ORDERS, LONG);

        SpaceLease lease = space.writeAfter(new Order(2), Duration.ofMillis(100), Duration.ofHours(1));

        assertThat(taken.get()).contains(new Order(2));
        assertThat(space.contents(ORDERS)).isEmpty();
        assertThat(space.writeAfter(new Order(3), Duration.ofDays(2), Duration.ofHours(1))
                        .getExpiration())
                .isGreaterThan(lease.getExpiration() + Duration.ofDays(1).toMillis());
    }

    @Test
    void revive_moreThanOneRequestHolds_restoresAllMatchesWithAllAttempts() throws Exception {
        int count = RequestLimits.CLAIMED_ENTRIES + 10;
        space.writeAll(IntStream.range(0, count).mapToObj(Order::new).toList(), TypedSpace.FOREVER);
        for (int i = 0; i < count; i++) {
            claim().reject("closed today");
        }
        assertThat(space.dead(ORDERS).map(dead -> dead.entry().number()))
                .containsExactlyElementsOf(IntStream.range(0, count).boxed().toList());

        assertThat(space.revive(ORDERS.where("number").atLeast(3))).isEqualTo(count - 3);
        assertThat(space.removeDead(ORDERS.where("number").is(0))).isEqualTo(1);

        assertThat(space.dead(ORDERS)).extracting(DeadEntry::entry).containsExactly(new Order(1), new Order(2));
        try (Claim<Order> first = claim()) {
            assertThat(first.entry()).isEqualTo(new Order(3));
            assertThat(first.attempt()).isEqualTo(1);
        }
    }

    @Test
    void claimAndWriteAfter_inATransaction_areRefused() {
        try (TypedTransaction transaction = space.begin(LONG)) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> transaction.space().claim(ORDERS, TWICE, LONG));
            assertThatIllegalStateException()
                    .isThrownBy(() -> transaction.space().writeAfter(new Order(1), LONG, LONG));
        }
    }

    @Test
    void writeAfter_lockOfTheGuardIsNotHeld_isRefused() {
        TypedSpace guarded = TypedSpace.of(space.standard().guarded("orders", 7));

        assertThatThrownBy(() -> guarded.writeAfter(new Order(1), Duration.ZERO, LONG))
                .isInstanceOf(LeaseExpired.class);
    }
}
