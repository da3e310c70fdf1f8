package org.gridspace.cli.system.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jini.admin.DestroyAdmin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.jini.core.discovery.LookupLocator;
import net.jini.core.entry.Entry;
import net.jini.core.lookup.ServiceTemplate;
import net.jini.lookup.entry.Name;
import net.jini.space.JavaSpace05;
import org.awaitility.Awaitility;
import org.gridspace.cli.system.Launched;
import org.gridspace.client.RemoteSpace;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how an operator manages the hosts of a replicated space. */
class ReplicasIT {
    private static final Pattern ID = Pattern.compile("\"id\":\"([^\"]+)\"");

    @TempDir
    Path folder;

    private final Map<String, Launched> hosts = new HashMap<>();
    private KeptGrid grid;

    @BeforeEach
    void startTracker() {
        grid = new KeptGrid(folder);
    }

    @AfterEach
    void stop() {
        grid.close();
    }

    private Launched host(String name, String... more) {
        Launched host = grid.host(name, more);
        hosts.put(name, host);
        return host;
    }

    private void startTrio() throws Exception {
        host("second").awaitReady();
        host("third").awaitReady();
        host("trio", "--replicas", "3").awaitReady();
        Awaitility.await().atMost(KeptGrid.SOON).until(() -> replicas().size() == 3);
    }

    /** Runs {@code gridspace replicas} for the space {@code trio} and returns the host IDs that it lists. */
    private List<String> replicas(String... more) throws Exception {
        List<String> args = new ArrayList<>(List.of("replicas", "trio", "--json", "--tracker", grid.tracker()));
        args.addAll(List.of(more));
        try (Launched asked = Launched.gridspace(args.toArray(String[]::new))) {
            if (asked.awaitExit(Duration.ofSeconds(150)) != 0) {
                return List.of();
            }
            List<String> ids = new ArrayList<>();
            for (Matcher id = ID.matcher(String.join("", asked.out())); id.find(); ) {
                ids.add(id.group(1));
            }
            return ids;
        }
    }

    private String table() throws Exception {
        try (Launched asked = Launched.gridspace("replicas", "trio", "--tracker", grid.tracker())) {
            asked.awaitExit(Duration.ofSeconds(150));
            return String.join("\n", asked.out());
        }
    }

    /** Returns the registered proxy, through which the space can be administered. */
    private RemoteSpace find() throws Exception {
        var template = new ServiceTemplate(null, new Class<?>[] {JavaSpace05.class}, new Entry[] {new Name("trio")});
        return (RemoteSpace)
                new LookupLocator("jini://" + grid.tracker()).getRegistrar().lookup(template);
    }

    private String spaceId() throws Exception {
        return find().address().spaceId().toString();
    }

    private boolean keeps(String name, String space) throws IOException {
        try (Stream<Path> groups = Files.list(grid.data(name).resolve("groups"))) {
            return groups.anyMatch(group -> group.getFileName().toString().equals(space));
        }
    }

    @Test
    void destroyedSpace_isRemovedEverywhere_alsoWhereTheHostWasAway() throws Exception {
        startTrio();
        String id = spaceId();
        hosts.get("third").kill();
        Awaitility.await()
                .atMost(KeptGrid.SOON)
                .untilAsserted(
                        () -> assertThat(table()).containsOnlyOnce("follows").containsOnlyOnce("not responding"));
        ((DestroyAdmin) find().getAdmin()).destroy();

        assertThat(hosts.get("trio").awaitExit(Duration.ofSeconds(20))).isZero();
        assertThat(keeps("trio", id)).isFalse();
        Awaitility.await().atMost(KeptGrid.SOON).until(() -> !keeps("second", id));
        assertThat(keeps("third", id)).isTrue();
        host("third").awaitReady();
        Awaitility.await().atMost(KeptGrid.SOON).until(() -> !keeps("third", id));
        host("trio").awaitReady();
        assertThat(spaceId()).isNotEqualTo(id);
    }
}
