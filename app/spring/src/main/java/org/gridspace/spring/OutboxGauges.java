package org.gridspace.spring;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.gridspace.common.DaemonThreads;

/** Registers the gauges of the outbox's rows. They cost nothing between scrapes. Stateless. */
final class OutboxGauges {
    private static final long COUNT_MILLIS = 1_000;

    private OutboxGauges() {}

    static void register(OutboxTable table, MeterRegistry meters) {
        for (String state : List.of("waiting", "failed")) {
            Gauge.builder("gridspace.outbox", new Count(table, state))
                    .description("Rows in the outbox's table")
                    .tag("state", state)
                    .register(meters);
        }
    }

    /** Gives NaN while the database does not answer, so that it does not hold up the scrape. */
    private static final class Count implements Supplier<Number> {
        private final OutboxTable table;
        private final String state;
        private CompletableFuture<Number> answer = CompletableFuture.completedFuture(0);

        Count(OutboxTable table, String state) {
            this.table = table;
            this.state = state;
        }

        @Override
        public synchronized Number get() {
            if (answer.isDone()) {
                answer = CompletableFuture.supplyAsync(
                        () -> table.count(state), task -> DaemonThreads.start("gridspace-count", task));
            }
            return answer.exceptionally(failure -> Double.NaN)
                    .completeOnTimeout(Double.NaN, COUNT_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        }
    }
}
