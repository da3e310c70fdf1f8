package org.gridspace.webui.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.gridspace.access.Right;
import org.gridspace.admin.entry.SpaceEditor;
import org.gridspace.admin.queue.QueueSummary;
import org.gridspace.admin.session.ConsolePermissions;
import org.gridspace.admin.space.SpaceOverview;
import org.gridspace.admin.space.SpacePoller;
import org.gridspace.client.Claim;
import org.gridspace.client.Counts;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.insight.Answer;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.webui.ServedSpace;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeadEntryApiTest {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final Query<Order> ORDERS = Query.of(Order.class);

    private SpaceServer server;
    private RemoteSpace remote;
    private TypedSpace space;
    private SpacePoller sight;

    record Order(int id) {}

    @BeforeEach
    void start() throws Exception {
        server = SpaceServer.start(
                new SpaceServerConfig("shop", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        remote = new RemoteSpace(server.address());
        space = remote.typed();
        sight = new SpacePoller("shop", new ServedSpace(server));
    }

    @AfterEach
    void stop() throws Exception {
        sight.close();
        remote.client().close();
        server.close();
    }

    private Claim<Order> claim() throws InterruptedException {
        space.write(new Order(0), TypedSpace.FOREVER);
        return space.claim(ORDERS, Retry.attempts(1), LONG).orElseThrow();
    }

    private DeadEntryApi.Page list(long after) throws Exception {
        int type = sight.refresh().classes().get(0).type();
        return DeadEntryApi.list(sight, type, Map.of("after", List.of(Long.toString(after))))
                .get();
    }

    private List<Answer.DeadGroup> reasons(long after) throws Exception {
        return list(after).groups().stream()
                .map(group -> new Answer.DeadGroup(group.reason(), group.entries()))
                .toList();
    }

    private Object change(String action, String entries, Right... rights) throws Exception {
        var member = new Member("lab", "ken", Set.of(Role.USER), "ken");
        var editor = new SpaceEditor(sight, new ConsolePermissions(member, Set.of(rights), "shop"));
        return DeadEntryApi.change(
                        editor, action.equals("remove"), ConsoleApi.JSON.readTree("{\"entries\":" + entries + "}"))
                .get();
    }

    @Test
    void change_ofListedEntries_sparesOneThatHasDiedSince() throws Exception {
        claim().reject("no stock");
        Claim<Order> later = claim();
        claim().reject("no stock");
        claim().reject("no street");
        assertThat(reasons(0))
                .containsExactly(
                        new Answer.DeadGroup("no stock", List.of(1L, 3L)),
                        new Answer.DeadGroup("no street", List.of(4L)));
        assertThat(sight.refresh().queues().get(0))
                .extracting(QueueSummary::ready, QueueSummary::held, QueueSummary::dead)
                .containsExactly(0L, 1L, 3L);
        later.reject("no stock");

        assertThat(change("retry", "[1,3]", Right.TAKE, Right.WRITE)).isEqualTo(Map.of("changed", 2L));
        assertThat(change("remove", "[1,4,99]", Right.TAKE)).isEqualTo(Map.of("changed", 1L));

        assertThat(reasons(0)).containsExactly(new Answer.DeadGroup("no stock", List.of(2L)));
        assertThat(reasons(2)).isEmpty();
        assertThat(sight.refresh().queues().get(0).ready()).isEqualTo(2);
    }

    private Object removeBoth(String spaceId, String className) throws Exception {
        String body = "[1,2],\"reason\":\"no stock\",\"spaceId\":\"%s\",\"class\":\"%s\"";
        return change("remove", body.formatted(spaceId, className), Right.TAKE);
    }

    @Test
    void change_ofAnotherReasonClassOrSpace_sparesTheEntry() throws Exception {
        claim().reject("no stock");
        claim().reject("no stock");
        String spaceId = list(0).spaceId();
        String order = Order.class.getName();
        change("retry", "[2]", Right.TAKE, Right.WRITE);
        space.claim(ORDERS, Retry.attempts(1), LONG).orElseThrow().reject("no street");

        assertThatThrownBy(() -> removeBoth(UUID.randomUUID().toString(), order))
                .hasMessageContaining("replaced");
        assertThat(removeBoth(spaceId, "shop.Invoice")).isEqualTo(Map.of("changed", 0L));
        assertThat(removeBoth(spaceId, order)).isEqualTo(Map.of("changed", 1L));

        assertThat(spaceId).isEqualTo(server.address().spaceId().toString());
        assertThat(reasons(0)).containsExactly(new Answer.DeadGroup("no street", List.of(2L)));
    }

    @Test
    void list_ofManyReasons_continuesOnTheNextPage() throws Exception {
        for (int i = 0; i < 258; i++) {
            claim().reject("reason " + i);
        }
        assertThat(list(0)).returns(256L, DeadEntryApi.Page::reached).returns(false, DeadEntryApi.Page::end);
        assertThat(reasons(0)).hasSize(256);
        assertThat(reasons(256)).extracting(Answer.DeadGroup::reason).containsExactly("reason 256", "reason 257");
    }

    @Test
    void list_byCause_joinsReasonsThatDifferInValues_andAChangeChecksTheCause() throws Exception {
        for (int i = 1; i <= 150; i++) {
            claim().reject(i == 2 ? "no street" : "no stock of A-" + i);
        }
        SpaceOverview seen = sight.refresh();
        List<DeadEntryApi.Group> groups = DeadEntryApi.list(
                        sight, seen.classes().get(0).type(), Map.of("by", List.of("cause")))
                .get()
                .groups();

        assertThat(groups).extracting(DeadEntryApi.Group::cause).containsExactly("no stock of …", "no street");
        assertThat(groups.get(0).diedMillis())
                .hasSize(149)
                .allMatch(millis -> millis > seen.now() - LONG.toMillis() && millis <= seen.now());
        assertThat(change("remove", "[1,2,3],\"cause\":\"no stock of …\"", Right.TAKE))
                .isEqualTo(Map.of("changed", 2L));
    }

    @Test
    void list_byCause_tellsTheMessagesOfOneCauseApart_andAChangeChecksTheMessage() throws Exception {
        for (String message :
                List.of("503: unavailable", "503: unavailable", "400: card 17 is invalid", "400: card 18 is invalid")) {
            claim().reject("java.io.IOException: " + message + ", at Shop.pay:12");
        }

        var groups = DeadEntryApi.list(sight, sight.refresh().classes().get(0).type(), Map.of("by", List.of("cause")))
                .get()
                .groups();

        String invalid = "java.io.IOException: 400: card … is invalid";
        assertThat(groups)
                .singleElement()
                .extracting(DeadEntryApi.Group::reason)
                .asString()
                .contains("503");
        assertThat(groups.get(0).messages())
                .extracting(DeadEntryApi.Message::pattern, DeadEntryApi.Message::entries)
                .containsExactly(
                        tuple("java.io.IOException: 503: unavailable", List.of(1L, 2L)),
                        tuple(invalid, List.of(3L)),
                        tuple(invalid, List.of(4L)));
        assertThat(change("remove", "[1,2,3,4],\"message\":\"" + invalid.replace("…", "17") + "\"", Right.TAKE))
                .isEqualTo(Map.of("changed", 1L));
        assertThat(change("remove", "[1,2,3,4],\"message\":\"" + invalid + "\"", Right.TAKE))
                .isEqualTo(Map.of("changed", 1L));
        assertThat(space.dead(ORDERS)).hasSize(2);
    }

    @Test
    void change_withoutItsRightsOrWithBadInput_isRefused() throws Exception {
        claim().reject("no stock");
        assertThatThrownBy(() -> change("retry", "[1]", Right.TAKE)).hasCauseInstanceOf(PolicyDenied.class);
        assertThatThrownBy(() -> change("retry", "[1]", Right.WRITE)).hasCauseInstanceOf(PolicyDenied.class);
        assertThatThrownBy(() -> change("remove", "[1]", Right.WRITE)).hasCauseInstanceOf(PolicyDenied.class);
        for (String bad : List.of(
                "1", "null", "[1,0]", "[1.5]", "[1],\"reason\":[]", "[\"1\"]", "[" + "1,".repeat(4096) + "1]")) {
            assertThatThrownBy(() -> change("remove", bad, Right.TAKE)).isInstanceOf(HttpStatusException.class);
        }
        assertThat(space.dead(ORDERS)).hasSize(1);
    }

    @Test
    void delayedEntries_areRetriedGivenUpAndTaken_eachOnlyInItsState() throws Exception {
        for (int id = 1; id <= 4; id++) {
            space.write(new Order(id), TypedSpace.FOREVER);
            space.claim(ORDERS, Retry.DEFAULT, LONG).orElseThrow().retryIn(Duration.ofDays(1), "out of memory");
        }
        space.writeAfter(new Order(5), Duration.ofDays(1), TypedSpace.FOREVER);
        var editor = new SpaceEditor(sight);

        editor.retry(1);
        editor.giveUp(2);
        editor.take(3);

        assertThat(space.count(ORDERS)).isEqualTo(new Counts(1, 0, 2, 1));
        for (long entry : List.of(1L, 2L, 5L)) {
            assertThatThrownBy(() -> editor.retry(entry)).hasMessageContaining("was not changed");
            assertThatThrownBy(() -> editor.giveUp(entry)).hasMessageContaining("was not changed");
        }
        assertThat(editor.actions().retry(Order.class.getName())).isOne();
        assertThat(space.contents(ORDERS)).containsExactly(new Order(1), new Order(4));
        assertThatThrownBy(() -> editor.actions().runSchedule("daily")).hasMessageContaining("no schedule");
    }
}
