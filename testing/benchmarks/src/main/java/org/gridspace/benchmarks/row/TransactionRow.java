package org.gridspace.benchmarks.row;

import java.util.Map;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.common.QuantityFormat;

/**
 * Measures transactions that take an entry, write it back and commit. The transaction manager comes from the lookup
 * service: Mahalo for Outrigger, and the space's own manager for Gridspace.
 */
final class TransactionRow implements BenchmarkRow {
    private static final int[] THREADS = {1, 16};

    @Override
    public String name() {
        return "transactions";
    }

    @Override
    public String title() {
        return "transactions with a take and a write, from 1 and 16 threads";
    }

    @Override
    public void run(RowRunner runner) throws InterruptedException {
        Map<PeerName, ClientProcess> clients = runner.prepare(
                work(1), BenchmarkRows.SPACES, peer -> runner.server(peer).client());
        for (int threads : THREADS) {
            WorkloadRequest request = new WorkloadRequest(
                    "transactions",
                    Map.of("threads", (long) threads, "millis", runner.scale().turnMillis()));
            runner.measureWarm(work(threads), RowRunner.measurements(clients, client -> client.run(request)));
        }
    }

    private static String work(int threads) {
        return "take + write + commit, " + QuantityFormat.count(threads, "thread");
    }
}
