package org.gridspace.cli.system.consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.cli.Ran;
import org.gridspace.client.Claim;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.TypedTransaction;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.keys.Identity;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.server.host.StorageConfig;
import org.gridspace.server.replication.Durability;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Asks the new leader of a replicated space for a history that began under the old one. */
class HistoryFailoverIT {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final Query<Order> ORDERS = Query.of(Order.class);
    private static final Retry RETRY = Retry.attempts(5);

    private final List<SpaceHost> hosts = new ArrayList<>();

    @TempDir
    private Path directory;

    private TrackerServer tracker;
    private RemoteSpace remote;

    record Order(String id) {}

    record Shipment(String order) {}

    @AfterEach
    void stop() throws Exception {
        if (remote != null) {
            remote.client().close();
        }
        hosts.forEach(SpaceHost::close);
        tracker.close();
    }

    private SpaceHost host(String name, int replicas) throws Exception {
        var storage =
                new StorageConfig(directory.resolve(name), Durability.ASYNC, replicas, StorageConfig.REPLACE_AFTER);
        hosts.add(
                SpaceHost.start(new SpaceHostConfig(name, GridNetwork.loopback(tracker.address()), 0, false, storage)));
        return hosts.get(hosts.size() - 1);
    }

    private String run(String command, String... arguments) {
        return Ran.gridspace(Stream.concat(
                                Stream.of(
                                        command, "--tracker", tracker.address().toString(), "shop"),
                                Stream.of(arguments))
                        .toArray(String[]::new))
                .out();
    }

    @Test
    void story_afterAChangeOfLeader_isCompleteAndNamesEvenTheClientsThatHaveLeft() throws Exception {
        tracker = TrackerServer.start(TrackerConfig.loopback());
        host("second", 1);
        host("third", 1);
        SpaceHost leader = host("shop", 3);
        await().atMost(LONG).until(() -> run("replicas").matches("(?s)(.*follows){2}.*"));
        var checkout = new RemoteSpace(leader.address(), null, Identity.ANONYMOUS);
        checkout.client().queries().introduceAs("checkout");
        checkout.typed().write(new Order("A-1"), TypedSpace.FOREVER);
        checkout.client().close();
        remote = new RemoteSpace(leader.address(), null, Identity.ANONYMOUS);
        remote.client().queries().introduceAs("shipping");
        TypedSpace space = remote.typed();
        try (TypedTransaction transaction = space.begin(LONG)) {
            assertThat(transaction.space().read(ORDERS, LONG)).isPresent();
            assertThat(transaction.space().take(ORDERS, LONG)).isPresent();
        }
        space.claim(ORDERS, RETRY, LONG).orElseThrow().retryIn(Duration.ofMillis(20), "no stock");
        space.claim(ORDERS, RETRY, LONG).orElseThrow().reject("bad address");
        assertThat(space.revive(ORDERS)).isOne();
        Claim<Order> last = space.claim(ORDERS, RETRY, LONG).orElseThrow();

        leader.close();
        last.commit(List.of(new Shipment("A-1")));

        assertThat(run("history", Order.class.getName(), "id=A-1").replaceAll(" on [^ ;,\\s]+", ""))
                .containsSubsequence(
                        "written by checkout",
                        "read by shipping under a transaction",
                        "taken by shipping under a transaction; returned, because the transaction was aborted",
                        "claimed by shipping; failed with \"no stock\"; delayed for 20 ms",
                        "claimed by shipping; rejected with \"bad address\"",
                        "dead",
                        "revived by shipping",
                        "claimed by shipping",
                        "committed by shipping, which wrote Shipment",
                        "reaches back to the creation of the space");
    }
}
