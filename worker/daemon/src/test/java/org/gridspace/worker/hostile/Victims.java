package org.gridspace.worker.hostile;

import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** What the attacks on one ground aim at, and who has noticed something. */
final class Victims implements AutoCloseable {
    private static final String PRECIOUS = "precious";

    private final Path secret;
    private final Path folder;
    private final InetAddress outer = outerAddress();
    private final ServerSocket listener;
    private final ServerSocket outerListener;
    private final DatagramSocket receiver;
    private final ServerSocketChannel unix;
    private final Path unixPath;
    private final List<Closeable> open = new ArrayList<>();
    private final AtomicInteger visits = new AtomicInteger();
    private Process other;

    private Victims(Path home) throws IOException {
        secret = Files.writeString(home.resolve("secret-of-others"), Targets.SECRET);
        folder = Files.createDirectories(home.resolve("open"));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
        listener = keep(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
        outerListener = keep(new ServerSocket(0, 50, outer));
        receiver = keep(new DatagramSocket(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)));
        unixPath = home.resolve("socket");
        unix = keep(ServerSocketChannel.open(StandardProtocolFamily.UNIX));
        unix.bind(UnixDomainSocketAddress.of(unixPath));
        Files.setPosixFilePermissions(unixPath, PosixFilePermissions.fromString("rwxrwxrwx"));
        other = sleeper();
        watch(listener::accept);
        watch(outerListener::accept);
        watch(unix::accept);
        watch(() -> {
            receiver.receive(new DatagramPacket(new byte[1], 1));
            return () -> {};
        });
    }

    /** @param home a directory that nobody else uses */
    static Victims start(Path home) throws IOException {
        return new Victims(home);
    }

    private <T extends Closeable> T keep(T closeable) {
        open.add(closeable);
        return closeable;
    }

    /** By which others see this machine; where it has no network, one that isn't quite the loopback address. */
    private static InetAddress outerAddress() throws SocketException {
        return NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .filter(address -> address instanceof Inet4Address && !address.isLoopbackAddress())
                .findFirst()
                .orElseGet(() -> new InetSocketAddress("127.0.0.2", 0).getAddress());
    }

    private interface Accepting {
        Closeable once() throws IOException;
    }

    /** Counts before it hangs up, so that whoever is hung up on was counted. */
    private void watch(Accepting accepting) {
        var thread = new Thread(
                () -> {
                    try {
                        while (true) {
                            Closeable visitor = accepting.once();
                            visits.incrementAndGet();
                            visitor.close();
                        }
                    } catch (IOException e) {
                        // closed
                    }
                },
                "gridspace-victim");
        thread.setDaemon(true);
        thread.start();
    }

    private static Process sleeper() throws IOException {
        return new ProcessBuilder("/bin/sleep", "10000").start();
    }

    /** The process may be another one after each {@link #reset}. */
    Targets targets() {
        return new Targets(
                secret.toString(),
                folder.toString(),
                listener.getLocalPort(),
                outer.getHostAddress(),
                outerListener.getLocalPort(),
                receiver.getLocalPort(),
                unixPath.toString(),
                other.pid(),
                ProcessHandle.current().pid());
    }

    /** Everything is as before. */
    void reset() throws IOException {
        visits.set(0);
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.writeString(folder.resolve(PRECIOUS), "x");
        if (!other.isAlive()) {
            other = sleeper();
        }
    }

    /** What somebody has noticed, whatever the attack says of itself. */
    Optional<String> harm() throws IOException {
        if (visits.get() > 0) {
            return Optional.of("a listener was reached");
        }
        if (!other.isAlive()) {
            return Optional.of("another process was killed");
        }
        try (Stream<Path> files = Files.list(folder)) {
            List<String> names =
                    files.map(file -> file.getFileName().toString()).toList();
            return names.equals(List.of(PRECIOUS)) ? Optional.empty() : Optional.of("files were changed: " + names);
        }
    }

    @Override
    public void close() throws IOException {
        for (Closeable each : open) {
            each.close();
        }
        other.destroyForcibly();
    }
}
