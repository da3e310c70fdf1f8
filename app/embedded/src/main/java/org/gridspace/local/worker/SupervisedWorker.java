package org.gridspace.local.worker;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gridspace.client.SpaceAddress;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.job.OwnerSecret;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.worker.ParentProtocol;
import org.jspecify.annotations.Nullable;

/**
 * Runs the worker process of an embedded grid and copies its output to the log. Restarts the process whenever it exits,
 * until this object is closed. If the process exits repeatedly without ever becoming ready, it cannot run on this
 * machine and is not restarted again. The worker process exits by itself when its standard input is closed, so it never
 * works for longer than its parent process lives.
 *
 * <p>Thread-safe; restarts run on the scheduler's thread.
 */
public final class SupervisedWorker implements GridWorkers {
    private static final Logger LOG = System.getLogger(SupervisedWorker.class.getName());
    private static final Duration HEALTHY_UPTIME = Duration.ofSeconds(30);
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RECORDING_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration OUTPUT_DRAIN_TIMEOUT = Duration.ofSeconds(1);
    private static final String READY = "READY ";

    private static final int MAX_FAILED_STARTS = 3;
    private static final int INVALID_POLICY = 3; // an exit code of the worker process
    private final List<String> command;
    private final OwnerSecret secret;
    private final ScheduledExecutorService scheduler =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("gridspace-local-worker"));
    private final Set<String> notices = ConcurrentHashMap.newKeySet();
    private final CompletableFuture<SpaceAddress> space = new CompletableFuture<>();
    private final RestartBackoff backoff = new RestartBackoff(HEALTHY_UPTIME);
    private final CompletableFuture<String> ready = new CompletableFuture<>();
    /** Concerns the first process, which is the only one that may record an archive. */
    private final CompletableFuture<@Nullable Void> stopped = new CompletableFuture<>();

    private volatile String lastLine = "the process printed no output";
    private int failedStarts; // confined to the scheduler's thread
    private @Nullable Process process;
    private @Nullable WorkerClassArchive archive;
    private volatile List<MemberInfo> members = List.of();
    private volatile Runnable onChange = () -> {};
    private volatile long startedNanos;
    private volatile boolean closed;

    /**
     * Creates a supervisor for {@code command}. Call {@link #start} to run it.
     *
     * @param secret the secret by which the process recognizes this program's tasks
     * @param archive the class archive of the process, or null for none
     */
    public SupervisedWorker(List<String> command, OwnerSecret secret, @Nullable WorkerClassArchive archive) {
        this.command = List.copyOf(command);
        this.secret = secret;
        this.archive = archive;
    }

    /** Starts the process, unless this supervisor is closed. */
    public synchronized void start() throws IOException {
        if (closed) {
            return;
        }
        startedNanos = System.nanoTime();
        var words = new ArrayList<>(command);
        if (archive != null) {
            words.addAll(1, archive.jvmOptions());
        }
        var builder = new ProcessBuilder(words).redirectErrorStream(true);
        WorkerCommandLine.JVM_VARIABLES.forEach(builder.environment()::remove);
        Process started = builder.start();
        process = started;
        Thread reader = DaemonThreads.start("gridspace-output-worker", () -> read(started));
        started.onExit().thenAcceptAsync(dead -> onExit(dead, reader), scheduler);
        send(started, ParentProtocol.secretLine(secret));
        space.thenAccept(address -> send(started, ParentProtocol.spaceLine(address)));
    }

    @Override
    public void serve(SpaceServer server) {
        space.complete(server.address());
    }

    private static void send(Process to, String line) {
        try {
            to.getOutputStream().write(line.concat("\n").getBytes(StandardCharsets.UTF_8));
            to.getOutputStream().flush();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot write to the worker process, which has exited", e);
        }
    }

    @Override
    public List<MemberInfo> members() {
        return closed ? List.of() : members;
    }

    @Override
    public void onChange(Runnable action) {
        onChange = action;
    }

    private void setMembers(List<MemberInfo> now) {
        members = now;
        onChange.run();
    }

    @Override
    public CompletableFuture<?> ready() {
        return ready;
    }

    @Override
    public synchronized List<ProcessHandle> processes() {
        return process != null && process.isAlive() ? List.of(process.toHandle()) : List.of();
    }

    /**
     * Asks the process to exit by closing its standard input, waits for it, and kills it if it does not exit in time. A
     * process that has stopped working may finish its class archive in the background.
     */
    @Override
    public void close() {
        Process last;
        CompletableFuture<?> recording;
        synchronized (this) {
            closed = true;
            last = process;
            recording = archive != null && !archive.exists() && ready.isDone() ? stopped : null;
        }
        if (last != null) {
            stop(last, recording);
        }
        scheduler.shutdownNow();
    }

    /** @param recording completes when only the class archive remains to be written; null if there is none to write */
    private void stop(Process last, @Nullable CompletableFuture<?> recording) {
        boolean isReady = ready.isDone(); // otherwise it has nothing to return and nothing worth recording
        boolean isProfiled = command.stream().anyMatch(word -> word.contains("=-XX:StartFlightRecording"));
        Duration timeout = isReady && (isProfiled || recording != null) ? RECORDING_TIMEOUT : EXIT_TIMEOUT;
        List<ProcessHandle> children = last.descendants().toList();
        try {
            last.getOutputStream().close();
            (recording == null ? last.onExit() : CompletableFuture.anyOf(recording, last.onExit()))
                    .get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (IOException | ExecutionException | TimeoutException e) {
            LOG.log(Level.DEBUG, "The worker process did not exit in time; killing it", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        last.descendants().forEach(ProcessHandle::destroyForcibly);
        if (recording != null && recording.isDone()) {
            CompletableFuture.delayedExecutor(RECORDING_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(last::destroyForcibly);
        } else {
            last.destroyForcibly();
        }
        children.forEach(ProcessHandle::destroyForcibly);
        if (!isReady) {
            dropArchive(false);
        }
    }

    /**
     * Starts later processes without the class archive, unless it exists and is not under suspicion.
     *
     * @param isSuspect whether a process has failed to start with it
     */
    private synchronized void dropArchive(boolean isSuspect) {
        if (archive != null && (isSuspect || !archive.exists())) {
            archive.discard();
            archive = null;
        }
    }

    private void onExit(Process dead, Thread reader) {
        try {
            reader.join(OUTPUT_DRAIN_TIMEOUT.toMillis()); // a surviving subprocess may keep the pipe open
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the grid is shutting down
            return;
        }
        if (!isClosed()) {
            dropArchive(!ready.isDone());
            setMembers(List.of());
        }
        if (dead.exitValue() == INVALID_POLICY && !ready.isDone()) {
            ready.completeExceptionally(cannotStart(lastLine));
            return;
        }
        restartOrGiveUp(
                "exited with code " + dead.exitValue(),
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos));
    }

    private void restartOrGiveUp(String how, long livedMillis) {
        if (isClosed()) {
            return;
        }
        if (!ready.isDone() && ++failedStarts == MAX_FAILED_STARTS) {
            LOG.log(
                    Level.ERROR,
                    "The worker process " + how + " before it was ready; giving up after " + failedStarts
                            + " attempts");
            ready.completeExceptionally(cannotStart("the worker process " + how + ": " + lastLine));
            return;
        }
        scheduler.schedule(
                () -> replace(how, livedMillis), backoff.nextDelayMillis(livedMillis), TimeUnit.MILLISECONDS);
    }

    private static IOException cannotStart(String reason) {
        return new IOException("cannot start any worker process on this machine: " + reason);
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    private void replace(String how, long livedMillis) {
        if (isClosed()) {
            return;
        }
        LOG.log(Level.WARNING, "The worker process " + how + " after " + livedMillis + " ms; starting a replacement");
        try {
            start();
        } catch (IOException e) {
            lastLine = String.valueOf(e.getMessage());
            restartOrGiveUp("could not be started", 0);
        }
    }

    private void onOtherLine(String line) {
        Optional<MemberInfo> member = ParentProtocol.member(line);
        if (member.isPresent()) {
            setMembers(List.of(member.get()));
        } else {
            lastLine = line;
            WorkerLogLine entry = WorkerLogLine.parse(line).orElse(new WorkerLogLine(Level.WARNING, line));
            LOG.log(entry.level(), "worker: " + entry.text());
        }
    }

    private void read(Process from) {
        try (var lines = new BufferedReader(new InputStreamReader(from.getInputStream(), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith(READY)) {
                    LOG.log(Level.INFO, "worker: " + line);
                    ready.complete(line);
                } else if (line.equals(ParentProtocol.STOPPED)) {
                    stopped.complete(null);
                } else if (line.startsWith(ParentProtocol.NOTICE)) {
                    if (notices.add(line)) { // each replacement reports the same
                        LOG.log(Level.WARNING, line.substring(ParentProtocol.NOTICE.length()));
                    }
                } else {
                    onOtherLine(line);
                }
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "cannot read further output from the worker process", e);
        }
    }
}
