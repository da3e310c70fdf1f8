package org.gridspace.cli.system.credentials;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.Spin;
import org.gridspace.cli.system.Unpacked;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.testkit.NeedsSecurityManager;
import org.gridspace.testkit.SmallClassPath;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Starts tracker, space and worker through the launcher, each under a security manager with its role's policy. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@NeedsSecurityManager
@ExtendWith(SmallClassPath.class)
class RolePoliciesIT {
    private static final String TOKEN = "0123456789abcdef";

    private Path folder;
    private Unpacked unpacked;
    private Path data;
    private Launched tracker;
    private String address;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        folder = Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rwxr-xr-x"));
        unpacked = Unpacked.into(Files.createDirectory(folder.resolve("home")));
        data = folder.resolve("data");
        tracker = unpacked.secured("tracker", "--port", "0", "--http", "0", "--data", data.toString());
        address = tracker.awaitReady().get(3).substring("jini://".length());
    }

    @AfterAll
    void stop() {
        tracker.close();
    }

    /** Returns the standard error lines, except for the JVM's warning about the security manager and a worker's sandbox level. */
    private static List<String> complaints(Launched role) {
        return role.err().stream()
                .filter(line -> !line.matches("WARNING: .*|.* INFO .*(Sandbox level|Starting) .*"))
                .toList();
    }

    private static String metrics(Launched role) throws IOException {
        String prefix = "Metrics: ";
        role.awaitOut(prefix);
        URLConnection connection =
                URI.create(role.out().get(1).substring(prefix.length())).toURL().openConnection(Proxy.NO_PROXY);
        connection.setRequestProperty("Authorization", "Bearer " + TOKEN);
        try (InputStream in = connection.getInputStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void job_throughRolesUnderTheirPolicies_runs() throws Exception {
        Path token = Files.writeString(folder.resolve("token"), TOKEN);
        try (Launched space = unpacked.secured(
                "space",
                "render",
                "--tracker",
                address,
                "--metrics-port=0",
                "--metrics-token=" + token,
                "--data",
                data.resolve("render").toString())) {
            assertThat(space.awaitReady()).contains("render");
            try (Launched worker = unpacked.secured(
                            "worker",
                            "--slots",
                            "1",
                            "--metrics-port=0",
                            "--metrics-token=" + token,
                            "--tracker",
                            address,
                            "--policy",
                            unpacked.policy("worker.policy").toString());
                    Grid master = Grid.connect("jini://" + address + "/render");
                    GridExecutor pool = master.executor("spin")) {
                worker.awaitReady();
                List<GridFuture<Long>> futures = LongStream.range(0, 10)
                        .mapToObj(i -> pool.submit(new Spin(i, 1_000)))
                        .toList();
                for (int i = 0; i < futures.size(); i++) {
                    assertThat(futures.get(i).get()).isEqualTo(new Spin(i, 1_000).call());
                }
                assertThat(data).isNotEmptyDirectory();
                assertThat(metrics(space)).contains("gridspace_space_entries", "process_resident_memory_bytes");
                assertThat(metrics(worker)).contains("gridspace_worker_slots 1.0", "process_resident_memory_bytes");
                for (Launched role : List.of(worker, space, tracker)) {
                    assertThat(role.err()).anyMatch(line -> line.contains("Security Manager"));
                    assertThat(complaints(role)).allMatch(line -> line.contains("has no credentials"));
                }
                worker.signal("TERM");
                assertThat(worker.awaitExit(Duration.ofSeconds(10))).isEqualTo(143);
            }
        }
    }

    @Test
    void space_withoutDataUnderItsPolicy_keepsItsEntriesInTheGridspaceDirectory() throws Exception {
        Path state = folder.resolve("state");
        String host = "exec env GRIDSPACE_SECURITY=1 JAVA_HOME='%s' GRIDSPACE_DIR='%s' '%s' space shop --tracker %s"
                .formatted(System.getProperty("java.home"), state, unpacked.launcher(), address);
        for (long runs = 1; runs <= 2; runs++) {
            try (Launched space = Launched.shell(List.of(), host)) {
                space.awaitReady();
                try (Grid grid = Grid.connect("jini://" + address + "/shop")) {
                    assertThat(grid.atomicLong("runs").incrementAndGet()).isEqualTo(runs);
                }
            }
        }
        assertThat(Files.getPosixFilePermissions(state.resolve("spaces/shop")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void tracker_dataDirectoryThatThePolicyDoesNotGrant_isDenied() throws Exception {
        Path elsewhere = folder.resolve("elsewhere");
        try (Launched denied = unpacked.securedButFor(
                "-Dgridspace.data=" + data,
                "tracker",
                "tracker",
                "--port",
                "0",
                "--http",
                "0",
                "--data",
                elsewhere.toString())) {
            assertThat(denied.awaitExit(Duration.ofSeconds(60))).isEqualTo(6);
            assertThat(complaints(denied))
                    .containsExactly("gridspace tracker: denied by the security policy of this process: access denied "
                            + "(\"java.io.FilePermission\" \"" + elsewhere + "\" \"write\")");
            assertThat(elsewhere).doesNotExist();
        }
    }

    @Test
    void worker_policyFileThatItWasNotStartedWith_isDenied() throws Exception {
        Path other = Path.of("/etc/passwd"); // unlike temporary directories, the policy denies all access to it
        try (Launched denied = unpacked.securedButFor(
                "-Dgridspace.policy=" + unpacked.policy("worker.policy"),
                "worker-parent",
                "worker",
                "--tracker",
                address,
                "--policy",
                other.toString())) {
            assertThat(denied.awaitExit(Duration.ofSeconds(60))).isEqualTo(6);
            assertThat(complaints(denied)).hasSize(1).allMatch(line -> line.contains(other.toString()));
        }
    }
}
