package org.gridspace.benchmarks.grid;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.gridspace.common.DaemonThreads;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DelayProxyTest {
    private static final Duration DELAY = Duration.ofMillis(100);
    private static final int READ_TIMEOUT_MILLIS = 30_000;

    private final InetAddress loopback = InetAddress.getLoopbackAddress();
    private final ServerSocket listener = new ServerSocket(0, 1, loopback);
    private final DelayProxy proxy = DelayProxy.start(new InetSocketAddress(loopback, listener.getLocalPort()), DELAY);
    private final Socket client = new Socket(loopback, proxy.port());
    private final Socket server = listener.accept();

    DelayProxyTest() throws IOException {
        client.setSoTimeout(READ_TIMEOUT_MILLIS);
        server.setSoTimeout(READ_TIMEOUT_MILLIS);
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
        proxy.close();
        listener.close();
    }

    @Test
    void forward_inEachDirection_takesAtLeastTheDelay() throws IOException {
        assertThat(timeOneByte(client, server)).isGreaterThanOrEqualTo(DELAY);
        assertThat(timeOneByte(server, client)).isGreaterThanOrEqualTo(DELAY);
    }

    @Test
    void forward_manyChunks_keepsTheirOrderAndDoesNotAddUpTheirDelays() throws Exception {
        int chunks = 200;
        byte[] sent = new byte[chunks * 64 * 1024];
        new Random(1).nextBytes(sent);
        long start = System.nanoTime();
        var writer = new FutureTask<>(() -> {
            client.getOutputStream().write(sent);
            client.shutdownOutput();
            return true;
        });
        DaemonThreads.start("test-writer", writer);
        byte[] received = server.getInputStream().readAllBytes();
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(DELAY.multipliedBy(chunks / 2));
        assertThat(writer.get()).isTrue();
        assertThat(received).isEqualTo(sent);
    }

    @Test
    void forward_afterTheClientHasFinishedWriting_stillDeliversTheReply() throws IOException {
        client.shutdownOutput();
        assertThat(server.getInputStream().read()).isEqualTo(-1);
        server.getOutputStream().write(7);
        server.close();
        assertThat(client.getInputStream().readAllBytes()).containsExactly(7);
    }

    @Test
    void close_withAnOpenConnection_endsItOnBothSides() throws IOException {
        timeOneByte(client, server);
        proxy.close();
        assertThat(client.getInputStream().read()).isEqualTo(-1);
        assertThat(server.getInputStream().read()).isEqualTo(-1);
    }

    private static Duration timeOneByte(Socket from, Socket to) throws IOException {
        long start = System.nanoTime();
        from.getOutputStream().write(42);
        assertThat(to.getInputStream().read()).isEqualTo(42);
        return Duration.ofNanos(System.nanoTime() - start);
    }
}
