package org.gridspace.worker.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.chunk.BlobOutputStream;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.disk.TreeDeleter;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.task.file.FolderArchiver;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.wire.WireLimits;
import org.gridspace.worker.TestSpace;
import org.gridspace.worker.peer.ChunkExchange;
import org.gridspace.worker.peer.ChunkStorage;
import org.gridspace.worker.peer.PeerSettings;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the disk side of downloads that workers share: resuming, archives, quotas and what is served. */
@Timeout(120)
class InputDownloadsTest {
    private static final int CHUNK = WireLimits.CHUNK_BYTES;
    private static final int SIZE = 8 * CHUNK + 5;

    @TempDir
    private Path folder;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<InputDownloads> workers = new ArrayList<>();
    private final UUID job = UUID.randomUUID();
    private final byte[] content = random(1, SIZE);
    private SpaceServer server;
    private SpaceClient client;
    private FakeInputDisk disk;

    @BeforeEach
    void start() throws Exception {
        server = TestSpace.startServer("downloads");
        client = SpaceClient.connect(server.address());
        disk = disk("first");
    }

    @AfterEach
    void stop() {
        workers.forEach(InputDownloads::close);
        client.close();
        server.close();
        threads.shutdownNow();
    }

    private FakeInputDisk disk(String name) {
        var made = new FakeInputDisk(folder.resolve(name));
        made.index = new InputIndex(folder.resolve(name + "-index"), true);
        return made;
    }

    private InputDownloads worker(FakeInputDisk on) {
        var exchange = new ChunkExchange(GridNetwork.loopback(), PeerSettings.DEFAULT);
        var worker = new InputDownloads(on.cache(threads), exchange, threads);
        workers.add(worker);
        return worker;
    }

