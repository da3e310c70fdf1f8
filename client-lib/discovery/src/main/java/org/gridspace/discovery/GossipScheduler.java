package org.gridspace.discovery;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.gridspace.common.Backoff;
import org.gridspace.common.DaemonThreads;

/**
 * Periodically exchanges membership lists with other members ({@link Gossip}) while no tracker answers. Each round
 * contacts one member of any kind and one host, because hosts hear from many members. The first rounds contact many
 * members. Uses one thread that sleeps while a tracker is available, and one thread per exchange. Thread-safe.
 */
final class GossipScheduler implements AutoCloseable {
    private static final Logger LOG = System.getLogger(GossipScheduler.class.getName());
    private static final Backoff PAUSE_MILLIS = new Backoff(1_000, 4_000);
    private static final long UNDECIDED_MILLIS = 200;

    private final Gossip gossip;
    private final GridNetwork network;
    private final Semaphore wakeUps = new Semaphore(0);
    private final ExecutorService calls = Executors.newCachedThreadPool(DaemonThreads.numbered("gridspace-gossip"));
    private final Set<GossipEndpoint> calling = ConcurrentHashMap.newKeySet();
    private final Set<GossipEndpoint> failing = ConcurrentHashMap.newKeySet();
    private volatile long pauseMillis;

    GossipScheduler(Gossip gossip, GridNetwork network) {
        this.gossip = gossip;
        this.network = network;
        calls.execute(this::run);
    }

    /** Signals a change. If no tracker answers, a round with many members starts immediately. */
    void triggerRound() {
        pauseMillis = 0;
        wakeUps.release();
    }

    private void run() {
        try {
            while (true) {
                long waitMillis = switch (gossip.trackerAvailability()) {
                    case LISTED -> Long.MAX_VALUE;
                    case UNDECIDED -> UNDECIDED_MILLIS;
                    case ALONE -> round();
                };
                if (wakeUps.tryAcquire(waitMillis, TimeUnit.MILLISECONDS)) {
                    wakeUps.drainPermits();
                }
            }
        } catch (InterruptedException | RejectedExecutionException e) {
            LOG.log(Level.TRACE, "Gossip with other members has stopped, because discovery was closed", e);
        }
    }

    /** Runs one round and returns the milliseconds until the next one. */
    private long round() {
        long before = pauseMillis;
        pauseMillis = PAUSE_MILLIS.after(before);
        List<GossipEndpoint> all = gossip.endpoints();
        failing.retainAll(all);
        if (before == 0 || !gossip.replacesTrackers()) {
            all.stream().limit(PeerCache.MAX_LINES).forEach(this::call);
        } else {
            List<GossipEndpoint> hosts = gossip.hostEndpoints().stream()
                    .filter(door -> !failing.contains(door))
                    .toList();
            callOne(
                    hosts.isEmpty()
                            ? all.stream()
                                    .filter(door -> !failing.contains(door))
                                    .toList()
                            : hosts);
            callOne(all);
        }
        return pauseMillis;
    }

    private void callOne(List<GossipEndpoint> doors) {
        if (!doors.isEmpty()) {
            call(doors.get(ThreadLocalRandom.current().nextInt(doors.size())));
        }
    }

    private void call(GossipEndpoint door) {
        if (calling.add(door)) {
            calls.execute(() -> exchange(door));
        }
    }

    private void exchange(GossipEndpoint door) {
        try {
            if (door.gridTag().isEmpty() || TrackerHints.mayCall(door.place().host(), network)) {
                gossip.answered(door, GossipServer.call(door, network.identity(), gossip::sightings));
                failing.remove(door);
            } else {
                failing.add(door);
            }
        } catch (IOException | RuntimeException e) {
            failing.add(door);
            LOG.log(Level.DEBUG, "Gossip exchange with " + door.place() + " failed: " + e);
        } finally {
            calling.remove(door);
        }
    }

    @Override
    public void close() {
        calls.shutdownNow();
    }
}
