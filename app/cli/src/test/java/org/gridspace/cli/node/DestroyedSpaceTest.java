package org.gridspace.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gridspace.cli.Ran;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.NodeCard;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.LocalReplica;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a node does after an administrator has destroyed its space. */
class DestroyedSpaceTest {
    private static NodeConfig settings(TrackerAddress tracker, @Nullable String space) {
        return new NodeConfig(
                GridNetwork.LOOPBACK,
                false,
                List.of(tracker),
                List.of(),
                List.of(),
                0,
                new NodeConfig.SpaceSettings(space, 0, null),
                new NodeConfig.RelaySettings(false, null, 0L),
                null,
                null,
                null,
                1_024);
    }

    @Test
    void node_whoseNamedSpaceIsDestroyed_leavesTheNameFreeUntilItsSettingsChange(@TempDir Path home)
            throws IOException {
        Files.createDirectories(NodeCard.folderIn(home));
        try (TrackerServer tracker = TrackerServer.start(TrackerConfig.loopback());
                var node = new NodeServices(home, settings(tracker.address(), "shop"), Identity.ANONYMOUS)) {
            NodeConfig named = settings(tracker.address(), "shop");
            node.reconcile(named, NodeOverrides.NONE);

            Ran destroy = Ran.gridspace(
                    "destroy", "shop", "--yes", "--tracker", tracker.address().toString());

            assertThat(destroy.exitCode()).isZero();
            node.reconcile(named, NodeOverrides.NONE);
            assertThat(node.serviceProblems()).singleElement().asString().contains("has destroyed shop", "restore");
            assertThat(node.localReplicas()).isEmpty();
            node.reconcile(settings(tracker.address(), null), NodeOverrides.NONE);
            assertThat(node.localReplicas()).extracting(LocalReplica::name).containsExactly(node.name());
            assertThat(node.serviceProblems()).isEmpty();
        }
    }
}
