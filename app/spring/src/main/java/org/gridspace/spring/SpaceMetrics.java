package org.gridspace.spring;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import org.gridspace.client.Counts;
import org.gridspace.client.Query;
import org.gridspace.common.DaemonThreads;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;

/** Registers the gauges of the connection and of the listeners' queues. They cost nothing between scrapes. Thread-safe. */
final class SpaceMetrics implements Listeners.Observer {
    private static final Map<String, ToLongFunction<Counts>> STATES =
            Map.of("ready", Counts::ready, "held", Counts::held, "delayed", Counts::delayed, "dead", Counts::dead);

    /** The time for which a scrape waits for a count, and for which the gauges of a class then share it. */
    private static final long COUNT_MILLIS = 1_000;

    private final GridConnection connection;
    private final ObjectProvider<MeterRegistry> registry;

    SpaceMetrics(GridConnection connection, ObjectProvider<MeterRegistry> registry) {
        this.connection = connection;
        this.registry = registry;
    }

    @Override
    public void found(List<Class<?>> entryClasses) {
        registry.ifUnique(meters -> {
            Gauge.builder("gridspace.connected", () -> connection.isConnected() ? 1 : 0)
                    .description("Whether the space can be reached")
                    .register(meters);
            for (Class<?> type : entryClasses) {
                var counter = new Counter(Query.of(type));
                STATES.forEach((state, part) -> Gauge.builder("gridspace.entries", () -> counter.value(part))
                        .description("Entries in the space of a class that has a listener")
                        .tags("class", type.getName(), "state", state)
                        .register(meters));
            }
        });
    }

    private final class Counter {
        private final Query<?> query;
        private CompletableFuture<?> request = CompletableFuture.completedFuture(null);
        private @Nullable Counts counts;
        private long countedNanos = System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(COUNT_MILLIS);

        Counter(Query<?> query) {
            this.query = query;
        }

        /** Returns NaN while the space does not answer. */
        synchronized double value(ToLongFunction<Counts> part) {
            if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - countedNanos) >= COUNT_MILLIS) {
                counts = request.isDone() && connection.isConnected() ? count() : null;
                countedNanos = System.nanoTime();
            }
            return counts == null ? Double.NaN : part.applyAsLong(counts);
        }

        private @Nullable Counts count() {
            CompletableFuture<Counts> answer = CompletableFuture.supplyAsync(
                    () -> Objects.requireNonNull(connection.link()).space().count(query),
                    task -> DaemonThreads.start("gridspace-count", task));
            request = answer;
            return answer.exceptionally(failure -> null)
                    .completeOnTimeout(null, COUNT_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        }
    }
}
