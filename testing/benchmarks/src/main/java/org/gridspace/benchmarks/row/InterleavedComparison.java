package org.gridspace.benchmarks.row;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Function;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.MeasurementFailedException;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.peer.RunningServer;

/**
 * Measures the compared systems alternately, for a few tenths of a second at a time, so that other load on the machine
 * affects them equally. Each round uses new processes, because the speed of JIT-compiled code varies by a few percent
 * between processes. Confined to one thread.
 */
final class InterleavedComparison {
    private final Map<PeerName, RunningServer> servers;
    private final Function<PeerName, WorkloadRequest> requests;
    private final int turns;
    private final Map<PeerName, Queue<Map<MeasuredQuantity, Double>>> pendingResults = new EnumMap<>(PeerName.class);

    /**
     * Creates a comparison without starting any process.
     *
     * @param servers the servers of the participating peers
     * @param requests returns the request that a peer runs in each turn
     * @param turns the number of turns per peer in one round
     */
    InterleavedComparison(
            Map<PeerName, RunningServer> servers, Function<PeerName, WorkloadRequest> requests, int turns) {
        this.servers = servers;
        this.requests = requests;
        this.turns = turns;
    }

    /**
     * Returns the mean values of one peer for the next round. The round runs for all peers when the first of them
     * requests it.
     */
    Map<MeasuredQuantity, Double> measure(RunningServer server)
            throws MeasurementFailedException, InterruptedException, IOException {
        Queue<Map<MeasuredQuantity, Double>> results = results(server.name());
        if (results.isEmpty()) {
            measureAllPeers();
        }
        return results.remove();
    }

    private Queue<Map<MeasuredQuantity, Double>> results(PeerName peer) {
        return pendingResults.computeIfAbsent(peer, ignored -> new ArrayDeque<>());
    }

    private void measureAllPeers() throws MeasurementFailedException, InterruptedException, IOException {
        Map<PeerName, ClientProcess> clients = new EnumMap<>(PeerName.class);
        try {
            for (RunningServer server : servers.values()) {
                clients.put(server.name(), server.client());
            }
            Map<PeerName, Map<MeasuredQuantity, Double>> means = new EnumMap<>(PeerName.class);
            List<Map.Entry<PeerName, ClientProcess>> sequence = new ArrayList<>(clients.entrySet());
            for (int turn = 0; turn < turns; turn++) {
                for (Map.Entry<PeerName, ClientProcess> each : sequence) {
                    Map<MeasuredQuantity, Double> sums =
                            means.computeIfAbsent(each.getKey(), peer -> new EnumMap<>(MeasuredQuantity.class));
                    each.getValue()
                            .run(requests.apply(each.getKey()))
                            .forEach((figure, value) -> sums.merge(figure, value / turns, Double::sum));
                }
                Collections.reverse(sequence);
            }
            means.forEach((peer, mean) -> results(peer).add(mean));
        } finally {
            clients.values().forEach(ClientProcess::close);
        }
    }
}
