package org.gridspace.benchmarks.row;

import java.util.List;
import java.util.Map;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.benchmarks.peer.ClientProcess;
import org.gridspace.benchmarks.peer.PeerName;

/** Measures the batch operations of {@code JavaSpace05}. */
final class BatchRow implements BenchmarkRow {
    private static final String WORK = "batches of 100, 1 thread";
    private static final long SIZE = 100;
    private static final String KRYO = "com.esotericsoftware:kryo:5.7.1"; // as in the root pom.xml

    @Override
    public String name() {
        return "batches";
    }

    @Override
    public String title() {
        return "batch writes and takes of 100 entries; Redis uses RPUSH and LPOP, also with Kryo";
    }

    @Override
    public void run(RowRunner runner) throws InterruptedException {
        WorkloadRequest request = new WorkloadRequest(
                "batches", Map.of("size", SIZE, "millis", runner.scale().turnMillis()));
        Map<PeerName, ClientProcess> clients = runner.prepare(
                WORK,
                List.of(PeerName.GRIDSPACE, PeerName.OUTRIGGER, PeerName.REDIS),
                peer -> runner.server(peer).client());
        Map<PeerName, RowRunner.Measurement> columns = RowRunner.measurements(clients, client -> client.run(request));
        var withKryo = new WorkloadRequest("kryoBatches", request.settings());
        runner.prepare(
                        WORK + ", with Kryo",
                        List.of(PeerName.REDIS),
                        peer -> runner.server(peer).client(runner.library(KRYO)))
                .forEach((peer, client) -> columns.put(PeerName.REDIS_KRYO, () -> client.run(withKryo)));
        runner.measureWarm(WORK, columns);
    }
}
