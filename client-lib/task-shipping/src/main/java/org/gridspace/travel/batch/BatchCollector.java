package org.gridspace.travel.batch;

import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collector;
import org.jspecify.annotations.Nullable;

/** The functions of a {@link Collector} that run on the workers. The combiner and the finisher stay behind. Immutable. */
public final class BatchCollector implements Supplier<@Nullable Object> {
    // Declared as Object, for the same reason as in MapBatch.
    private final Object supplier;
    private final Object accumulator;

    public BatchCollector(Collector<?, ?, ?> collector) {
        this.supplier = collector.supplier();
        this.accumulator = collector.accumulator();
    }

    /** Returns a new container. */
    @Override
    public @Nullable Object get() {
        return ((Supplier<?>) supplier).get();
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // the mapping has checked the types, and the collector may take null
    void accumulate(@Nullable Object container, @Nullable Object value) {
        ((BiConsumer<Object, Object>) accumulator).accept(container, value);
    }
}
