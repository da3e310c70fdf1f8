package org.gridspace.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;
import org.gridspace.insight.Question;
import org.gridspace.insight.Row;
import stranger.Goods.Order;

/** Creates and checks the claimed, failed, delayed and dead entries in the data of {@link StoredSpacesTest}. */
final class StoredClaims {
    private static final Retry TWICE = Retry.attempts(2);
    private static final Duration CENTURY = Duration.ofDays(36_500);

    private StoredClaims() {}

    /** Writes one entry in each state, and leaves the claim of one entry open. */
    static void create(TypedSpace space) throws InterruptedException {
        for (String name : List.of("claimed", "failed", "backing off", "exhausted", "rejected")) {
            space.write(new Order(name), TypedSpace.FOREVER);
        }
        space.writeAfter(new Order("delayed"), CENTURY, TypedSpace.FOREVER);
        claim(space, "claimed").retryIn(Duration.ZERO, "busy");
        claim(space, "claimed");
        claim(space, "failed").retryIn(Duration.ZERO, "timeout");
        claim(space, "backing off").retryIn(CENTURY, "busy");
        claim(space, "exhausted").retryIn(Duration.ZERO, "busy");
        claim(space, "exhausted").retryIn(Duration.ZERO, "zu spät €");
        claim(space, "rejected").reject("no such customer");
    }

    /** Checks that the open claim has kept its entry's attempts and its policy, so that one more failure is the last. */
    static void requireOpenClaimAndAbortIt(RemoteSpace space) throws Exception {
        Row.Hold hold = holds(space).get(0);
        assertThat(hold.keeping()).isEqualTo(Row.Keeping.TAKEN);
        assertThat(space.client().queries().cutShort(false, hold.transaction()).get(30, SECONDS))
                .isTrue();
        assertThat(holds(space).get(0)).extracting("keeping", "attempts").containsExactly(Row.Keeping.DEAD, 2);
        assertThat(space.typed().removeDead(named("claimed"))).isOne();
    }

    /** Checks that a restore has returned the claimed entry without using an attempt, and removes that entry. */
    static void requireReturnedClaim(RemoteSpace space) throws InterruptedException {
        Claim<Order> claim = claim(space.typed(), "claimed");
        assertThat(claim.attempt()).isEqualTo(2);
        claim.commit(List.of());
    }

    /** Checks the entries that were not claimed. */
    static void requireEntries(RemoteSpace space) throws Exception {
        try (Stream<Order> visible = space.typed().contents(Query.of(Order.class))) {
            assertThat(visible).containsExactly(new Order("failed"));
        }
        try (Stream<DeadEntry<Order>> dead = space.typed().dead(Query.of(Order.class))) {
            assertThat(dead)
                    .extracting(each -> each.entry().name(), DeadEntry::attempts, DeadEntry::reason)
                    .containsExactly(tuple("exhausted", 2, "zu spät €"), tuple("rejected", 1, "no such customer"));
        }
        assertThat(holds(space))
                .filteredOn(hold -> hold.keeping() == Row.Keeping.DELAYED)
                .extracting("attempts", "reason")
                .containsExactly(tuple(1, "busy"), tuple(0, ""));
        try (Claim<Order> failed = claim(space.typed(), "failed")) {
            assertThat(failed.attempt()).isEqualTo(2);
        }
    }

    private static List<Row.Hold> holds(RemoteSpace space) throws Exception {
        var all = new Question.Browse(new Filter(Order.class.getName(), List.of()), 0, false, 10);
        return StoredSpacesTest.look(space.client(), all, Answer.Page.class).rows().stream()
                .map(Row::hold)
                .toList();
    }

    private static Claim<Order> claim(TypedSpace space, String name) throws InterruptedException {
        return space.claim(named(name), TWICE, Duration.ofSeconds(30)).orElseThrow();
    }

    private static Query<Order> named(String name) {
        return Query.of(Order.class).where("name").is(name);
    }
}
