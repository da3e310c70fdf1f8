package org.gridspace.worker.peer;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import org.gridspace.wire.WireLimits;
import org.gridspace.worker.peer.HostPacer.Holders;
import org.jspecify.annotations.Nullable;

/**
 * Decides which chunk to request from which source. A peer is asked for the rarest chunk that it has, and the host for
 * the chunks that no reliable peer has. A peer is reliable unless it is much slower than the other peers, or the peers
 * together are much slower than the host. A peer that stalls or makes false claims is simply a very slow one.
 * Thread-safe; uses no clock.
 */
final class ChunkScheduler {
    /** The number of chunks from which the host chooses one. */
    private static final int HOST_CANDIDATES = 32;

    /** The number of chunks among which the rarest is chosen. */
    private static final int RARITY_SAMPLE = 1_024;

    /** Limits the unanswered requests to one source, which matters for small chunks. */
    private static final int MAX_PENDING_REQUESTS = 16;

    /** The host may be this many times faster than all peers together, for each peer that is sending. */
    private static final int HOST_ADVANTAGE = 4;

    /** The mean of the peers may be this many times faster than one peer. */
    private static final int PEER_ADVANTAGE = 8;

    /** A longer interval between two updates is a pause of this process, for which the peers are not to blame. */
    private static final long MAX_UPDATE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long USELESS_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final BitSet missing;
    private final IntUnaryOperator lengths;
    private final Random random;
    private final List<PeerState> peers = new ArrayList<>();
    private final RateMeter allPeers = new RateMeter();
    private final HostPacer host;

    /** The candidates of the host's unanswered requests. */
    private final BitSet askedOfHost = new BitSet();

    /** The chunks for which the host has recently answered "busy". */
    private final BitSet refused = new BitSet();

    private long pendingHostBytes;
    private long refusedAtNanos;
    private boolean wasHostBusy;
    private Holders holders = Holders.UNKNOWN;
    private long updatedAtNanos;

    /**
     * A request to the host for one of several chunks.
     *
     * @param expectedBytes the mean length of the candidates
     */
    record HostRequest(List<Integer> candidates, long minAgeMillis, int expectedBytes) {}

    /** @param lengths returns the length of a chunk in bytes */
    ChunkScheduler(BitSet missing, IntUnaryOperator lengths, Random random, long nowNanos) {
        this.missing = missing;
        this.lengths = lengths;
        this.random = random;
        this.host = new HostPacer(nowNanos);
        this.updatedAtNanos = nowNanos;
    }

    synchronized PeerState addPeer(String group, boolean isSuspect, long nowNanos) {
        var peer = new PeerState(group, isSuspect, nowNanos);
        peers.add(peer);
        return peer;
    }

    synchronized void removePeer(PeerState peer) {
        peers.remove(peer);
    }

    synchronized void onClaims(PeerState peer, BitSet chunks) {
        peer.claimed.or(chunks);
    }

    synchronized void setAwaited(PeerState peer, boolean isAwaited) {
        peer.isAwaited = isAwaited;
    }

    synchronized void onData(PeerState peer, int bytes, long nowNanos) {
        peer.rate.addBytes(bytes);
        allPeers.addBytes(bytes);
        peer.lastDataNanos = nowNanos;
    }

    /** @param isDelivered whether the peer sent the chunk, instead of answering that the chunk is missing */
    synchronized void onPeerReply(PeerState peer, int chunk, boolean isDelivered) {
        peer.requested.clear(chunk);
        peer.claimed.clear(chunk);
        peer.hasDelivered |= isDelivered;
    }

    /** Records that a chunk has arrived. Returns false if it has arrived before. */
    synchronized boolean accept(int chunk) {
        boolean isFirst = missing.get(chunk);
        missing.clear(chunk);
        return isFirst;
    }

