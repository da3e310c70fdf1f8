package org.gridspace.grid.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.client.chunk.BlobClient;
import org.gridspace.client.chunk.BlobOutputStream;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.client.session.ChunkConnection;
import org.gridspace.client.session.Endpoint;
import org.gridspace.code.TaskOutcomeSerializer;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.state.JobWarnings;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.job.JobKey;
import org.gridspace.job.JobTrust;
import org.gridspace.job.LocalResult;
import org.gridspace.job.OwnerSecret;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.ResultFolder;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.testkit.LiveDirectoryReader;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.wire.WireLimits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LargeResultFetcherTest {
    private static final double[] VALUE = new double[1 << 18]; // two chunks

    @TempDir
    private Path folder;

    private final TaskFuture<Object> future = new TaskFuture<>(() -> "local", Runnable::run);
    /** The number of upcoming connection attempts that will fail. */
    private final AtomicInteger failures = new AtomicInteger();

    private final CountDownLatch tried = new CountDownLatch(1);
    private SpaceServer server;
    private BlobClient blobClient;
    private ResultReader reader;

    @BeforeEach
    void start() throws IOException {
        server = SpaceServer.start(new SpaceServerConfig(
                "large", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard(), false, folder));
        blobClient = new BlobClient(this::connect);
        reader = new ResultReader(
                new JobAllowLists(Set.of(), List.of()), JobTrust.MAX_RESULT_BYTES, blobClient, new JobWarnings(false));
    }

    @AfterEach
    void stop() {
        blobClient.close();
        server.close();
    }

    private ChunkConnection connect() throws IOException {
        if (failures.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
            tried.countDown();
            throw new IOException("out of reach");
        }
        return ChunkConnection.openBetweenHosts(
                new Endpoint(
                        "127.0.0.1", server.address().port(), server.address().spaceId(), "large"),
                Identity.ANONYMOUS);
    }

    /** Stores a result as a worker does, and leaves no connection open. */
    private ResultEntry stored() throws IOException {
        ResultEntry result = ResultEntry.of(new UUID(1, 2), 0, ResultEntry.Kind.STORED);
        var workers = new BlobClient(this::connect);
        try (BlobOutputStream out = workers.store()) {
            out.write(TaskOutcomeSerializer.of(VALUE));
            result.value = out.finish().toByteArray();
        }
        workers.close();
        return result;
    }

    private long files() {
        return LiveDirectoryReader.files(folder).size();
    }

    @Test
    void complete_hostsAreAwayForAWhile_givesTheValueAndThenDropsIt() throws Exception {
        ResultEntry result = stored();
        assertThat(files()).isPositive();
        failures.set(2);
        reader.complete(future, result, true);
        assertThat(future.get()).isEqualTo(VALUE);
        assertThat(files()).isZero();
    }

    /** An untrusted worker could name an input of the job as its result. */
    @Test
    void completeOrDiscard_resultOfAnUntrustedWorker_deletesNothing() throws Exception {
        ResultEntry result = stored();
        long before = files();

        reader.complete(future, result, false);
        reader.discard(result, false);

        assertThat(future.get()).isEqualTo(VALUE);
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void complete_spaceIsLostMeanwhile_failsWithThatAndLeavesTheResult() throws Exception {
        ResultEntry result = stored();
        long files = files();
        failures.set(Integer.MAX_VALUE);
        reader.abort(new GridUnavailable("the space is lost"));
        reader.complete(future, result, false);
        assertThatThrownBy(future::get)
                .cause()
                .isInstanceOf(TaskFailed.class)
                .hasMessageContaining("the space is lost");
        assertThat(files()).isEqualTo(files);
    }

    @Test
    void complete_untrustedResultOverTheLimit_isRefusedWithTheOption() throws Exception {
        ResultEntry result = stored();
        var strict =
                new ResultReader(new JobAllowLists(Set.of(), List.of()), 1 << 10, blobClient, new JobWarnings(false));
        TaskFuture<Object> trusted = new TaskFuture<>(() -> "local", Runnable::run);

        strict.complete(future, result, false);
        strict.complete(trusted, result, true);

        assertThatThrownBy(future::get)
                .cause()
                .hasMessageContaining("acceptResultSize")
                .hasCauseInstanceOf(ResultRefusedException.class);
        assertThat(trusted.get()).isEqualTo(VALUE);
    }

    @Test
    void complete_untrustedResultThatStatesMoreThanItHas_allocatesNoRoomForIt() throws Exception {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        byte[] first = Arrays.copyOf(TaskOutcomeSerializer.of(new byte[32 << 20]), WireLimits.CHUNK_BYTES);
        ByteBuffer names = ByteBuffer.allocate(33 * ChunkHash.BYTES);
        store(first).root().write(names);
        ResultEntry result = ResultEntry.of(new UUID(1, 2), 0, ResultEntry.Kind.STORED);
        result.value = new BlobReference(33 << 20, store(names.array()).root()).toByteArray();
        long before = threads.getCurrentThreadAllocatedBytes();

        reader.complete(future, result, false);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(16 << 20);
        assertThatThrownBy(future::get).cause().isInstanceOf(TaskFailed.class);
    }

    private BlobReference store(byte[] bytes) throws IOException {
        try (BlobOutputStream out = blobClient.store()) {
            out.write(bytes);
            return out.finish();
        }
    }

    @Test
    void complete_resultIsGone_saysSo() throws Exception {
        ResultEntry result = stored();
        blobClient.drop(BlobReference.of(result.value));
        reader.complete(future, result, false);
        assertThatThrownBy(future::get)
                .cause()
                .isInstanceOf(TaskFailed.class)
                .hasMessageContaining("keep large results for one hour");
    }

    /** Cancelling the large result must not wait for the hosts either. */
    @Test
    void inTurn_hostsAreAway_smallResultsDoNotWaitForALargeOne() throws Exception {
        ResultEntry large = stored();
        failures.set(Integer.MAX_VALUE);
        var ended = new CompletableFuture<Void>();
        reader.schedule(large, () -> {
            reader.complete(future, large, false);
            ended.complete(null);
        });
        tried.await();
        ResultEntry small = ResultEntry.of(new UUID(1, 2), 1, ResultEntry.Kind.RETURNED);
        small.value = TaskOutcomeSerializer.of("small");
        TaskFuture<Object> other = new TaskFuture<>(() -> "local", Runnable::run);
        reader.schedule(small, () -> reader.complete(other, small, false));
        assertThat(other.isDone()).isTrue();
        assertThat(ended).isNotDone();
        future.cancel(false);
        failures.set(0);
        ended.get();
        assertThat(future.isCancelled()).isTrue();
    }

    @Test
    void schedule_twoLargeResults_areReadAtTheSameTime() throws Exception {
        var both = new Phaser(3);

        reader.schedule(stored(), both::arriveAndAwaitAdvance);
        reader.schedule(stored(), both::arriveAndAwaitAdvance);

        assertThat(both.awaitAdvanceInterruptibly(both.arrive(), 1, TimeUnit.MINUTES))
                .isEqualTo(1);
    }

    @Test
    void enqueue_resultsThatMayEachFillTheHeap_areReadInTurn() throws Exception {
        var fetcher = new LargeResultFetcher(blobClient);
        var first = new CompletableFuture<Void>();
        var second = new CompletableFuture<Boolean>();
        fetcher.enqueue(Integer.MAX_VALUE, () -> {
            tried.countDown();
            first.join();
        });
        tried.await();

        fetcher.enqueue(Integer.MAX_VALUE, () -> second.complete(first.isDone()));

        assertThatThrownBy(() -> second.get(100, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
        first.complete(null);
        assertThat(second.get()).isTrue();
    }

    @Test
    void complete_resultInAFile_isReadAndDeletedOnlyForATrustedWorker() throws Exception {
        JobKey key = JobKey.derive(UUID.randomUUID(), null, OwnerSecret.load(folder.resolve("secret")));
        var results = new ResultFolder(key);
        results.open();
        try {
            LocalResult name = LocalResult.unused(key);
            Path file = Files.write(name.path(), TaskOutcomeSerializer.of(VALUE));
            ResultEntry result = ResultEntry.of(new UUID(1, 2), 0, ResultEntry.Kind.STORED);
            result.value = new LocalResult(name.folder(), name.file(), Files.size(file)).toByteArray();

            TaskFuture<Object> untrusted = new TaskFuture<>(() -> "local", Runnable::run);
            reader.complete(untrusted, result, false);
            reader.discard(result, false);
            assertThatThrownBy(untrusted::get).hasMessageContaining("does not contain the location");

            reader.complete(future, result, true);
            assertThat(future.get()).isEqualTo(VALUE);
            assertThat(file).doesNotExist();

            TaskFuture<Object> late = new TaskFuture<>(() -> "local", Runnable::run);
            reader.complete(late, result, true);
            assertThatThrownBy(late::get).hasMessageContaining(file.toString());
        } finally {
            results.close();
        }
    }
}
