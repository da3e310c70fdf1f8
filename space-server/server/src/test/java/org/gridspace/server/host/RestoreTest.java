package org.gridspace.server.host;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import net.jini.lookup.entry.Name;
import org.gridspace.client.Claim;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.Retry;
import org.gridspace.client.SpaceControl;
import org.gridspace.client.TypedSpace;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.JeriReference;
import org.gridspace.server.backup.BackupReader;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.replication.Durability;
import org.gridspace.server.replication.disk.DuplicateHostException;
import org.gridspace.testkit.PortReservations;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests spaces that are restarted, or restored from a backup or from a former host's directory. */
class RestoreTest {
    private static final Query<Name> NAMES = Query.of(Name.class);
    private static final Duration HOUR = Duration.ofHours(1);

    @TempDir
    private Path directory;

    private TrackerServer tracker;
    private GridNetwork network;

    @BeforeEach
    void startTracker() throws Exception {
        tracker = TrackerServer.start(TrackerConfig.loopback());
        network = GridNetwork.loopback(tracker.address());
    }

    @AfterEach
    void stopTracker() {
        tracker.close();
    }

    private SpaceHostConfig kept(String name, String data) {
        return new SpaceHostConfig(
                name, network, 0, false, StorageConfig.in(directory.resolve(data), Durability.FSYNC));
    }

    private static void write(SpaceHost host, String... names) throws Exception {
        for (String name : names) {
            new RemoteSpace(host.address()).write(new Name(name), null, Long.MAX_VALUE);
        }
    }

    private static List<String> take(SpaceHost host, int most) throws Exception {
        return new RemoteSpace(host.address())
                .take(List.of(new Name()), null, 0, most).stream()
                        .map(entry -> ((Name) entry).name)
                        .toList();
    }

    /** Creates a backup in the same way as {@code gridspace backup}. */
    private Path backup(SpaceHost host) throws Exception {
        assertThat(host.awaitRegistered(Duration.ofSeconds(20))).isTrue();
        var bytes = new ByteArrayOutputStream();
        try (GridDiscovery discovery = GridDiscovery.open(network)) {
            discovery.awaitTracker(Duration.ofSeconds(20));
            String control = BackupDownloader.among(
                            discovery.members(), host.address().spaceId())
                    .orElseThrow();
            var source = new BackupDownloader(JeriReference.to(control, SpaceControl.class), 20_000);
            new BackupReader("backup", source.copyingTo(bytes)).finish();
        }
        return Files.write(directory.resolve("backup"), bytes.toByteArray());
    }

