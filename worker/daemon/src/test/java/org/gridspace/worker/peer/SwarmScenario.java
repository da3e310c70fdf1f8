package org.gridspace.worker.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import javax.net.ssl.SSLException;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.chunk.BlobOutputStream;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.job.ChunkHolderEntry;
import org.gridspace.keys.GridSockets;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.wire.WireLimits;
import org.junit.jupiter.api.AfterEach;

/** Base class for tests with a space and several exchanges on loopback. */
abstract class SwarmScenario {
    static final int CHUNK = WireLimits.CHUNK_BYTES;
    static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final Deque<AutoCloseable> open = new ConcurrentLinkedDeque<>();
    private final Random random = new Random(1);

    SpaceServer host;
    SpaceClient master;
    UUID job = UUID.randomUUID();

    /** Blobs that the host has. */
    record Data(List<byte[]> bytes, List<BlobReference> blobs) {
        long length() {
            return blobs.stream().mapToLong(BlobReference::length).sum();
        }

        MemoryStorage storage() {
            return new MemoryStorage(bytes);
        }

        ChunkHash firstChunk() {
            return ChunkHash.of(bytes.get(0), 0, Math.min(CHUNK, bytes.get(0).length));
        }
    }

    /** The parts of a worker that share data. */
    final class Worker {
        final SpaceClient client;
        final ChunkExchange exchange;

        Worker(Identity identity, PeerSettings settings) throws IOException {
            client = closing(SpaceClient.connect(host.address(), identity));
            exchange = closing(new ChunkExchange(GridNetwork.loopback(identity), settings));
        }

        ChunkExchange.Share download(Data data) throws IOException {
            return download(data, () -> true);
        }

        /** Downloads data of several chunks, of which a peer must send at least one. */
        void downloadWithPeer(Data data) throws IOException {
            download(data, () -> exchange.bytesFromPeers() > 0);
        }

        /** Delays all writes until a condition holds, so that the host cannot finish before a peer has had its turn. */
        ChunkExchange.Share download(Data data, Callable<Boolean> mayWrite) throws IOException {
            var storage = new MemoryStorage(data.bytes()) {
                private volatile boolean isOpen;

                @Override
                public void write(int blob, int index, byte[] chunk) throws IOException {
                    if (!isOpen) {
                        await().until(mayWrite);
                        isOpen = true;
                    }
                    super.write(blob, index, chunk);
                }
            };
            ChunkExchange.Share share = exchange.download(client, job, data.blobs(), storage);
            assertThat(storage.isComplete()).isTrue();
            return share;
        }

        /** Offers data that the worker already has, and waits until other workers can find it. */
        ChunkExchange.Share seed(Data data, MemoryStorage storage) throws Exception {
            int before = holders(data).size();
            ChunkExchange.Share share = exchange.download(client, job, data.blobs(), storage.filled());
            await().until(() -> holders(data).size() > before);
            return share;
        }
    }

    void startHost(Identity identity) throws IOException {
        var config =
                new SpaceServerConfig("swarm", GridNetwork.LOOPBACK, 0, UUID.randomUUID(), ConnectionLimits.standard());
        host = closing(SpaceServer.start(config.as(identity)));
        master = closing(SpaceClient.connect(host.address(), identity));
    }

    <T extends AutoCloseable> T closing(T resource) {
        open.push(resource);
        return resource;
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
    }

    /** Stores blobs of random bytes with the given lengths. */
    Data store(int... lengths) throws IOException {
        List<byte[]> blobs = new ArrayList<>();
        for (int length : lengths) {
            var bytes = new byte[length];
            random.nextBytes(bytes);
            blobs.add(bytes);
        }
        return store(blobs);
    }

    Data store(List<byte[]> blobs) throws IOException {
        List<BlobReference> references = new ArrayList<>();
        for (byte[] bytes : blobs) {
            try (BlobOutputStream out = master.blobClient().store()) {
                out.write(bytes);
                references.add(out.finish());
            }
        }
        return new Data(blobs, references);
    }

    HolderDirectory directory(Data data) {
        return new HolderDirectory(master, job, ChunkList.contentName(data.blobs()));
    }

    List<ChunkHolderEntry> holders(Data data) {
        return directory(data).sample().join();
    }

    /** Connects to a holder as another worker would, and presents a ticket. */
    Socket connect(Identity identity, ChunkHolderEntry holder, UUID ticket) throws IOException {
        Socket socket = closing(GridSockets.toAnyMember(identity).createSocket());
        socket.connect(new InetSocketAddress(LOOPBACK, holder.port));
        socket.getOutputStream()
                .write(ByteBuffer.allocate(20)
                        .putInt(PeerProtocol.MAGIC)
                        .putLong(ticket.getMostSignificantBits())
                        .putLong(ticket.getLeastSignificantBits())
                        .array());
        return socket;
    }

    /** Requests a chunk, and returns how many of its bytes arrive, or -1 if the holder closes the connection. */
    static int get(Socket socket, ChunkHash name) throws IOException {
        ByteBuffer request = ByteBuffer.allocate(1 + ChunkHash.BYTES).put((byte) PeerProtocol.GET);
        name.write(request);
        try {
            socket.getOutputStream().write(request.array());
            var in = new DataInputStream(socket.getInputStream());
            int received = 0;
            for (int opcode = in.read(); opcode != PeerProtocol.END; opcode = in.read()) {
                if (opcode < 0) {
                    return -1;
                }
                int count = in.readInt();
                in.readFully(new byte[opcode == PeerProtocol.PART ? count : count * Integer.BYTES]);
                received += opcode == PeerProtocol.PART ? count : 0;
            }
            return received;
        } catch (SocketException | SSLException reset) {
            return -1;
        }
    }
}
