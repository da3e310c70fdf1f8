package org.gridspace.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.grid.GridMonitor;
import org.gridspace.admin.grid.GridOverview;
import org.gridspace.admin.job.JobAdvisor;
import org.gridspace.cli.doctor.GridChecks;
import org.gridspace.discovery.Gossip;
import org.gridspace.discovery.GridMember;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.NodeCard;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.testkit.PortReservations;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.webui.GridSpaceDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a node, the doctor and the console do while the tracker that is stored with the credentials is gone. */
class LostFirstMachineTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String OVERDUE = "the certificate of attic has not been renewed";

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final TrackerAddress lost = new TrackerAddress(GridNetwork.LOOPBACK, PortReservations.reserve());

    @TempDir
    private Path folder;

    private CertificateAuthority authority;
    private Identity attic;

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

    private void joined(int daysAgo) throws IOException {
        authority = CertificateAuthority.create(
                new CredentialsDirectory(folder.resolve("admin")),
                new Member("lab", "admin", Set.of(Role.ADMIN), "admin"),
                Clock.offset(Clock.systemUTC(), Duration.ofDays(-daysAgo)));
        authority.exportCredentials(
                new Member("lab", "attic", Set.of(Role.HOST, Role.USER), "attic"),
                new CredentialsDirectory(folder.resolve("attic")),
                new HostPort(lost.host(), lost.port()));
        attic = Identity.load(folder.resolve("attic"));
    }

    private static NodeConfig settings(TrackerAddress... trackers) {
        return new NodeConfig(
                GridNetwork.LOOPBACK,
                false,
                List.of(trackers),
                List.of(),
                List.of(),
                0,
                new NodeConfig.SpaceSettings(null, 0, null),
                new NodeConfig.RelaySettings(false, null, 0L),
                null,
                null,
                null,
                1_024);
    }

    private NodeServices node(NodeConfig settings) throws IOException {
        Files.createDirectories(NodeCard.folderIn(folder));
        NodeServices node = kept(new NodeServices(folder, settings, attic));
        node.reconcile(settings, NodeOverrides.NONE);
        return node;
    }

    /** The port opens when the node's space has elected its leader. Until then, the place is only a host. */
    private static HostPort gossipPortOf(NodeServices node) {
        return Gossip.peer(await().atMost(PATIENCE).until(node::place, place -> place.contains(":")));
    }

    private TrackerAddress tracker(boolean hasAuthority) throws IOException {
        var config = new TrackerConfig(
                GridNetwork.LOOPBACK, 0, 0, null, List.of(folder.toString()), false, Identity.of(authority.own()));
        return kept(TrackerServer.start(config, hasAuthority ? authority : null))
                .address();
    }

    private static String status(NodeServices node, String field) {
        var status = new NodeStatus();
        node.describe(status, false);
        return status.fields().getOrDefault(field, "");
    }

    private GridMonitor console(GridNetwork network) {
        return kept(new GridMonitor(kept(new GridSpaceDirectory(network)), JobAdvisor.NONE));
    }

    private static List<String> problems(GridOverview view) {
        return view.problems().stream().map(Finding::title).toList();
    }

    @Test
    void console_informedByGossip_namesTheLostTracker() throws Exception {
        joined(0);
        HostPort node = gossipPortOf(node(settings()));
        GridMonitor console = console(GridNetwork.loopback(attic, lost).withPeers(List.of(node)));

        await().atMost(PATIENCE).untilAsserted(() -> {
            GridOverview view = console.view();
            assertThat(view.spaces()).hasSize(1);
            assertThat(problems(view)).singleElement().asString().contains("tracker at " + lost);
        });
    }

    @Test
    void console_givenOnlyAPeer_namesTheTrackerThatThePeerHasLost() throws Exception {
        joined(0);
        GridMonitor console = console(GridNetwork.around(gossipPortOf(node(settings())), false, attic));

        await().atMost(PATIENCE).until(() -> problems(console.view()).toString().contains("tracker at " + lost));
    }

    @Test
    void console_inAGridWithoutTrackers_missesNone() throws Exception {
        joined(0);
        GridNetwork worker = GridNetwork.around(new HostPort(lost.host(), lost.port()), false, attic);
        var info = new MemberInfo(MemberInfo.WORKER, "attic", UUID.randomUUID(), lost.toString(), Map.of());
        kept(GridMember.join(worker, info, "proxy"));
        GridMonitor console = console(GridNetwork.around(worker.gossip().place().orElseThrow(), false, attic));

        await().atMost(PATIENCE).untilAsserted(() -> {
            GridOverview view = console.view();
            assertThat(view.workers()).hasSize(1);
            assertThat(problems(view)).isEmpty();
        });
    }

    @Test
    void certificate_afterTwentyDaysWithoutRenewal_isReportedEverywhere() throws Exception {
        joined(21);
        GridNetwork network = GridNetwork.loopback(attic, lost).withPeers(List.of());
        List<Finding> findings = new ArrayList<>();

        new GridChecks(Duration.ofMillis(200), findings::add).run(network);
        GridMonitor console = console(network);

        assertThat(findings).anyMatch(finding -> finding.title().contains(OVERDUE));
        assertThat(status(node(settings()), "problems")).contains(OVERDUE, "expires at", "tracker reachable");
        await().atMost(PATIENCE).until(() -> problems(console.view()).toString().contains(OVERDUE));
    }

    @Test
    void certificate_whoseRenewalIsOnlyDue_isNoProblem() throws Exception {
        joined(19);

        assertThat(status(node(settings()), "problems")).isEmpty();
    }

    @Test
    void storedTracker_whileLost_isReplacedByTheSettingThatHasTheAuthority() throws Exception {
        joined(0);
        TrackerAddress spare = tracker(false);
        TrackerAddress restored = tracker(true);
        NodeConfig settings = settings(spare, restored);
        NodeServices node = node(settings);

        await().atMost(PATIENCE).untilAsserted(() -> {
            node.updateDiscovery(settings);
            node.reconcile(settings, NodeOverrides.NONE);
            assertThat(TrackerAddress.ofKeys(attic)).containsExactly(restored);
        });
        assertThat(status(node, "trackers")).doesNotContain(lost.toString());
    }
}
