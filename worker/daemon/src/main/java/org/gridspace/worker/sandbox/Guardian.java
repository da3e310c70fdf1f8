package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.disk.Os;
import org.jspecify.annotations.Nullable;

/**
 * A process beside the worker that outlives it for a moment: when the worker was killed it kills what is left of the
 * sandbox's children and removes the sandbox's folder. It sleeps on a pipe and costs nothing; {@code guardian.sh}, beside
 * this class, is all of it. In a session of its own, so that what is sent to the worker's process group doesn't reach it.
 * Thread-safe.
 *
 * <p>The operating system alone doesn't do: bubblewrap asks to die with its parent only when it has made its inner process,
 * and if it is killed before it has told that one to go on, the inner one waits for ever. Beyond Linux there is none: children end with their pipe, and the next sandbox removes the folder.
 */
final class Guardian implements AutoCloseable {
    /** Everything whose command line has this option with the sandbox's name is a process of the sandbox's. */
    private static final String OPTION = "-Dgridspace.sandbox=";

    private static final Logger LOG = System.getLogger(Guardian.class.getName());
    private static final long END_SECONDS = 5;
    private static final int MOST_REPLACEMENTS = 5;

    private final Path folder;
    private final String script;
    private long children; // guarded by this, as all below
    private @Nullable Process process;
    private int replacements; // since the last child
    private boolean closed;

    private Guardian(Path folder, String script) {
        this.folder = folder;
        this.script = script;
    }

    /**
     * Starts one for a sandbox's folder.
     *
     * @throws IOException if it can't be started
     */
    static Guardian of(Path folder) throws IOException {
        try (InputStream in = Guardian.class.getResourceAsStream("guardian.sh")) {
            if (in == null) {
                throw new IOException("guardian.sh is missing beside " + Guardian.class.getName());
            }
            Guardian guardian = new Guardian(folder, new String(in.readAllBytes(), StandardCharsets.UTF_8));
            guardian.watch();
            return guardian;
        }
    }

    /** Starts the process, unless it runs. */
    synchronized void watch() throws IOException {
        if (closed || !Os.isLinux() || process != null && process.isAlive()) {
            return;
        }
        if (process != null) {
            LOG.log(
                    Level.WARNING,
                    "The sandbox's guardian has ended with " + process.exitValue() + "; starting another one");
        }
        String name = name();
        List<String> command = new ArrayList<>();
        Tools.find("setsid").ifPresent(setsid -> command.add(setsid.toString()));
        command.addAll(List.of("/bin/sh", "-c", script, "gridspace-guardian"));
        command.addAll(List.of(String.valueOf(folder.getParent()), name.substring(1)));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(Path.of("/").toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().clear();
        Process started = builder.start();
        process = started;
        Thread attendant = new Thread(() -> attend(started), "gridspace-guardian-" + started.pid());
        attendant.setDaemon(true);
        attendant.start();
    }

    private void attend(Process guardian) {
        try {
            guardian.waitFor();
            replace();
        } catch (InterruptedException e) {
            LOG.log(Level.DEBUG, "Nobody looks after the sandbox's guardian any more", e);
        }
    }

    /** It was killed, unless there's a reason why none can live: a new one starts at once, some times for each child. */
    private synchronized void replace() {
        if (replacements++ >= MOST_REPLACEMENTS) {
            return;
        }
        try {
            watch();
        } catch (IOException e) {
            LOG.log(Level.WARNING, "The sandbox has no guardian until the next child: " + e.toString());
        }
    }

    /** What the command lines of all of this sandbox's processes contain. */
    String mark() {
        return OPTION + name() + ":";
    }

    private String name() {
        return String.valueOf(folder.getFileName());
    }

    /** A number for one more child. */
    synchronized long nextChild() {
        replacements = 0;
        return ++children;
    }

    /** The JVM option by which that child is told. */
    String mark(long child) {
        return mark() + child + ":";
    }

    /** Kills whatever there is of a child that didn't get ready, soon and in the background. */
    synchronized void kill(long child) {
        if (!closed && !tell("child " + child)) {
            replace();
            tell("child " + child);
        }
    }

    private boolean tell(String line) {
        Process running = process;
        if (running == null) {
            return false;
        }
        try {
            OutputStream out = running.getOutputStream();
            out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
            out.flush();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Has it kill what is left, remove the folder and end, which takes some 100 ms. */
    @Override
    public void close() {
        Process ending;
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            tell("end");
            ending = process;
        }
        if (ending == null) {
            return;
        }
        try {
            ending.getOutputStream().close();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "The sandbox's guardian has ended before", e);
        }
        try {
            if (!ending.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
                LOG.log(
                        Level.WARNING,
                        "The sandbox's guardian still finds processes of the sandbox after " + END_SECONDS + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // it goes on by itself
        }
    }

    /** Its process id; 0 if it has none. */
    synchronized long pid() {
        return process == null ? 0 : process.pid();
    }
}
