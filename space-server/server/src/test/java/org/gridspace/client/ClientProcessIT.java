package org.gridspace.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import net.jini.core.entry.Entry;
import net.jini.core.lease.Lease;
import org.gridspace.client.session.ClientConfig;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests clients in separate processes that exit normally or are killed. */
class ClientProcessIT {
    private static final Marker ANY_JOB = new Marker("job", null);
    private static final ClientConfig SHORT = new ClientConfig(1_000, 300, 5_000, 5);

    private SpaceServer server;
    private SpaceClient client;

    @BeforeEach
    void start() throws Exception {
        server = SpaceServer.start(
                new SpaceServerConfig("process", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        client = SpaceClient.connect(server.address());
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    /** An entry stays taken if the program that took it exits immediately. */
    @Test
    void take_processEndsRightAfterwards_staysTaken() throws Exception {
        client.write(new Marker("job", 1), Lease.FOREVER).get();
        Process process = start("take");
        assertThat(process.waitFor(60, SECONDS)).isTrue();
        assertThat(process.exitValue()).isZero();
        assertThat(client.take(ANY_JOB, 3 * SHORT.leaseMillis()).future().get()).isEmpty();
    }

    /** Outrigger always loses the entry in this scenario. */
    @RepeatedTest(3)
    void take_processKilledWhileBlocked_losesNothing() throws Exception {
        Process process = start("block");
        var out = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        assertThat(out.readLine()).isEqualTo("blocked");
        process.destroyForcibly();
        client.write(new Marker("job", 1), Lease.FOREVER).get();
        assertThat(client.take(ANY_JOB, 30_000).future().get()).isPresent();
        assertThat(process.waitFor(60, SECONDS)).isTrue();
    }

    /** Any output from a program that is terminated externally would look like a failure of the space. */
    @Test
    void take_processToldToEndWhileBlocked_printsNothing(@TempDir Path folder) throws Exception {
        Path errors = folder.resolve("errors");
        Process process = start("proxy", ProcessBuilder.Redirect.to(errors.toFile()));
        var out = new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
        new RemoteSpace(server.address()).write(new Note(), null, Lease.FOREVER);
        assertThat(out.readLine()).isEqualTo("taken");
        client.census().get(); // by now, the next take is blocked
        process.destroy();
        assertThat(process.waitFor(60, SECONDS)).isTrue();
        assertThat(errors).isEmptyFile();
    }

    private Process start(String what) throws Exception {
        return start(what, ProcessBuilder.Redirect.INHERIT);
    }

    private Process start(String what, ProcessBuilder.Redirect errors) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(
                List.of("-Xshare:auto", "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
        SpaceAddress address = server.address();
        command.addAll(List.of(
                Program.class.getName(),
                address.host(),
                "" + address.port(),
                address.spaceId().toString(),
                what));
        return new ProcessBuilder(command).redirectError(errors).start();
    }

    /** The entry that the child processes wait for. */
    public static final class Note implements Entry {
        private static final long serialVersionUID = 1L;
    }

    /** Main class of the child process. */
    static final class Program {
        private Program() {}

        @SuppressWarnings("checkstyle:RegexpSinglelineJava") // reports to the test on standard output
        public static void main(String[] args) throws Exception {
            var address = new SpaceAddress(args[0], Integer.parseInt(args[1]), UUID.fromString(args[2]), "process");
            if (args[3].equals("proxy")) {
                var space = new RemoteSpace(address);
                while (space.take(new Note(), null, Long.MAX_VALUE) != null) {
                    System.out.println("taken");
                }
            }
            SpaceClient client = SpaceClient.connect(address, SHORT, Identity.ANONYMOUS);
            PendingMatch<Marker> take = client.take(ANY_JOB, Long.MAX_VALUE);
            if (args[3].equals("block")) {
                client.census().get(); // returns only after the take has blocked
                System.out.println("blocked");
            }
            take.future().get();
        }
    }
}
