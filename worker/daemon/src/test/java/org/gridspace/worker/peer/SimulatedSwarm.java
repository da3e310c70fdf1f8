package org.gridspace.worker.peer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.gridspace.wire.WireLimits;
import org.gridspace.worker.peer.ChunkScheduler.HostRequest;
import org.gridspace.worker.peer.HostPacer.Holders;

/** Runs real schedulers in simulated time. The transfers of each machine share its uplink equally. */
final class SimulatedSwarm {
    private static final int CHUNK = WireLimits.CHUNK_BYTES;
    private static final double MAX_SECONDS = 10_000;

    private final int chunks;
    private final double hostRate;
    private final long stepNanos;
    private final Random random;
    private final List<Worker> workers = new ArrayList<>();
    private final Map<Integer, Long> sentAtNanos = new HashMap<>();
    private int hostChunks;
    private long now;

    /** The transfers from one source to one worker. */
    private static final class Link {
        final Deque<Integer> chunks = new ArrayDeque<>();
        PeerState peer;
        double progress;

        boolean advance(double amount) {
            progress += amount;
            boolean isComplete = progress >= 1;
            progress -= isComplete ? 1 : 0;
            return isComplete;
        }
    }

    private final class Worker {
        final BitSet stored = new BitSet();
        final Deque<HostRequest> hostRequests = new ArrayDeque<>();
        final Link fromHost = new Link();
        final Map<Worker, Link> fromPeers = new HashMap<>();
        final ChunkScheduler scheduler;
        final double rate;
        final boolean isReachable;

        Worker(double rate, boolean isReachable) {
            this.rate = rate;
            this.isReachable = isReachable;
            var missing = new BitSet();
            missing.set(0, chunks);
            scheduler = new ChunkScheduler(missing, chunk -> CHUNK, random, 0);
        }

        boolean isDone() {
            return stored.cardinality() == chunks;
        }

        void store(int chunk) {
            scheduler.accept(chunk);
            stored.set(chunk);
        }
    }

    /** All rates are in chunks per second. */
    SimulatedSwarm(int chunks, double hostRate, long seed) {
        this.chunks = chunks;
        this.hostRate = hostRate;
        this.stepNanos = (long) (Math.min(0.1, 0.25 / hostRate) * 1e9);
        this.random = new Random(seed);
    }

    SimulatedSwarm withWorkers(int count, double rate, boolean areReachable) {
        for (int i = 0; i < count; i++) {
            workers.add(new Worker(rate, areReachable));
        }
        return this;
    }

    /** Adds a peer that has all chunks. With a rate of 0, it never sends one. */
    SimulatedSwarm withSeed(double rate) {
        var seed = new Worker(rate, true);
        seed.stored.set(0, chunks);
        workers.add(seed);
        return this;
    }

    double hostCopies() {
        return (double) hostChunks / chunks;
    }

    /** Returns the seconds until all workers have all chunks. */
    double run() {
        for (Worker to : workers) {
            for (Worker from : workers) {
                if (from != to && from.isReachable) {
                    var link = new Link();
                    link.peer = to.scheduler.addPeer("peer " + workers.indexOf(from), false, now);
                    to.fromPeers.put(from, link);
                }
            }
        }
        for (; now / 1e9 < MAX_SECONDS; now += stepNanos) {
            List<Worker> active =
                    workers.stream().filter(each -> !each.isDone()).toList();
            if (active.isEmpty()) {
                break;
            }
            active.forEach(this::request);
            sendFromHost(active);
            workers.forEach(from -> sendFromPeer(from, active));
        }
        return now / 1e9;
    }

    private void request(Worker to) {
        ChunkScheduler scheduler = to.scheduler;
        for (Worker from : workers) {
            Link link = to.fromPeers.get(from);
            if (link != null) {
                scheduler.onClaims(link.peer, from.stored);
                for (int chunk = scheduler.nextFor(link.peer); chunk >= 0; chunk = scheduler.nextFor(link.peer)) {
                    link.chunks.add(chunk);
                }
                scheduler.setAwaited(link.peer, !link.chunks.isEmpty());
            }
        }
        scheduler.update(Holders.SOME, now);
        for (HostRequest next = scheduler.nextForHost(now); next != null; next = scheduler.nextForHost(now)) {
            to.hostRequests.add(next);
        }
        while (to.fromHost.chunks.isEmpty() && !to.hostRequests.isEmpty()) {
            HostRequest request = to.hostRequests.element();
            int oldest = request.candidates().stream()
                    .max(Comparator.comparingLong(this::ageNanos))
                    .orElseThrow();
            if (ageNanos(oldest) < TimeUnit.MILLISECONDS.toNanos(request.minAgeMillis())) {
                scheduler.onHostReply(to.hostRequests.remove(), 0, now);
            } else {
                sentAtNanos.put(oldest, now);
                to.fromHost.chunks.add(oldest);
                hostChunks++;
            }
        }
    }

    private long ageNanos(int chunk) {
        return sentAtNanos.containsKey(chunk) ? now - sentAtNanos.get(chunk) : Long.MAX_VALUE;
    }

    private void sendFromHost(List<Worker> active) {
        List<Worker> receivers =
                active.stream().filter(to -> !to.fromHost.chunks.isEmpty()).toList();
        for (Worker to : receivers) {
            if (to.fromHost.advance(hostRate * stepNanos / 1e9 / receivers.size())) {
                to.store(to.fromHost.chunks.remove());
                to.scheduler.onHostReply(to.hostRequests.remove(), CHUNK, now + stepNanos);
            }
        }
    }

    private void sendFromPeer(Worker from, List<Worker> active) {
        List<Worker> receivers = active.stream()
                .filter(to -> to.fromPeers.containsKey(from)
                        && !to.fromPeers.get(from).chunks.isEmpty())
                .toList();
        for (Worker to : receivers) {
            Link link = to.fromPeers.get(from);
            double amount = from.rate * stepNanos / 1e9 / receivers.size();
            if (amount > 0) {
                to.scheduler.onData(link.peer, (int) (amount * CHUNK), now);
            }
            if (link.advance(amount)) {
                int chunk = link.chunks.remove();
                to.store(chunk);
                to.scheduler.onPeerReply(link.peer, chunk, true);
            }
        }
    }
}
