package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.gridspace.common.DaemonThreads;
import org.gridspace.disk.Os;

/**
 * Starts all sandbox processes from a single thread that lives as long as they do. This is necessary because the
 * parent-death signal is sent when the <em>thread</em> that started a process exits. Thread-safe.
 */
final class ProcessStarter implements AutoCloseable {
    private static final Logger LOG = System.getLogger(ProcessStarter.class.getName());
    private static final long END_SECONDS = 5;
    static final String LOCALE = "LC_ALL";
    /** A locale that ships with current C libraries. Without it, Java supports only ASCII file names. */
    static final String UNICODE = "C.UTF-8";

    /**
     * Environment variables that are kept on systems other than Linux. Windows needs the first to find its libraries,
     * and Java needs the second where there is no {@code /proc}.
     */
    private static final Set<String> NEEDED_ELSEWHERE = Set.of("SYSTEMROOT", "LD_LIBRARY_PATH");

    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(DaemonThreads.named("gridspace-sandbox-start"));

    /**
     * Starts a program. An interrupt is deferred
     * until the process has started, because returning early would leak the process.
     *
     * @param keepsEnvironment if false, the environment specifies only the encoding of file names
     * @param variables are added in either case
     */
    Process start(Path folder, List<String> command, boolean keepsEnvironment, Map<String, String> variables)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        if (!keepsEnvironment) {
            builder.environment()
                    .keySet()
                    .removeIf(name -> Os.isLinux() || !NEEDED_ELSEWHERE.contains(name.toUpperCase(Locale.ROOT)));
            builder.environment().put(LOCALE, UNICODE);
        }
        builder.environment().putAll(variables);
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
            throw new IOException("cannot start " + command.get(0) + ": " + e.getCause(), e.getCause());
        } catch (RejectedExecutionException e) {
            throw new IOException("the sandbox is closed", e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Stops the thread, which also kills all remaining sandbox processes. No process is still being started when this
     * method returns.
     */
    @Override
    public void close() {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(END_SECONDS, TimeUnit.SECONDS)) {
                LOG.log(
                        Level.WARNING,
                        "Starting a process is taking more than " + END_SECONDS
                                + " s; closing the sandbox without waiting for it");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
