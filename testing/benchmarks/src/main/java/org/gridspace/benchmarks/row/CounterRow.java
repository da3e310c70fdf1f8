package org.gridspace.benchmarks.row;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.MeasurementFailedException;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.peer.RunningServer;

/**
 * Measures how fast one or four processes can increment a shared counter. Compares {@code synchronized n++} on a shared
 * object with a lock, an update and an unlock in Redis.
 */
final class CounterRow implements BenchmarkRow {
    private static final int MANY = 4;
    private static final List<PeerName> PEERS = List.of(PeerName.GRIDSPACE, PeerName.REDIS);
    private static final String ONE_PROCESS = "synchronized n++, 1 process";
    private static final String MANY_PROCESSES = "synchronized n++, " + MANY + " processes";
    private static final String ONE_LOCKING = "n++ under a lock, 1 process";
    private static final String MANY_LOCKING = "n++ under a lock, " + MANY + " processes";
    private static final String READS = "synchronized read, 1 process";

    @Override
    public String name() {
        return "counter";
    }

    @Override
    public String title() {
        return "synchronized increments of a shared counter from 1 and 4 processes";
    }

    @Override
    public void run(RowRunner runner) throws InterruptedException {
        long millis = runner.scale().turnMillis();
        Map<PeerName, ClientGroup> teams = runner.prepare(ONE_PROCESS, PEERS, peer -> {
            var group = new ClientGroup(runner.server(peer));
            group.count(group.clients.subList(0, 1), 2 * runner.scale().millis()); // warm up the JIT compiler
            return group;
        });
        runner.measureWarm(
                ONE_PROCESS, RowRunner.measurements(teams, group -> group.count(group.clients.subList(0, 1), millis)));
        for (ClientGroup group : teams.values()) {
            group.warmUpLock(runner.scale().millis());
        }
        runner.measureWarm(
                ONE_LOCKING,
                RowRunner.measurements(teams, group -> group.count(group.clients.subList(0, 1), millis, 1)));
        runner.measureWarm(READS, RowRunner.measurements(teams, group -> group.read(millis)));
        for (ClientGroup group : teams.values()) {
            group.warmUpOthers(runner.scale().millis());
        }
        runner.measureWarm(MANY_PROCESSES, RowRunner.measurements(teams, group -> group.count(group.clients, millis)));
        runner.measureWarm(MANY_LOCKING, RowRunner.measurements(teams, group -> group.count(group.clients, millis, 1)));
    }

    /** The client processes of one peer. */
    private static final class ClientGroup {
        private final List<ClientProcess> clients = new ArrayList<>();
        private double number;

        ClientGroup(RunningServer server) throws IOException {
            for (int i = 0; i < MANY; i++) {
                clients.add(server.client());
            }
        }

        Map<MeasuredQuantity, Double> read(long millis) throws MeasurementFailedException, InterruptedException {
            return shown(clients.get(0).run(request(millis, 1, 0)));
        }

        /**
         * Warms up the other clients one after another. They must not use the counter earlier, because an idle client
         * that has opened it is notified of changes, which would distort the single-process results.
         */
        void warmUpOthers(long millis) throws InterruptedException {
            try {
                for (ClientProcess other : clients.subList(1, MANY)) {
                    count(List.of(other), millis);
                    count(List.of(other), millis, 1);
                }
            } catch (MeasurementFailedException e) {
                return; // the following measurement reports the failure
            }
        }

        void warmUpLock(long millis) throws InterruptedException {
            try {
                count(clients.subList(0, 1), 2 * millis, 1);
            } catch (MeasurementFailedException e) {
                return; // the following measurement reports the failure
            }
        }

        Map<MeasuredQuantity, Double> count(List<ClientProcess> busy, long millis)
                throws MeasurementFailedException, InterruptedException {
            return count(busy, millis, 0);
        }

        /** Increments the counter from the given clients, and fails if any increment was lost. */
        Map<MeasuredQuantity, Double> count(List<ClientProcess> busy, long millis, long locks)
                throws MeasurementFailedException, InterruptedException {
            for (ClientProcess client : busy) {
                client.send(request(millis, 0, locks));
            }
            double each = 0;
            double times = 0;
            double requests = 0;
            double longest = 0;
            double reached = 0;
            for (ClientProcess client : busy) {
                Map<MeasuredQuantity, Double> values = client.awaitResult();
                each += value(values, MeasuredQuantity.OPERATIONS);
                times += value(values, MeasuredQuantity.TIMES);
                requests += value(values, MeasuredQuantity.REQUESTS) * value(values, MeasuredQuantity.TIMES);
                longest = Math.max(longest, value(values, MeasuredQuantity.GAP));
                reached = Math.max(reached, value(values, MeasuredQuantity.NUMBER));
            }
            number += times;
            if (reached != number) {
                throw new MeasurementFailedException("the counter is " + reached + ", but should be " + number);
            }
            return Map.of(
                    MeasuredQuantity.OPERATIONS,
                    each,
                    MeasuredQuantity.REQUESTS,
                    requests / times,
                    MeasuredQuantity.GAP,
                    longest);
        }

        private static double value(Map<MeasuredQuantity, Double> all, MeasuredQuantity figure) {
            return Objects.requireNonNull(all.get(figure));
        }

        private static WorkloadRequest request(long millis, long reads, long locks) {
            return new WorkloadRequest("count", Map.of("millis", millis, "reads", reads, "locks", locks));
        }

        private static Map<MeasuredQuantity, Double> shown(Map<MeasuredQuantity, Double> all) {
            return Map.of(
                    MeasuredQuantity.OPERATIONS, value(all, MeasuredQuantity.OPERATIONS),
                    MeasuredQuantity.REQUESTS, value(all, MeasuredQuantity.REQUESTS));
        }
    }
}
