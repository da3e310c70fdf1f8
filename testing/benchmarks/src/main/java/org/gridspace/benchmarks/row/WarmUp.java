package org.gridspace.benchmarks.row;

import java.util.Map;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.MeasurementFailedException;

/**
 * Warms up the JIT compilers of a new server and its client. Without this step, a large space would have an advantage
 * over a small one, because filling the large space warms up the JIT compilers for longer.
 */
final class WarmUp {
    private static final long THREADS = 4;
    private static final int DURATION_FACTOR = 2;

    private WarmUp() {}

    /** Runs writes and takes on the empty space for twice the duration of a measurement. */
    static void run(ClientProcess client, WorkloadScale scale) throws MeasurementFailedException, InterruptedException {
        client.run(new WorkloadRequest(
                "write-take", Map.of("threads", THREADS, "millis", DURATION_FACTOR * scale.millis())));
    }
}
