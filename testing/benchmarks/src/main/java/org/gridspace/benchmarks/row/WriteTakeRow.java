package org.gridspace.benchmarks.row;

import java.util.Map;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.common.QuantityFormat;

/** Measures the throughput and latency of one client process whose threads repeatedly write an entry and take one. */
final class WriteTakeRow implements BenchmarkRow {
    private static final int[] THREADS = {1, 4, 16};

    @Override
    public String name() {
        return "write-take";
    }

    @Override
    public String title() {
        return "write and take from 1, 4 and 16 threads of one client process";
    }

    @Override
    public void run(RowRunner runner) throws InterruptedException {
        Map<PeerName, ClientProcess> clients = runner.prepare(
                work(1), BenchmarkRows.ALL_PEERS, peer -> runner.server(peer).client());
        for (int threads : THREADS) {
            WorkloadRequest request = new WorkloadRequest(
                    "write-take",
                    Map.of("threads", (long) threads, "millis", runner.scale().turnMillis()));
            runner.measureWarm(work(threads), RowRunner.measurements(clients, client -> client.run(request)));
        }
    }

    private static String work(int threads) {
        return "write + take, " + QuantityFormat.count(threads, "thread");
    }
}
