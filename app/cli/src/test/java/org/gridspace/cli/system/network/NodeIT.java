package org.gridspace.cli.system.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gridspace.cli.node.NodeAdminChannel;
import org.gridspace.cli.node.NodeFiles;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.NearProgram;
import org.gridspace.testkit.PortReservations;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the life cycle of a node that has neither credentials nor a tracker. */
class NodeIT {
    @TempDir
    private Path folder;

    private final List<Launched> all = new ArrayList<>();

    @AfterEach
    void stop() {
        all.forEach(Launched::close);
    }

    private Launched kept(Launched launched) {
        all.add(launched);
        return launched;
    }

    private List<String> options() {
        return List.of("-Dgridspace.home=" + folder);
    }

    private Launched start(String line) {
        return kept(Launched.gridspaceIn(folder, options(), line.split(" ")));
    }

    /** Sends an admin command to the node as the CLI does, but without starting a process, and returns the reply. */
    private Map<String, String> order(String order) throws IOException {
        return NodeAdminChannel.order(new NodeFiles(folder), order, Launched.LONGEST)
                .get(0);
    }

    private void set(String text) throws IOException {
        Files.writeString(
                folder.resolve("node.conf"),
                "groups = " + folder.getFileName() + "\nlog-size = 1k\nhold = 10s\n" + text);
    }

