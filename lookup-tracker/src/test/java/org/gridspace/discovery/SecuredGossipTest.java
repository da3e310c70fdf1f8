package org.gridspace.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.GridSockets;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.keys.ServiceIds;
import org.gridspace.testkit.PortReservations;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junitpioneer.jupiter.SetSystemProperty;

/** Tests the gossip of one member of a secured grid. The member cannot write a cache of its peers. */
@SetSystemProperty(key = "gridspace.home", value = "/dev/null/home")
class SecuredGossipTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    @TempDir
    private Path folder;

    private CertificateAuthority authority;
    private TrackerServer tracker;
    private Gossip gossip;

    @BeforeEach
    void start() throws Exception {
        authority = CertificateAuthority.create(
                new CredentialsDirectory(folder.resolve("admin")),
                new Member("lab", "admin", Set.of(Role.ADMIN), "admin"),
                Clock.systemUTC());
        List<String> groups = List.of(UUID.randomUUID().toString());
        tracker = kept(TrackerServer.start(
                new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, groups, false, Identity.of(authority.own()))));
        GridNetwork network = GridNetwork.loopback(member("box", Role.HOST), tracker.address())
                .withPeers(List.of());
        gossip = network.gossip();
        GridMember joined = kept(GridMember.join(network, worker(network.identity(), Map.of()), "proxy"));
        assertThat(joined.awaitRegistered(PATIENCE)).isTrue();
    }

    @AfterEach
    void stop() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    private <T extends AutoCloseable> T kept(T closeable) {
        open.push(closeable);
        return closeable;
    }

    private Identity member(String name, Role role) throws IOException {
        authority.exportCredentials(
                new Member("lab", name, Set.of(role), name),
                new CredentialsDirectory(folder.resolve(name)),
                new HostPort(tracker.address().host(), tracker.address().port()));
        return Identity.load(folder.resolve(name));
    }

    private static MemberInfo worker(Identity identity, Map<String, String> attributes) {
        Member member = identity.credentials().member();
        return new MemberInfo(MemberInfo.WORKER, member.name(), ServiceIds.newId(member), "127.0.0.1:1", attributes);
    }

    private GossipMessage announce(Identity sender, Map<String, String> attributes) throws IOException {
        var sighting = new MemberSighting(new FoundMember(worker(sender, attributes), Instant.EPOCH), 0, true);
        return GossipServer.call(
                new GossipEndpoint(gossip.place().orElseThrow(), ""),
                sender,
                () -> new GossipMessage(null, List.of(sighting), 1, null));
    }

    private ServerSocket announceTracker(Identity sender) throws IOException {
        var listening = kept(new ServerSocket(0, 0, InetAddress.getByName(GridNetwork.LOOPBACK)));
        var address = new TrackerAddress(GridNetwork.LOOPBACK, listening.getLocalPort());
        announce(sender, Map.of(TrackerHints.TRACKERS, address.toString()));
        return listening;
    }

    @Test
    void tracker_namedByALender_isNotContacted() throws Exception {
        ServerSocket ofLender = announceTracker(member("lent", Role.LENDER));
        ServerSocket ofWorker = announceTracker(member("attic", Role.WORKER));

        ofWorker.setSoTimeout((int) PATIENCE.toMillis());
        ofWorker.accept().close();
        ofLender.setSoTimeout(500);
        assertThatThrownBy(ofLender::accept).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void exchange_whileALenderHoldsAllItsConnections_succeeds() throws Exception {
        HostPort place = gossip.place().orElseThrow();
        Identity lender = member("lent", Role.LENDER);
        for (int i = 0; i <= GossipServer.MAX_CONNECTIONS; i++) {
            kept(GridSockets.toAnyMember(lender).createSocket(place.host(), place.port()));
        }

        assertThat(announce(member("attic", Role.WORKER), Map.of()).sightings())
                .anyMatch(sighting -> sighting.member().info().name().equals("box"));
    }

    @Test
    void targets_afterTheRecordOfAContactIsGone_stillHaveItsEndpoint() throws Exception {
        var endpoint = new GossipEndpoint(new HostPort(GridNetwork.LOOPBACK, PortReservations.reserve()), "0123abcd");
        Identity attic = member("attic", Role.WORKER);
        MemberInfo contact = worker(attic, Map.of(GossipEndpoint.ATTRIBUTE, endpoint.toString()));
        kept(GridMember.join(GridNetwork.loopback(attic, tracker.address()), contact, "proxy"));
        await().atMost(PATIENCE).until(() -> gossip.targets().all().contains(endpoint));

        tracker.close();
        await().atMost(PATIENCE).until(() -> gossip.trackerAvailability() == Gossip.TrackerAvailability.ALONE);
        gossip.left(contact.id());

        assertThat(gossip.targets().all()).contains(endpoint);
    }
}
