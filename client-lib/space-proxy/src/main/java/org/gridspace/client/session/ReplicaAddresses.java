package org.gridspace.client.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.common.Backoff;
import org.gridspace.wire.ReplicaEndpoint;
import org.gridspace.wire.WireLimits;

/**
 * Tracks the addresses at which a space may be reached: the initial addresses and those that its replicas have reported
 * since. The leader is tried first, then the others in turn. Thread-safe.
 */
final class ReplicaAddresses {
    private static final Backoff RETRY_PAUSE_NANOS =
            new Backoff(TimeUnit.MILLISECONDS.toNanos(100), TimeUnit.SECONDS.toNanos(10));
    /** The time after which a space discards the state of a client that has not contacted it. */
    private static final long RETENTION_NANOS = TimeUnit.DAYS.toNanos(1);

    private final List<Endpoint> initial;

    @GuardedBy("this")
    private List<Endpoint> places;

    @GuardedBy("this")
    private int next;

    @GuardedBy("this")
    private boolean isReplicated;

    @GuardedBy("this")
    private long retryPauseNanos;

    @GuardedBy("this")
    private long foundAtNanos;

    private volatile boolean isDestroyed;

    ReplicaAddresses(List<Endpoint> initial) {
        this.initial = initial.stream().distinct().toList();
        this.places = this.initial;
    }

    private static void addNew(List<Endpoint> all, Endpoint place) {
        if (!all.contains(place)) {
            all.add(place);
        }
    }

    /** Records that the space has been destroyed, and so will never be found at any address again. */
    void markDestroyed() {
        isDestroyed = true;
    }

    boolean isDestroyed() {
        return isDestroyed;
    }

    /** Updates the addresses from a list of replicas. Returns whether the list names a leader. */
    synchronized boolean learn(List<ReplicaEndpoint> replicas) {
        List<Endpoint> all = new ArrayList<>();
        boolean hasLeader = false;
        Endpoint current = places.get(next);
        for (ReplicaEndpoint replica : replicas) {
            Endpoint place = initial.get(0).at(replica.host(), replica.port());
            if (replica.leads()) {
                all.remove(place);
                all.add(0, place);
                hasLeader = true;
            } else {
                addNew(all, place);
            }
        }
        isReplicated = true;
        initial.forEach(place -> addNew(all, place)); // in case the reported addresses are wrong
        for (Endpoint earlier : places) {
            if (all.size() < 2 * WireLimits.REPLICAS) {
                addNew(all, earlier); // in case the reported list is incomplete
            }
        }
        places = List.copyOf(all);
        next = hasLeader ? 0 : Math.max(0, places.indexOf(current));
        return hasLeader;
    }

    /**
     * Returns whether the space may still have the client's state although it is unreachable. A space that outlives its
     * processes has reported its replica addresses. Any other space is gone if its address refuses connections or a
     * different space answers there.
     *
     * @param problem the failure of the last attempt to reach the space
     */
    synchronized boolean mayRemember(IOException problem, long nowNanos) {
        boolean isGone = problem instanceof ConnectException || problem instanceof WrongSpaceException;
        return isReplicated || !isGone && nowNanos - foundAtNanos < RETENTION_NANOS;
    }

    /** Makes the given address the next one to try. It replaces the address of a space that has no replicas. */
    synchronized void prefer(String host, int port) {
        List<Endpoint> all = new ArrayList<>(List.of(initial.get(0).at(host, port)));
        if (isReplicated) {
            places.stream().limit(2L * WireLimits.REPLICAS).forEach(place -> addNew(all, place));
        }
        places = List.copyOf(all);
        next = 0;
    }

    /** Records that the space was reached at the current address. */
    synchronized void found(long nowNanos) {
        foundAtNanos = nowNanos;
        retryPauseNanos = 0;
    }

    /**
     * Returns the pause before the next session is started in the background after a session failed to open. The pause
     * doubles with each call, up to a limit.
     */
    synchronized long retryPauseNanos() {
        retryPauseNanos = RETRY_PAUSE_NANOS.after(retryPauseNanos);
        return retryPauseNanos;
    }

    /** Returns the number of known addresses. */
    synchronized int count() {
        return places.size();
    }

    /** Returns the address to try next. */
    synchronized Endpoint current() {
        return places.get(next);
    }

    /** Advances to the next address because an attempt at the given address has failed. */
    synchronized void skip(Endpoint place) {
        if (places.get(next).equals(place)) {
            next = (next + 1) % places.size();
        }
    }
}
