package org.gridspace.server.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.keys.Identity;
import org.gridspace.server.replication.Durability;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.replication.peers.ReplicaSet;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a host that has been replaced by other hosts as a replica of its own space. */
class ReplacedHostTest {
    private static final Duration SOON = Duration.ofSeconds(90);

    @TempDir
    private Path directory;

    private final Map<String, SpaceHost> hosts = new HashMap<>();
    private TrackerServer tracker;
    private GridNetwork network;
    private GridDiscovery discovery;

    @BeforeEach
    void startTracker() throws Exception {
        tracker = TrackerServer.start(TrackerConfig.loopback());
        network = GridNetwork.loopback(tracker.address());
        discovery = GridDiscovery.open(network);
        assertThat(discovery.awaitTracker(SOON)).isTrue();
    }

    @AfterEach
    void stopAll() {
        hosts.values().forEach(SpaceHost::close);
        discovery.close();
        tracker.close();
    }

    private SpaceHost host(String name, int replicas) throws Exception {
        var storage =
                new StorageConfig(directory.resolve(name), Durability.ASYNC, replicas, StorageConfig.REPLACE_AFTER);
        SpaceHost host = SpaceHost.start(new SpaceHostConfig(name, network, 0, false, storage));
        hosts.put(name, host);
        return host;
    }

    /** Returns the leader of the space named "trio". */
    private HostPeer leader() throws IOException {
        SpaceAddress at = discovery.spaces().stream()
                .map(found -> found.address())
                .filter(address -> address.name().equals("trio"))
                .findFirst()
                .orElseThrow(() -> new IOException("nobody leads it"));
        return KnownHosts.among(discovery.members())
                .servingAt(HostPort.text(at.host(), at.port()))
                .orElseThrow(() -> new IOException("its host isn't registered"));
    }

    private ReplicaSet replicaSet() throws IOException {
        return ReplicaSet.of(hosts.get("trio").address().spaceId(), leader().address(), SOON, Identity.ANONYMOUS);
    }

    private HostPeer named(String name) {
        KnownHosts known = KnownHosts.among(discovery.members());
        return known.all().stream()
                .filter(host -> known.name(host).equals(name))
                .findFirst()
                .orElseThrow();
    }

    private void awaitFollowing(String name) {
        await().atMost(SOON)
                .ignoreExceptions()
                .until(() -> replicaSet().followers().stream()
                        .anyMatch(member -> member.votes()
                                && member.peer().id().equals(named(name).id())));
    }

    @Test
    void replaced_ofItsOwnSpace_endsWithTheReason_andServesWhenStartedAgain() throws Exception {
        host("second", 1);
        host("third", 1);
        host("trio", 3);
        awaitFollowing("second");
        awaitFollowing("third");
        String id = named("trio").id();
        hosts.get("trio").close();
        await().atMost(SOON).ignoreExceptions().until(() -> !leader().id().equals(id));
        SpaceHost back = host("trio", 3);
        awaitFollowing("trio");
        host("fourth", 1);

        await().atMost(SOON).ignoreExceptions().until(() -> named("fourth") != null);
        ReplicaSet.replace(back.address().spaceId(), leader().address(), id, named("fourth"), Identity.ANONYMOUS);
        assertThatThrownBy(back::awaitClosed)
                .isInstanceOf(HostReplacedException.class)
                .hasMessageStartingWith("this host is no longer a replica of space trio: ");

        assertThat(host("trio", 3).awaitLeader(SOON)).isTrue();
        awaitFollowing("trio");
    }
}
