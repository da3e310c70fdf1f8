package org.gridspace.cli.command.service;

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
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.MemberSocket;
import org.gridspace.keys.NotAdmitted;

/**
 * Runs the startup checks before a service prints its READY line: checks that the service's credentials are not
 * revoked, and waits for a leader to be elected and for the first registration with a tracker. Does not wait for
 * trackers that are down; a warning is logged, and the service keeps trying to register in the background.
 */
final class ServiceStartupChecks {
    // Logging configurations may use this name.
    private static final Logger LOG = LogManager.getLogger(ServiceStartupChecks.class.getName());
    private static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration LEADER_WARNING_INTERVAL = Duration.ofSeconds(10);
    private static final int PROBE_MILLIS = 1_000;

    /**
     * Waits for a registration or a leader.
     *
     * @param <E> the exception thrown if the condition can no longer be met
     */
    @FunctionalInterface
    interface TimedWait<E extends Exception> {
        /** Waits for at most {@code timeout} and returns whether the condition is met. */
        boolean await(Duration timeout) throws InterruptedException, E;
    }

    private ServiceStartupChecks() {}

    /** Waits briefly for the service to register with a tracker, and logs a warning if it does not. */
    static <E extends Exception> void await(GridNetwork network, TimedWait<E> registered)
            throws InterruptedException, E {
        if (mayBeUp(network) && registered.await(REGISTRATION_TIMEOUT)) {
            return;
        }
        LOG.warn(
                "no tracker answers {}{} yet; the service is listening and keeps trying to register",
                GridSearch.where(network),
                GridSearch.norPeers(network));
    }

    /**
     * Waits until the space has a leader, logging a warning periodically. A replicated space needs a majority of its
     * replicas for that.
     *
     * @param others supplies the addresses of the other replica hosts
     */
    static <E extends Exception> void awaitLeader(String space, TimedWait<E> led, Supplier<List<String>> others)
            throws InterruptedException, E {
        while (!led.await(LEADER_WARNING_INTERVAL)) {
            List<String> otherHosts = others.get();
            if (otherHosts.isEmpty()) {
                LOG.warn("space {} is still being loaded from its data directory", space);
            } else {
                LOG.warn(
                        "space {} is waiting for more replica hosts: more than half of its {} hosts"
                                + " must be running. Last known addresses of the others: {}",
                        space,
                        otherHosts.size() + 1,
                        String.join(", ", otherHosts));
            }
        }
    }

    /**
     * Checks with the trackers, before a service starts, that this member's credentials are not revoked.
     *
     * @throws NotAdmitted if a tracker reports that they are revoked
     */
    static void requireNotRevoked(GridNetwork network) throws NotAdmitted {
        MemberCredentials keys = network.identity().credentials();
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
                LOG.debug("the tracker at {} does not accept this member yet", tracker, e);
            }
        }
    }

    private static boolean mayBeUp(GridNetwork network) {
        return network.trackers().isEmpty()
                || !GridSearch.norPeers(network).isEmpty()
                || network.trackers().stream().anyMatch(ServiceStartupChecks::listens);
    }

    private static boolean listens(TrackerAddress tracker) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(tracker.host(), tracker.port()), PROBE_MILLIS);
            return true;
        } catch (IOException e) {
            LOG.debug("cannot connect to the tracker at {}", tracker, e);
            return false;
        }
    }
}
