package org.gridspace.worker.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.chunk.BlobClient;
import org.gridspace.client.chunk.BlobOutputStream;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.disk.Os;
import org.gridspace.disk.TreeDeleter;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.task.file.FolderArchiver;
import org.gridspace.wire.ChunkRequest;
import org.gridspace.wire.Reply;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class InputCacheTest {
    private static final int SIZE = 100_000;
    private static final long CHARGED = DiskUsage.ofInput(SIZE).bytes();

    @TempDir
    private Path folder;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private SpaceServer server;
    private SpaceClient client;
    private InputCache.InputSource blobClient;
    private FakeInputDisk disk;
    private InputCache cache;

    @BeforeEach
    void start() throws IOException {
        server = SpaceServer.start(
                new SpaceServerConfig("inputs", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        client = SpaceClient.connect(server.address());
        blobClient = InputCache.from(new BlobDownload(client.blobClient()));
        disk = new FakeInputDisk(folder);
        disk.freeBytes = 100 * SIZE;
        cache = disk.cache(threads);
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
        threads.shutdownNow();
    }

    private InputKey stored(int seed) throws IOException {
        byte[] bytes = new byte[SIZE];
        new Random(seed).nextBytes(bytes);
        try (BlobOutputStream out = client.blobClient().store()) {
            out.write(bytes);
            return new InputKey("some", false, out.finish());
        }
    }

    private Path get(InputLoan loan) throws Exception {
        return loan.path().get(30, TimeUnit.SECONDS);
    }

    @Test
    void borrow_sameInputTwice_isOneFile() throws Exception {
        InputKey wanted = stored(1);
        InputLoan first = cache.borrow(wanted, UUID.randomUUID(), blobClient);
        InputLoan second = cache.borrow(wanted, UUID.randomUUID(), blobClient);
        assertThat(get(first)).isEqualTo(get(second)).hasSize(SIZE);
        first.end();
        second.end();
        assertThat(get(cache.borrow(wanted, UUID.randomUUID(), blobClient))).isEqualTo(get(first));
    }

    @Test
    void borrow_othersNeedTheRoom_removesTheLongestUnwantedThatNobodyUses() throws Exception {
        InputLoan used = cache.borrow(stored(1), UUID.randomUUID(), blobClient);
        InputLoan old = cache.borrow(stored(2), UUID.randomUUID(), blobClient);
        get(old);
        InputLoan recent = cache.borrow(stored(3), UUID.randomUUID(), blobClient);
        Path oldest = get(old);
        get(used);
        get(recent);
        old.end();
        recent.end();
        disk.freeBytes = 3 * CHARGED + 2; // 3 cached + 3 free, of which the cache may use half
        assertThat(get(cache.borrow(stored(4), UUID.randomUUID(), blobClient))).exists();
        assertThat(oldest).doesNotExist();
        assertThat(get(used)).exists();
        assertThat(get(recent)).exists();
    }

    @Test
    void borrow_noRoomThoughAllUnusedAreGone_isRefused() throws Exception {
        get(cache.borrow(stored(1), UUID.randomUUID(), blobClient));
        disk.freeBytes = SIZE;
        assertThatThrownBy(() -> get(cache.borrow(stored(2), UUID.randomUUID(), blobClient)))
                .hasCauseInstanceOf(IOException.class)
                .hasMessageContaining("not enough disk space on the worker");
    }

    /** The writer of an input's entry can claim any length. */
    @Test
    void borrow_lengthThatNoDiskHas_isRefusedAndTakesNobodysRoom() throws Exception {
        InputLoan used = cache.borrow(stored(1), UUID.randomUUID(), blobClient);
        InputLoan unused = cache.borrow(stored(2), UUID.randomUUID(), blobClient);
        get(used);
        Path stays = get(unused);
        unused.end();
        BlobReference endless =
                new BlobReference(Long.MAX_VALUE, stored(3).content().root());
        assertThatThrownBy(() -> get(cache.borrow(new InputKey("some", false, endless), UUID.randomUUID(), blobClient)))
                .hasMessageContaining("not enough disk space on the worker");
        assertThat(stays).exists();
    }

    @Test
    void borrow_manyAtOnce_fetchesFourAtATime() throws Exception {
        List<Runnable> begun = new ArrayList<>();
        var busy = disk.cache(begun::add);
        List<InputLoan> loans = new ArrayList<>();
        for (int i = 0; i < 9; i++) {
            loans.add(busy.borrow(stored(i), UUID.randomUUID(), blobClient));
        }
        int preparations = begun.size();
        List.copyOf(begun).forEach(Runnable::run); // reserve space and queue the fetches
        List<Runnable> fetches = begun.subList(preparations, begun.size());
        assertThat(fetches).hasSize(4);
        fetches.get(0).run(); // continues with the queued fetches
        assertThat(loans.stream().filter(loan -> loan.path().isDone())).hasSize(6);
    }

    @Test
    void borrow_fetchThatEndsWithAnError_isTold() throws Exception {
        InputKey wanted = stored(1);
        BlobClient broken = new BlobClient(() -> {
            throw new OutOfMemoryError("heap");
        });
        assertThatThrownBy(
                        () -> get(cache.borrow(wanted, UUID.randomUUID(), InputCache.from(new BlobDownload(broken)))))
                .hasCauseInstanceOf(OutOfMemoryError.class);
        assertThat(get(cache.borrow(wanted, UUID.randomUUID(), blobClient))).hasSize(SIZE);
    }

    @Test
    void borrow_workerThatEnds_isTold() throws Exception {
        threads.shutdown();
        assertThatThrownBy(() -> get(cache.borrow(stored(1), UUID.randomUUID(), blobClient)))
                .hasCauseInstanceOf(RejectedExecutionException.class);
    }

    /** Otherwise the slot would return the task, only for another worker to take it. */
    @Test
    void open_workerThatCantTellItsRoom_refusesWithTheReason() throws Exception {
        InputDownloads forbidden = new FakeInputDisk(folder) {
            @Override
            public long freeBytes() {
                throw new SecurityException("getFileStoreAttributes");
            }
        }.downloads(threads);
        var inputs = new CachedInputProvider(
                forbidden,
                path -> path,
                client,
                UUID.randomUUID(),
                name -> CompletableFuture.completedFuture(Optional.empty()));
        String captured = stored(1).content().toString();
        assertThat(inputs.open(new ChunkRequest.OpenInput(7, captured)).get())
                .isInstanceOfSatisfying(
                        Reply.Refused.class, said -> assertThat(said.detail()).contains("getFileStoreAttributes"));
    }

    private InputKey stored(Path made) throws IOException {
        Files.createDirectories(made.resolve("a/b"));
        Files.writeString(made.resolve("a/b/one.txt"), "eins");
        Files.createDirectory(made.resolve("empty"));
        try (BlobOutputStream out = client.blobClient().store()) {
            FolderArchiver.write(made, out);
            return new InputKey("maps", true, out.finish());
        }
    }

    @Test
    void borrow_folder_isOneWithTheSameFiles(@TempDir Path made) throws Exception {
        Path copy = get(cache.borrow(stored(made), UUID.randomUUID(), blobClient));
        assertThat(copy).hasFileName("maps");
        assertThat(copy.resolve("a/b/one.txt")).hasContent("eins");
        assertThat(copy.resolve("empty")).isEmptyDirectory();
    }

    /** An archive of a few megabytes can hold 100,000 directories, which take hundreds of megabytes on disk. */
    @Test
    void borrow_folderOfSmallFiles_countsWithWhatTheyTakeOfADisk(@TempDir Path made) throws Exception {
        InputLoan small = cache.borrow(stored(made), UUID.randomUUID(), blobClient);
        Path copy = get(small);
        small.end();
        disk.freeBytes = 8 * 4096;
        get(cache.borrow(oneByte("other"), UUID.randomUUID(), blobClient));
        assertThat(copy).doesNotExist();
    }

    private InputKey oneByte(String name) throws IOException {
        try (BlobOutputStream out = client.blobClient().store()) {
            out.write(1);
            return new InputKey(name, false, out.finish());
        }
    }

    /** Stores a small archive in which each entry implies 50 directories. */
    private BlobReference deepFolders(int entries) throws IOException {
        try (BlobOutputStream out = client.blobClient().store()) {
            var zip = new ZipOutputStream(out);
            for (int i = 0; i < entries; i++) {
                zip.putNextEntry(new ZipEntry(i + "/" + "d/".repeat(49)));
            }
            zip.finish();
            return out.finish();
        }
    }

    @ParameterizedTest
    @CsvSource({"4096000, 1000000, MiB", "4096000000, 1000, files and directories"})
    void borrow_oneArchiveUnderManyNames_stopsUnpackingAtTheJobsShare(long freeBytes, long freeFiles, String unit)
            throws Exception {
        disk.freeBytes = freeBytes;
        disk.freeFiles = freeFiles;
        BlobReference archive = deepFolders(4);
        UUID job = UUID.randomUUID();
        var created = new AtomicInteger();
        InputCache.InputSource counting = (wanted, file, quota) -> blobClient.copy(wanted, file, () -> {
            quota.reserveFile();
            created.incrementAndGet();
        });
        get(cache.borrow(new InputKey("first", true, archive), job, counting));
        disk.freeBytes -= 200 * 4096;
        disk.freeFiles -= 200;

        assertThatThrownBy(() -> get(cache.borrow(new InputKey("second", true, archive), job, counting)))
                .hasMessageContainingAll("not enough disk space", "one job", unit);

        assertThat(created.get()).isBetween(300, 375); // three quarters of half of 1,000 blocks or inodes
        assertThat(folder.toFile().list()).hasSize(1);
        assertThat(get(cache.borrow(new InputKey("other", true, archive), UUID.randomUUID(), blobClient)))
                .isDirectory();
    }

    @Test
    void borrow_manyInputsOfOneByte_eachCountWithTheirInodes() throws Exception {
        disk.freeFiles = 16;
        UUID job = UUID.randomUUID();
        for (int i = 0; i < 3; i++) {
            get(cache.borrow(oneByte("n" + i), job, blobClient));
            disk.freeFiles -= 2;
        }
        assertThatThrownBy(() -> get(cache.borrow(oneByte("more"), job, blobClient)))
                .hasMessageContaining("6 files and directories");
    }

    /** The directory takes 35 % of the disk, and one job may use 37.5 %. */
    @Test
    void borrow_whileALargeFolderIsBeingWritten_refusesNeitherInput() throws Exception {
        long length = disk.freeBytes * 35 / 100;
        var large = new InputKey(
                "large", true, new BlobReference(length, stored(1).content().root()));
        UUID job = UUID.randomUUID();
        var written = new CompletableFuture<Void>();
        var mayFinish = new CompletableFuture<Void>();
        InputLoan running = cache.borrow(large, job, (wanted, file, quota) -> {
            disk.freeBytes -= length;
            written.complete(null);
            mayFinish.join();
            quota.reserveFile();
            Files.createFile(Files.createDirectory(file).resolve("inside"));
        });
        written.get();
        try {
            assertThat(get(cache.borrow(stored(2), job, blobClient))).hasSize(SIZE);
            disk.freeBytes -= SIZE;
            assertThatThrownBy(() -> get(cache.borrow(new InputKey("again", true, large.content()), job, blobClient)))
                    .hasMessageContaining("not enough disk space");
        } finally {
            mayFinish.complete(null);
        }
        assertThat(get(running)).isDirectory();
    }

    @Test
    void borrow_sourceThatNeverDelivers_failsInTimeAndFreesItsPlace() throws Exception {
        var impatient = new InputCache(disk, Duration.ofMillis(500), threads);
        var never = new CountDownLatch(1);
        InputLoan stuck = impatient.borrow(oneByte("stuck"), UUID.randomUUID(), (wanted, file, quota) -> {
            try {
                never.await();
            } catch (InterruptedException e) {
                throw new InterruptedIOException();
            }
        });
        assertThatThrownBy(() -> get(stuck)).hasMessageContaining("did not arrive within");
        await().untilAsserted(() -> assertThat(folder).isEmptyDirectory());
    }

    @Test
    void borrow_afterAFileWasChanged_fetchesAgain() throws Exception {
        InputKey wanted = stored(1);
        overwrite(get(cache.borrow(wanted, UUID.randomUUID(), blobClient)), new byte[1]);
        assertThat(get(cache.borrow(wanted, UUID.randomUUID(), blobClient))).hasSize(SIZE);
    }

    private static void overwrite(Path file, byte[] content) throws IOException {
        Files.write(Os.setMode(file, "rw-r--r--"), content);
    }

    @Test
    void borrow_inTheNextWorker_reusesOnlyIntactInputs(@TempDir Path index, @TempDir Path made) throws Exception {
        disk.index = new InputIndex(index, true);
        InputCache before = disk.cache(threads);
        InputKey intact = stored(made);
        InputKey damaged = stored(2);
        InputKey decrypted = stored(3);
        get(before.borrow(intact, UUID.randomUUID(), blobClient));
        get(before.borrow(decrypted, UUID.randomUUID(), blobClient::copy));
        Path file = get(before.borrow(damaged, UUID.randomUUID(), blobClient));
        byte[] content = Files.readAllBytes(file);
        overwrite(file, new byte[SIZE]);
        Files.writeString(index.resolve("malformed"), "1 2");
        List<InputKey> fetched = new CopyOnWriteArrayList<>();
        InputCache.InputSource counting = (wanted, to, quota) -> {
            fetched.add(wanted);
            blobClient.copy(wanted, to, quota);
        };

        InputCache after = disk.cache(threads);

        assertThat(get(after.borrow(intact, UUID.randomUUID(), counting)).resolve("a/b/one.txt"))
                .hasContent("eins");
        assertThat(get(after.borrow(damaged, UUID.randomUUID(), counting))).hasBinaryContent(content);
        get(after.borrow(decrypted, UUID.randomUUID(), counting));
        assertThat(fetched).containsExactly(damaged, decrypted);
    }

    @Test
    void borrow_inTheNextWorker_evictsEarlierInputsForRoom(@TempDir Path index) throws Exception {
        disk.index = new InputIndex(index, true);
        Path earlier = get(disk.cache(threads).borrow(stored(1), UUID.randomUUID(), blobClient));
        disk.freeBytes = 2 * CHARGED;

        get(disk.cache(threads).borrow(stored(2), UUID.randomUUID(), blobClient));

        assertThat(earlier).doesNotExist();
        assertThat(index.toFile().list()).hasSize(1);
    }

    @Test
    void borrow_diskFillsUpDuringTheFetch_isAFaultUntilThereIsRoom() throws Exception {
        InputLoan loan = cache.borrow(stored(1), UUID.randomUUID(), (wanted, file, quota) -> {
            disk.freeBytes = 0;
            throw new IOException("No space left on device");
        });

        WorkerFault fault = WorkerFault.in(catchThrowable(() -> get(loan)));

        assertThat(fault.persists()).isTrue();
        disk.freeBytes = 100 * SIZE;
        assertThat(fault.isOver()).isTrue();
    }

    @Test
    void borrow_refusedInputThatAnotherTaskNowUses_endsTheFault() throws Exception {
        InputKey wanted = stored(1);
        disk.freeBytes = 0;
        WorkerFault fault =
                WorkerFault.in(catchThrowable(() -> get(cache.borrow(wanted, UUID.randomUUID(), blobClient))));
        disk.freeBytes = 3 * CHARGED;
        get(cache.borrow(wanted, UUID.randomUUID(), blobClient));
        disk.freeBytes -= CHARGED;

        assertThat(fault.isOver()).isTrue();
    }

    @Test
    void borrow_malformedDataOnAHealthyDisk_isNoFault() throws Exception {
        InputLoan loan = cache.borrow(stored(1), UUID.randomUUID(), (wanted, file, quota) -> {
            Files.createFile(file);
            Files.createFile(file);
        });
        assertThatThrownBy(() -> get(loan)).matches(failure -> WorkerFault.in(failure) == null);
    }

    @Test
    void open_withoutRoom_isAFaultOnlyIfTheDataExists() throws Exception {
        List<WorkerFault> faults = new CopyOnWriteArrayList<>();
        InputProvider inputs = new CachedInputProvider(
                        new InputDownloads(cache, null, threads),
                        path -> path,
                        client,
                        UUID.randomUUID(),
                        name -> CompletableFuture.completedFuture(Optional.empty()))
                .reportingTo(faults::add);
        BlobReference real = stored(1).content();
        disk.freeBytes = SIZE;

        for (long invented : new long[] {SIZE + 1, 1L << 30, 1L << 55}) {
            String name = new BlobReference(invented, real.root()).toString();
            assertThat(inputs.open(new ChunkRequest.OpenInput(1, name)).get()).isInstanceOf(Reply.Refused.class);
        }
        assertThat(faults).isEmpty();
        inputs.open(new ChunkRequest.OpenInput(2, real.toString())).get();
        assertThat(faults).singleElement().returns(true, WorkerFault::persists);
    }

    @Test
    void borrow_afterTheCacheWasDeleted_fetchesAgain() throws Exception {
        InputKey wanted = stored(1);
        get(cache.borrow(wanted, UUID.randomUUID(), blobClient));
        TreeDeleter.delete(folder);
        assertThat(get(cache.borrow(wanted, UUID.randomUUID(), blobClient))).hasSize(SIZE);
    }

    @Test
    void borrow_afterOneFileOfAFolderWasDeleted_fetchesAgain(@TempDir Path made) throws Exception {
        InputKey wanted = stored(made);
        Files.delete(get(cache.borrow(wanted, UUID.randomUUID(), blobClient)).resolve("a/b/one.txt"));
        await().untilAsserted(() -> assertThat(
                        get(cache.borrow(wanted, UUID.randomUUID(), blobClient)).resolve("a/b/one.txt"))
                .hasContent("eins"));
    }
}
