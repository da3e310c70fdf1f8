package org.gridspace.console.command;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.GridSearch;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.keys.Keys;
import org.gridspace.keys.MemberSocket;
import org.gridspace.keys.Membership;
import org.gridspace.keys.NotAdmitted;

/**
 * Waits for a service's first registration, but not for trackers that aren't up: the service goes on trying those by
 * itself, and its user has been told.
 */
final class Registration {
    private static final Logger LOG = LogManager.getLogger(Registration.class);
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration MAJORITY = Duration.ofSeconds(10);
    private static final int PROBE_MILLIS = 1_000;

    /**
     * What waits for a registration, or for a leader.
     *
     * @param <E> why there can't be one any more
     */
    @FunctionalInterface
    interface Waiting<E extends Exception> {
        /** Waits for at most {@code timeout}; whether there is one. */
        boolean await(Duration timeout) throws InterruptedException, E;
    }

    private Registration() {}

    /** Returns when {@code registered}, which waits for at most the time it is given, says so, or after a warning. */
    static <E extends Exception> void await(GridNetwork network, Waiting<E> registered) throws InterruptedException, E {
        if (mayBeUp(network) && registered.await(PATIENCE)) {
            return;
        }
        LOG.warn(
                "no tracker answers {}{} yet; listening, and going on trying",
                GridSearch.where(network),
                GridSearch.norPeers(network));
    }

    /**
     * Returns when the space is led: one with several replicas waits for a majority of them, with a warning now and then.
     *
     * @param others the other hosts that keep it
     */
    static <E extends Exception> void awaitLed(String space, Waiting<E> led, Supplier<List<String>> others)
            throws InterruptedException, E {
        while (!led.await(MAJORITY)) {
            List<String> keepers = others.get();
            if (keepers.isEmpty()) {
                LOG.warn("space {} is still being read from its directory", space);
            } else {
                LOG.warn(
                        "space {} waits for more of its hosts: it is kept by {}, and more than half of them must run. The others were last at {}",
                        space,
                        keepers.size() + 1,
                        String.join(", ", keepers));
            }
        }
    }

    /**
     * Before a service starts.
     *
     * @throws NotAdmitted if a tracker says that this member is revoked
     */
    static void requireNotRevoked(GridNetwork network) throws NotAdmitted {
        Membership keys = Keys.ofProcess();
        if (keys == null) {
            return;
        }
        for (TrackerAddress tracker : network.trackers()) {
            try (var socket = new MemberSocket()) {
                socket.connect(new InetSocketAddress(tracker.host(), tracker.port()), PROBE_MILLIS);
                socket.enter(keys, PROBE_MILLIS);
            } catch (IOException e) {
                if (e instanceof NotAdmitted refusal && refusal.isForGood()) {
                    throw refusal;
                }
                LOG.debug("the tracker at {} doesn't let this member in yet", tracker, e);
            }
        }
    }

    private static boolean mayBeUp(GridNetwork network) {
        return network.trackers().isEmpty()
                || !GridSearch.norPeers(network).isEmpty()
                || network.trackers().stream().anyMatch(Registration::listens);
    }

    private static boolean listens(TrackerAddress tracker) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(tracker.host(), tracker.port()), PROBE_MILLIS);
            return true;
        } catch (IOException e) {
            LOG.debug("no tracker at {}", tracker, e);
            return false;
        }
    }
}