    @Test
    void backup_ofASpaceInMemory_beginsAKeptOneThatIsThereAfterARestart() throws Exception {
        Path backup;
        try (SpaceHost host = SpaceHost.start(new SpaceHostConfig("render", network, 0))) {
            write(host, "a", "b");
            backup = backup(host);
            write(host, "later");
            RestoreSource restoring = RestoreSource.from(backup, "again", null);
            assertThat(restoring.seed().from().id()).isEqualTo(host.address().spaceId());
            try (SpaceHost again = SpaceHost.start(kept("again", "data"), restoring.seed())) {
                assertThat(again.address().spaceId())
                        .isNotEqualTo(host.address().spaceId());
                assertThat(take(again, 1)).containsExactly("a");
                write(again, "c");
            }
        }
        assertThatThrownBy(() -> SpaceHost.start(
                        kept("again", "data"),
                        RestoreSource.from(backup, "again", null).seed()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("the directory already stores the space again;");
        try (SpaceHost again = SpaceHost.start(kept("again", "data"))) {
            assertThat(take(again, 10)).containsExactly("b", "c");
        }
    }

    private static Claim<Name> claim(TypedSpace space) throws InterruptedException {
        return space.claim(NAMES, Retry.DEFAULT, Duration.ZERO).orElseThrow();
    }

    @Test
    void attemptsDueTimesAndDeadEntries_surviveARestartAndALaterRestore() throws Exception {
        Path backup;
        long dueMillis;
        try (SpaceHost host = SpaceHost.start(kept("render", "data"))) {
            TypedSpace space = new RemoteSpace(host.address()).typed();
            write(host, "dead", "delayed", "failed");
            claim(space).reject("bad");
            claim(space).retryIn(HOUR, "later");
            claim(space).retryIn(Duration.ZERO, "again");
            space.writeAfter(new Name("due meanwhile"), Duration.ofSeconds(1), HOUR);
            dueMillis = System.currentTimeMillis() + 1_050;
            backup = backup(host);
        }
        await().until(() -> System.currentTimeMillis() > dueMillis);
        try (SpaceHost restarted = SpaceHost.start(kept("render", "data"))) {
            assertClaimState(restarted);
        }
        RestoreSource source = RestoreSource.from(backup, "again", null);
        assertThat(source.seed().from().level()).isGreaterThanOrEqualTo(FeatureLevel.CONSUMERS);
        try (SpaceHost restored = SpaceHost.start(kept("again", "restored"), source.seed())) {
            assertClaimState(restored);
        }
    }

    private static void assertClaimState(SpaceHost host) throws Exception {
        TypedSpace space = new RemoteSpace(host.address()).typed();
        assertThat(space.dead(NAMES).map(dead -> dead.entry().name + " " + dead.attempts() + " " + dead.reason()))
                .containsExactly("dead 1 bad");
        assertThat(List.of(claim(space), claim(space)))
                .extracting(claim -> claim.entry().name + " " + claim.attempt())
                .containsExactly("failed 2", "due meanwhile 1");
        assertThat(take(host, 1)).isEmpty();
    }

    record Handled(String name) {}

    @Test
    void consumer_whileItsSpaceRestarts_goesOnAndUsesNoAttempt() throws Exception {
        var config = new SpaceHostConfig(
                "render",
                network,
                PortReservations.reserve(),
                false,
                kept("render", "data").storage());
        var started = new CountDownLatch(1);
        var restarted = new CountDownLatch(1);
        TypedSpace space;
        EntryConsumer consumer;
        try (SpaceHost host = SpaceHost.start(config)) {
            space = new RemoteSpace(host.address()).typed();
            write(host, "before");
            consumer = space.consume(NAMES, Retry.attempts(1), 2, entry -> {
                started.countDown();
                return restarted.await(1, TimeUnit.MINUTES) ? List.of(new Handled(entry.name)) : List.of();
            });
            assertThat(started.await(1, TimeUnit.MINUTES)).isTrue();
        }
        try (SpaceHost host = SpaceHost.start(config);
                consumer) {
            restarted.countDown();
            write(host, "after");
            Query<Handled> handled = Query.of(Handled.class);
            await().untilAsserted(() -> assertThat(space.contents(handled).map(Handled::name))
                    .containsExactlyInAnyOrder("before", "after"));
            assertThat(space.dead(NAMES)).isEmpty();
        }
    }

    @Test
    void directory_ofAHostThatHasEnded_beginsASpaceInMemory() throws Exception {
        Path data = directory.resolve("data");
        try (SpaceHost host = SpaceHost.start(kept("render", "data"))) {
            write(host, "a", "b");
            assertThat(take(host, 1)).containsExactly("a");
            assertThatThrownBy(() -> RestoreSource.from(data, "again", null))
                    .hasMessageContaining("the directory is used by another process (pid ");
        }
        try (SpaceHost again = SpaceHost.start(
                new SpaceHostConfig("again", network, 0),
                RestoreSource.from(data, "again", null).seed())) {
            assertThat(take(again, 10)).contains("b");
        }
        try (SpaceHost host = SpaceHost.start(kept("render", "data"))) {
            assertThat(host.address().name()).as("the original is as it was").isEqualTo("render");
        }
    }

    @Test
    void directory_withADamagedLog_isRestoredUpToTheDamageOnlyIfTheLossIsAccepted() throws Exception {
        Path data = directory.resolve("data");
        try (SpaceHost host = SpaceHost.start(kept("render", "data"))) {
            write(host, "before", "damaged", "after");
        }
        try (var files = Files.walk(data)) {
            Path log = files.filter(file -> file.getFileName().toString().startsWith("log_inprogress"))
                    .findAny()
                    .orElseThrow();
            Files.writeString(log, Files.readString(log, ISO_8859_1).replace("damaged", "changed"), ISO_8859_1);
        }
        var accepting = new StorageConfig(directory.resolve("new"), Durability.FSYNC, 1, HOUR, true);

        assertThatThrownBy(() -> RestoreSource.from(data, "again", null)).hasMessageContaining("--accept-loss");
        try (SpaceHost again = SpaceHost.start(
                kept("again", "new"),
                RestoreSource.from(data, "again", accepting).seed())) {
            assertThat(take(again, 10)).containsExactly("before");
        }
    }

    @Test
    void copiedDirectory_besideItsOriginal_isRefusedByName() throws Exception {
        Path data = directory.resolve("data");
        try (SpaceHost host = SpaceHost.start(kept("render", "data"))) {
            write(host, "a");
        }
        Path copy = directory.resolve("copy");
        try (var files = Files.walk(data)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(data.relativize(file).toString()));
            }
        }
        assertThatThrownBy(() -> SpaceHost.start(kept("render", "copy")))
                .isInstanceOf(DuplicateHostException.class)
                .hasMessageContaining(copy + " is a copy of " + data);
    }

    @Test
    void file_thatIsNoBackup_isRefused() throws Exception {
        Path file = Files.writeString(directory.resolve("notes"), "These are notes, and rather long ones.");
        assertThatThrownBy(() -> RestoreSource.from(file, "x", null))
                .hasMessage(
                        file
                                + " cannot be used as a backup (offset 0): the backup header is missing; name a file that `gridspace backup` wrote");
        assertThatThrownBy(() -> RestoreSource.from(directory, "x", null)).hasMessageContaining("not a backup file");
    }
}
