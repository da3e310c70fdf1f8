package org.gridspace.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gridspace.cli.Ran;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.NodeCard;
import org.gridspace.grid.Grid;
import org.gridspace.keys.Identity;
import org.gridspace.server.host.StorageConfig;
import org.gridspace.server.replication.Durability;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a node keeps the contents of its space when its settings change. */
class NodeStorageTest {
    @TempDir
    private Path home;

    private TrackerServer tracker;
    private NodeServices node;

    @BeforeEach
    void start() throws IOException {
        Files.createDirectories(NodeCard.folderIn(home));
        tracker = TrackerServer.start(TrackerConfig.loopback());
        node = new NodeServices(home, settings("shop", byDefault()), Identity.ANONYMOUS);
        set("shop", byDefault());
    }

    @AfterEach
    void stop() {
        node.close();
        tracker.close();
    }

    private StorageConfig byDefault() {
        return in("space").byDefaultIn(home.resolve("space"));
    }

    private StorageConfig in(String folder) {
        return StorageConfig.in(home.resolve(folder), Durability.FSYNC);
    }

    private NodeConfig settings(String space, @Nullable StorageConfig storage) {
        return new NodeConfig(
                GridNetwork.LOOPBACK,
                false,
                List.of(tracker.address()),
                List.of(),
                List.of(),
                0,
                new NodeConfig.SpaceSettings(space, 0, storage),
                new NodeConfig.RelaySettings(false, null, 0L),
                null,
                null,
                null,
                1_024);
    }

    /** Applies new settings, and returns the problems. */
    private String set(String space, @Nullable StorageConfig storage) throws IOException {
        node.reconcile(settings(space, storage), NodeOverrides.NONE);
        return String.join("\n", node.serviceProblems().toList());
    }

    private Ran run(String line) {
        return Ran.gridspace((line + " --tracker " + tracker.address()).split(" "));
    }

    private void order() {
        assertThat(run("write shop shop.Order id=string:A-1").exitCode()).isZero();
    }

    @Test
    void space_renamedOrGivenItsOwnDirectoryAsData_keepsItsEntries() throws IOException {
        order();

        assertThat(set("mall", byDefault())).isEmpty();
        assertThat(run("read mall shop.Order").out()).contains("A-1");
        assertThat(set("market", in("space"))).isEmpty();
        assertThat(run("read market shop.Order").out()).contains("A-1");
        assertThat(set("shop", byDefault())).isEmpty();
        assertThat(run("read shop shop.Order").out()).contains("A-1");
    }

    @Test
    void storage_thatWouldLeaveEntriesBehind_isRefusedUntilTheyAreMoved() throws IOException {
        order();

        assertThat(set("shop", null)).contains("behind in " + home.resolve("space"));
        assertThat(set("shop", in("other"))).contains("move that directory to " + home.resolve("other"));
        assertThat(home.resolve("other")).doesNotExist();
        assertThat(NodeCard.folderIn(home).resolve("card")).content().contains("space=shop");

        Files.move(home.resolve("space"), home.resolve("other"));
        node.close();
        assertThat(set("shop", in("other"))).isEmpty();
        assertThat(run("read shop shop.Order").out()).contains("A-1");
        assertThat(set("shop", byDefault())).contains("behind in " + home.resolve("other"));
    }

    @Test
    void storage_thatWouldLeaveANamedObjectBehind_isRefused() throws IOException {
        try (Grid grid = Grid.connect("jini://" + tracker.address() + "/shop")) {
            grid.atomicLong("invoices").set(7);
        }

        assertThat(set("shop", in("other"))).contains("behind in");
    }

    @Test
    void storage_ofASpaceThatIsEmptyAgain_mayChange() throws IOException {
        order();
        assertThat(run("take shop shop.Order").exitCode()).isZero();

        assertThat(set("shop", in("other"))).isEmpty();
        assertThat(set("shop", null)).isEmpty();
    }

    @Test
    void host_withoutData_takesNoPartInReplication() {
        assertThat(run("replicas shop").err()).contains("runs without --data");
    }

    @Test
    void space_destroyed_startsEmptyNextTime() throws IOException {
        order();

        assertThat(run("destroy shop --yes").exitCode()).isZero();

        assertThat(set("mall", byDefault())).isEmpty();
        assertThat(run("read mall shop.Order").exitCode()).isOne();
    }
}
