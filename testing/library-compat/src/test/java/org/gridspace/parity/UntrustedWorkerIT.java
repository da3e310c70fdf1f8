package org.gridspace.parity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.WorkerNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what arrives from a grid whose only worker belongs to another owner. By default a seeded sample of the libraries is tested, and with {@code -Dlibraries=all} every one.
 */
class UntrustedWorkerIT {
    private static final int SAMPLE_SIZE = 2;
    private static final long SEED = Long.getLong("seed", 1);

    @TempDir
    private static Path homes;

    private static TrackerServer tracker;
    private static SpaceHost space;
    private static WorkerNode worker;
    private static Program routes;

    @BeforeAll
    static void start() throws Exception {
        assumeTrue(
                Files.isExecutable(Path.of("/usr/bin/bwrap")),
                "without bubblewrap a worker takes no other owner's tasks");
        tracker = TrackerServer.start(new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, List.of("lent"), false));
        GridNetwork network = GridNetwork.loopback(tracker.address());
        space = SpaceHost.start(new SpaceHostConfig("lent", network, 0));
        worker = WorkerNode.start(WorkerConfig.of(network, SourceCheckout.file("policy/worker.policy"))
                .withSlots(2)
                .withSecret(homes.resolve("lender/local")));
        routes = Program.of(Library.read(Path.of("src", "test", "programs", "UseEveryRoute.java")));
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable each : new AutoCloseable[] {worker, space, tracker}) {
            if (each != null) {
                each.close();
            }
        }
    }

    private static Map<String, String> run(Program program, String owner, List<String> accepted) throws Exception {
        return program.onGridAs("jini://" + tracker.address() + "/lent", homes.resolve(owner), accepted);
    }

    private static void assertOrdinaryObjectsArrive(Map<String, String> answers) {
        assertThat(answers)
                .containsEntry("fraction", "1 / 2")
                .containsEntry("mapped", "11 / 6")
                .containsEntry("statistics", "7.0")
                .containsEntry("vector", "5.0")
                .containsEntry("library checkpoint", "5.0")
                .containsEntry("relayed", "10.0")
                .containsEntry("shared value", "10.0")
                .containsEntry("named map", "file:/marker")
                .containsEntry("forged checkpoint", "false");
        assertThat(answers.get("exception")).startsWith("!org.apache.commons.math3.exception.OutOfRangeException");
    }

    @Test
    void untrustedWorker_onEveryRoute_passesOnlyAllowedClasses() throws Exception {
        Map<String, String> answers = run(routes, "user", List.of());

        assertOrdinaryObjectsArrive(answers);
        assertThat(answers.get("named queue")).startsWith("!").contains("java.net.URL");
        assertThat(answers.get("mapped url")).contains("[1, ", "acceptResults(\"java.net.URL\")", "1 / 3]");
        assertThat(answers.get("url")).contains("TaskFailed", "acceptResults(\"java.net.URL\")");
        assertThat(answers).containsEntry("checkpoint", "false");
        assertThat(answers.get("subtask"))
                .as("a refused subtask that has changed shared state")
                .contains("TaskFailed", "idempotent()");
    }

    @Test
    void trustedWorker_onEveryRoute_passesAnyClass_butIgnoresAForgedCheckpoint() throws Exception {
        Map<String, String> answers = run(routes, "lender", List.of());

        assertOrdinaryObjectsArrive(answers);
        assertThat(answers)
                .containsEntry("named queue", "file:/marker")
                .containsEntry("url", "file:/marker")
                .containsEntry("checkpoint", "true")
                .containsEntry("subtask", "file:/marker after 1");
    }

    @Test
    void acceptResults_appliesInTheMasterAndInTasks() throws Exception {
        assertThat(run(routes, "user", List.of("java.net.URL")))
                .containsEntry("url", "file:/marker")
                .containsEntry("checkpoint", "true")
                .containsEntry("subtask", "file:/marker after 1");
    }

    @TestFactory
    Stream<DynamicTest> object_ofALibrary_arrivesAsFromAThread() throws IOException {
        List<String> wanted = List.of(System.getProperty("libraries").split(","));
        List<Library> all = new ArrayList<>(Library.all());
        Collections.shuffle(all, new Random(SEED));
        Stream<Library> chosen = wanted.contains("sample")
                ? all.stream().limit(SAMPLE_SIZE)
                : all.stream().filter(each -> wanted.contains("all") || wanted.contains(each.shortName()));
        return chosen.map(library -> DynamicTest.dynamicTest(library.name(), () -> {
            Program program = Program.of(library);
            assertThat(run(program, "user", library.acceptResults()).get("returned"))
                    .isEqualTo(program.onThreads().get("returned"));
        }));
    }
}
