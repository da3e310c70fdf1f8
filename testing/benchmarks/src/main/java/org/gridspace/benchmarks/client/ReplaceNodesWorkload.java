package org.gridspace.benchmarks.client;

import java.util.Map;
import java.util.function.LongUnaryOperator;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;
import org.jspecify.annotations.Nullable;

/**
 * Repeatedly replaces all nodes of a shared list, and reports the sum of the nodes' numbers. The setting {@code links}
 * is the length of the list, and {@code times} is the number of repetitions. Confined to one thread.
 */
final class ReplaceNodesWorkload implements Workload {
    private @Nullable LongUnaryOperator chain;

    @Override
    public Map<MeasuredQuantity, Double> run(ServerEndpoint server, WorkloadRequest request) throws Exception {
        LongUnaryOperator current = chain;
        if (current == null) {
            current = (LongUnaryOperator)
                    SharedRootObject.open(server, SharedLinkedList.class).object();
            chain = current;
        }
        long sum = 0;
        for (long i = 0; i < request.get("times"); i++) {
            sum = current.applyAsLong(request.get("links"));
        }
        return Map.of(MeasuredQuantity.NUMBER, (double) sum);
    }
}