    private static byte[] random(int seed, int length) {
        byte[] bytes = new byte[length];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    private BlobReference store(byte[] bytes) throws IOException {
        try (BlobOutputStream out = client.blobClient().store()) {
            out.write(bytes);
            return out.finish();
        }
    }

    private InputKey file(String name, byte[] bytes) throws IOException {
        return new InputKey(name, false, store(bytes));
    }

    /** Stores a folder that has {@link #content} as the file {@code data}, and some empty files. */
    private InputKey folder(int emptyFiles) throws IOException {
        Path made = Files.createDirectory(folder.resolve("made"));
        Files.write(made.resolve("data"), content);
        for (int i = 0; i < emptyFiles; i++) {
            Files.createFile(made.resolve("a" + i));
        }
        var archive = new ByteArrayOutputStream();
        FolderArchiver.write(made, archive);
        return new InputKey("maps", true, store(archive.toByteArray()));
    }

    private Path get(InputDownloads worker, InputKey input) throws Exception {
        InputLoan loan = worker.borrow(List.of(input), job, client).get(0);
        try {
            return loan.path().get();
        } finally {
            loan.end();
        }
    }

    private List<Path> downloadFiles() throws IOException {
        try (Stream<Path> places = Files.list(disk.folder())) {
            return places.map(place -> place.resolve(BlobFile.DOWNLOAD))
                    .filter(Files::exists)
                    .toList();
        }
    }

    /** A network that lets the test write the chunks. */
    private final class Scripted implements ChunkedFetch.Network {
        final CompletableFuture<ChunkStorage> files = new CompletableFuture<>();
        final CompletableFuture<@Nullable IOException> end = new CompletableFuture<>();

        @Override
        public void download(ChunkStorage storage) throws IOException {
            files.complete(storage);
            IOException failure = end.join();
            if (failure != null) {
                throw failure;
            }
        }

        @Override
        public BlobSource hosts() {
            return new BlobDownload(client.blobClient());
        }

        void deliver(InputKey input, int... chunks) throws IOException {
            for (int index : chunks) {
                hosts().read(input.content(), in -> {
                    in.skipNBytes((long) index * CHUNK);
                    files.join().write(0, index, in.readNBytes(CHUNK));
                });
            }
        }
    }

    @Test
    void borrow_chunksInAnyOrder_areServedAtOnceButLentOnlyWhenComplete() throws Exception {
        InputKey input = file("data", content);
        var network = new Scripted();
        InputLoan loan =
                disk.cache(threads).borrow(List.of(input), job, network).get(0);

        network.deliver(input, 8, 3);

        assertThat(network.files.join().read(0, 8)).hasSize(5);
        assertThat(network.files.join().read(0, 2)).isNull();
        assertThat(downloadFiles().get(0).resolveSibling("data")).doesNotExist();
        network.deliver(input, 7, 0, 1, 6, 2, 5, 4);
        network.end.complete(null);
        assertThat(Files.readAllBytes(loan.path().get())).isEqualTo(content);
        assertThat(network.files.join().read(0, 8)).hasSize(5);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void borrow_afterALostConnection_fetchesOnlyWhatIsMissing(boolean isFolder) throws Exception {
        InputKey input = isFolder ? folder(0) : file("data", content);
        InputDownloads worker = worker(disk);
        var network = new Scripted();
        InputLoan loan = worker.cache().borrow(List.of(input), job, network).get(0);
        network.deliver(input, 0, 2, 5, 6);
        network.end.complete(new SocketException("reset"));
        assertThat(WorkerFault.in(catchThrowable(loan.path()::get))).isNotNull();
        loan.end();
        await().until(() -> worker.cache().store().sharedFile(input.fileKey()) == null);

        Path path = get(worker, input);

        assertThat(Files.readAllBytes(isFolder ? path.resolve("data") : path)).isEqualTo(content);
        assertThat(worker.stats().fromHosts()).isBetween(4L * CHUNK, 5L * CHUNK - 1);
    }

    @Test
    void borrow_afterTheWorkerWasKilled_keepsOnlyTheChunksWithTheRightHash() throws Exception {
        InputKey input = file("data", content);
        var network = new Scripted();
        disk.cache(threads).borrow(List.of(input), job, network);
        network.deliver(input, 0, 2, 5, 6);
        try (var damaged = new RandomAccessFile(downloadFiles().get(0).toFile(), "rw")) {
            damaged.seek(2L * CHUNK + 9);
            damaged.write(~content[2 * CHUNK + 9]);
            damaged.setLength(SIZE + 100);
        }
        InputDownloads next = worker(disk);

        assertThat(Files.readAllBytes(get(next, input))).isEqualTo(content);
        assertThat(next.stats().fromHosts()).isBetween(5L * CHUNK, 6L * CHUNK - 1);
        network.end.complete(new SocketException("killed"));
    }

    @Test
    void borrow_needsTheRoomOfAnUnfinishedDownload_evictsIt() throws Exception {
        InputKey input = file("data", content);
        InputDownloads worker = worker(disk);
        disk.freeBytes = 3L * SIZE;
        var network = new Scripted();
        InputLoan loan = worker.cache().borrow(List.of(input), job, network).get(0);
        network.deliver(input, 1);
        network.end.complete(new SocketException("reset"));
        assertThatThrownBy(loan.path()::get).hasMessageContaining("cannot download");

        assertThat(get(worker, file("other", random(2, SIZE)))).hasSize(SIZE);
        assertThat(downloadFiles()).isEmpty();
    }

    @Test
    void borrow_thatNoTaskWaitsFor_stopsAndKeepsItsChunks() throws Exception {
        InputKey input = file("data", content);
        var network = new Scripted();
        InputLoan loan =
                disk.cache(threads).borrow(List.of(input), job, network).get(0);
        network.deliver(input, 1);
        loan.end();

        Throwable stop = await().until(() -> catchThrowable(() -> network.deliver(input, 2)), thrown -> thrown != null);
        network.end.complete((IOException) stop);

        assertThatThrownBy(loan.path()::get).hasMessageContaining("no task waits");
        assertThat(downloadFiles()).hasSize(1);
    }

    @Test
    void borrow_cacheDeletedDuringTheDownload_isAFaultOfTheWorker() throws Exception {
        InputKey input = file("data", content);
        var network = new Scripted();
        InputDownloads worker = worker(disk);
        InputLoan loan = worker.cache().borrow(List.of(input), job, network).get(0);
        network.deliver(input, 1);
        TreeDeleter.delete(disk.folder());

        network.end.complete((IOException) catchThrowable(() -> network.deliver(input, 2)));

        assertThat(WorkerFault.in(catchThrowable(loan.path()::get))).hasMessageContaining("cache was deleted");
        assertThat(get(worker, input)).hasSize(SIZE);
    }

    @Test
    void borrow_folder_keepsItsArchiveForOtherWorkersUntilTheJobEnds() throws Exception {
        InputKey input = folder(0);
        InputDownloads first = worker(disk);
        InputDownloads second = worker(disk("second"));
        Path unpacked = get(first, input);

        assertThat(Files.readAllBytes(get(second, input).resolve("data"))).isEqualTo(content);
        assertThat(second.stats().fromPeers()).isPositive();

        await().untilAsserted(() -> {
            first.end(job);
            assertThat(downloadFiles()).isEmpty();
        });
        assertThat(unpacked.resolve("data")).hasSize(SIZE);
    }

    /** One job may use three eighths of the disk. The archive fits at first only on the larger disk. */
    @ParameterizedTest
    @ValueSource(ints = {26, 45})
    void borrow_folderWithoutRoomForItsArchive_stillArrives(int freeChunks) throws Exception {
        disk.freeBytes = (long) freeChunks * CHUNK;
        InputDownloads worker = worker(disk);

        assertThat(get(worker, folder(300)).resolve("data")).hasSize(SIZE);
        assertThat(downloadFiles()).isEmpty();
        assertThat(worker.stats().fromHosts()).isLessThan(9L * CHUNK);
    }

    @Test
    void borrow_folder_evictsNoRecentInputForItsArchive() throws Exception {
        disk.freeBytes = 50L * CHUNK;
        InputDownloads worker = worker(disk);
        Path recent = get(worker, file("recent", random(2, SIZE)));
        disk.freeBytes -= SIZE;

        assertThat(get(worker, folder(0)).resolve("data")).hasSize(SIZE);
        assertThat(recent).exists();
    }

    @Test
    void borrow_listWithAMissingBlob_failsOnlyThatInput() throws Exception {
        var missing = new BlobReference(10, ChunkHash.of(new byte[10]));
        List<InputKey> list =
                List.of(file("a.jar", content), new InputKey("b.jar", false, missing), file("c.jar", new byte[0]));

        List<InputLoan> loans = worker(disk).borrow(list, job, client);

        assertThat(Files.readAllBytes(loans.get(0).path().get())).isEqualTo(content);
        assertThatThrownBy(loans.get(1).path()::get)
                .hasMessageContaining("no longer have")
                .matches(failure -> WorkerFault.in(failure) == null);
        assertThat(loans.get(2).path().get()).isEmptyFile();
    }

    @Test
    void borrow_listWithACachedBlobThatTheHostsHaveDropped_fetchesTheRest() throws Exception {
        InputDownloads worker = worker(disk);
        InputKey cached = file("own.jar", random(2, 2 * CHUNK));
        get(worker, cached);
        client.blobClient().drop(cached.content());

        List<InputLoan> loans = worker.borrow(List.of(cached, file("library.jar", content)), job, client);

        assertThat(loans.get(0).path().get()).hasSize(2 * CHUNK);
        assertThat(loans.get(1).path().get()).hasSize(SIZE);
    }

    @Test
    void borrow_listOfWhichMostIsCached_fetchesOnlyTheRest() throws Exception {
        InputDownloads worker = worker(disk);
        InputKey library = file("library.jar", content);
        InputKey own = file("own.jar", random(2, 100));
        get(worker, library);

        for (InputLoan loan : worker.borrow(List.of(own, library, own), UUID.randomUUID(), client)) {
            assertThat(loan.path().get()).isNotEmptyFile();
        }

        assertThat(worker.stats().fromHosts()).isLessThan(9L * CHUNK);
    }

    @Test
    void borrow_inputThatAnEarlierWorkerHasCached_isServed() throws Exception {
        InputKey input = file("data", content);
        InputDownloads earlier = worker(disk);
        get(earlier, input);
        earlier.close();
        InputDownloads next = worker(disk);
        get(next, input);

        await().until(() -> {
            InputDownloads other = worker(disk("other" + workers.size()));
            get(other, input);
            other.close();
            return next.stats().uploaded() > 0;
        });
        assertThat(next.stats().fromHosts()).isLessThan(CHUNK);
    }

    @Test
    void suspendUploads_whileServing_leavesOthersToTheHosts() throws Exception {
        InputKey input = file("data", content);
        InputDownloads resting = worker(disk);
        get(resting, input);

        resting.suspendUploads(true);

        assertThat(get(worker(disk("second")), input)).hasSize(SIZE);
        assertThat(resting.stats().uploaded()).isZero();
    }

    @Test
    void sharedFile_ofADecryptedOrLocalFile_doesNotExist() throws Exception {
        InputCache cache = disk.cache(threads);
        InputKey key = file("secret.jar", content);

        cache.borrow(key, job, (wanted, file, quota) -> Files.write(file, content))
                .path()
                .get();

        assertThat(BlobFileList.ofCached(cache.store(), List.of(key)).read(0, 0))
                .isNull();
    }
}
