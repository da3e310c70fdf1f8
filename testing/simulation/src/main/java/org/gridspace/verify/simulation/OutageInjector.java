package org.gridspace.verify.simulation;

import java.util.LinkedHashMap;
import java.util.Map;
import org.gridspace.verify.history.HistoryTime;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.RecordedRequest;

/**
 * Takes all simulated replicas down for up to {@value #MAX_DOWN_LEASES} times the session lease. After their restart,
 * no other fault is injected until every surviving client has had enough time to reconnect. The entries that those
 * clients received must therefore stay taken. During the outage, no request may block for much longer than one lease.
 */
final class OutageInjector {
    private static final int MAX_DOWN_LEASES = 4;
    /** Maximum delay between a take and the outage; equal to the time that a client needs to acknowledge a take. */
    private static final int MAX_AFTER_TAKE_MILLIS = 20;
    /** Time that a client may need to notice a broken connection and find the leader. */
    private static final long SEARCH_MILLIS = 4_000;

    private final Simulation simulation;
    private final SimulationKernel kernel;
    private final FaultInjector faults;
    private final long leaseMillis;
    private long fromMillis;
    private long toMillis = Long.MIN_VALUE / 2;
    private boolean isDue;

    OutageInjector(Simulation simulation, FaultInjector faults, long leaseMillis) {
        this.simulation = simulation;
        this.kernel = simulation.kernel();
        this.faults = faults;
        this.leaseMillis = leaseMillis;
    }

    /**
     * Arms an outage. It starts just after the next successful take, when the space may not have received the
     * acknowledgement yet.
     */
    void arm() {
        isDue = true;
    }

    private void begin() {
        if (faults.isSuppressed()) { // Another outage has started in the meantime, or fault injection has stopped.
            return;
        }
        long downMillis = kernel.between(0, MAX_DOWN_LEASES * leaseMillis);
        fromMillis = kernel.nowMillis();
        toMillis = fromMillis + downMillis;
        simulation.recorder().note("all replicas go down for " + downMillis + " ms");
        Map<SimulatedClient, Long> sessions = new LinkedHashMap<>();
        for (SimulatedClient client : simulation.activeClients()) {
            if (client.hasSession() && client.blockedUntilMillis() <= fromMillis) {
                sessions.put(client, client.lastSession());
            }
        }
        faults.takeAllDown(downMillis, leaseMillis + SEARCH_MILLIS);
        kernel.inMillis(downMillis, () -> afterRestart(sessions));
    }

    /**
     * Schedules a record that surviving clients have acknowledged all replies received so far. They must do so before
     * the leases that the restarted space grants expire.
     */
    private void afterRestart(Map<SimulatedClient, Long> sessions) {
        HistoryTime now = simulation.recorder().now();
        kernel.inMillis(
                leaseMillis + SEARCH_MILLIS,
                () -> sessions.forEach((client, session) -> {
                    if (!client.isDead()) {
                        simulation.recorder().acknowledgedUpTo(session, now);
                    }
                }));
    }

    /**
     * Returns how much longer a client must stay alive for the takes that it made around the last outage to become
     * final.
     */
    long remainingMillis() {
        return Math.max(0, toMillis + leaseMillis + SEARCH_MILLIS + 1 - kernel.nowMillis());
    }

    /**
     * Called when a client receives the result of a request that it sent at {@code askedMillis}.
     *
     * @throws IllegalStateException if the request blocked for too long during an outage
     */
    void answered(SimulatedClient client, long askedMillis, RecordedRequest action, OperationResult result) {
        boolean hasTaken = action instanceof RecordedRequest.Match match
                && match.takes()
                && result instanceof OperationResult.Found;
        if (isDue && (hasTaken || result instanceof OperationResult.Attempted)) {
            isDue = false;
            kernel.inMillis(kernel.between(0, MAX_AFTER_TAKE_MILLIS), this::begin);
        }
        long from = Math.max(Math.max(askedMillis, fromMillis), client.blockedUntilMillis());
        long waited = Math.min(kernel.nowMillis(), toMillis) - from;
        if (waited > leaseMillis + SEARCH_MILLIS) {
            throw new IllegalStateException(
                    "client " + client.number() + " blocked for " + waited + " ms while the space was down: " + action);
        }
    }
}
