package org.gridspace.worker.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.client.chunk.ChunkNotFoundException;
import org.gridspace.common.DaemonThreads;
import org.gridspace.job.ChunkHolderEntry;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Sockets;
import org.gridspace.testkit.PortReservations;
import org.gridspace.vocabulary.ChunkHash;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ChunkExchangeTest extends SwarmScenario {
    private static final int SMALL = 10_000;

    private final Logger banLog = Logger.getLogger(BannedPeers.class.getName());
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    /** What a faulty peer does after it has claimed all chunks. */
    enum Fault {
        STALLS(false),
        DIES_WITHIN_A_CHUNK(false),
        DENIES_EVERY_CHUNK(false),
        SENDS_WRONG_BYTES(true),
        SENDS_A_HUGE_PART(true),
        SENDS_AN_EMPTY_PART(true),
        REPEATS_ITS_CLAIMS(true),
        SENDS_AN_UNKNOWN_OPCODE(true);

        final boolean isLie;

        Fault(boolean isLie) {
            this.isLie = isLie;
        }
    }

    @BeforeEach
    void start() throws IOException {
        startHost(Identity.ANONYMOUS);
        banLog.setFilter(record -> !warnings.add(record.getMessage()));
        closing(() -> banLog.setFilter(null));
    }

    private Worker worker() throws IOException {
        return new Worker(Identity.ANONYMOUS, PeerSettings.DEFAULT);
    }

    /** Stores data that the host has already sent, so that the next worker looks for peers before it gets a chunk. */
    private Data sentBefore(int... lengths) throws IOException {
        Data data = store(lengths);
        new Worker(Identity.ANONYMOUS, new PeerSettings(PeerSettings.Upload.NONE, 0)).download(data);
        return data;
    }

    @Test
    void eightWorkers_startTogether_costTheHostAtMostOneAndAHalfCopies() throws Exception {
        Data data = store(32 * CHUNK + 1);
        List<Callable<?>> downloads = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            Worker worker = worker();
            downloads.add(() -> worker.download(data));
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        closing(threads::shutdownNow);

        for (Future<?> each : downloads.stream().map(threads::submit).toList()) {
            each.get();
        }

        assertThat(host.sentChunkBytes()).isBetween(data.length(), data.length() * 3 / 2);
    }

    @Test
    void download_manySmallBlobs_sharesThemAsOneList() throws Exception {
        Data data = store(IntStream.range(0, 200).map(i -> i * 100).toArray());
        worker().download(data);
        Worker second = worker();

        second.downloadWithPeer(data);

        assertThat(holders(data)).hasSize(2);
    }

    @Test
    void download_repeatedStoredAndUnwantedChunks_fetchesOnlyTheRest() throws Exception {
        Data data = store(List.of(new byte[3 * CHUNK], new byte[CHUNK], new byte[] {1}, new byte[] {2}));
        var storage = new MemoryStorage(data.bytes()) {
            @Override
            public boolean wants(int blob) {
                return blob != 2;
            }
        };
        storage.write(3, 0, new byte[] {2});
        Worker worker = worker();

        worker.exchange.download(worker.client, job, data.blobs(), storage);

        assertThat(worker.exchange.bytesFromHosts()).isEqualTo(CHUNK);
        storage.write(2, 0, new byte[] {1});
        assertThat(storage.isComplete()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void download_faultyPeer_isCompletedByTheHost(Fault fault) throws Exception {
        Data data = sentBefore(SMALL, SMALL, SMALL);
        ServerSocket peer = closing(new ServerSocket(0, 0, LOOPBACK));
        var connections = new AtomicInteger();
        DaemonThreads.start(
                "faulty-peer",
                () -> Sockets.acceptAll(peer, socket -> {
                    connections.incrementAndGet();
                    misbehave(closing(socket), fault);
                }));
        directory(data)
                .add(new InetSocketAddress(LOOPBACK, peer.getLocalPort()), UUID.randomUUID(), null)
                .join();
        Worker worker = worker();

        worker.download(data, () -> fault.isLie ? !warnings.isEmpty() : connections.get() > 0)
                .close();

        assertThat(worker.exchange.bytesFromPeers()).isZero();
        if (fault.isLie) {
            assertThat(warnings).singleElement().asString().contains(":" + peer.getLocalPort(), job.toString());
            worker.download(data);
            assertThat(connections).hasValue(1);
        } else {
            assertThat(warnings).isEmpty();
        }
    }

    private static void misbehave(Socket socket, Fault fault) {
        try (socket) {
            var in = socket.getInputStream();
            var out = new DataOutputStream(socket.getOutputStream());
            in.readNBytes(21);
            claimAll(out);
            out.write(PeerProtocol.END);
            for (int opcode = in.read(); opcode >= 0; opcode = in.read()) {
                in.readNBytes(opcode == PeerProtocol.GET ? ChunkHash.BYTES : 0);
                switch (fault) {
                    case STALLS -> in.readAllBytes();
                    case DIES_WITHIN_A_CHUNK -> {
                        sendPart(out, SMALL, SMALL / 2);
                        return;
                    }
                    case DENIES_EVERY_CHUNK -> {}
                    case SENDS_WRONG_BYTES -> sendPart(out, SMALL, SMALL);
                    case SENDS_A_HUGE_PART -> sendPart(out, Integer.MAX_VALUE, 0);
                    case SENDS_AN_EMPTY_PART -> sendPart(out, 0, 0);
                    case REPEATS_ITS_CLAIMS -> claimAll(out);
                    case SENDS_AN_UNKNOWN_OPCODE -> out.write(0xff);
                }
                out.write(PeerProtocol.END);
            }
        } catch (IOException expected) {
            // The worker has closed the connection.
        }
    }

    private static void claimAll(DataOutputStream out) throws IOException {
        out.write(PeerProtocol.HAVE);
        for (int value : new int[] {3, 0, 1, 2}) {
            out.writeInt(value);
        }
    }

    private static void sendPart(DataOutputStream out, int declaredBytes, int bytes) throws IOException {
        out.write(PeerProtocol.PART);
        out.writeInt(declaredBytes);
        out.write(new byte[bytes]);
    }

    @Test
    void download_deadAndSilentHoldersCameFirst_findsTheHonestOne() throws Exception {
        Data data = sentBefore(SMALL, SMALL);
        HolderDirectory directory = directory(data);
        directory
                .add(new InetSocketAddress(LOOPBACK, PortReservations.reserve()), UUID.randomUUID(), null)
                .join();
        for (int i = 0; i < PeerSelector.MAX_PEERS; i++) {
            ServerSocket silent = closing(new ServerSocket(0, 0, LOOPBACK));
            directory
                    .add(new InetSocketAddress(LOOPBACK, silent.getLocalPort()), UUID.randomUUID(), null)
                    .join();
        }
        master.write(ChunkHolderEntry.template(job, ChunkList.contentName(data.blobs())), 60_000)
                .join();
        worker().seed(data, data.storage());
        Worker worker = worker();

        worker.downloadWithPeer(data);

        assertThat(worker.exchange.bytesFromPeers()).isPositive();
    }

    @Test
    void sample_manyHolders_readsFewAndReachesAll() throws Exception {
        Data data = store(1);
        HolderDirectory directory = directory(data);
        for (int i = 0; i < 100; i++) {
            directory
                    .add(new InetSocketAddress(LOOPBACK, 2_000 + i), UUID.randomUUID(), null)
                    .join();
        }
        assertThat(directory.sample().join()).hasSizeLessThan(100);

        Set<Integer> seen = new HashSet<>();
        for (int i = 0; i < 1_000 && seen.size() < 100; i++) {
            directory.sample().join().forEach(entry -> seen.add(entry.port));
        }

        assertThat(seen).hasSize(100);
    }

    @Test
    void download_fails_reportsTheCauseAndOffersNothing() throws Exception {
        Data data = store(SMALL);
        Worker worker = worker();
        var diskFull = new IOException("disk full");
        var broken = new MemoryStorage(data.bytes()) {
            @Override
            public void write(int blob, int index, byte[] chunk) throws IOException {
                throw diskFull;
            }
        };
        assertThatThrownBy(() -> worker.exchange.download(worker.client, job, data.blobs(), broken))
                .isSameAs(diskFull);
        await().until(() -> holders(data).isEmpty());

        List<BlobReference> unknown = List.of(new BlobReference(1, new ChunkHash(1, 2, 3, 4)));
        assertThatThrownBy(() -> worker.exchange.download(worker.client, job, unknown, data.storage()))
                .isInstanceOf(ChunkNotFoundException.class);

        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> worker.download(data)).isInstanceOf(InterruptedIOException.class);
        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void upload_needsTheTicketOfTheChunksOwnList() throws Exception {
        Data open = store(SMALL);
        Data other = store(SMALL);
        Worker worker = worker();
        worker.seed(open, open.storage());
        worker.seed(other, other.storage());
        ChunkHolderEntry holder = holders(open).get(0);

        Socket socket = connect(Identity.ANONYMOUS, holder, holder.ticket);

        assertThat(get(socket, open.firstChunk())).isEqualTo(SMALL);
        assertThat(get(socket, other.firstChunk())).isZero();
        assertThat(get(connect(Identity.ANONYMOUS, holder, UUID.randomUUID()), open.firstChunk()))
                .isNegative();
        socket.getOutputStream().write(0x7f);
        assertThat(get(socket, open.firstChunk())).isNegative();
    }

    @Test
    void upload_suspendedOrClosed_endsAndIsNoLongerOffered() throws Exception {
        Data data = store(SMALL);
        Worker worker = worker();
        ChunkExchange.Share share = worker.seed(data, data.storage());

        for (Runnable stop : List.<Runnable>of(() -> worker.exchange.suspend(true), share::close)) {
            worker.exchange.suspend(false);
            ChunkHolderEntry holder =
                    await().until(() -> holders(data), all -> !all.isEmpty()).get(0);
            Socket socket = connect(Identity.ANONYMOUS, holder, holder.ticket);
            assertThat(get(socket, data.firstChunk())).isEqualTo(SMALL);

            stop.run();

            assertThat(get(socket, data.firstChunk())).isNegative();
            await().until(() -> holders(data).isEmpty());
        }
    }

    @Test
    void ticket_afterTwoRenewals_isRefused() throws Exception {
        Data data = store(SMALL);
        PeerServer server = closing(new PeerServer(Identity.ANONYMOUS, PeerSettings.DEFAULT));
        var chunks =
                new ChunkList(master.blobClient(), data.blobs(), data.storage().filled());
        var advertisement = new Advertisement(server, server.listenOn(LOOPBACK), directory(data), chunks);
        advertisement.renew().join();
        ChunkHolderEntry first = holders(data).get(0);
        Socket socket = connect(Identity.ANONYMOUS, first, first.ticket);

        advertisement.renew().join();
        assertThat(get(socket, data.firstChunk())).isEqualTo(SMALL);
        advertisement.renew().join();

        assertThat(get(socket, data.firstChunk())).isNegative();
        await().until(() -> holders(data).size() == 1);
    }

    @Test
    void upload_withARateLimit_neverExceedsIt() throws Exception {
        int rate = 400_000;
        Data data = store(rate / 2);
        long start = System.nanoTime();
        Worker worker = new Worker(Identity.ANONYMOUS, new PeerSettings(PeerSettings.Upload.ALL, rate));
        worker.seed(data, data.storage());
        ChunkHolderEntry holder = holders(data).get(0);

        for (int i = 0; i < 4; i++) {
            assertThat(get(connect(Identity.ANONYMOUS, holder, holder.ticket), data.firstChunk()))
                    .isEqualTo(rate / 2);
        }

        double secondsWithBurst = (System.nanoTime() - start) / 1e9 + 1;
        assertThat(worker.exchange.bytesUploaded()).isBetween(2L * rate, (long) (secondsWithBurst * rate));
    }

    @Test
    void canShare_littleOrExcessiveData_isFalse() {
        var root = new ChunkHash(1, 2, 3, 4);
        var jar = new BlobReference(100_000, root);

        assertThat(ChunkExchange.canShare(master, Collections.nCopies(10, jar))).isFalse();
        assertThat(ChunkExchange.canShare(master, Collections.nCopies(100, jar)))
                .isTrue();
        assertThat(ChunkExchange.canShare(master, List.of(new BlobReference(Long.MAX_VALUE, root))))
                .isFalse();
    }
}
