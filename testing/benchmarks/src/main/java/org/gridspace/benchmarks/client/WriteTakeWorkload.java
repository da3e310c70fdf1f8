package org.gridspace.benchmarks.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;

/**
 * Repeatedly writes an entry and takes one, for {@code millis} milliseconds, on as many threads as the setting
 * {@code threads} specifies.
 */
final class WriteTakeWorkload implements Workload {
    @Override
    public Map<MeasuredQuantity, Double> run(ServerEndpoint server, WorkloadRequest request) throws Exception {
        List<StoreClient> stores = Collections.synchronizedList(new ArrayList<>());
        try {
            if (server.isSpace()) {
                server.space(); // look up the space now, before several threads need it
            }
            TimedLoops loops = TimedLoops.run(request.getInt("threads"), request.get("millis"), thread -> {
                StoreClient store = StoreClient.open(server);
                stores.add(store);
                return (writes, takes) -> {
                    long start = System.nanoTime();
                    store.write();
                    long between = writes.recordSince(start);
                    store.take();
                    takes.recordSince(between);
                };
            });
            return Map.of(
                    MeasuredQuantity.OPERATIONS,
                    loops.perSecond(loops.first().count() + loops.second().count()),
                    MeasuredQuantity.WRITE_P50,
                    loops.first().p50(),
                    MeasuredQuantity.TAKE_P50,
                    loops.second().p50());
        } finally {
            for (StoreClient store : stores) {
                store.close();
            }
        }
    }
}
