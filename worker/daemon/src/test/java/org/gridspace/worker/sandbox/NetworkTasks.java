package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.io.InputStream;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.URL;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.gridspace.task.GridCallable;

/** Tasks that try to use the network. */
final class NetworkTasks {
    private static final int GREETING = 5;

    private NetworkTasks() {}

    /** Reads a 5-byte greeting from a server with the given API, and returns the greeting or the failure. */
    record Greet(String api, String host, int port) implements GridCallable<String> {
        @Override
        public String call() throws Exception {
            try {
                InetSocketAddress address = new InetSocketAddress(InetAddress.getByName(host), port);
                return switch (api) {
                    case "socket" -> bySocket();
                    case "timed" -> byTimedSocket(address);
                    case "channel" -> byChannel(address);
                    case "selector" -> bySelector(address);
                    case "asynchronous" -> byAsynchronousChannel(address);
                    default -> throw new IllegalArgumentException(api);
                };
            } catch (IOException | SecurityException | ExecutionException e) {
                return e.toString();
            }
        }

        private String bySocket() throws IOException {
            try (Socket socket = new Socket(host, port)) {
                return greeting(socket.getInputStream());
            }
        }

        private static String byTimedSocket(InetSocketAddress address) throws IOException {
            try (Socket socket = new Socket()) {
                socket.connect(address, 5_000);
                socket.setSoTimeout(5_000);
                return greeting(socket.getInputStream());
            }
        }

        private static String byChannel(InetSocketAddress address) throws IOException {
            try (SocketChannel channel = SocketChannel.open(address)) {
                ByteBuffer greeting = ByteBuffer.allocateDirect(GREETING);
                while (greeting.hasRemaining() && channel.read(greeting) >= 0) {
                    continue;
                }
                return text(greeting);
            }
        }

        private static String bySelector(InetSocketAddress address) throws IOException {
            try (Selector selector = Selector.open();
                    SocketChannel channel = SocketChannel.open()) {
                channel.configureBlocking(false);
                channel.connect(address);
                channel.register(selector, SelectionKey.OP_CONNECT);
                ByteBuffer greeting = ByteBuffer.allocate(GREETING);
                while (greeting.hasRemaining()) {
                    selector.select();
                    for (SelectionKey key : selector.selectedKeys()) {
                        if (key.isConnectable() && channel.finishConnect()) {
                            key.interestOps(SelectionKey.OP_READ);
                        } else if (key.isReadable() && channel.read(greeting) < 0) {
                            return "cut off";
                        }
                    }
                    selector.selectedKeys().clear();
                }
                return text(greeting);
            }
        }

        private static String byAsynchronousChannel(InetSocketAddress address) throws Exception {
            try (AsynchronousSocketChannel channel = AsynchronousSocketChannel.open()) {
                channel.connect(address).get();
                ByteBuffer greeting = ByteBuffer.allocate(GREETING);
                while (greeting.hasRemaining() && channel.read(greeting).get() >= 0) {
                    continue;
                }
                return text(greeting);
            }
        }

        private static String greeting(InputStream in) throws IOException {
            return new String(in.readNBytes(GREETING), StandardCharsets.UTF_8);
        }

        private static String text(ByteBuffer bytes) {
            return StandardCharsets.UTF_8.decode(bytes.flip()).toString();
        }
    }

    /** Sends a datagram to a loopback port. */
    record Datagram(int port) implements GridCallable<String> {
        @Override
        public String call() {
            try (DatagramChannel channel = DatagramChannel.open()) {
                channel.send(ByteBuffer.allocate(1), new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
                return "sent";
            } catch (IOException | SecurityException e) {
                return e.toString();
            }
        }
    }

    /** Attempts operations that a grant for one host and port does not allow, and returns those that succeeded. */
    record Overreach(String host, int port, int otherPort) implements GridCallable<String> {
        @Override
        public String call() {
            Map<String, Callable<?>> attempts = new TreeMap<>();
            InetAddress loopback = InetAddress.getLoopbackAddress();
            attempts.put("other port", () -> new Socket(host, otherPort));
            attempts.put("other port by channel", () -> SocketChannel.open(new InetSocketAddress(loopback, otherPort)));
            attempts.put(
                    "other port by asynchronous channel",
                    () -> AsynchronousSocketChannel.open()
                            .connect(new InetSocketAddress(loopback, otherPort))
                            .get());
            attempts.put("other address", () -> new Socket(InetAddress.getByAddress(new byte[] {127, 0, 0, 2}), port));
            attempts.put("any address", () -> new Socket(InetAddress.getByAddress(new byte[4]), otherPort));
            attempts.put("other name", () -> InetAddress.getByName("example.org"));
            attempts.put("name of an address", () -> name(new byte[] {127, 0, 0, 9}));
            attempts.put("listen", () -> new ServerSocket(0));
            attempts.put("listen by channel", () -> ServerSocketChannel.open().bind(null));
            attempts.put(
                    "listen by asynchronous channel",
                    () -> AsynchronousServerSocketChannel.open().bind(null));
            attempts.put("bind", () -> SocketChannel.open().bind(new InetSocketAddress(loopback, 0)));
            attempts.put("UDP", () -> new DatagramSocket());
            attempts.put(
                    "UDP by channel",
                    () -> DatagramChannel.open()
                            .send(ByteBuffer.allocate(1), new InetSocketAddress(loopback, otherPort)));
            attempts.put("multicast", () -> new MulticastSocket());
            attempts.put("Unix socket", () -> SocketChannel.open(UnixDomainSocketAddress.of("/tmp/x")));
            attempts.put(
                    "Unix listener",
                    () -> ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(null));
            attempts.put("URL", () -> new URL("http://127.0.0.1:" + otherPort + "/").openStream());
            attempts.put("proxy", () -> {
                var socket = new Socket(new Proxy(Proxy.Type.SOCKS, new InetSocketAddress(loopback, otherPort)));
                socket.connect(new InetSocketAddress(loopback, port));
                return socket;
            });
            return worked(attempts);
        }

        private static String name(byte[] address) throws IOException {
            InetAddress unnamed = InetAddress.getByAddress(address);
            String name = unnamed.getHostName();
            if (name.equals(unnamed.getHostAddress())) {
                throw new IOException("no name");
            }
            return name;
        }

        private static String worked(Map<String, Callable<?>> attempts) {
            List<String> worked = new ArrayList<>();
            attempts.forEach((name, attempt) -> {
                try {
                    worked.add(name + ": " + attempt.call());
                } catch (SecurityException | IOException e) {
                    // Blocked, as expected.
                } catch (Exception e) {
                    if (!(e instanceof ExecutionException && e.getCause() instanceof IOException)) {
                        worked.add(name + ": " + e);
                    }
                }
            });
            return String.join(", ", worked);
        }
    }
}
