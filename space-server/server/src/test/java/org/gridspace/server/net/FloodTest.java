package org.gridspace.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import net.jini.core.lease.Lease;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.server.contract.Note;
import org.gridspace.vocabulary.EncodedTemplate;
import org.gridspace.vocabulary.MatchKind;
import org.gridspace.wire.Request;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Floods the test's own server with misbehaving connections and checks that regular clients are still served. */
class FloodTest {
    private static final int CONNECTIONS = 10_000;

    /**
     * The number of connections to keep open. The server allows 1,024 pending connections, so it has closed the older
     * ones. One process could not hold both ends of all connections.
     */
    private static final int KEPT = 1_500;

    private final Queue<AutoCloseable> open = new ArrayDeque<>();
    private final List<AutoCloseable> deaf = new ArrayList<>();
    private SpaceServer server;

    @AfterEach
    void stop() throws Exception {
        closeAll();
        server.close();
    }

    private void closeAll() throws Exception {
        open.addAll(deaf);
        while (!open.isEmpty()) {
            open.remove().close();
        }
    }

    private static long directBytes() {
        return ((ByteBufAllocatorMetricProvider) ByteBufAllocator.DEFAULT)
                .metric()
                .usedDirectMemory();
    }

    @Test
    void connections_thatAreSilentSlowUnreadableOrDeaf_keepNobodyOutAndFillNoMemory() throws Exception {
        ConnectionLimits limits = ConnectionLimits.standard();
        server = SpaceServer.start(new SpaceServerConfig("flooded", "127.0.0.1", 0, UUID.randomUUID(), limits));
        var space = new RemoteSpace(server.address());
        var large = new QueuedTaskEntry();
        large.task = new byte[2 << 20];
        space.write(large, null, Lease.FOREVER);
        long before = directBytes();

        var random = new Random(1);
        for (int i = 0; i < CONNECTIONS; i++) {
            misbehave(i, random);
            if (i % 500 == 0) {
                try (SpaceClient newcomer = SpaceClient.connect(server.address())) {
                    newcomer.write(new Note("a", i), Lease.FOREVER).get(2, TimeUnit.MINUTES);
                }
                assertThat(space.take(new Note("a", i), null, 0)).isNotNull();
                assertThat(directBytes() - before).isLessThan(3 * limits.heldBytes());
            }
        }

        closeAll();
        assertThat(((QueuedTaskEntry) space.take(new QueuedTaskEntry(), null, 0)).task)
                .hasSize(2 << 20);
        space.client().close();
    }

    private void misbehave(int number, Random random) throws Exception {
        if (number % 20 == 0) {
            var client = new RawClient(server.address()).greet().open();
            deaf.add(client);
            client.send(LongStream.range(2, 10)
                    .mapToObj(n -> new Request.Match(n, MatchKind.READ, 0, new EncodedTemplate(0, new byte[0]), 0, 0))
                    .toArray(Request[]::new));
            return;
        }
        var socket = new Socket(server.address().host(), server.address().port());
        socket.setSoLinger(true, 0);
        open.add(socket);
        var bytes = new byte[List.of(0, 1, 64).get(number % 3)];
        random.nextBytes(bytes);
        socket.getOutputStream().write(bytes);
        if (open.size() > KEPT) {
            open.remove().close();
        }
    }
}
