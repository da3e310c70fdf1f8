package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import java.util.stream.Stream;
import org.gridspace.admin.space.SpacePoller;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.TypedSpace;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.keys.Identity;
import org.gridspace.server.host.RestoreSource;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.server.host.SpaceNameTakenException;
import org.gridspace.server.host.StorageConfig;
import org.gridspace.server.net.LocalReplica;
import org.gridspace.server.replication.Durability;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.gridspace.webui.GridSpaceDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code gridspace destroy} against hosts in this process. */
class DestroyTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Query<Order> ORDERS = Query.of(Order.class);

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    @TempDir
    private Path folder;

    private TrackerServer tracker;
    private GridNetwork network;

    record Order(int id) {}

    @BeforeEach
    void startTracker() throws Exception {
        tracker = kept(TrackerServer.start(TrackerConfig.loopback()));
        network = GridNetwork.loopback(Identity.ANONYMOUS, tracker.address());
    }

    @AfterEach
    void stop() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    private <T extends AutoCloseable> T kept(T closeable) {
        open.push(closeable);
        return closeable;
    }

    private SpaceHostConfig config(String name, String directory, int replicas) {
        var storage =
                new StorageConfig(folder.resolve(directory), Durability.ASYNC, replicas, StorageConfig.REPLACE_AFTER);
        return new SpaceHostConfig(name, network, 0, false, storage);
    }

    private SpaceHost start(SpaceHostConfig config) throws Exception {
        SpaceHost host = kept(SpaceHost.start(config));
        assertThat(host.awaitRegistered(PATIENCE)).isTrue();
        return host;
    }

    private SpaceHost restore(String directory) throws Exception {
        RestoreSource backup = RestoreSource.from(folder.resolve("backup"), "shop", null);
        SpaceHost host = kept(SpaceHost.start(config("shop", directory, 1), backup.seed()));
        assertThat(host.awaitRegistered(PATIENCE)).isTrue();
        return host;
    }

    private TypedSpace spaceOf(SpaceHost host) throws Exception {
        var remote = new RemoteSpace(host.address(), null, Identity.ANONYMOUS);
        kept(remote.client());
        return remote.typed();
    }

    private Ran run(String... arguments) {
        return Ran.gridspace(Stream.concat(
                        Stream.of(arguments),
                        Stream.of("--tracker", tracker.address().toString()))
                .toArray(String[]::new));
    }

    private boolean stores(String directory, UUID space) {
        return Files.exists(folder.resolve(directory).resolve("groups").resolve(space.toString()));
    }

    private SpacePoller watching(String name) {
        var poller = kept(new SpacePoller(name, kept(new GridSpaceDirectory(network))));
        await().atMost(PATIENCE).until(() -> poller.refresh().awayMillis() == 0);
        return poller;
    }

    /** Starts the space {@code shop} with replicas in {@code elm} and {@code oak}, and backs up its one order. */
    private SpaceHost startReplicatedShop() throws Exception {
        SpaceHost shop = start(config("shop", "shop", 3));
        shop.awaitReplicas();
        await().atMost(PATIENCE).until(() -> shop.otherReplicaHosts().size() == 2);
        spaceOf(shop).write(new Order(1), TypedSpace.FOREVER);
        assertThat(run("backup", "shop", folder.resolve("backup").toString()).exitCode())
                .isZero();
        return shop;
    }

    @Test
    void destroy_withoutYesOrATerminal_changesNothing_andWithYesTellsTheConsole() throws Exception {
        SpaceHost shop = start(new SpaceHostConfig("shop", network, 0));
        SpacePoller console = watching("shop");

        Ran unconfirmed = run("destroy", "shop");
        assertThat(unconfirmed.exitCode()).isEqualTo(2);
        assertThat(unconfirmed.err()).contains("--yes");
        assertThat(shop.isStopping()).isFalse();

        assertThat(run("destroy", "shop", "--yes", "--json").out())
                .contains(shop.address().spaceId().toString());
        await().atMost(PATIENCE).until(console::isDestroyed);
        assertThat(run("ls").out()).doesNotContain("shop");
    }

    @Test
    void destroy_ofANameThatTwoSpacesHave_changesNothing() throws Exception {
        TrackerServer elsewhere = kept(TrackerServer.start(TrackerConfig.loopback()));
        SpaceHost one = start(new SpaceHostConfig("shop", network, 0));
        SpaceHost other =
                start(new SpaceHostConfig("shop", GridNetwork.loopback(Identity.ANONYMOUS, elsewhere.address()), 0));

        Ran refused =
                run("destroy", "shop", "--yes", "--tracker", elsewhere.address().toString());

        assertThat(refused.exitCode()).isOne();
        assertThat(refused.err()).contains("two spaces are named shop");
        assertThat(Stream.of(one, other)).noneMatch(SpaceHost::isStopping);
    }

    @Test
    void stop_ofAHost_isNotTakenForADestruction() throws Exception {
        SpaceHost shop = start(new SpaceHostConfig("shop", network, 0));
        SpacePoller console = watching("shop");

        shop.close();

        await().atMost(PATIENCE).until(() -> console.refresh().awayMillis() > 0);
        assertThat(console.isDestroyed()).isFalse();
    }

    private Path chunkIn(String directory) throws IOException {
        Path chunks = Files.createDirectories(folder.resolve(directory).resolve("pieces/00"));
        return Files.writeString(chunks.resolve("0".repeat(64)), "a part of a large value");
    }

    @Test
    void destroy_whileAHostIsDown_deletesOnlyThatSpace_andARestoreKeepsItsName() throws Exception {
        SpaceHost elm = start(config("elm", "elm", 1));
        SpaceHost oak = start(config("oak", "oak", 1));
        spaceOf(elm).write(new Order(2), TypedSpace.FOREVER);
        UUID id = startReplicatedShop().address().spaceId();
        SpacePoller console = watching("shop");
        Path notes = Files.writeString(folder.resolve("shop/notes.txt"), "mine");
        Path chunk = chunkIn("shop");
        Path otherChunk = chunkIn("oak");
        oak.close();

        assertThat(run("destroy", "shop", "--yes").out()).contains("shop was destroyed");

        assertThat(stores("shop", id)).isFalse();
        assertThat(chunk).doesNotExist();
        assertThat(spaceOf(restore("shop")).contents(ORDERS)).containsExactly(new Order(1));
        await().atMost(PATIENCE).until(() -> console.isDestroyed() && !stores("elm", id));
        assertThat(stores("oak", id)).isTrue();
        start(config("oak", "oak", 1));
        await().atMost(PATIENCE).until(() -> !stores("oak", id));
        assertThat(spaceOf(elm).contents(ORDERS)).containsExactly(new Order(2));
        assertThat(stores("oak", oak.address().spaceId())).isTrue();
        assertThat(Stream.of(notes, otherChunk)).allMatch(Files::exists);
    }

    @Test
    void destroy_onAHostWithAReplicaOfAnotherSpace_keepsThatReplicaServingUntilItIsDestroyedToo() throws Exception {
        SpaceHost elm = start(config("elm", "elm", 1));
        SpaceHost oak = start(config("oak", "oak", 1));
        SpaceHost shop = startReplicatedShop();
        TypedSpace orders = spaceOf(shop);
        spaceOf(elm).write(new Order(9), TypedSpace.FOREVER);
        SpacePoller console = watching("elm");
        oak.close(); // the shop now needs its replica on elm

        assertThat(run("destroy", "elm", "--yes").exitCode()).isZero();

        await().atMost(PATIENCE)
                .until(() ->
                        console.isDestroyed() && !stores("elm", elm.address().spaceId()));
        assertThat(elm.localReplicas()).extracting(LocalReplica::name).containsExactly("shop");
        orders.write(new Order(2), TypedSpace.FOREVER);
        assertThat(spaceOf(start(config("elm", "successor", 1))).contents(ORDERS))
                .isEmpty();
        var throughElm = new SpaceAddress(
                elm.address().host(), elm.address().port(), shop.address().spaceId(), "shop");
        assertThat(SpaceClients.typed(kept(SpaceClient.connect(throughElm))).contents(ORDERS))
                .hasSize(2);
        assertThat(elm.isStopping()).isFalse();

        assertThat(run("destroy", "shop", "--yes").exitCode()).isZero();
        await().atMost(PATIENCE).until(elm::isStopping);
    }

    @Test
    void restore_intoTheDirectoryOfARefusedStart_succeeds() throws Exception {
        spaceOf(start(config("shop", "shop", 1))).write(new Order(1), TypedSpace.FOREVER);
        assertThat(run("backup", "shop", folder.resolve("backup").toString()).exitCode())
                .isZero();
        assertThatThrownBy(() -> start(config("shop", "second", 1))).isInstanceOf(SpaceNameTakenException.class);
        assertThat(run("destroy", "shop", "--yes").exitCode()).isZero();

        assertThat(spaceOf(restore("second")).contents(ORDERS)).containsExactly(new Order(1));
    }

    /** Destroys the space while the host that has created it is down, and returns the ID. */
    private UUID destroyWithoutItsCreator() throws Exception {
        start(config("elm", "elm", 1));
        start(config("oak", "oak", 1));
        SpaceHost shop = startReplicatedShop();
        UUID id = shop.address().spaceId();
        shop.close();
        assertThatThrownBy(() -> restore("shop")).hasMessageContaining("already stores the space shop");
        watching("shop");

        assertThat(run("destroy", "shop", "--yes").exitCode()).isZero();

        await().atMost(PATIENCE).until(() -> !stores("elm", id) && !stores("oak", id));
        assertThat(stores("shop", id)).isTrue();
        return id;
    }

    @Test
    void creator_thatReturnsAfterTheNameWasRestoredElsewhere_deletesItsReplica() throws Exception {
        UUID id = destroyWithoutItsCreator();
        restore("restored");

        assertThatThrownBy(() -> start(config("shop", "shop", 3))).isInstanceOf(SpaceNameTakenException.class);

        assertThat(stores("shop", id)).isFalse();
    }

    @Test
    void creator_thatWasDown_restoresIntoItsOwnDirectory() throws Exception {
        UUID id = destroyWithoutItsCreator();

        assertThat(spaceOf(restore("shop")).contents(ORDERS)).containsExactly(new Order(1));

        assertThat(stores("shop", id)).isFalse();
    }

    @Test
    void creator_thatReturns_deletesItsReplicaAndStops() throws Exception {
        UUID id = destroyWithoutItsCreator();

        SpaceHost returned = kept(SpaceHost.start(config("shop", "shop", 3)));

        await().atMost(PATIENCE).until(() -> returned.isDestroyed() && !stores("shop", id));
    }
}
