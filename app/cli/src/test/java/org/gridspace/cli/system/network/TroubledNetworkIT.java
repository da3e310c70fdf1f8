package org.gridspace.cli.system.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.cli.system.KeyFolders;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.Machines;
import org.gridspace.keys.Role;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs two nodes on simulated machines with several interfaces, firewalls and changing addresses. */
class TroubledNetworkIT {
    private static final String FIREWALL = """
            nft 'add table inet wall; add chain inet wall in { type filter hook input priority 0; policy drop; }
                add set inet wall blocked { type inet_service; }
                add rule inet wall in iifname lo accept
                add rule inet wall in tcp dport @blocked drop
                add rule inet wall in ct state established,related accept
                add rule inet wall in tcp dport { 4160, 4170-4235, 8460 } accept'
            """;

    @TempDir
    private Path folder;

    private final Machines machines = new Machines();
    private final List<Launched> all = new ArrayList<>();
    private Map<String, List<String>> machineOf;

    @AfterEach
    void stop() {
        all.forEach(Launched::close);
        machines.close();
    }

    private Launched start(String member, String line) throws Exception {
        var machine = new ArrayList<>(machineOf.get(member));
        machine.addAll(List.of("env", "GRIDSPACE_DIR=" + Files.createDirectories(folder.resolve(member + "-home"))));
        Launched launched = Launched.asMember(folder.resolve(member), machine, line.split(" "));
        all.add(launched);
        return launched;
    }

    private String run(String member, String line) throws Exception {
        Launched launched = start(member, line);
        int code = launched.awaitExit(Launched.LONGEST);
        return String.join("\n", launched.out()) + "\n" + launched.err() + "\nexit " + code;
    }

    private String awaitOutput(String member, String line, String pattern) {
        return await().atMost(Launched.LONGEST)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> run(member, line), output -> output.matches("(?s).*" + pattern + ".*"));
    }

    @Test
    void nodes_inATroubledNetwork_workOrSayWhatIsWrong() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can make networks");
        List<String> first = machines.add();
        List<String> second = machines.add();
        machineOf = Map.of("admin", first, "box", second);
        Machines.bridge(first, "containers", "172.17.0.1");
        Machines.plug(first, "containers", machines.add(), "172.17.0.2");
        Machines.bridge(first, "lan", "10.0.0.1");
        Machines.plug(first, "lan", second, "10.0.0.2");
        Machines.on(first, "ip route add default via 10.0.0.2; " + FIREWALL);
        Machines.on(second, FIREWALL);
        var keys = new KeyFolders(folder);
        keys.found();
        keys.join("box", Set.of(Role.HOST, Role.WORKER, Role.USER), new HostPort("10.0.0.1", 4160));

        assertThat(start("admin", "node --work false").awaitReady()).endsWith("10.0.0.1:4170");
        start("box", "node --slots 1 --data box-data --durability async").awaitReady();
        assertThat(awaitOutput("box", "doctor --timeout 1m", "exit 0"))
                .containsPattern("10.0.0.1 on TCP 4160, 4170, 4171, .*4234, 4235, 8460")
                .containsPattern("10.0.0.1 reaches this machine on TCP 4170, .*4233, 4234, 4235");
        assertThat(run("admin", "peers")).containsPattern("worker +\\S+ +10.0.0.2 ");

        assertBlockedPortsAreNamed(first, second);
        for (String address : List.of("10.0.0.22", "10.0.0.23")) {
            Machines.on(second, "ip addr flush dev eth0; ip addr add " + address + "/24 dev eth0");
            awaitOutput("admin", "peers", "space +box +" + address + ":");
        }
        awaitOutput("box", "node status", "trackers +10.0.0.1:4160\n.*worker +accepting tasks");

        keys.authority().revoke("box");
        awaitOutput("box", "node status", "worker +not accepting tasks: [^\n]*revoked");
    }

    private void assertBlockedPortsAreNamed(List<String> first, List<String> second) throws Exception {
        Machines.on(second, "nft add element inet wall blocked '{ 4233 }'");
        assertThat(awaitOutput("box", "doctor --json", "10.0.0.1 cannot connect to 10.0.0.2:4233"))
                .contains("ufw allow 4233/tcp")
                .endsWith("exit 1");

        Machines.on(first, "nft add element inet wall blocked '{ 4235 }'");
        assertThat(awaitOutput("box", "doctor --json", "10.0.0.1:4235 \\(Jini calls\\) does not respond"))
                .contains("ufw allow 4235/tcp");
        // Members register and look up on the tracker's main port.
        awaitOutput("box", "node status", "worker +accepting tasks");
        awaitOutput("box", "peers", "worker +\\S+ +10.0.0.2 ");
        Machines.on(first, "nft flush set inet wall blocked");
    }
}
