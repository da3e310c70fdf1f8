package org.gridspace.server.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.TypedSpace;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.keys.Identity;
import org.gridspace.server.replication.Durability;
import org.gridspace.server.replication.RaftHost;
import org.gridspace.server.replication.RaftHostConfig;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the choice of hosts for the replicas of a space. */
class ReplicaReconcilerTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    private SpaceHost start(GridNetwork network, String name, int replicas) throws Exception {
        var storage = new StorageConfig(folder.resolve(name), Durability.ASYNC, replicas, StorageConfig.REPLACE_AFTER);
        return SpaceHost.start(new SpaceHostConfig(name, network, 0, false, storage));
    }

    @Test
    void recruit_firstHostRespondsButStoresNoReplica_choosesTheOthers() throws Exception {
        var config = RaftHostConfig.in(folder.resolve("attic"), Durability.ASYNC, Identity.ANONYMOUS);
        try (TrackerServer tracker = TrackerServer.start(TrackerConfig.loopback());
                RaftHost refusing = RaftHost.open(config)) {
            GridNetwork network = GridNetwork.loopback(tracker.address());
            var peer = new HostPeer(refusing.id(), refusing.address(), refusing.address());
            try (GridDiscovery discovery = GridDiscovery.open(network);
                    var attic = new HostAdvertisement(discovery, "attic", peer, folder);
                    SpaceHost elm = start(network, "elm", 1);
                    SpaceHost oak = start(network, "oak", 1);
                    SpaceHost shop = start(network, "shop", 3)) {
                assertThat(attic.awaitRegistered(PATIENCE)).isTrue();
                elm.awaitReplicas();
                oak.awaitReplicas();

                await().atMost(PATIENCE).until(() -> shop.otherReplicaHosts().size() == 2);

                assertThat(shop.otherReplicaHosts()).doesNotContain(refusing.address());
            }
        }
    }

    record Order(int number) {}

    @Test
    @SuppressWarnings("try") // the client is only closed
    void write_beforeAMajorityOfReplicasExists_isRefused() throws Exception {
        try (TrackerServer tracker = TrackerServer.start(TrackerConfig.loopback());
                SpaceHost shop = start(GridNetwork.loopback(tracker.address()), "shop", 3)) {
            assertThat(shop.awaitLeader(PATIENCE)).isTrue();
            var proxy = new RemoteSpace(shop.address());
            try (SpaceClient client = proxy.client()) {
                TypedSpace space = proxy.typed();
                List<Order> handled = new CopyOnWriteArrayList<>();
                try (var consumer = space.consume(Query.of(Order.class), 1, order -> {
                    handled.add(order);
                    return List.of();
                })) {
                    assertThatThrownBy(() -> space.write(new Order(1), TypedSpace.FOREVER))
                            .hasMessageContainingAll("1 of its 3 replicas", "--replicas");

                    try (SpaceHost elm = start(GridNetwork.loopback(tracker.address()), "elm", 1)) {
                        elm.awaitReplicas();
                        await().atMost(PATIENCE)
                                .until(() -> shop.otherReplicaHosts().size() == 1);
                        space.write(new Order(2), TypedSpace.FOREVER);

                        await().atMost(PATIENCE).until(() -> handled.equals(List.of(new Order(2))));
                        consumer.close();
                    }
                }
            }
        }
    }
}
