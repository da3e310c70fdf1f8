package org.gridspace.local;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A worker process that is started again when it dies, until it is closed; not if it dies again and again before it was
 * ever ready, since it can't run here then. It ends by itself at the end of its standard input, so that it doesn't outlive
 * this process however that ends. Its output goes to the log.
 *
 * <p>Thread-safe; restarts happen on the scheduler's thread.
 */
final class KeptProcess implements AutoCloseable {
    private static final Logger LOG = System.getLogger(KeptProcess.class.getName());
    private static final Duration HEALTHY = Duration.ofSeconds(30);
    private static final Duration ENDS_WITHIN = Duration.ofSeconds(2);
    private static final Duration LAST_WORDS = Duration.ofSeconds(1);
    private static final String READY = "READY ";
    private static final int MOST_STILLBIRTHS = 3;
    private static final Map<String, Level> LEVELS = Map.of(
            "SEVERE",
            Level.ERROR,
            "WARNING",
            Level.WARNING,
            "INFO",
            Level.INFO,
            "FINE",
            Level.DEBUG,
            "FINER",
            Level.TRACE);

    private final String name;
    private final List<String> command;
    private final ScheduledExecutorService scheduler;
    private final Backoff backoff = new Backoff(HEALTHY);
    private final CompletableFuture<String> ready = new CompletableFuture<>();
    private volatile String lastLine = "it said nothing";
    private int stillbirths; // confined to the scheduler
    private @Nullable Process process;
    private volatile long startedNanos;
    private boolean closed;

    /** Prepares {@code command}, called {@code name} in the log; {@link #start} starts it. */
    KeptProcess(String name, List<String> command, ScheduledExecutorService scheduler) {
        this.name = name;
        this.command = List.copyOf(command);
        this.scheduler = scheduler;
    }

    /** Starts the process for the first time. */
    synchronized void start() throws IOException {
        if (closed) {
            return;
        }
        startedNanos = System.nanoTime();
        Process started = new ProcessBuilder(command).redirectErrorStream(true).start();
        process = started;
        var reader = new Thread(() -> read(started), "gridspace-output-" + name);
        reader.setDaemon(true);
        reader.start();
        started.onExit().thenAcceptAsync(dead -> died(dead, reader), scheduler);
    }

    /** The first READY line of the first process that got that far; fails if none will. */
    CompletableFuture<String> ready() {
        return ready;
    }

    /** The process that runs now; one that died may not have been replaced yet. */
    synchronized @Nullable ProcessHandle handle() {
        return process == null ? null : process.toHandle();
    }

    /** Tells the process to end; {@link #close} waits for it. */
    void beginClose() {
        Process last;
        synchronized (this) {
            closed = true;
            last = process;
        }
        if (last != null) {
            try {
                last.getOutputStream().close();
            } catch (IOException e) {
                LOG.log(Level.DEBUG, name + " had closed its input already", e);
            }
        }
    }

    @Override
    public void close() {
        beginClose();
        Process last;
        synchronized (this) {
            last = process;
        }
        if (last == null) {
            return;
        }
        List<ProcessHandle> children = last.descendants().toList();
        try {
            if (!last.waitFor(ENDS_WITHIN.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.log(Level.DEBUG, name + " didn't end within " + ENDS_WITHIN.toSeconds() + " s; killing it");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        last.descendants().forEach(ProcessHandle::destroyForcibly);
        last.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
    }

    private void died(Process dead, Thread reader) {
        try {
            reader.join(LAST_WORDS.toMillis()); // a process that it has left behind may keep the pipe open
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the grid ends
            return;
        }
        ended("ended with " + dead.exitValue(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos));
    }

    private void ended(String how, long livedMillis) {
        if (isClosed()) {
            return;
        }
        if (!ready.isDone() && ++stillbirths == MOST_STILLBIRTHS) {
            LOG.log(Level.ERROR, name + " " + how + " before it was ready, " + stillbirths + " times; giving up");
            ready.completeExceptionally(new IOException(name + " " + how + ": " + lastLine));
            return;
        }
        scheduler.schedule(() -> replace(how, livedMillis), backoff.afterDeath(livedMillis), TimeUnit.MILLISECONDS);
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    private void replace(String how, long livedMillis) {
        if (isClosed()) {
            return;
        }
        LOG.log(Level.WARNING, name + " " + how + " after " + livedMillis + " ms; starting another one");
        try {
            start();
        } catch (IOException e) {
            lastLine = String.valueOf(e.getMessage());
            ended("couldn't be started", 0);
        }
    }

    /** A line of its log begins with its level, in the words of {@code java.util.logging}; what else it says is something unforeseen. */
    private void said(String line) {
        int end = line.indexOf(' ');
        Level level = end < 0 ? null : LEVELS.get(line.substring(0, end));
        LOG.log(level == null ? Level.WARNING : level, name + ": " + (level == null ? line : line.substring(end + 1)));
    }

    private void read(Process from) {
        try (var lines = new BufferedReader(new InputStreamReader(from.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith(READY)) {
                    LOG.log(Level.INFO, name + ": " + line);
                    ready.complete(line);
                } else {
                    lastLine = line;
                    said(line);
                }
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "output of " + name + " ended", e);
        }
    }
}
