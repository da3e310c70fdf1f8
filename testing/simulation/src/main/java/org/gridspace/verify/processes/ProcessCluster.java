package org.gridspace.verify.processes;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * A test cluster of separate processes: a tracker, three hosts that replicate one space, and clients. Confined to one
 * thread.
 */
final class ProcessCluster {
    static final int HOSTS = 3;
    private static final int START_SECONDS = 120;
    private static final int POLL_MILLIS = 20;

    private final RunContext context;
    private final ClientEventTimeline timeline;
    private final HostLogMonitor logMonitor = new HostLogMonitor();
    private final List<HostProcessHandle> hosts = new ArrayList<>();
    private final List<ClientProcessHandle> clients = new ArrayList<>();
    private String tracker = "";
    private int lastClient;

    ProcessCluster(RunContext context, ClientEventTimeline timeline) {
        this.context = context;
        this.timeline = timeline;
    }

    /** Starts the cluster and waits until the space has all its replicas and every client has used it. */
    void start(int clientCount) throws IOException, InterruptedException {
        startTracker();
        List<CompletableFuture<String>> ready = new ArrayList<>();
        for (int number = 1; number <= HOSTS; number++) {
            var host = new HostProcessHandle(context, number, tracker, logMonitor);
            hosts.add(host);
            ready.add(host.start());
        }
        for (CompletableFuture<String> one : ready) {
            await(one);
        }
        await("the space has " + HOSTS + " replicas", () -> logMonitor.addedReplicas() == HOSTS - 1);
        clients.addAll(startClients(clientCount));
    }

    /** Starts additional clients and waits until each has used the space. */
    List<ClientProcessHandle> startClients(int count) throws IOException, InterruptedException {
        int idle = timeline.idle();
        List<ClientProcessHandle> started = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            started.add(new ClientProcessHandle(context, ++lastClient, tracker, timeline));
        }
        await("every client has used the space", () -> timeline.idle() == idle + count);
        return started;
    }

    private void startTracker() throws IOException, InterruptedException {
        List<String> arguments = List.of(
                "org.gridspace.console.Gridspace",
                "tracker",
                "--insecure-network",
                "--port=0",
                "--http=0",
                "--host=" + context.topology().address(0));
        ManagedProcess program =
                context.start("tracker", context.initialRelease().productCommand(), List.of("-Xmx64m"), arguments);
        tracker = awaitAddress(program);
    }

    /** Waits until a tracker is ready, and returns its address as {@code HOST:PORT}. */
    static String awaitAddress(ManagedProcess tracker) throws IOException, InterruptedException {
        return await(tracker.line("READY ")).split(" ")[3].substring("jini://".length());
    }

    /** Returns the permanent clients, without those that were started for a single round. */
    List<ClientProcessHandle> clients() {
        return clients;
    }

    HostProcessHandle host(int number) {
        return hosts.get(number - 1);
    }

    /** Returns the number of the host that is the leader. */
    int leader() {
        return logMonitor.term().host();
    }

    /** Returns the space's feature level, according to the hosts' logs. */
    int level() {
        return logMonitor.level();
    }

    /**
     * Returns how many times a host has logged that its replica of the space is out of date and that it must wait for
     * other hosts.
     */
    int staleReplicaReports() {
        return logMonitor.staleReplicaReports();
    }

    /** Returns the tracker's address. */
    String tracker() {
        return tracker;
    }

    /**
     * Returns the {@link System#nanoTime} at which the current term started. A new term gives each session its full
     * lease again.
     */
    long termNanos() {
        return logMonitor.term().sinceNanos();
    }

    /** Waits for an expected output line of a process and returns it. */
    static String await(CompletableFuture<String> line) throws IOException, InterruptedException {
        try {
            return line.get(START_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(
                    e.getCause() == null
                            ? "a process was not ready within " + START_SECONDS + " s"
                            : e.getCause().getMessage(),
                    e);
        }
    }

    static void await(String description, BooleanSupplier condition) throws IOException, InterruptedException {
        long end = System.nanoTime() + Duration.ofSeconds(START_SECONDS).toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new IOException("timed out after " + START_SECONDS + " s waiting until " + description);
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }
}
