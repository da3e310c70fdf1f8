package org.gridspace.benchmarks.client;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;

/** Starts {@code count} takes, each for a different key. The takes stay blocked until the process exits. */
final class BlockedTakesWorkload implements Workload {
    private static final long TAKE_TIMEOUT_MILLIS = TimeUnit.HOURS.toMillis(1);

    private final List<CompletableFuture<?>> waiting = new ArrayList<>();

    @Override
    public Map<MeasuredQuantity, Double> run(ServerEndpoint server, WorkloadRequest request) throws Exception {
        if (!(server.space() instanceof RemoteSpace remote)) {
            throw new UnsupportedOperationException("this space has no asynchronous API, and one thread per"
                    + " blocked take would be too many threads");
        }
        SpaceClient client = remote.client();
        for (long i = 0; i < request.get("count"); i++) {
            waiting.add(client.take(PayloadEntry.template("awaited-", i), TAKE_TIMEOUT_MILLIS)
                    .future());
        }
        client.census().get(); // the reply proves that the server has received all takes
        if (waiting.stream().anyMatch(CompletableFuture::isDone)) {
            throw new IllegalStateException("a take that should be blocked has completed");
        }
        return Map.of();
    }
}
