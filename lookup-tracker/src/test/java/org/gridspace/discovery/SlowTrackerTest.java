package org.gridspace.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.keys.ServiceIds;
import org.gridspace.testkit.PortReservations;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junitpioneer.jupiter.SetSystemProperty;

/** Tests what a program concludes from the gossip of one member while no tracker answers. */
@SetSystemProperty(key = "gridspace.home", value = "/dev/null/home")
class SlowTrackerTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration SHORT = Duration.ofMillis(200);
    private static final Duration SLOW = Duration.ofMillis(1_500);

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final HostPort closed = new HostPort(GridNetwork.LOOPBACK, PortReservations.reserve());

    @TempDir
    private Path folder;

    private CertificateAuthority authority;
    private HostPort silent;

    @BeforeEach
    void start() throws IOException {
        authority = CertificateAuthority.create(
                new CredentialsDirectory(folder.resolve("admin")),
                new Member("lab", "admin", Set.of(Role.ADMIN), "admin"),
                Clock.systemUTC());
        var listening = kept(new ServerSocket(0, 50, InetAddress.getByName(GridNetwork.LOOPBACK)));
        silent = new HostPort(GridNetwork.LOOPBACK, listening.getLocalPort());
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

    /** Starts a member that knows only itself, and returns its gossip address. */
    private HostPort member(Role role, String kind) throws IOException {
        var member = new Member("lab", "attic", Set.of(role), "attic");
        authority.exportCredentials(member, new CredentialsDirectory(folder.resolve("attic")), closed);
        GridNetwork network = GridNetwork.around(closed, false, Identity.load(folder.resolve("attic")));
        var info = new MemberInfo(kind, "attic", ServiceIds.newId(member), closed.toString(), Map.of());
        kept(GridMember.join(network, info, "proxy"));
        return network.gossip().place().orElseThrow();
    }

    /** Returns the network of a program that has already heard from the member. */
    private GridNetwork program(HostPort tracker, HostPort member) {
        GridNetwork network = GridNetwork.loopback(
                        Identity.of(authority.own()), new TrackerAddress(tracker.host(), tracker.port()))
                .withPeers(List.of(member));
        kept(GridDiscovery.open(network));
        await().atMost(LONG).until(network.gossip()::replacesTrackers);
        return network;
    }

    @Test
    void open_onlyALenderAnswers_saysThatNoTrackerAnswers() throws Exception {
        GridNetwork network = program(closed, member(Role.LENDER, MemberInfo.WORKER));

        assertThatThrownBy(() -> GridSearch.open(network, WaitLimit.of(SHORT)))
                .isInstanceOf(GridUnavailable.class)
                .hasMessageContainingAll("no tracker answers at " + closed, "nor a member that knows");
        assertThat(network.gossip().informant()).isEmpty();
    }

    @Test
    void open_slowTrackerAndAWorkerThatKnowsNoSpace_saysThatNoTrackerAnswers() throws Exception {
        GridNetwork network = program(silent, member(Role.WORKER, MemberInfo.WORKER));

        assertThatThrownBy(() -> GridSearch.open(network, WaitLimit.of(SHORT)))
                .isInstanceOf(GridUnavailable.class)
                .hasMessageContaining("no tracker answers at " + silent);
    }

    @Test
    void open_trackersMachineIsOffAndAWorkerAnswers_usesThatWorker() throws Exception {
        GridNetwork network = program(unreachable(), member(Role.WORKER, MemberInfo.WORKER));

        GridSearch search = kept(GridSearch.open(network, new WaitLimit(LONG, SHORT, SHORT)));

        assertThat(network.gossip().informant()).isPresent();
        assertThatThrownBy(() -> search.space("render")).hasMessageContaining("no tracker answers");
    }

    /** Returns an address at which connecting times out, because its backlog is full. */
    private HostPort unreachable() throws IOException {
        var full = kept(new ServerSocket(0, 1, InetAddress.getByName(GridNetwork.LOOPBACK)));
        try {
            while (true) {
                kept(new Socket()).connect(full.getLocalSocketAddress(), (int) SLOW.toMillis());
            }
        } catch (SocketTimeoutException e) {
            return new HostPort(GridNetwork.LOOPBACK, full.getLocalPort());
        }
    }

    @Test
    void open_slowPeer_isWaitedForLikeASlowTracker() {
        GridNetwork network = GridNetwork.around(silent, false, Identity.of(authority.own()));
        long start = System.nanoTime();

        assertThatThrownBy(() -> GridSearch.open(network, new WaitLimit(SLOW, SHORT, SHORT)))
                .hasMessageContaining("no member answers at " + silent);
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(SLOW);
    }

    @Test
    void await_slowPeerAndALearnedTrackerThatIsDown_waitsForTheLimit() throws Exception {
        assertThat(waitWithLearnedTracker(silent, closed, WaitLimit.of(SLOW))).isGreaterThanOrEqualTo(SLOW);
    }

    @Test
    void await_slowLearnedTracker_isWaitedForLikeASpecifiedOne() throws Exception {
        HostPort worker = member(Role.WORKER, MemberInfo.WORKER);

        assertThat(waitWithLearnedTracker(worker, silent, new WaitLimit(SLOW, SHORT, SHORT)))
                .isGreaterThanOrEqualTo(SLOW);
    }

    @Test
    void await_peerAndLearnedTrackerAreDown_givesUpEarly() throws Exception {
        assertThat(waitWithLearnedTracker(closed, closed, new WaitLimit(LONG, LONG, SHORT)))
                .isLessThan(LONG);
    }

    /** Returns how long a program waits in vain if it was given only a member, and has learned of a tracker. */
    private Duration waitWithLearnedTracker(HostPort peer, HostPort tracker, WaitLimit limit)
            throws InterruptedException {
        var search = kept(new TrackerDiscovery(GridNetwork.around(peer, false, Identity.of(authority.own()))));
        search.learn(List.of(new TrackerAddress(tracker.host(), tracker.port())), true);
        long start = System.nanoTime();
        assertThat(search.await(limit)).isFalse();
        return Duration.ofNanos(System.nanoTime() - start);
    }

    @Test
    void space_slowTrackerAndAHostThatKnowsOnlyItsOwn_isWaitedFor() throws Exception {
        GridNetwork network = program(silent, member(Role.HOST, MemberInfo.SPACE));
        GridSearch search = kept(GridSearch.open(network, new WaitLimit(SLOW, SHORT, SHORT)));
        long start = System.nanoTime();

        assertThatThrownBy(() -> search.space("render"))
                .hasMessageContainingAll("no tracker answers at " + silent, "known spaces: attic");
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(SLOW);
    }

    @Test
    void space_inAGridWithoutTrackersOrSpaces_isMissingAtOnce() throws Exception {
        GridNetwork network =
                GridNetwork.around(member(Role.WORKER, MemberInfo.WORKER), false, Identity.of(authority.own()));
        kept(GridDiscovery.open(network));
        await().atMost(LONG).until(network.gossip()::replacesTrackers);
        GridSearch search = kept(GridSearch.open(network, new WaitLimit(LONG, LONG, SHORT)));
        long start = System.nanoTime();

        assertThatThrownBy(() -> search.space(null)).hasMessageStartingWith("no space is registered");
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(LONG);
    }
}
