package org.gridspace.testkit.queue;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channel;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A forked JVM that runs test classes of one module one after another, in the module's directory and with its class
 * path. Confined to one thread.
 */
final class ForkedTestJvm implements AutoCloseable {
    /** The build writes the module's JVM options and class path here. */
    private static final String ARGUMENTS = "target/test-jvm.args";

    private static final long EXIT_SECONDS = 30;

    private final Process process;
    private final SocketChannel connection;

    private ForkedTestJvm(Process process, SocketChannel connection) {
        this.process = process;
        this.connection = connection;
    }

    /**
     * Starts a JVM.
     *
     * @param reports the directory in which the JVM writes a log for each class
     * @param options additional JVM options
     */
    static ForkedTestJvm start(Path module, Path reports, List<String> options) throws IOException {
        Path socket = Files.createTempDirectory("gridspace-test-")
                .resolve("socket"); // only this user can access the directory
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(socket));
            List<String> command = new ArrayList<>();
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            command.addAll(List.of("@" + ARGUMENTS, "-ea", "-Dgridspace.test.reports=" + reports));
            command.addAll(options);
            command.addAll(List.of(ForkMain.class.getName(), socket.toString(), reports.toString()));
            var builder = new ProcessBuilder(command)
                    .directory(module.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(
                            reports.resolve("jvm.log").toFile()));
            builder.environment().put("GRIDSPACE_KEYS", "none"); // ignore any grid that this machine has joined
            Process process = builder.start();
            process.onExit().thenRun(() -> closeQuietly(server)); // the JVM may exit before it connects
            return new ForkedTestJvm(process, server.accept());
        } finally {
            Files.deleteIfExists(socket);
            Files.delete(socket.resolveSibling(""));
        }
    }

    /**
     * Runs a test class and returns its result.
     *
     * @throws IOException if the JVM has exited
     */
    TestClassResult run(TestClass test) throws IOException {
        new DataOutputStream(Channels.newOutputStream(connection)).writeUTF(test.name());
        try {
            return (TestClassResult) new ObjectInputStream(Channels.newInputStream(connection)).readObject();
        } catch (ClassNotFoundException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void close() {
        closeQuietly(connection);
        process.onExit()
                .completeOnTimeout(process, EXIT_SECONDS, TimeUnit.SECONDS)
                .join()
                .destroyForcibly();
    }

    private static void closeQuietly(Channel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            // nothing more is read or written
        }
    }
}
