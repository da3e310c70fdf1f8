package org.gridspace.benchmarks.row;

import java.util.List;
import java.util.Map;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.PeerName;

/**
 * Measures how many threads per second a process can wake when it does nothing else. The rate is a baseline for
 * blocking calls, as is the round trip to a TCP echo server.
 */
final class WakeUpRow implements BenchmarkRow {
    private static final int[] THREADS = {1, 4, 16};

    @Override
    public String name() {
        return "wake-ups";
    }

    @Override
    public String title() {
        return "one thread waking 1, 4 and 16 others, as a baseline for blocking calls";
    }

    @Override
    public void run(RowRunner runner) throws InterruptedException {
        Map<PeerName, ClientProcess> clients = runner.prepare(
                work(1), List.of(PeerName.TCP), peer -> runner.server(peer).client());
        for (int threads : THREADS) {
            WorkloadRequest request = new WorkloadRequest("wakeUps", Map.of("threads", (long) threads))
                    .with("millis", runner.scale().turnMillis());
            runner.measureWarm(work(threads), RowRunner.measurements(clients, client -> client.run(request)));
        }
    }

    private static String work(int threads) {
        return "waking threads, " + threads + " asleep";
    }
}
