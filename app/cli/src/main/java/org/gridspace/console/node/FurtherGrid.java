package org.gridspace.console.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.keys.Keys;
import org.gridspace.keys.Sockets;

/** The node for one more grid: a process of its own, as a process has one member's keys. It ends with its standard input, and so with this one. Thread-safe. */
final class FurtherGrid implements AutoCloseable {
    private static final long END_SECONDS = 4;

    private final Process process;

    /** @param command starts a node that ends with its input; JVM options may follow its first word */
    FurtherGrid(List<String> command, NodeFiles files, Orders orders) throws IOException {
        files.keep(orders);
        var words = new ArrayList<>(command);
        words.addAll(
                1,
                List.of(
                        "-Dgridspace.home=" + files.home(),
                        "-D" + Keys.PROPERTY + "=" + files.keys().path()));
        process = new ProcessBuilder(words)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    boolean hasEnded() {
        return !process.isAlive();
    }

    /** Tells it to end; {@link #close} waits for that. */
    void beginClose() {
        Sockets.drop(process.getOutputStream());
    }

    @Override
    public void close() {
        beginClose();
        try {
            process.waitFor(END_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.destroyForcibly();
    }
}
