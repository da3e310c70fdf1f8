package org.gridspace.benchmarks.client;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import net.jini.core.lease.Lease;
import net.jini.core.transaction.Transaction;
import net.jini.core.transaction.TransactionFactory;
import net.jini.core.transaction.server.TransactionManager;
import net.jini.space.JavaSpace05;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.order.WorkloadRequest;

/**
 * Runs transactions for {@code millis} milliseconds, on as many threads as the setting {@code threads} specifies. Each
 * transaction takes an entry, writes it back and commits. The space always has more entries than there are threads.
 */
final class TransactionWorkload implements Workload {
    private static final long TRANSACTION_MILLIS = TimeUnit.MINUTES.toMillis(1);
    private static final long TAKE_TIMEOUT_MILLIS = TimeUnit.SECONDS.toMillis(20);
    private static final String PREFIX = "transaction-";

    @Override
    public Map<MeasuredQuantity, Double> run(ServerEndpoint server, WorkloadRequest request) throws Exception {
        JavaSpace05 space = server.space();
        TransactionManager manager = server.transactions();
        int threads = request.getInt("threads");
        for (int i = 0; i < 2 * threads; i++) {
            space.write(PayloadEntry.numbered(PREFIX, i), null, Lease.FOREVER);
        }
        TimedLoops loops = TimedLoops.run(threads, request.get("millis"), thread -> (all, none) -> {
            long start = System.nanoTime();
            once(space, manager);
            all.recordSince(start);
        });
        while (space.take(new PayloadEntry(), null, JavaSpace05.NO_WAIT) != null) {
            // empty the space for the next run
        }
        return Map.of(
                MeasuredQuantity.TRANSACTIONS, loops.perSecond(loops.first().count()),
                MeasuredQuantity.P50, loops.first().p50());
    }

    private static void once(JavaSpace05 space, TransactionManager manager) throws Exception {
        Transaction transaction = TransactionFactory.create(manager, TRANSACTION_MILLIS).transaction;
        var taken = (PayloadEntry) space.take(new PayloadEntry(), transaction, TAKE_TIMEOUT_MILLIS);
        if (taken == null) {
            transaction.abort();
            throw new IllegalStateException("an entry that was written is missing from the space");
        }
        space.write(taken, transaction, Lease.FOREVER);
        transaction.commit();
    }
}
