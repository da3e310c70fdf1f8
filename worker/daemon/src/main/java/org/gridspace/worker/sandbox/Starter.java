package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.gridspace.disk.Os;

/**
 * Starts all child processes from one thread that lives as long as they do: a process that asks to die with its parent
 * dies with the <em>thread</em> that started it. Thread-safe.
 */
final class Starter implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Starter.class.getName());
    private static final long END_SECONDS = 5;
    static final String LOCALE = "LC_ALL";
    /** Comes with the C library of today's systems: without it Java knows only ASCII names. */
    static final String UNICODE = "C.UTF-8";
    /** Where the C library has it. */
    static final String UNICODE_FILES = "/usr/lib/locale/C.utf8";

    /** Windows finds its own libraries by the first, and Java its own by the second where there's no {@code /proc}. */
    private static final Set<String> NEEDED_ELSEWHERE = Set.of("SYSTEMROOT", "LD_LIBRARY_PATH");

    private final ExecutorService thread = Executors.newSingleThreadExecutor(task -> {
        Thread starter = new Thread(task, "gridspace-sandbox-start");
        starter.setDaemon(true);
        return starter;
    });

    /**
     * Starts a program with an environment that says nothing but how files' names are written. An interrupt is kept for later: who didn't wait would leave a process that nobody
     * knows of.
     */
    Process start(Path folder, List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment()
                .keySet()
                .removeIf(name -> Os.isLinux() || !NEEDED_ELSEWHERE.contains(name.toUpperCase(Locale.ROOT)));
        builder.environment().put(LOCALE, UNICODE);
        boolean interrupted = false;
        try {
            Future<Process> starting = thread.submit(builder::start);
            while (true) {
                try {
                    return starting.get();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } catch (ExecutionException e) {
            throw new IOException(command.get(0) + " can't be started: " + e.getCause(), e.getCause());
        } catch (RejectedExecutionException e) {
            throw new IOException("the sandbox is closed", e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Ends the thread, and with it every child that is still there. When this returns none is on its way. */
    @Override
    public void close() {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(END_SECONDS, TimeUnit.SECONDS)) {
                LOG.log(Level.WARNING, "The system takes more than " + END_SECONDS + " s to start a process");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
