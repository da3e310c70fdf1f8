package org.gridspace.cli.system.trust;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.cli.node.NodeAdminChannel;
import org.gridspace.cli.node.NodeFiles;
import org.gridspace.cli.system.KeyFolders;
import org.gridspace.cli.system.Launched;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.keys.Identity;
import org.gridspace.keys.JoinToken;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.keys.ServiceIds;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code gridspace join} and {@code gridspace node} on a lent machine. */
class LenderNodeIT {
    private static final Member LENDER = new Member("lab", "lent", Set.of(Role.LENDER), "lent");

    @TempDir
    private Path folder;

    private Launched onLentMachine(String... args) {
        return Launched.gridspaceIn(
                folder, List.of("-Dgridspace.home=" + folder, "-Dgridspace.keys=" + folder.resolve("keys")), args);
    }

    @Test
    void node_ofALender_runsOnlyAWorker() throws Exception {
        var keys = new KeyFolders(folder);
        keys.found();
        CertificateAuthority authority = keys.authority();
        Identity admin = Identity.of(authority.own());
        JoinToken token = authority.issue(LENDER, Duration.ofHours(1));
        var config =
                new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, List.of(folder.getFileName() + ""), false, admin);
        Files.writeString(folder.resolve("node.conf"), "host = " + GridNetwork.LOOPBACK + "\nslots = 1\n");
        try (var tracker = TrackerServer.start(config, authority);
                var grid = GridDiscovery.open(GridNetwork.loopback(admin, tracker.address()));
                var join = onLentMachine("join", tracker.address().toString(), token.text())) {
            assertThat(join.awaitExit(Launched.LONGEST)).as("%s", join.err()).isZero();
            try (var node = onLentMachine("node")) {
                node.awaitReady();
                List<FoundMember> members =
                        await().atMost(Launched.LONGEST).until(grid::members, all -> all.size() > 1);
                Map<String, String> status = NodeAdminChannel.order(new NodeFiles(folder), "status", Launched.LONGEST)
                        .get(0);

                assertThat(status)
                        .containsEntry("grid", "lab, as lender")
                        .containsEntry("worker", "accepting tasks")
                        .doesNotContainKeys("space", "relay", "problems");
                assertThat(members)
                        .extracting(member -> member.info().kind())
                        .containsExactly(MemberInfo.TRACKER, MemberInfo.WORKER);
                assertThat(ServiceIds.belongsTo(LENDER, members.get(1).info().id()))
                        .isTrue();
            }
        }
    }
}
