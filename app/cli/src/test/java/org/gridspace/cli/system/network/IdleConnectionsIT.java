package org.gridspace.cli.system.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.gridspace.cli.system.KeyFolders;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.Machines;
import org.gridspace.keys.Role;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the connections between eight real nodes, each on a simulated machine. The first also runs the tracker. */
class IdleConnectionsIT {
    private static final int NODES = 8;
    private static final int MAX_CONNECTIONS = 3 * NODES;
    private static final String TRACKER = "10.0.0.1";

    @TempDir
    private Path folder;

    private final Machines machines = new Machines();
    private final List<List<String>> prefixes = new ArrayList<>();
    private final List<Launched> all = new ArrayList<>();

    /** A connection, by the addresses of its two machines. */
    private record Connection(String one, String other) {}

    @AfterEach
    void stop() {
        all.forEach(Launched::close);
        machines.close();
    }

    @Test
    void nodes_beforeAndAfterAJob_keepConnectionsOnlyToTheTracker() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can make networks");
        startGrid();
        awaitIdle();

        assertThat(run(1, "run primes --space " + name(1) + " -- --limit 50000000"))
                .contains("primes<=50000000: 3001134");
        awaitIdle();
    }

    private void startGrid() throws Exception {
        var keys = new KeyFolders(folder);
        keys.found();
        prefixes.add(machines.add());
        Machines.bridge(prefixes.get(0), "lan", TRACKER);
        Launched first = start(0, "node --slots 1 --host " + TRACKER);
        for (int i = 1; i < NODES; i++) {
            prefixes.add(machines.add());
            Machines.plug(prefixes.get(0), "lan", prefixes.get(i), "10.0.0." + (1 + i));
            keys.join(name(i), Set.of(Role.HOST, Role.WORKER, Role.USER), new HostPort(TRACKER, 4160));
        }
        first.awaitReady();
        for (int i = 1; i < NODES; i++) {
            start(i, "node --slots 1");
        }
        all.forEach(Launched::awaitReady);
        await().atMost(Launched.LONGEST)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> run(0, "peers").stream()
                                .filter(line -> line.matches("(worker|space) .*"))
                                .count()
                        == 2 * NODES);
    }

    /** Waits until the connections have been those of an idle grid for a while. */
    private void awaitIdle() {
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofMillis(500))
                .during(Duration.ofSeconds(3))
                .untilAsserted(() -> assertThat(connections())
                        .hasSizeBetween(NODES - 1, MAX_CONNECTIONS)
                        .allMatch(connection -> connection.one().equals(TRACKER)));
    }

    /** Returns each connection between two machines once, with the lower address first. */
    private List<Connection> connections() throws IOException {
        List<Connection> connections = new ArrayList<>();
        for (List<String> machine : prefixes) {
            var command = new ArrayList<>(machine);
            command.addAll(List.of("ss", "-Htn", "state", "established"));
            new String(new ProcessBuilder(command).start().getInputStream().readAllBytes(), UTF_8)
                    .lines()
                    .map(line -> line.strip().split(" +"))
                    .map(columns -> new Connection(host(columns[2]), host(columns[3])))
                    .filter(connection -> connection.one().compareTo(connection.other()) < 0)
                    .filter(connection -> connection.other().startsWith("10."))
                    .forEach(connections::add);
        }
        return connections;
    }

    /** Returns the IPv4 address in {@code 10.0.0.1:80} or {@code [::ffff:10.0.0.1]:80}. */
    private static String host(String endpoint) {
        return endpoint.replaceAll("^\\[::ffff:|]?:\\d+$", "");
    }

    private static String name(int machine) {
        return machine == 0 ? "admin" : "node-" + machine;
    }

    private Launched start(int machine, String line) throws IOException {
        var prefix = new ArrayList<>(prefixes.get(machine));
        prefix.addAll(List.of("env", "GRIDSPACE_DIR=" + Files.createDirectories(folder.resolve("home-" + machine))));
        Launched launched = Launched.asMember(folder.resolve(name(machine)), prefix, line.split(" "));
        all.add(launched);
        return launched;
    }

    private List<String> run(int machine, String line) throws IOException, InterruptedException {
        Launched launched = start(machine, line);
        assertThat(launched.awaitExit(Launched.LONGEST))
                .as("%s: %s", line, launched.err())
                .isZero();
        return launched.out();
    }
}
