package org.gridspace.verify.processes;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Takes away what a trial leaves: its processes, then whatever {@link #afterwards} names. It is a process of its own that begins when this one closes it, or is gone, however
 * that came. Thread-safe.
 */
final class Keeper implements AutoCloseable {
    private static final String MARK = "GRIDSPACE_TRIAL";

    private final String trial;
    private final Process process;
    private final BufferedWriter undo;

    private Keeper(String trial, Process process) {
        this.trial = trial;
        this.process = process;
        this.undo = process.outputWriter(StandardCharsets.UTF_8);
    }

    /** One for a trial, whose name is like no other's on this machine. */
    static Keeper start(String trial) throws IOException {
        try (InputStream script = Keeper.class.getResourceAsStream("keeper.sh")) {
            if (script == null) {
                throw new IOException("keeper.sh is missing");
            }
            String text = new String(script.readAllBytes(), StandardCharsets.UTF_8);
            var builder = new ProcessBuilder("setsid", "sh", "-c", text, "keeper", MARK + "=" + trial);
            builder.redirectOutput(ProcessBuilder.Redirect.DISCARD).redirectError(ProcessBuilder.Redirect.DISCARD);
            return new Keeper(trial, builder.start());
        }
    }

    /** Processes with this environment, and theirs, are killed in the end. */
    void mark(Map<String, String> environment) {
        environment.put(MARK, trial);
    }

    /** A shell command for the end, one line; the last one given is the first that is run. */
    synchronized void afterwards(String command) {
        try {
            undo.write(command);
            undo.newLine();
            undo.flush();
        } catch (IOException e) {
            throw new UncheckedIOException("the keeper is gone; left behind: " + command, e);
        }
    }

    /** Returns when all is taken away. */
    @Override
    public synchronized void close() throws IOException {
        undo.close();
        try {
            process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // it goes on by itself
        }
    }
}
