package org.gridspace.local.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.disk.OwnFolders;
import org.gridspace.keys.Identity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalGridRegistryTest {
    private static final SpaceAddress SPACE = new SpaceAddress(GridNetwork.LOOPBACK, 1, UUID.randomUUID(), "local");
    private static final LocalGridRecord GRID = LocalGridRecord.of(SPACE, Identity.ANONYMOUS, List.of());

    @TempDir
    Path home;

    private final LocalGridRegistry registry = new LocalGridRegistry(this::folder);

    private Path folder() {
        return home.resolve("grids");
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(Files.createDirectories(folder()).resolve(name), text);
    }

    @Test
    void register_untilClosed_listsTheGridWithItsCurrentWorkers() {
        var current = new AtomicReference<>(GRID);
        Runnable unregister = registry.register(current::get);
        await().until(() -> registry.running().equals(List.of(GRID)));

        var worker = new MemberInfo(MemberInfo.WORKER, "a\nb", UUID.randomUUID(), "elm:7", Map.of("x=y", "ü&\n"));
        current.set(LocalGridRecord.of(SPACE, Identity.ANONYMOUS, List.of(worker)));
        await().until(() -> registry.running().equals(List.of(current.get())));

        unregister.run();
        await().untilAsserted(() -> assertThat(folder()).isEmptyDirectory());
    }

    @Test
    void register_always_closesTheFilesToOtherUsers() throws IOException {
        Runnable unregister = registry.register(() -> GRID);
        await().until(() -> !registry.running().isEmpty());

        assertThat(Files.getPosixFilePermissions(folder())).isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(OwnFolders.find(folder(), ".*"))
                .hasSize(2)
                .allSatisfy(file -> assertThat(Files.getPosixFilePermissions(file))
                        .isEqualTo(PosixFilePermissions.fromString("rw-------")));
        unregister.run();
    }

    @Test
    void register_afterAKilledProgram_deletesOnlyItsFiles() throws IOException {
        UUID killed = UUID.randomUUID();
        file(killed + ".lock", "4711");
        file(killed + ".grid", "");
        file(killed + ".new", "");
        UUID foreign = UUID.randomUUID();
        List<Path> kept =
                List.of(file("notes.lock", "1"), file(foreign + ".lock", "mine"), file(foreign + ".grid", ""));

        registry.register(() -> GRID).run();

        await().untilAsserted(
                        () -> assertThat(OwnFolders.find(folder(), ".*")).containsExactlyInAnyOrderElementsOf(kept));
    }

    @Test
    void running_gridOfAnotherMachine_isNeitherListedNorDeleted() throws IOException {
        Runnable unregister = registry.register(() -> GRID);
        await().until(() -> !registry.running().isEmpty());
        Path record = OwnFolders.find(folder(), ".*\\.grid").get(0);
        Files.writeString(record, Files.readString(record) + "machine=elsewhere\n");

        assertThat(registry.running()).isEmpty();
        assertThat(record).exists();
        unregister.run();
    }

    @Test
    void register_folderIsALink_listsAndTouchesNothing() throws IOException {
        Path other = Files.createDirectory(home.resolve("other"));
        Path lock = Files.writeString(other.resolve(UUID.randomUUID() + ".lock"), "4711");
        Files.createSymbolicLink(folder(), other);

        registry.register(() -> GRID).run();

        assertThat(registry.running()).isEmpty();
        assertThat(OwnFolders.find(other, ".*")).containsExactly(lock);
    }

    @Test
    void register_homeCannotBeWritten_listsNothing() throws IOException {
        Path file = Files.createFile(home.resolve("file"));
        var unwritable = new LocalGridRegistry(() -> file.resolve("grids"));

        unwritable.register(() -> GRID).run();

        assertThat(unwritable.running()).isEmpty();
    }

    @Test
    void awaitEnd_runningGrid_returnsWhenItEnds() throws InterruptedException {
        Runnable unregister = registry.register(() -> GRID);
        await().until(() -> !registry.running().isEmpty());
        CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS).execute(unregister);

        registry.awaitEnd(GRID);

        assertThat(registry.running()).isEmpty();
    }
}