    /** Selects another chunk to request from a peer, or returns -1 if there is none for now. */
    synchronized int nextFor(PeerState peer) {
        long maxBytes = (peers.size() > 2 ? 1L : 2L) * WireLimits.CHUNK_BYTES;
        if (peer.requested.cardinality() >= MAX_PENDING_REQUESTS
                || peer.requested.stream().map(lengths).sum() >= maxBytes) {
            return -1;
        }
        BitSet candidates = without(peer.claimed, peer.requested);
        candidates.and(missing);
        BitSet underWay = requestedFrom(other -> other.isReliable() || !peer.isReliable());
        int chunk = rarest(without(candidates, underWay));
        if (chunk < 0 && peer.requested.isEmpty() && peer.isReliable()) {
            chunk = duplicate(candidates, underWay);
        }
        if (chunk >= 0) {
            peer.requested.set(chunk);
        }
        return chunk;
    }

    private int rarest(BitSet candidates) {
        int rarest = -1;
        int fewest = Integer.MAX_VALUE;
        for (int chunk : fromRandomStart(candidates, RARITY_SAMPLE)) {
            int count = 0;
            for (PeerState peer : peers) {
                count += peer.isReliable() && peer.claimed.get(chunk) ? 1 : 0;
            }
            if (count < fewest) {
                rarest = chunk;
                fewest = count;
            }
        }
        return rarest;
    }

    /** The end game: when every missing chunk has been requested, a second peer may be asked for the same chunk. */
    private int duplicate(BitSet candidates, BitSet underWay) {
        if (without(without(missing, underWay), askedOfHost).isEmpty()) {
            for (int chunk : fromRandomStart(candidates, RARITY_SAMPLE)) {
                if (peers.stream()
                                .filter(peer -> peer.isReliable() && peer.requested.get(chunk))
                                .count()
                        < 2) {
                    return chunk;
                }
            }
        }
        return -1;
    }

    /** Selects another request to the host, or returns null if there is none for now. */
    synchronized @Nullable HostRequest nextForHost(long nowNanos) {
        long maxBytes = (peers.isEmpty() ? 4L : 2L) * WireLimits.CHUNK_BYTES;
        int maxRequests = host.isMeasured() ? MAX_PENDING_REQUESTS : 1;
        if (host.pendingRequests() >= maxRequests || pendingHostBytes >= maxBytes) {
            return null;
        }
        BitSet eligible = without(without(missing, askedOfHost), refused);
        BitSet unclaimed = without(eligible, claimedBy(peer -> true));
        BitSet choice = unclaimed.isEmpty() ? without(eligible, claimedBy(PeerState::isReliable)) : unclaimed;
        if (choice.isEmpty()) {
            return null;
        }
        List<Integer> candidates = hostCandidates(host.isMeasured() ? choice : large(choice));
        int expectedBytes = candidates.stream().mapToInt(lengths::applyAsInt).sum() / candidates.size();
        var request = new HostRequest(candidates, host.minAgeMillis(holders, nowNanos), expectedBytes);
        candidates.forEach(askedOfHost::set);
        pendingHostBytes += expectedBytes;
        host.onRequest(nowNanos);
        return request;
    }

    /** A lone worker downloads in order, so that it can unpack a folder while the folder arrives. */
    private List<Integer> hostCandidates(BitSet chunks) {
        if (peers.isEmpty() && (!wasHostBusy || holders == Holders.NONE)) {
            return List.of(chunks.nextSetBit(0));
        }
        // Some chunks are left for the following requests, because the candidates of unanswered requests must differ.
        return fromRandomStart(chunks, Math.min(HOST_CANDIDATES, 1 + chunks.cardinality() / 4));
    }

    /** Returns the larger chunks. A small chunk would measure only the host's latency. */
    private BitSet large(BitSet chunks) {
        int longest = chunks.stream().map(lengths).max().orElse(0);
        var large = new BitSet();
        chunks.stream().filter(chunk -> lengths.applyAsInt(chunk) > longest / 2).forEach(large::set);
        return large;
    }

    /** @param bytes the size of the chunk that the host sent, or 0 if the host was busy */
    synchronized void onHostReply(HostRequest request, int bytes, long nowNanos) {
        request.candidates().forEach(askedOfHost::clear);
        pendingHostBytes -= request.expectedBytes();
        host.onReply(bytes, nowNanos);
        if (bytes == 0) {
            request.candidates().forEach(refused::set);
            refusedAtNanos = nowNanos;
            wasHostBusy = true;
        }
    }

