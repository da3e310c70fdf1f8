package org.gridspace.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.gridspace.admin.finding.Finding.BAD;
import static org.gridspace.admin.finding.Finding.OK;
import static org.gridspace.admin.finding.Finding.WARN;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.gridspace.admin.finding.Finding;
import org.gridspace.discovery.FoundSpace;
import org.gridspace.discovery.GridMember;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.RemoteCheck;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.keys.Identity;
import org.gridspace.keys.ServicePort;
import org.gridspace.testkit.PortReservations;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the checks of {@code gridspace doctor}. */
class ChecksTest {
    private static final Duration PATIENT = Duration.ofMinutes(5);
    private static final String HERE = GridNetwork.LOOPBACK;
    private static final String NAT = "192.0.2.1";

    private final List<Finding> findings = new ArrayList<>();

    /** Another machine whose clock shows the epoch, and which cannot connect to one port. */
    private record OtherMachine(String callerAddress, int blocked) implements RemoteCheck {
        @Override
        public long currentTimeMillis() {
            return 0;
        }

        @Override
        public boolean[] connectBack(int[] ports) {
            boolean[] areOpen = new boolean[ports.length];
            for (int i = 0; i < ports.length; i++) {
                areOpen[i] = ports[i] != blocked;
            }
            return areOpen;
        }
    }

    private static MemberInfo member(String kind, int port, Map<String, String> attributes) {
        return new MemberInfo(kind, "render", UUID.randomUUID(), new TrackerAddress(HERE, port).toString(), attributes);
    }

    private static List<MemberPort> ports(String kind) {
        return MemberPort.of(member(kind, 4234, Map.of("peer", new TrackerAddress(HERE, 4170) + "/0", "http", "?")));
    }

    private static Finding clockAt(long seconds) throws Exception {
        return ClockCheck.against(
                new OtherMachine(HERE, 0), "first", Clock.fixed(Instant.ofEpochSecond(seconds), ZoneOffset.UTC));
    }

    private List<Finding> problems() {
        return findings.stream().filter(finding -> finding.level() == BAD).toList();
    }

    @Test
    void clock_isJudgedByItsDistanceFromTheOther() throws Exception {
        assertThat(clockAt(2).level()).isEqualTo(OK);
        assertThat(clockAt(60).level()).isEqualTo(WARN);
        assertThat(clockAt(-3_600).level()).isEqualTo(BAD);
        assertThat(clockAt(-3_600).title()).contains("3600 s behind", "first");
    }

    @Test
    void dataDirectory_ofAnotherUsersNode_isOnlyMeasured(@TempDir Path folder) throws Exception {
        Path hidden = Files.createFile(folder.resolve("file")).resolve("data");

        assertThat(NodeDataCheck.of(folder, false).title()).contains(folder.toString(), "MiB free");
        assertThat(NodeDataCheck.of(hidden, false).level()).isEqualTo(Finding.UNCERTAIN);
        assertThat(NodeDataCheck.of(hidden, true).remedy()).contains("'data'");
    }

    @Test
    void disk_fullOrUnusable_isAProblem(@TempDir Path folder) throws Exception {
        Path file = Files.createFile(folder.resolve("file"));

        assertThat(MachineChecks.disk(file.resolve("cache"), "set X").level()).isEqualTo(BAD);
        assertThat(MachineChecks.disk(folder.resolve("not/yet"), "set X").title())
                .contains("MiB free");
        assertThat(MachineChecks.freeSpace(folder, 20, "").level()).isEqualTo(BAD);
        assertThat(MachineChecks.freeSpace(folder, 20_000, "").level()).isEqualTo(OK);
    }

    @Test
    void sandbox_belowFull_namesWhatIsMissing() {
        assertThat(MachineChecks.sandbox("process", "install bubblewrap"))
                .extracting(Finding::level, Finding::remedy)
                .containsExactly(WARN, "install bubblewrap");
    }