    @Test
    void node_throughItsLife_servesProgramsAndDoesAsItIsTold() throws Exception {
        set("slots = 2\n");
        Path lock =
                Files.createFile(Files.createDirectory(folder.resolve("node")).resolve("lock"));
        Launched node;
        try (FileChannel reader = FileChannel.open(lock)) { // any user may lock the file for reading
            reader.lock(0, Long.MAX_VALUE, true);
            node = start("node");
            assertThat(node.awaitReady()).startsWith("READY", "node");
        }
        Launched second = start("node");
        assertThat(second.awaitExit(Launched.LONGEST)).isEqualTo(5);

        Launched program = kept(Launched.program(folder, options(), NearProgram.class, "slow", "2"));
        await().atMost(Launched.LONGEST)
                .until(() -> program.err().stream()
                                .filter(line -> line.endsWith("begun"))
                                .count()
                        == 2);
        Launched pause = start("node pause --json");
        assertThat(pause.awaitExit(Launched.LONGEST)).isZero();
        assertThat(pause.out().get(0)).contains("\"state\":\"paused\"", "\"tasks\":0");
        await().atMost(Launched.LONGEST).until(() -> node.descendants().stream().noneMatch(NodeIT::isJava));

        set("slots = 1\nwhen = sometimes\n");
        await().atMost(Launched.LONGEST).until(() -> order("status").containsKey("problems"));
        assertThat(order("status"))
                .containsEntry("slots", "2")
                .extractingByKey("problems")
                .asString()
                .contains("node.conf:5: when sometimes");
        set("slots = 3\ntracker = 127.0.0.1:1\n");
        await().atMost(Launched.LONGEST).until(() -> "3".equals(order("status").get("slots")));
        assertThat(order("limit 1 0"))
                .containsEntry("slots", "1")
                .containsEntry("state", "paused")
                .doesNotContainKey("problems");

        order("resume");
        assertThat(program.awaitExit(Launched.LONGEST)).as("%s", program.err()).isZero();
        assertThat(program.out()).containsExactly("sum 3");

        for (int i = 0; i < 100; i++) {
            order("resume");
        }
        node.signal("TERM");
        assertThat(node.awaitExit(Launched.LONGEST)).isZero();
        try (Stream<Path> files = Files.list(folder.resolve("node"))) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder(
                            "lock",
                            "private-lock",
                            "machine",
                            "data-directory",
                            "orders",
                            "node.log",
                            "node.log.1",
                            "node.log.2",
                            "node.log.3",
                            "node.log.4");
        }
        assertThat(start("node status").awaitExit(Launched.LONGEST)).isEqualTo(4);
    }

    @Test
    void log_ofANewNode_beginsWithTheCommit() throws Exception {
        Files.writeString(folder.resolve("node.conf"), "groups = " + folder.getFileName() + "\nwork = no\n");

        start("node").awaitReady();

        assertThat(Files.readAllLines(new NodeFiles(folder).log()).get(0))
                .contains("Starting node: gridspace ", ", Commit ");
    }

    @Test
    void heap_changedWhileTheNodeRuns_isReportedAsNotInEffect() throws Exception {
        set("work = no\nheap = 0.25 GB\n");
        Launched query = start("node --print-heap");
        assertThat(query.awaitExit(Launched.LONGEST)).isZero();
        assertThat(query.out()).containsExactly("-Xmx" + (256 << 20));

        List<String> options =
                Stream.concat(options().stream(), query.out().stream()).toList();
        kept(Launched.gridspaceIn(folder, options, "node")).awaitReady();
        assertThat(order("status")).doesNotContainKey("problems");

        set("work = no\nheap = 1g\n");
        await().atMost(Launched.LONGEST).until(() -> order("status").containsKey("problems"));
        assertThat(order("status").get("problems")).contains("heap is not in effect");
    }

    @Test
    void space_namedAfterItWasStored_replacesTheAutomaticName() throws Exception {
        String stored = "work = no\ndata = kept\n";
        set(stored);
        start("node").awaitReady();
        await().atMost(Launched.LONGEST).until(() -> order("status").containsKey("space"));
        assertThat(order("status")).doesNotContainEntry("space", "shop");

        set(stored + "space = shop\n");

        await().atMost(Launched.LONGEST)
                .untilAsserted(() -> assertThat(order("status"))
                        .containsEntry("space", "shop")
                        .doesNotContainKey("problems"));
    }

    private String run(String line) throws InterruptedException {
        Launched command = start(line);
        assertThat(command.awaitExit(Launched.LONGEST)).as("%s", command.err()).isZero();
        return String.join("\n", command.out());
    }

    @Test
    void space_afterAKillAndAtAnotherAddress_hasItsEntries() throws Exception {
        set("work = no\nspace = shop\n");
        try (Launched node = start("node")) {
            node.awaitReady();
            run("write shop shop.Order id=string:A-1");
        }

        start("node --host 127.0.0.2").awaitReady();

        assertThat(run("read shop shop.Order")).contains("A-1");
    }

    @Test
    void settings_thatWouldDiscardASpaceInMemory_areNotApplied() throws Exception {
        set("work = no\nspace = shop\ndurability = memory\n");
        start("node").awaitReady();
        run("write shop shop.Order id=string:A-1");

        set("work = no\nspace = shop\n");

        await().atMost(Launched.LONGEST).until(() -> order("status").containsKey("problems"));
        assertThat(order("status").get("problems")).contains("only in memory", "restart the node");
        assertThat(run("read shop shop.Order")).contains("A-1");
        assertThat(folder.resolve("space")).doesNotExist();
    }

    /** Returns the lines of {@code gridspace doctor} about the disks. */
    private List<String> diskFindings(String tracker) throws Exception {
        Launched doctor = start("doctor --timeout 1s --tracker " + tracker);
        doctor.awaitExit(Launched.LONGEST);
        return doctor.out().stream()
                .filter(line -> line.matches("\\w+ +disk .*"))
                .toList();
    }

    @Test
    void doctor_nodeWithADataDirectory_checksItsDiskWhetherOrNotTheNodeRuns() throws Exception {
        Path unusable = Files.createFile(folder.resolve("file")).resolve("data");
        String tracker = "127.0.0.1:" + PortReservations.reserve();
        Files.writeString(folder.resolve("node.conf"), "work = false\ntracker = " + tracker + "\ndata = " + unusable);
        assertThat(diskFindings(tracker))
                .anyMatch(line -> line.startsWith("problem") && line.endsWith(unusable.toString()));

        start("node --data kept").awaitReady();
        assertThat(diskFindings(tracker))
                .anyMatch(line -> line.contains(File.separator + "kept has ") && line.endsWith("MiB free"))
                .noneMatch(line -> line.contains(unusable.toString()));
    }

    private static boolean isJava(ProcessHandle process) {
        return process.info().command().orElse("").endsWith("/java");
    }
}
