package org.gridspace.grid.space;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.gridspace.common.DaemonThreads;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.discovery.TrackerProbe;
import org.gridspace.keys.MemberCredentials;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a program's revocation list up to date by asking its trackers, on the connection that it shares with the
 * program's discovery. A program may open no new connection for days,
 * and would meanwhile give the keys of its jobs to members that have been revoked. Thread-safe.
 */
public final class RevocationWatcher implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(RevocationWatcher.class.getName());
    private static final int INTERVAL_MILLIS = 5_000;

    private final GridNetwork network;
    private final MemberCredentials credentials;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Runnable user = () -> {};
    private final Map<TrackerAddress, TrackerProbe> probes = new ConcurrentHashMap<>();

    private RevocationWatcher(GridNetwork network, MemberCredentials credentials) {
        this.network = network;
        this.credentials = credentials;
    }

    /** Starts a watcher, which makes its first request after one interval. Returns null in an unsecured grid. */
    public static @Nullable RevocationWatcher start(GridNetwork network) {
        MemberCredentials credentials = network.identity().credentials();
        if (credentials == null) {
            return null;
        }
        var watcher = new RevocationWatcher(network, credentials);
        DaemonThreads.start("gridspace-revocations", watcher::run);
        return watcher;
    }

    private void run() {
        try {
            while (!closed.await(INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
                credentials.refresh();
                trackers().forEach(this::ask);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // not expected; the thread exits
        } finally {
            close();
        }
    }

    private List<TrackerAddress> trackers() {
        try {
            return network.trackers().isEmpty() ? TrackerAddress.ofKeys(network.identity()) : network.trackers();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot read the address of the grid's tracker; trying again later", e);
            return List.of();
        }
    }

    private void ask(TrackerAddress tracker) {
        probes.computeIfAbsent(tracker, address -> TrackerProbe.acquire(network, address, user))
                .ask();
    }

    @Override
    public void close() {
        closed.countDown();
        for (TrackerAddress tracker : probes.keySet()) {
            TrackerProbe probe = probes.remove(tracker);
            if (probe != null) {
                probe.release(user);
            }
        }
    }
}
