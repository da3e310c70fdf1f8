package org.gridspace.cli.system.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.gridspace.client.Counts;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.Write;
import org.gridspace.disk.Os;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.Grid;
import org.gridspace.grid.LocalOptions;
import org.gridspace.local.EmbeddedGrid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code LocalOptions.data} in this process. */
class ProgramDataTest {
    private static final Query<Order> ORDERS = Query.of(Order.class);

    @TempDir
    private Path folder;

    record Order(int id) {}

    record Shipment(int order) {}

    private Grid open() {
        return Grid.local(LocalOptions.builder().data(folder).build());
    }

    @Test
    void data_openedAgain_hasTheEntriesDelaysAndKeys() {
        try (Grid grid = open()) {
            grid.typedSpace().write(Write.of(new Order(1)).once("1", Duration.ofDays(1)));
            grid.typedSpace().write(Write.of(new Order(2)).after(Duration.ofDays(1)));
            assertThat(((EmbeddedGrid) grid).workers()).isEmpty();
        }
        try (Grid grid = open()) {
            assertThat(grid.typedSpace().write(Write.of(new Order(1)).once("1", Duration.ofDays(1))))
                    .isFalse();
            assertThat(grid.typedSpace().count(ORDERS)).isEqualTo(new Counts(1, 0, 1, 0));
        }
    }

    @Test
    void close_whileAHandlerRuns_storesItsResult() throws Exception {
        var started = new CountDownLatch(1);
        var mayFinish = new CountDownLatch(1);
        Grid first = open();
        first.typedSpace().write(new Order(1), TypedSpace.FOREVER);
        first.typedSpace().consume(ORDERS, 1, order -> {
            started.countDown();
            mayFinish.await();
            return List.of(new Shipment(order.id()));
        });
        started.await();
        CompletableFuture<Void> closed = CompletableFuture.runAsync(first::close);
        await().during(Duration.ofMillis(500)).until(() -> !closed.isDone());
        mayFinish.countDown();
        closed.join();

        try (Grid grid = open()) {
            assertThat(grid.typedSpace().count(ORDERS).total()).isZero();
            assertThat(grid.typedSpace().contents(Query.of(Shipment.class))).containsExactly(new Shipment(1));
        }
    }

    @Test
    void data_emptyFolderThatOthersCanEnter_isClosedToThem() throws Exception {
        Os.setMode(folder, "rwxr-xr-x");

        open().close();

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)))
                .isEqualTo("rwx------");
    }

    @Test
    void data_folderWithOtherFiles_isRefusedAndUnchanged() throws Exception {
        Os.setMode(folder, "rwxr-xr-x");
        Files.writeString(folder.resolve("lock"), "mine");
        Files.createDirectory(folder.resolve("groups"));

        assertThatThrownBy(this::open)
                .isInstanceOf(GridUnavailable.class)
                .hasMessageContainingAll(folder.toString(), "other files", "empty folder");
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("lock", "groups");
        assertThat(folder.resolve("lock")).hasContent("mine");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder)))
                .isEqualTo("rwxr-xr-x");
    }

    @Test
    void data_lockIsALink_isRefusedAndTheTargetUnchanged(@TempDir Path other) throws Exception {
        Path target = Files.writeString(other.resolve("notes"), "mine");
        Files.createSymbolicLink(folder.resolve("lock"), target);

        assertThatThrownBy(this::open).isInstanceOf(GridUnavailable.class);
        assertThat(target).hasContent("mine");
    }

    @Test
    void data_folderInUse_isRefusedAndTheFirstGridContinues() {
        try (Grid grid = open()) {
            assertThatThrownBy(this::open)
                    .isInstanceOf(GridUnavailable.class)
                    .hasMessageContainingAll(
                            folder.toString(), "pid " + ProcessHandle.current().pid());
            assertThat(grid.typedSpace().write(Write.of(new Order(1)))).isTrue();
        }
    }

    private Grid open(Duration timeout) {
        return Grid.local(
                LocalOptions.builder().data(folder).openTimeout(timeout).build());
    }

    @Test
    void openTimeout_twoGridsWait_eachGetsTheFolderInTurn() {
        Grid first = open();
        List<CompletableFuture<Void>> waiting = Stream.of(1, 2)
                .map(id -> CompletableFuture.runAsync(
                        () -> {
                            try (Grid grid = open(TypedSpace.FOREVER)) {
                                grid.typedSpace().write(Write.of(new Order(id)));
                            }
                        },
                        task -> new Thread(task).start()))
                .toList();
        await().during(Duration.ofMillis(500)).until(() -> waiting.stream().noneMatch(CompletableFuture::isDone));

        first.close();
        waiting.forEach(CompletableFuture::join);

        try (Grid grid = open()) {
            assertThat(grid.typedSpace().count(ORDERS).ready()).isEqualTo(2);
        }
    }

    @Test
    void openTimeout_folderStaysInUse_endsAtTheTimeoutOrAnInterrupt() {
        try (Grid grid = open()) {
            assertThatThrownBy(() -> open(Duration.ofMillis(300))).hasMessageContaining("another grid");

            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> open(TypedSpace.FOREVER)).isInstanceOf(GridUnavailable.class);
            assertThat(Thread.interrupted()).isTrue();
            assertThat(grid.typedSpace().write(Write.of(new Order(1)))).isTrue();
        }
    }

    @Test
    void openTimeout_folderWithOtherFiles_isRefusedWithoutWaiting() throws Exception {
        Files.writeString(folder.resolve("notes"), "mine");

        assertThatThrownBy(() -> open(TypedSpace.FOREVER)).hasMessageContaining("other files");
    }
}
