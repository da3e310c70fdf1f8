package org.gridspace.cli.system;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A grid whose tracker, space and workers are each started with their own command, as a user would start them. */
public final class HandmadeGrid implements AutoCloseable {
    private final List<Launched> all = new ArrayList<>();
    private final Launched tracker;
    private final String trackerAddress;
    private final String http;
    private final Launched space;
    private final String spaceAddress;
    private final List<Launched> workers = new ArrayList<>();
    private final Path policy;

    /** Starts a grid with the given number of workers and writes their policy file to {@code folder}. */
    public HandmadeGrid(Path folder, int workerCount) throws IOException {
        policy = folder.resolve("worker.policy");
        try (InputStream strict = HandmadeGrid.class.getResourceAsStream("/org/gridspace/policy/worker.policy")) {
            Files.write(policy, strict.readAllBytes());
        }
        tracker = add(Launched.gridspace("tracker", "--port", "0", "--http", "0"));
        List<String> listening = tracker.awaitReady();
        trackerAddress = listening.get(3).substring("jini://".length());
        http = listening.get(4);
        space = add(Launched.gridspace("space", "render", "--tracker", trackerAddress));
        for (int i = 0; i < workerCount; i++) {
            startWorker();
        }
        boolean ready = false;
        try {
            spaceAddress = space.awaitReady().get(3);
            workers.forEach(Launched::awaitReady);
            ready = true;
        } finally {
            if (!ready) {
                close();
            }
        }
    }

    public Launched tracker() {
        return tracker;
    }

    public Launched space() {
        return space;
    }

    public List<Launched> workers() {
        return workers;
    }

    /** Starts one more worker. */
    public Launched startWorker() {
        Launched worker = add(Launched.gridspace(
                "worker", "--policy", policy.toString(), "--slots", "1", "--tracker", trackerAddress));
        workers.add(worker);
        return worker;
    }

    /** Restarts the tracker on its original port. */
    public Launched restartTracker() {
        String port = trackerAddress.substring(trackerAddress.lastIndexOf(':') + 1);
        return add(Launched.gridspace("tracker", "--port", port, "--http", "0"));
    }

    /** Returns the tracker's {@code host:port}. */
    public String trackerAddress() {
        return trackerAddress;
    }

    /** Returns the tracker's HTTP address. */
    public String http() {
        return http;
    }

    /** Returns the space's {@code host:port}. */
    public String spaceAddress() {
        return spaceAddress;
    }

    public String uri() {
        return "jini://" + trackerAddress + "/render";
    }

    private Launched add(Launched launched) {
        all.add(launched);
        return launched;
    }

    @Override
    public void close() {
        all.forEach(Launched::close);
    }
}
