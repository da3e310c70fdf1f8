package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests {@link Query#orderBy} over TCP. */
class OrderByTest {
    private static final Query<Ticket> BY_PRIORITY = Query.of(Ticket.class).orderBy("priority");
    private static final List<Ticket> TICKETS = List.of(
            new Ticket("a", null), new Ticket("b", 5), new Ticket("c", -1), new Ticket("d", 5), new Ticket("e", 300));

    record Ticket(String name, @Nullable Integer priority) {}

    private SpaceServer server;
    private RemoteSpace standard;
    private TypedSpace space;

    @BeforeEach
    void start() throws Exception {
        server = SpaceServer.start(
                new SpaceServerConfig("order", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        standard = new RemoteSpace(server.address());
        space = TypedSpace.of(standard);
        space.writeAll(TICKETS, TypedSpace.FOREVER);
    }

    @AfterEach
    void stop() throws Exception {
        standard.client().close();
        server.close();
    }

    @Test
    void readTakeAndClaim_withAnOrder_returnTheLowestFirst() throws Exception {
        assertThat(space.read(BY_PRIORITY, Duration.ZERO)).map(Ticket::name).contains("c");
        assertThat(space.take(BY_PRIORITY, Duration.ZERO)).map(Ticket::name).contains("c");
        try (Claim<Ticket> claim =
                space.claim(BY_PRIORITY, Retry.attempts(1), Duration.ZERO).orElseThrow()) {
            assertThat(claim.entry().name()).isEqualTo("b");
        }
        assertThat(space.takeAll(BY_PRIORITY, 9, Duration.ZERO))
                .map(Ticket::name)
                .containsExactly("d", "e", "a");
    }

    @Test
    void orderBy_beforeOtherConditions_stillApplies() throws Exception {
        Query<Ticket> query = BY_PRIORITY.where("name").between("a", "d");

        assertThat(space.takeAll(query, 9, Duration.ZERO)).map(Ticket::name).containsExactly("c", "b", "d", "a");
    }

    @Test
    void orderBy_twice_usesTheLastField() throws Exception {
        assertThat(space.read(BY_PRIORITY.orderBy("name"), Duration.ZERO))
                .map(Ticket::name)
                .contains("a");
    }

    @Test
    void contents_withAnOrder_isSorted() {
        assertThat(space.contents(BY_PRIORITY)).map(Ticket::name).containsExactly("c", "b", "d", "e", "a");
    }

    @Test
    void contents_withAnOrderInOneOfSeveralQueries_isRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> space.contents(List.of(BY_PRIORITY, Query.of(Ticket.class))))
                .withMessageContaining("single query");
    }
}
