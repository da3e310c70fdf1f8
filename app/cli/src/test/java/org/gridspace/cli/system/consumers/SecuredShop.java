package org.gridspace.cli.system.consumers;

import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.rmi.RemoteException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.cli.system.KeyFolders;
import org.gridspace.cli.system.Launched;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.ConnectOptions;
import org.gridspace.grid.Grid;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Member;
import org.gridspace.keys.Role;
import org.gridspace.testkit.PortReservations;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives a test a secured grid of separate processes, with a tracker and the user "ada". */
abstract class SecuredShop {
    static final Duration LONG = Duration.ofMinutes(5);

    final List<Launched> all = new ArrayList<>();
    final int port = PortReservations.reserve();

    @TempDir
    Path folder;

    KeyFolders keys;
    Grid grid;

    @BeforeEach
    void startTracker() throws Exception {
        keys = new KeyFolders(folder);
        keys.found();
        start("admin", "tracker --host 127.0.0.1 --http 0 --port " + port).awaitReady();
        join("ada", Role.USER, "ada");
    }

    @AfterEach
    void stop() throws RemoteException {
        if (grid != null) {
            grid.typedSpace().standard().client().close();
            grid.close();
        }
        all.forEach(Launched::close);
    }

    void join(String name, Role role, String owner) throws Exception {
        keys.authority()
                .exportCredentials(
                        new Member("lab", name, Set.of(role), owner),
                        new CredentialsDirectory(folder.resolve(name)),
                        new HostPort("127.0.0.1", port));
    }

    Launched start(String member, String line) {
        Launched launched = Launched.asMember(folder.resolve(member), List.of(), line.split(" "));
        all.add(launched);
        return launched;
    }

    Launched host(String name, String options) throws Exception {
        join(name, Role.HOST, "admin");
        return start(name, "space " + name + " --host 127.0.0.1 --data " + name + "-data " + options);
    }

    String address() {
        return "jini://127.0.0.1:" + port + "/shop";
    }

    TypedSpace connect() {
        grid = Grid.connect(
                address(),
                ConnectOptions.builder()
                        .credentials(folder.resolve("ada"))
                        .timeout(LONG)
                        .build());
        return grid.typedSpace();
    }

    String replicas() throws InterruptedException {
        Launched asked = start("admin", "replicas shop");
        asked.awaitExit(LONG);
        return String.join("\n", asked.out());
    }

    String leader() throws InterruptedException {
        return replicas()
                .lines()
                .filter(line -> line.contains("leads"))
                .findFirst()
                .orElseThrow()
                .split(" ")[0];
    }

    /** Starts the space "shop" on three hosts, and returns them by name once all follow. */
    Map<String, Launched> startReplicas() throws Exception {
        Map<String, Launched> hosts = new HashMap<>();
        for (String name : List.of("second", "third")) {
            hosts.put(name, host(name, ""));
        }
        hosts.values().forEach(Launched::awaitReady);
        hosts.put("shop", host("shop", "--replicas 3"));
        await().atMost(LONG)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> replicas().matches("(?s)(.*follows){2}.*"));
        return hosts;
    }
}
