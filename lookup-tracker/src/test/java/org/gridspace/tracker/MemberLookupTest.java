package org.gridspace.tracker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import net.jini.core.discovery.LookupLocator;
import net.jini.core.lookup.ServiceRegistrar;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridMember;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.MemberQuery;
import org.gridspace.discovery.NodeCard;
import org.gridspace.discovery.Registrations;
import org.gridspace.discovery.WaitLimit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Looks up members of a grid that is too large for one gossip message, through each way that leads to its tracker. */
class MemberLookupTest {
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final int NODES = 100;
    private static final Deque<AutoCloseable> OPEN = new ArrayDeque<>();
    private static TrackerServer tracker;
    private static GridDiscovery discovery;

    private static <T extends AutoCloseable> T kept(T closeable) {
        OPEN.push(closeable);
        return closeable;
    }

    @BeforeAll
    static void start() throws Exception {
        tracker = kept(TrackerServer.start(
                new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, List.of(Members.ownGroup()), false)));
        discovery = kept(GridDiscovery.open(GridNetwork.loopback(tracker.address())));
        List<GridMember> members = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            members.add(join(MemberInfo.SPACE, i, Map.of(NodeCard.ATTRIBUTE, "node" + i, "demand", "none")));
            members.add(join(MemberInfo.WORKER, i, i == NODES - 1 ? Map.of("owner", "ann") : Map.of()));
        }
        for (GridMember member : members) {
            assertThat(member.awaitRegistered(LONG)).isTrue();
        }
    }

    private static GridMember join(String kind, int number, Map<String, String> attributes) {
        return kept(discovery.join(info(kind, number, attributes), "proxy"));
    }

    private static MemberInfo info(String kind, int number, Map<String, String> attributes) {
        return new MemberInfo(kind, kind + number, id(kind, number), "127.0.0.1:1", attributes);
    }

    private static UUID id(String kind, int number) {
        return new UUID(kind.hashCode(), number);
    }

    @AfterAll
    static void stop() throws Exception {
        while (!OPEN.isEmpty()) {
            OPEN.pop().close();
        }
    }

    private interface Lookup {
        List<FoundMember> members(MemberQuery query) throws Exception;
    }

    private static List<String> names(List<FoundMember> members) {
        return members.stream().map(member -> member.info().name()).toList();
    }

    private static void assertAnswers(Lookup lookup) throws Exception {
        assertThat(names(lookup.members(MemberQuery.SPACES.named("space77")))).containsExactly("space77");
        assertThat(names(lookup.members(MemberQuery.WORKERS.withIds(List.of(id(MemberInfo.WORKER, 5))))))
                .containsExactly("worker5");
        assertThat(names(lookup.members(MemberQuery.WORKERS.with("owner", "ann").sample(1))))
                .containsExactly("worker99");
        assertThat(names(lookup.members(MemberQuery.SPACES.first(2)))).containsExactly("space0", "space1");
        assertThat(lookup.members(MemberQuery.WORKERS.sample(16))).hasSize(16);
        assertThat(lookup.members(MemberQuery.WORKERS.sample(0))).isEmpty();
        assertThat(lookup.members(MemberQuery.WORKERS)).hasSize(NODES);
    }

    @Test
    void queries_toTheTracker_returnOnlyWhatWasAskedFor() throws Exception {
        assertAnswers(discovery::members);
    }

    @Test
    void queries_asJiniLookups_giveTheSameAnswers() throws Exception {
        ServiceRegistrar registrar =
                new LookupLocator(tracker.address().host(), tracker.address().port()).getRegistrar();

        assertAnswers(query -> Registrations.of(registrar, query));
    }

    @Test
    void queries_ofAProcessThatReachesOnlyAMember_giveTheSameAnswers() throws Exception {
        GridNetwork member = GridNetwork.loopback(tracker.address()).withPeers(List.of());
        try (GridDiscovery helper = GridDiscovery.open(member);
                GridMember joined = helper.join(info(MemberInfo.CONSOLE, 0, Map.of()), "proxy")) {
            assertThat(joined.awaitRegistered(LONG)).isTrue();
            GridNetwork outside = GridNetwork.around(member.gossip().place().orElseThrow(), false);
            try (GridDiscovery stranger = GridDiscovery.open(outside)) {
                assertThat(stranger.awaitTracker(LONG)).isTrue();
                assertThat(outside.gossip().members()).hasSizeLessThan(2 * NODES);

                assertAnswers(query -> stranger.members(query));
            }
        }
    }

    @Test
    void start_ofAMember_fetchesOnlyABoundedNumberOfRecords() throws Exception {
        GridNetwork network = GridNetwork.loopback(tracker.address()).withPeers(List.of());
        try (GridDiscovery fresh = GridDiscovery.open(network)) {
            assertThat(fresh.awaitTracker(LONG)).isTrue();
            fresh.awaitSpace("space3", WaitLimit.of(Duration.ZERO));

            assertThat(network.gossip().members()).hasSizeLessThan(NODES / 2);
        }
    }

    @Test
    void followChanges_seesAMemberJoinChangeAndLeave() throws Exception {
        MemberQuery hosts = MemberQuery.ofKind(MemberInfo.HOST);
        try (GridDiscovery console = GridDiscovery.open(GridNetwork.loopback(tracker.address()))) {
            console.followChanges();
            try (GridMember host = discovery.join(info(MemberInfo.HOST, 0, Map.of()), "proxy")) {
                await().atMost(LONG).until(() -> console.members(hosts).size() == 1);
                host.replace(info(MemberInfo.HOST, 0, Map.of("disk", "full")), "proxy", Map.of());
                await().atMost(LONG)
                        .until(() -> console.members(hosts.with("disk")).size() == 1);
                assertAnswers(console::members);
            }
            await().atMost(LONG).until(() -> console.members(hosts).isEmpty());
        }
    }
}
