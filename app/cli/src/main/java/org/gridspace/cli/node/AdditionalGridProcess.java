package org.gridspace.cli.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.disk.UserFolder;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.keys.Sockets;

/**
 * Runs the node for one additional grid in a separate process. Each grid needs its own log file and Gridspace
 * directory, and a process can have only one of each.
 *
 * <p>The child process exits when its standard input closes, so it never outlives the parent process. Thread-safe.
 */
final class AdditionalGridProcess implements AutoCloseable {
    private static final long EXIT_TIMEOUT_SECONDS = 4;

    private final Process process;

    /**
     * Starts the process.
     *
     * @param command the command for a node that exits at the end of its input; JVM options are inserted after the
     *     first word
     */
    AdditionalGridProcess(List<String> command, NodeFiles files, NodeOverrides overrides) throws IOException {
        files.saveOverrides(overrides);
        var words = new ArrayList<>(command);
        words.addAll(
                1,
                List.of(
                        "-Dgridspace.home=" + files.home(),
                        "-D" + ProcessCredentials.PROPERTY + "=" + files.keys().path()));
        var builder = new ProcessBuilder(words);
        // The properties take precedence. The variables keep a task policy from granting this node's own folders.
        builder.environment()
                .put(UserFolder.VARIABLE, UserFolder.gridspaceDirectory().toString());
        builder.environment()
                .compute(
                        ProcessCredentials.VARIABLE,
                        (name, inherited) -> System.getProperty(ProcessCredentials.PROPERTY, inherited));
        process = builder.redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    boolean hasEnded() {
        return !process.isAlive();
    }

    /** Asks the process to exit; {@link #close} waits for it. */
    void beginClose() {
        Sockets.closeQuietly(process.getOutputStream());
    }

    @Override
    public void close() {
        beginClose();
        try {
            process.waitFor(EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.destroyForcibly();
    }
}