    @Test
    void inbound_blockedPort_isAProblemForAHostAndAWarningForAWorker() throws Exception {
        var other = new OtherMachine(HERE, 4170);
        List<Finding> host = InboundCheck.of(other, "first", ports(MemberInfo.SPACE));

        assertThat(host).extracting(Finding::level).containsExactly(BAD, OK);
        assertThat(host.get(0).remedy()).contains("port 4170");
        assertThat(InboundCheck.of(other, "first", ports(MemberInfo.WORKER)))
                .extracting(Finding::level)
                .containsExactly(WARN);
    }

    @Test
    void inbound_blockedUploadPort_onlyCostsSpeed() throws Exception {
        var other = new OtherMachine(HERE, ServicePort.CHUNKS.number());
        List<MemberPort> ports = new ArrayList<>(ports(MemberInfo.SPACE));
        ports.addAll(MemberPort.of(member(MemberInfo.WORKER, 1, Map.of("upload", "none"))));
        assertThat(InboundCheck.of(other, "first", ports))
                .extracting(Finding::level)
                .containsExactly(OK);

        ports.addAll(MemberPort.of(member(MemberInfo.WORKER, 1, Map.of("upload", "lan"))));
        List<Finding> found = InboundCheck.of(other, "first", ports);

        assertThat(found).extracting(Finding::level).containsExactly(WARN, OK);
        assertThat(found.get(0).title()).contains(":" + ServicePort.CHUNKS.number(), "only costs speed");
    }

    @Test
    void inbound_behindNat_isAProblemOnlyForASpaceWithoutARelay() throws Exception {
        var other = new OtherMachine(NAT, 0);
        List<MemberPort> relayed = MemberPort.of(member(
                        MemberInfo.SPACE, 4172, Map.of(FoundSpace.DIRECT, "ada@" + new TrackerAddress(HERE, 4234))))
                .stream()
                .filter(MemberPort::isHere)
                .toList();

        assertThat(InboundCheck.of(other, "first", ports(MemberInfo.SPACE)))
                .extracting(Finding::level)
                .containsExactly(BAD);
        assertThat(InboundCheck.of(other, "first", relayed))
                .extracting(Finding::level)
                .containsExactly(OK);
    }

    @Test
    void grid_spaceThatDoesNotListen_isTheOnlyProblem() throws Exception {
        int closed = PortReservations.reserve();
        var config =
                new TrackerConfig(HERE, 0, 0, null, List.of(UUID.randomUUID().toString()), false, Identity.ANONYMOUS);
        try (TrackerServer tracker = TrackerServer.start(config)) {
            GridNetwork network = GridNetwork.loopback(Identity.ANONYMOUS, tracker.address());
            try (GridMember space = GridMember.join(network, member(MemberInfo.SPACE, closed, Map.of()), "proxy")) {
                assertThat(space.awaitRegistered(PATIENT)).isTrue();
                new GridChecks(PATIENT, findings::add).run(network.withPeers(List.of()));
            }
        }

        assertThat(problems()).hasSize(1);
        assertThat(problems().get(0).title()).contains(":" + closed, "the space render", "refuses");
    }

    @Test
    void grid_trackerAcceptsButDoesNotAnswer_suspectsLargePackets() throws Exception {
        try (var silent = new ServerSocket(0, 10, InetAddress.getByName(HERE))) {
            var tracker = new TrackerAddress(HERE, silent.getLocalPort());

            new GridChecks(Duration.ofSeconds(3), findings::add)
                    .run(GridNetwork.loopback(Identity.ANONYMOUS, tracker).withPeers(List.of()));
        }

        assertThat(problems().get(0).remedy()).contains("MTU").doesNotContain("restart");
    }

    @Test
    void grid_trackerIsDown_namesItsPort() throws Exception {
        var tracker = new TrackerAddress(HERE, PortReservations.reserve());

        new GridChecks(PATIENT, findings::add)
                .run(GridNetwork.loopback(Identity.ANONYMOUS, tracker).withPeers(List.of()));

        assertThat(problems()).extracting(Finding::cause).containsExactly("grid", "outbound");
        assertThat(problems()).allMatch(problem -> problem.title().contains(tracker.toString()));
    }
}
