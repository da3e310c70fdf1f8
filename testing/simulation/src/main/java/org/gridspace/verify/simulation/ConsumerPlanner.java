package org.gridspace.verify.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.verify.history.ConsumerPlan;
import org.gridspace.verify.history.ConsumerPlan.Job;
import org.gridspace.verify.history.ConsumerPlan.Kind;
import org.gridspace.verify.history.ConsumerPlan.Queue;

/** Draws the work of a simulation of consumers. Each seed has its own subset of the features. */
final class ConsumerPlanner {
    /** The number of entries in a class whose limit is slow, so that a seed stays short. */
    private static final int SLOW_ENTRIES = 25;

    private static final int MOST_BAD_ENTRIES = 8;

    private static final int MOST_BODY_BYTES = 30_000;

    private ConsumerPlanner() {}

    static ConsumerPlan draw(SimulationKernel kernel, int entries, boolean hasLargeValues) {
        List<Queue> queues =
                ConsumerEntries.QUEUES.stream().map(type -> queue(kernel)).toList();
        long leaseMillis = kernel.percent(25) ? 30_000 : 8_000;
        long scheduleMillis = kernel.percent(60) ? 1_000 * kernel.between(2, 10) : 0;
        List<Kind> unusual =
                Stream.of(Kind.values()).filter(kind -> kernel.percent(40)).toList();
        int groups = 1 + kernel.below(12);
        int slowPercent = kernel.randomShare(50, 10);
        int bad = 0;
        List<Job> jobs = new ArrayList<>();
        for (int i = 0; i < entries; i++) {
            int index = kernel.below(queues.size());
            Queue queue = queues.get(index);
            Kind kind =
                    unusual.isEmpty() || kernel.percent(80) ? Kind.PLAIN : unusual.get(kernel.below(unusual.size()));
            boolean needsTimeout = kind == Kind.HANGING || kind == Kind.DEAF;
            if (needsTimeout && queue.timeoutMillis() == 0 || !kind.isHealthy() && ++bad > MOST_BAD_ENTRIES) {
                kind = Kind.PLAIN;
            }
            long workMillis = kernel.percent(slowPercent) ? kernel.between(10, 2_000) : kernel.below(2);
            if (workMillis > 1_900
                    && queue.timeoutMillis() == 0) { // outlasts a session, and the wait of an entry that runs alone
                workMillis *= 20;
            }
            boolean isSlow = queue.claims() > 0 && queue.periodMillis() / queue.claims() > 500;
            if (!isSlow || jobs.stream().filter(job -> job.queue() == index).count() < SLOW_ENTRIES) {
                int bytes = hasLargeValues ? kernel.randomShare(70, MOST_BODY_BYTES) : 0;
                jobs.add(new Job(
                        jobs.size(),
                        index,
                        kernel.below(queue.parts()),
                        kernel.below(groups),
                        kind,
                        workMillis,
                        bytes));
            }
        }
        return new ConsumerPlan(queues, jobs, leaseMillis, scheduleMillis);
    }

    private static Queue queue(SimulationKernel kernel) {
        int claims = kernel.randomShare(40, 4);
        long tokenMillis = kernel.percent(50) ? kernel.between(1_100, 3_000) : kernel.between(5, 300);
        return new Queue(
                kernel.percent(30) ? 2 : 1,
                kernel.percent(25) ? 1 : kernel.randomShare(30, 4),
                claims,
                claims * tokenMillis,
                1 + kernel.below(5),
                kernel.percent(50) ? kernel.between(2_500, 5_000) : 0);
    }
}
