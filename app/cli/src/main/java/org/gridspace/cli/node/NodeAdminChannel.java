package org.gridspace.cli.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.NodeCard;
import org.gridspace.disk.ExclusiveFileLock;
import org.gridspace.disk.PrivateFiles;
import org.gridspace.keys.Sockets;

/**
 * Implements the server and client side of a node's admin connection. The node listens on a loopback port and writes
 * the port and a secret to a file that only the node's users can read. A request consists of the secret and an admin
 * command; the response is text. Thread-safe; each caller is served on its own thread.
 */
public final class NodeAdminChannel implements AutoCloseable {

    private static final int REQUEST_MILLIS = 2_000;
    private static final int MAX_CALLERS = 32;
    private static final int SECRET_BYTES = 32;
    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    private final ServerSocket listening =
            new ServerSocket(0, MAX_CALLERS, InetAddress.getByName(GridNetwork.LOOPBACK));
    private final byte[] secret = new byte[SECRET_BYTES];
    private final Semaphore callers = new Semaphore(MAX_CALLERS);
    private final NodeFiles files;
    private final CommandHandler node;

    /** Executes admin commands and returns the response text. */
    @FunctionalInterface
    interface CommandHandler {
        String handleCommand(String order) throws IOException, InterruptedException;
    }

    NodeAdminChannel(NodeFiles files, CommandHandler node) throws IOException {
        this.files = files;
        this.node = node;
        new SecureRandom().nextBytes(secret);
        PrivateFiles.replace(
                files.control(),
                ByteBuffer.allocate(Integer.BYTES + SECRET_BYTES)
                        .putInt(listening.getLocalPort())
                        .put(secret)
                        .array());
        start(() -> Sockets.acceptAll(listening, socket -> {
            callers.acquireUninterruptibly();
            start(() -> serve(socket));
        }));
    }

    /**
     * Returns the logger. It is looked up lazily because initializing logging would take longer than a client's whole
     * request.
     */
    private static Logger log() {
        // Logging configurations may use this name.
        return System.getLogger(NodeAdminChannel.class.getName());
    }

    private static void start(Runnable task) {
        DaemonThreads.start("gridspace-orders", task);
    }

    private void serve(Socket socket) {
        try (socket) {
            socket.setSoTimeout(REQUEST_MILLIS);
            var in = new DataInputStream(socket.getInputStream());
            if (MessageDigest.isEqual(secret, in.readNBytes(SECRET_BYTES))) {
                socket.getOutputStream().write(node.handleCommand(in.readUTF()).getBytes(UTF_8));
            }
        } catch (IOException | RuntimeException e) {
            log().log(Level.DEBUG, "Cannot execute an admin command", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            callers.release();
        }
    }

    /**
     * Pauses this machine's node before the {@code node pause} command line is parsed, because parsing can take seconds
     * while tasks occupy all cores.
     */
    public static void pauseImmediately() {
        try {
            for (Path home : NodeCard.running().stream().limit(1).toList()) {
                order(new NodeFiles(home), "pause", Duration.ofSeconds(2));
            }
        } catch (IOException e) {
            // The command itself hits the same error and reports it.
        }
    }

    /**
     * Sends an admin command to a node and waits until it is executed. Also waits for a node that is still starting.
     *
     * @return the {@link NodeStatus} of the node, followed by those of the nodes for its additional grids
     */
    public static List<Map<String, String>> order(NodeFiles node, String order, Duration timeout) throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!Files.exists(node.control())
                && ExclusiveFileLock.isLocked(NodeCard.claimIn(node.home()))
                && deadline - System.nanoTime() > 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
        ByteBuffer portAndSecret = ByteBuffer.wrap(Files.readAllBytes(node.control()));
        try (var socket = new Socket(GridNetwork.LOOPBACK, portAndSecret.getInt())) {
            socket.setSoTimeout((int) Math.max(1, Math.min(timeout.toMillis(), Integer.MAX_VALUE)));
            var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            out.write(portAndSecret.array(), portAndSecret.position(), portAndSecret.remaining());
            out.writeUTF(order);
            out.flush();
            String answer = new String(socket.getInputStream().readNBytes(MAX_RESPONSE_BYTES), UTF_8);
            if (answer.isEmpty()) {
                throw new EOFException(
                        "the node closed the connection without a response; see its log at " + node.log());
            }
            return NodeStatus.parse(answer);
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
        Files.deleteIfExists(files.control());
    }
}
