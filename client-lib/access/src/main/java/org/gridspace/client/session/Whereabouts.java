package org.gridspace.client.session;

import java.io.IOException;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.wire.Place;
import org.gridspace.wire.WireLimits;

/**
 * Where a space can be looked for: where it was said to be at first, and where its replicas have said since that it is. Whoever leads
 * is tried first, then the others in turn. Thread-safe.
 */
final class Whereabouts {
    private static final long SHORTEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** After that a space has forgotten what it kept for a client that it hasn't heard of. */
    private static final long FORGOTTEN_NANOS = TimeUnit.DAYS.toNanos(1);

    private final List<Endpoint> told;
    private List<Endpoint> places;
    private int next;
    private boolean isKept;
    private long vainPauseNanos;
    private long foundAtNanos;

    Whereabouts(List<Endpoint> told) {
        this.told = told.stream().distinct().toList();
        this.places = this.told;
    }

    private static void addNew(List<Endpoint> all, Endpoint place) {
        if (!all.contains(place)) {
            all.add(place);
        }
    }

    /** Its replicas are there now. Answers whether one of them is known to lead. */
    synchronized boolean learn(List<Place> replicas) {
        List<Endpoint> all = new ArrayList<>();
        boolean isLed = false;
        Endpoint current = places.get(next);
        for (Place replica : replicas) {
            Endpoint place = told.get(0).at(replica.host(), replica.port());
            if (replica.leads()) {
                all.remove(place);
                all.add(0, place);
                isLed = true;
            } else {
                addNew(all, place);
            }
        }
        isKept = true;
        told.forEach(place -> addNew(all, place)); // in case that they are wrong
        for (Endpoint earlier : places) {
            if (all.size() < 2 * WireLimits.PLACES) {
                addNew(all, earlier); // or know less
            }
        }
        places = List.copyOf(all);
        next = isLed ? 0 : Math.max(0, places.indexOf(current));
        return isLed;
    }

    /**
     * Whether the space may have kept what a client had there although it's out of reach. One that outlives its processes has told where its replicas
     * are; any other is gone if nobody listens in its place, or somebody else does.
     *
     * @param problem what came of the last attempt to reach it
     */
    synchronized boolean mayRemember(IOException problem, long nowNanos) {
        boolean isGone = problem instanceof ConnectException || problem instanceof WrongSpace;
        return isKept || !isGone && nowNanos - foundAtNanos < FORGOTTEN_NANOS;
    }

    /** It is there. */
    synchronized void found(long nowNanos) {
        foundAtNanos = nowNanos;
        vainPauseNanos = 0;
    }

    /** How long to wait after a session that never began before the next is tried without a caller's need: longer each time. */
    synchronized long vainPauseNanos() {
        vainPauseNanos = Math.max(SHORTEST_PAUSE_NANOS, Math.min(LONGEST_PAUSE_NANOS, 2 * vainPauseNanos));
        return vainPauseNanos;
    }

    /** How many places there are. */
    synchronized int count() {
        return places.size();
    }

    /** Where to try. */
    synchronized Endpoint current() {
        return places.get(next);
    }

    /** It isn't there, or not to be reached. */
    synchronized void turnFrom(Endpoint place) {
        if (places.get(next).equals(place)) {
            next = (next + 1) % places.size();
        }
    }
}
