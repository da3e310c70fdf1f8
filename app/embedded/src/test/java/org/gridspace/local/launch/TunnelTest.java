package org.gridspace.local.launch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import org.gridspace.keys.Sockets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TunnelTest {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Closeable> open = new ArrayList<>();
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private ServerSocket server;
    private Socket pipe;
    private Tunnel worker;

    @BeforeEach
    void connect() throws IOException {
        server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        open.add(server);
        List<Socket> ends = pair();
        pipe = ends.get(0);
        worker = run(pipe, Socket::new);
        run(ends.get(1), () -> new Socket(server.getInetAddress(), server.getLocalPort()));
    }

    @AfterEach
    void close() {
        open.forEach(Sockets::closeQuietly);
        threads.shutdownNow();
    }

    private List<Socket> pair() throws IOException {
        var near = new Socket(server.getInetAddress(), server.getLocalPort());
        List<Socket> ends = List.of(near, server.accept());
        open.addAll(ends);
        return ends;
    }

    private Tunnel run(Socket end, Callable<Socket> connect) throws IOException {
        Tunnel tunnel = Tunnel.open(end.getInputStream(), end.getOutputStream());
        threads.submit(() -> {
            tunnel.run(lines::add, connect);
            return null;
        });
        return tunnel;
    }

    /** Returns the client's and the server's end of a connection through the tunnel. */
    private List<Socket> connection() throws IOException {
        List<Socket> local = pair();
        worker.forward(local.get(1));
        Socket far = server.accept();
        open.add(far);
        return List.of(local.get(0), far);
    }

    private Future<?> sendAndEnd(Socket socket, byte[] bytes) {
        return threads.submit(() -> {
            socket.getOutputStream().write(bytes);
            socket.shutdownOutput();
            return null;
        });
    }

    @Test
    void connection_inBothDirectionsAtOnce_carriesEveryByteAndTheEnd() throws Exception {
        var bytes = new byte[3 * StreamWindow.MAX_BYTES + 1];
        new Random(1).nextBytes(bytes);
        List<Socket> ends = connection();

        ends.forEach(end -> sendAndEnd(end, bytes));

        for (Socket end : ends) {
            assertThat(ByteBuffer.wrap(end.getInputStream().readAllBytes())).isEqualTo(ByteBuffer.wrap(bytes));
        }
    }

    @Test
    void connectionThatNobodyReads_holdsUpNeitherAnotherOneNorLines() throws Exception {
        Future<?> stuck = sendAndEnd(connection().get(0), new byte[16 * StreamWindow.MAX_BYTES]);
        List<Socket> other = connection();

        sendAndEnd(other.get(0), new byte[8 * StreamWindow.MAX_BYTES]);
        assertThat(other.get(1).getInputStream().readAllBytes()).hasSize(8 * StreamWindow.MAX_BYTES);
        worker.sendLine("größer");

        assertThat(lines.take()).isEqualTo("größer");
        assertThat(stuck).isNotDone();
    }

    @Test
    void endOfThePipe_endsBothSidesOfAConnection() throws Exception {
        List<Socket> ends = connection();

        pipe.close();

        for (Socket end : ends) {
            assertThat(end.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void connectionThatTheOtherSideCannotOpen_ends() throws Exception {
        List<Socket> local = pair();
        server.close();

        worker.forward(local.get(1));

        assertThat(local.get(0).getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void textOrAHugeFrame_isRefused() {
        byte[] huge = ByteBuffer.allocate(Tunnel.HEADER_BYTES)
                .put(Tunnel.DATA)
                .putInt(1)
                .putInt(Integer.MAX_VALUE)
                .array();
        for (byte[] bytes : List.of("srun: error\n".getBytes(UTF_8), huge)) {
            Tunnel tunnel = Tunnel.open(new ByteArrayInputStream(bytes), OutputStream.nullOutputStream());
            assertThatThrownBy(() -> tunnel.run(lines::add, Socket::new))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("connection");
        }
    }
}
