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

/** A tracker, three hosts that keep one space, and its clients, each a process. Confined to one thread. */
final class Cluster {
    static final int HOSTS = 3;
    private static final int START_SECONDS = 120;
    private static final int LOOK_MILLIS = 20;

    private final Trial trial;
    private final Timeline timeline;
    private final Leadership leadership = new Leadership();
    private final List<Host> hosts = new ArrayList<>();
    private final List<Client> clients = new ArrayList<>();
    private String tracker = "";
    private int lastClient;

    Cluster(Trial trial, Timeline timeline) {
        this.trial = trial;
        this.timeline = timeline;
    }

    /** Returns when the space has all its replicas and every client has used it. */
    void start(int clientCount) throws IOException, InterruptedException {
        startTracker();
        List<CompletableFuture<String>> ready = new ArrayList<>();
        for (int number = 1; number <= HOSTS; number++) {
            var host = new Host(trial, number, tracker, leadership);
            hosts.add(host);
            ready.add(host.start());
        }
        for (CompletableFuture<String> one : ready) {
            await(one);
        }
        await("the space has " + HOSTS + " replicas", () -> leadership.others() == HOSTS - 1);
        clients.addAll(startClients(clientCount));
    }

    /** Starts more clients; returns when each has used the space. */
    List<Client> startClients(int count) throws IOException, InterruptedException {
        int idle = timeline.idle();
        List<Client> started = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            started.add(new Client(trial, ++lastClient, tracker, timeline));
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
                "--host=" + trial.machines().address(0));
        var program = new Program(
                "tracker",
                trial.command(0, trial.before().product(), List.of("-Xmx64m"), arguments),
                trial.log("tracker"),
                line -> {});
        tracker = await(program.line("READY ")).split(" ")[3].substring("jini://".length());
    }

    /** Those that stay. */
    List<Client> clients() {
        return clients;
    }

    Host host(int number) {
        return hosts.get(number - 1);
    }

    /** The number of the host that leads. */
    int leader() {
        return leadership.term().host();
    }

    /** The level of the space, as hosts say it. */
    int level() {
        return leadership.level();
    }

    /** How many times a host has said that it has missed something of the space, and who would have to be heard. */
    int doubts() {
        return leadership.doubts();
    }

    /** Where the tracker is. */
    String tracker() {
        return tracker;
    }

    /** When it began to, as {@link System#nanoTime} has it; from then on each session has its full lease. */
    long termNanos() {
        return leadership.term().sinceNanos();
    }

    /** Waits for a program's first line. */
    static String await(CompletableFuture<String> line) throws IOException, InterruptedException {
        try {
            return line.get(START_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(
                    e.getCause() == null
                            ? "not ready in " + START_SECONDS + " s"
                            : e.getCause().getMessage(),
                    e);
        }
    }

    static void await(String what, BooleanSupplier condition) throws IOException, InterruptedException {
        long end = System.nanoTime() + Duration.ofSeconds(START_SECONDS).toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new IOException("not within " + START_SECONDS + " s: " + what);
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        }
    }
}
