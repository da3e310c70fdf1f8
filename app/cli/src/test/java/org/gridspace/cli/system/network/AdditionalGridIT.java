package org.gridspace.cli.system.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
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
import org.gridspace.discovery.GridNetwork;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a node that has joined twice, the second time with {@code --further}. Its folders are not the usual ones. */
class AdditionalGridIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String SETTINGS = "host = " + GridNetwork.LOOPBACK + "\nslots = 1\n";

    @TempDir
    private Path folder;

    private NodeFiles main;
    private NodeFiles additional;
    private TrackerServer tracker;
    private Launched node;

    @BeforeEach
    void start() throws Exception {
        main = new NodeFiles(Files.createDirectory(folder.resolve("home")));
        additional = main.grid("uni");
        var keys = new KeyFolders(folder);
        keys.found();
        CertificateAuthority authority = keys.authority();
        List<String> groups = List.of(folder.getFileName().toString());
        tracker = TrackerServer.start(
                new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, groups, false, Identity.of(authority.own())),
                authority);
        join(authority, "first", "");
        join(authority, "second", " --further uni");
        Files.writeString(main.settings(), SETTINGS);
        Files.writeString(additional.settings(), SETTINGS);
        node = gridspace("node");
        node.awaitReady();
        awaitStatus("worker", "accepting tasks");
    }

    @AfterEach
    void stop() throws Exception {
        node.close();
        tracker.close();
    }

    private Launched gridspace(String line) {
        return Launched.gridspaceIn(
                folder,
                List.of("-Dgridspace.home=" + main.home(), "-Dgridspace.keys=" + folder.resolve("keys")),
                line.split(" "));
    }

    private void join(CertificateAuthority authority, String name, String options) throws Exception {
        String token = authority
                .issue(new Member("lab", name, Set.of(Role.LENDER), name), Duration.ofHours(1))
                .text();
        try (Launched join = gridspace("join " + tracker.address() + " " + token + options)) {
            assertThat(join.awaitExit(PATIENCE)).as("%s", join.err()).isZero();
        }
    }

    /** Sends a command to the main node, and returns the status of the additional one. */
    private Map<String, String> send(String command) throws IOException {
        return NodeAdminChannel.order(main, command, PATIENCE).get(1);
    }

    private void awaitStatus(String field, String text) {
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(send("status"))
                        .hasEntrySatisfying(field, value -> assertThat(value).contains(text)));
    }

    @Test
    void additionalNode_followsTheMainOne_untilItsDirectoryIsMovedAway() throws Exception {
        send("pause");
        awaitStatus("state", "paused");
        send("resume");
        awaitStatus("worker", "accepting tasks");
        ProcessHandle process =
                ProcessHandle.of(Long.parseLong(send("status").get("pid"))).orElseThrow();

        Files.move(additional.home(), folder.resolve("left"));

        assertThat(process.onExit()).succeedsWithin(PATIENCE);
        assertThat(NodeAdminChannel.order(main, "status", PATIENCE)).hasSize(1);
    }

    @Test
    void policy_thatGrantsAFolderOfTheMainNode_isRefused() throws Exception {
        for (Path own : List.of(folder.resolve("keys"), main.log().getParent())) {
            Path policy = Files.writeString(
                    folder.resolve(own.getFileName() + ".policy"),
                    "grant { permission java.io.FilePermission \"" + own + "/-\", \"read\"; };");

            Files.writeString(additional.settings(), SETTINGS + "policy = " + policy + "\n");

            awaitStatus("problems", "'" + own + "' is refused: it overlaps with");
        }
    }
}
