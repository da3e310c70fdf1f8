package org.gridspace.worker.peer;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.gridspace.common.Backoff;
import org.gridspace.common.DaemonThreads;
import org.gridspace.keys.Identity;
import org.gridspace.worker.peer.HostPacer.Holders;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one download connected to a few useful holders. It looks for holders at growing intervals, and replaces the
 * peers that are unreachable, slow or useless. Confined to the thread that runs the download.
 */
final class PeerSelector {
    static final int MAX_PEERS = 10;

    private static final Logger LOG = System.getLogger(PeerSelector.class.getName());
    private static final Backoff LOOKUP_NANOS =
            new Backoff(TimeUnit.MILLISECONDS.toNanos(50), TimeUnit.SECONDS.toNanos(2));

    /** A holder that has not accepted a TCP connection within this time is presumed to be behind NAT. */
    private static final long UNREACHABLE_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    /** The time allowed for finding the first holders, and for a handshake. */
    private static final long SEARCH_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Supplier<CompletableFuture<List<Holder>>> directory;
    private final Identity identity;
    private final Download download;
    private final BannedPeers banned;
    private final long startedAtNanos = System.nanoTime();
    private final List<PeerConnection> connections = new ArrayList<>();

    /** The times before which no connection is made to a worker, by its name. */
    private final Map<String, Long> retryAtNanos = new HashMap<>();

    /** The parties of which a peer was unreachable or slow, or closed its connection early. */
    private final Set<String> suspects = new HashSet<>();

    private @Nullable CompletableFuture<List<Holder>> lookup;
    private long nextLookupNanos = startedAtNanos;
    private long lookupPauseNanos;
    private boolean hasSeenBusyHost;
    private boolean hasLookedUp;

    /** @param directory returns a sample of the other holders */
    PeerSelector(
            Supplier<CompletableFuture<List<Holder>>> directory,
            Identity identity,
            Download download,
            BannedPeers banned) {
        this.directory = directory;
        this.identity = identity;
        this.download = download;
        this.banned = banned;
    }

    /** Does the work that is due without blocking, and returns what is known about the other holders. */
    Holders update(long nowNanos) {
        for (PeerConnection each : List.copyOf(connections)) {
            if (each.hasEnded()) {
                drop(each, nowNanos);
            }
        }
        if (lookup != null && lookup.isDone()) {
            connectTo(lookup.join(), nowNanos);
            lookup = null;
            hasLookedUp = true;
        }
        if (!hasSeenBusyHost && download.scheduler().wasHostBusy()) {
            // The worker that got the chunk may have written its entry after the last lookup.
            hasSeenBusyHost = true;
            hasLookedUp = false;
            lookup = null;
            lookUpSoon(nowNanos);
        }
        if (lookup == null && nowNanos - nextLookupNanos >= 0 && hasRoom(nowNanos)) {
            lookup = directory.get().exceptionally(PeerSelector::noHolders);
            lookupPauseNanos = LOOKUP_NANOS.after(lookupPauseNanos);
            nextLookupNanos = nowNanos + lookupPauseNanos;
        }
        return holders(nowNanos);
    }

    private static List<Holder> noHolders(Throwable failure) {
        LOG.log(Level.DEBUG, "Cannot look for workers that have the same data; using the hosts: " + failure);
        return List.of();
    }

    private void lookUpSoon(long nowNanos) {
        nextLookupNanos = nowNanos;
        lookupPauseNanos = 0;
    }

    private Holders holders(long nowNanos) {
        boolean isSearching = !hasLookedUp || connections.stream().anyMatch(each -> isConnecting(each, nowNanos));
        if (isSearching && nowNanos - startedAtNanos < SEARCH_NANOS) {
            return Holders.UNKNOWN;
        }
        if (isSearching || !hasSeenBusyHost || connections.stream().anyMatch(PeerConnection::isReachable)) {
            return Holders.SOME;
        }
        return connections.isEmpty() ? Holders.NONE : Holders.UNREACHABLE;
    }

    private static boolean isConnecting(PeerConnection connection, long nowNanos) {
        return !connection.isReady()
                && connection.ageNanos(nowNanos) < (connection.isReachable() ? SEARCH_NANOS : UNREACHABLE_NANOS);
    }

    private boolean hasRoom(long nowNanos) {
        return connections.size() < MAX_PEERS || replaceable(nowNanos).isPresent();
    }

    private Optional<PeerConnection> replaceable(long nowNanos) {
        return connections.stream()
                .filter(each -> isReplaceable(each, nowNanos))
                .findFirst();
    }

    private boolean isReplaceable(PeerConnection connection, long nowNanos) {
        PeerState state = connection.state();
        if (state == null || !connection.isReady()) {
            return !isConnecting(connection, nowNanos);
        }
        return !download.scheduler().isReliable(state) || download.scheduler().isUseless(state, nowNanos);
    }

    /** Prefers the members to which there are the fewest connections, so that no member can take all places. */
    private void connectTo(List<Holder> sample, long nowNanos) {
        retryAtNanos.values().removeIf(time -> nowNanos - time >= 0);
        Comparator<Holder> bestFirst =
                Comparator.comparing(this::isSuspect).thenComparingLong(holder -> connectionsTo(holder.party()));
        while (true) {
            Holder next = sample.stream().filter(this::isNew).min(bestFirst).orElse(null);
            if (next == null || connections.size() >= MAX_PEERS && !makeRoomFor(next, nowNanos)) {
                return;
            }
            var connection = new PeerConnection(next, isSuspect(next), identity, download, banned);
            connections.add(connection);
            DaemonThreads.start("gridspace-peer-download", connection::run);
        }
    }

    /** Takes a place from a peer that is of no use, or from a member that has more than its share. */
    private boolean makeRoomFor(Holder next, long nowNanos) {
        long share = connectionsTo(next.party()) + 1;
        Optional<PeerConnection> victim = replaceable(nowNanos)
                .filter(found -> found.ageNanos(nowNanos) > 0) // not a connection that this update has opened
                .or(() -> connections.stream()
                        .filter(each ->
                                !isSuspect(next) && connectionsTo(each.holder().party()) > share)
                        .findFirst());
        victim.ifPresent(found -> drop(found, nowNanos));
        return victim.isPresent();
    }

    private boolean isNew(Holder holder) {
        String name = holder.name();
        return !banned.contains(holder)
                && !retryAtNanos.containsKey(name)
                && connections.stream().noneMatch(each -> each.holder().name().equals(name));
    }

    private boolean isSuspect(Holder holder) {
        return suspects.contains(holder.party());
    }

    private long connectionsTo(String party) {
        return connections.stream()
                .filter(each -> each.holder().party().equals(party))
                .count();
    }

    private void drop(PeerConnection connection, long nowNanos) {
        connections.remove(connection);
        Holder holder = connection.holder();
        PeerState state = connection.state();
        boolean isEarly = connection.hasEnded() && connection.ageNanos(nowNanos) < RETRY_NANOS;
        if (isEarly || state == null || !download.scheduler().isReliable(state)) {
            suspects.add(holder.party());
        }
        if (connection.hasEnded() && !isEarly) { // usually, the ticket has expired
            lookUpSoon(nowNanos);
        } else {
            retryAtNanos.put(holder.name(), nowNanos + RETRY_NANOS);
        }
        connection.close();
    }

    void close() {
        connections.forEach(PeerConnection::close);
    }
}
