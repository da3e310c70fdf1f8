package org.gridspace.server.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.chunk.BlobClient;
import org.gridspace.client.chunk.BlobInputStream;
import org.gridspace.client.chunk.BlobOutputStream;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.client.session.ChunkConnection;
import org.gridspace.client.session.Endpoint;
import org.gridspace.keys.Identity;
import org.gridspace.server.chunk.ChunkService;
import org.gridspace.testkit.LiveDirectoryReader;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.wire.ChunkRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.gridspace.wire.WireLimits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChunksOverTheWireTest {
    @TempDir
    private Path folder;

    private final List<SpaceServer> servers = new ArrayList<>();
    private SpaceServer server;
    private SpaceClient client;
    private BlobClient blobClient;

    @BeforeEach
    void start() throws IOException {
        server = server(folder);
        client = SpaceClient.connect(server.address());
        blobClient = client.blobClient();
    }

    @AfterEach
    void stop() {
        client.close();
        servers.forEach(SpaceServer::close);
    }

    private SpaceServer server(Path kept) throws IOException {
        SpaceServer started = SpaceServer.start(new SpaceServerConfig(
                "pieces", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard(), false, kept));
        servers.add(started);
        return started;
    }

    private static byte[] random(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    private BlobReference store(byte[] bytes) throws IOException {
        try (BlobOutputStream out = blobClient.store()) {
            out.write(bytes);
            return out.finish();
        }
    }

    private byte[] read(BlobReference what) throws IOException {
        try (BlobInputStream in = blobClient.read(what)) {
            return in.readAllBytes();
        }
    }

    private long files() {
        return LiveDirectoryReader.files(folder).size();
    }

    @Test
    void read_whatWasStoredOfAnyLength_isTheSame() throws IOException {
        int chunk = WireLimits.CHUNK_BYTES;
        for (int length : new int[] {0, 1, chunk - 1, chunk, chunk + 1, 2 * chunk, 9 * chunk + 5}) {
            byte[] bytes = random(length);
            BlobReference stored = store(bytes);
            assertThat(stored.length()).isEqualTo(length);
            assertThat(read(stored)).as("%d bytes", length).isEqualTo(bytes);
        }
    }

    @Test
    void store_sameBytesAgain_takesNoMoreOfTheDisk() throws IOException {
        byte[] bytes = random(3 * WireLimits.CHUNK_BYTES);
        BlobReference first = store(bytes);
        long files = files();
        assertThat(store(bytes)).isEqualTo(first);
        assertThat(files()).isEqualTo(files).isEqualTo(4); // three chunks and the list of their hashes
    }

    @Test
    void drop_nobodyElseHasStoredIt_leavesNothing() throws IOException {
        BlobReference stored = store(random(70 * WireLimits.CHUNK_BYTES));
        assertThat(blobClient.renew(stored)).isTrue();
        assertThat(blobClient.renew(stored)).isTrue();
        blobClient.drop(stored);
        assertThat(files()).isZero();
        assertThat(blobClient.renew(stored)).isFalse();
        assertThatThrownBy(() -> read(stored)).hasMessageContaining("no longer have chunk");
    }

    /** Two results that start with zeros share chunks, and each contains the same chunk several times. */
    @Test
    void drop_othersHaveStoredPartOfIt_leavesThatWhole() throws IOException {
        byte[] one = new byte[9 * WireLimits.CHUNK_BYTES + 1];
        byte[] other = new byte[9 * WireLimits.CHUNK_BYTES + 2];
        BlobReference first = store(one);
        BlobReference second = store(other);
        assertThat(read(first)).isEqualTo(one);
        blobClient.drop(first);
        assertThat(read(second)).isEqualTo(other);
        blobClient.drop(second);
        assertThat(files()).isZero();
    }

    @Test
    void put_underAnotherName_isRefused() throws IOException {
        try (ChunkConnection line = ChunkConnection.openBetweenHosts(endpoint(server), Identity.ANONYMOUS)) {
            ChunkHash name = ChunkHash.of(new byte[] {1});
            assertThatThrownBy(() -> line.ask(n -> new ChunkRequest.Put(n, name, new byte[] {2}))
                            .answer())
                    .isInstanceOf(ChunkConnection.Refused.class);
            assertThat(line.ask(n -> new ChunkRequest.Find(n, List.of(name))).answer())
                    .isEqualTo(new Reply.ChunksMissing(2, List.of(name)));
        }
    }

    @Test
    void chunkRequest_inASession_endsTheConnection() throws IOException {
        try (RawClient raw = new RawClient(server.address()).greet().open()) {
            raw.send((Request) new ChunkRequest.Get(2, ChunkHash.of(new byte[1])));
            assertThat(raw.isClosedByServer()).isTrue();
        }
    }

    private static Endpoint endpoint(SpaceServer of) {
        return new Endpoint("127.0.0.1", of.address().port(), of.address().spaceId(), "pieces");
    }

    /** Simulates two hosts that replicate one space. */
    @Test
    void chunkOfAReplicatedSpace_isAtTheOtherHostToo_andFoundThere(@TempDir Path others) throws Exception {
        SpaceServer other = server(others);
        byte[] bytes = random(1000);
        ChunkHash name = ChunkHash.of(bytes);
        try (ChunkService desk = new ChunkService(null, Identity.ANONYMOUS);
                ChunkService.Session visitor = desk.openClientSession(() -> List.of(endpoint(other)));
                ChunkService late = new ChunkService(null, Identity.ANONYMOUS);
                ChunkService.Session visitorOfLate = late.openClientSession(() -> List.of(endpoint(other)))) {
            assertThat(ask(visitor, new ChunkRequest.Put(1, name, bytes))).isEqualTo(new Reply.Done(1));
            Reply found = ask(visitorOfLate, new ChunkRequest.Get(2, name));
            assertThat(found)
                    .isInstanceOfSatisfying(
                            Reply.ChunkIs.class,
                            chunk -> assertThat(chunk.bytes()).isEqualTo(bytes));
        }
    }

    private static Reply ask(ChunkService.Session visitor, ChunkRequest request) throws Exception {
        var answer = new CompletableFuture<Reply>();
        visitor.ask(request, answer::complete);
        return answer.get();
    }
}