    /** Returns whether the host has ever answered "busy", which shows that another worker has wanted the same data. */
    synchronized boolean wasHostBusy() {
        return wasHostBusy;
    }

    /** Accounts for the time since the last call, and judges the peers. Must be called several times per second. */
    synchronized void update(Holders known, long nowNanos) {
        long elapsed = Math.min(MAX_UPDATE_NANOS, nowNanos - updatedAtNanos);
        updatedAtNanos = nowNanos;
        boolean isAnyAwaited = false;
        for (PeerState peer : peers) {
            if (peer.claimed.intersects(missing)) {
                peer.lastUsefulNanos = nowNanos;
                peer.rate.addTime(peer.isAwaited ? elapsed : 0);
                isAnyAwaited |= peer.isAwaited;
            }
        }
        allPeers.addTime(isAnyAwaited ? elapsed : 0);
        host.expireMeasurement(nowNanos);
        judgePeers(nowNanos);
        if (holders == Holders.SOME && isStarved()) {
            host.addStarvedTime(elapsed);
        }
        if (known != holders || nowNanos - refusedAtNanos > host.patienceNanos(nowNanos) / 4) {
            refused.clear();
        }
        holders = known;
    }

    private boolean isStarved() {
        return askedOfHost.isEmpty()
                && refused.intersects(missing)
                && !claimedBy(PeerState::isReliable).intersects(missing);
    }

    private void judgePeers(long nowNanos) {
        long sending = peers.stream()
                .filter(peer -> peer.hasDelivered && nowNanos - peer.lastDataNanos < RateMeter.WINDOW_NANOS)
                .map(peer -> peer.group)
                .distinct()
                .count();
        double total = allPeers.bytesPerNano();
        boolean areAllSlow = total * HOST_ADVANTAGE * Math.max(1, sending) < host.bytesPerNano(nowNanos);
        for (PeerState peer : peers) {
            peer.isSlow = (peer.rate.isKnown() || peer.isSuspect)
                    && (areAllSlow || peer.rate.bytesPerNano() * PEER_ADVANTAGE * peers.size() < total);
        }
    }

    synchronized boolean isReliable(PeerState peer) {
        return peer.isReliable();
    }

    /** Returns whether a peer has had no missing chunk for a while. */
    synchronized boolean isUseless(PeerState peer, long nowNanos) {
        return nowNanos - peer.lastUsefulNanos > USELESS_NANOS;
    }

    private BitSet claimedBy(Predicate<PeerState> filter) {
        var all = new BitSet();
        peers.stream().filter(filter).forEach(peer -> all.or(peer.claimed));
        return all;
    }

    private BitSet requestedFrom(Predicate<PeerState> filter) {
        var all = new BitSet();
        peers.stream().filter(filter).forEach(peer -> all.or(peer.requested));
        return all;
    }

    /** Returns consecutive chunks of a set. The start is random, so that workers choose different chunks. */
    private List<Integer> fromRandomStart(BitSet chunks, int limit) {
        int count = chunks.cardinality();
        List<Integer> selected = new ArrayList<>();
        int chunk = count == 0 ? 0 : randomStart(chunks, count);
        while (selected.size() < Math.min(count, limit)) {
            int next = chunks.nextSetBit(chunk);
            chunk = next < 0 ? chunks.nextSetBit(0) : next;
            selected.add(chunk++);
        }
        return selected;
    }

    /** In a small set, the gaps would favor the same few chunks on all workers, so each chunk gets the same chance. */
    private int randomStart(BitSet chunks, int count) {
        return count > RARITY_SAMPLE
                ? random.nextInt(chunks.length())
                : chunks.stream().toArray()[random.nextInt(count)];
    }

    private static BitSet without(BitSet chunks, BitSet others) {
        var rest = (BitSet) chunks.clone();
        rest.andNot(others);
        return rest;
    }
}
