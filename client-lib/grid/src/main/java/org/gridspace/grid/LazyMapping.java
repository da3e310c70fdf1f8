package org.gridspace.grid;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.Collector;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.gridspace.common.Unreachable;
import org.gridspace.grid.MapPlan.Delivery;
import org.gridspace.grid.map.CallerSourceReader;
import org.gridspace.grid.map.ElementBuffer;
import org.gridspace.grid.map.SourceReader;
import org.gridspace.grid.map.ThreadedSourceReader;
import org.gridspace.grid.result.MapBatchResult.Part;
import org.gridspace.task.GridFunction;
import org.gridspace.travel.batch.BatchCollector;
import org.gridspace.travel.batch.ChainedFunction;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link Mapping}: collects the settings of a {@code map} call, starts a {@link MapRun} and converts its
 * output to the results that the program receives.
 */
final class LazyMapping<R extends @Nullable Object> implements Mapping<R> {
    private final MapJobContext target;
    private final Stream<?> source;
    private final GridFunction<?, ? extends R> function;
    private final List<Class<?>> classes = new ArrayList<>();
    private boolean isOrdered = true;
    private int batchSize;
    private ProgressOptions progress = ProgressOptions.NONE;
    private boolean hasStarted;

    /** Converts the element at an offset of a part to what the program receives. */
    @FunctionalInterface
    private interface View<V extends @Nullable Object> {
        V at(Part part, int offset);
    }

    LazyMapping(MapJobContext target, Stream<?> source, GridFunction<?, ? extends R> function) {
        this.target = target;
        this.source = Objects.requireNonNull(source, "elements must not be null");
        this.function = Objects.requireNonNull(function, "function must not be null");
        classes.add(function.getClass());
    }

    @Override
    @SuppressWarnings("unchecked") // the chain returns what its second function returns
    public <V extends @Nullable Object> Mapping<V> map(GridFunction<? super R, ? extends V> next) {
        requireUnstarted();
        GridFunction<?, ?> chain = new ChainedFunction(function, Objects.requireNonNull(next, "next must not be null"));
        var chained = new LazyMapping<V>(target, source, (GridFunction<?, V>) chain);
        chained.classes.addAll(classes);
        chained.classes.add(next.getClass());
        chained.isOrdered = isOrdered;
        chained.batchSize = batchSize;
        chained.progress = progress;
        hasStarted = true;
        return chained;
    }

    @Override
    public Mapping<R> unordered() {
        requireUnstarted();
        isOrdered = false;
        return this;
    }

    @Override
    public Mapping<R> batch(int elements) {
        requireUnstarted();
        if (elements < 1) {
            throw new IllegalArgumentException("a batch must have at least 1 element, but the size was " + elements);
        }
        batchSize = elements;
        return this;
    }

    @Override
    public Mapping<R> progress(String label) {
        requireUnstarted();
        progress = progress.withBar(label);
        return this;
    }

    @Override
    public Mapping<R> onProgress(Consumer<? super Progress> listener) {
        requireUnstarted();
        progress = progress.withListener(listener);
        return this;
    }

    private void requireUnstarted() {
        if (hasStarted) {
            throw new IllegalStateException(
                    "this mapping has already been started or chained; call map again for another run");
        }
    }

    private MapPlan start(Delivery delivery, @Nullable Object reducer) {
        requireUnstarted();
        hasStarted = true;
        return new MapPlan(function, reducer, List.copyOf(classes), delivery, isOrdered, batchSize, progress);
    }

    @Override
    public List<R> toList() {
        List<R> results = new ArrayList<>();
        forEach(start(Delivery.LIST, null), (value, isCombined) -> results.add(value));
        return Collections.unmodifiableList(results);
    }

    @Override
    public R reduce(R identity, BinaryOperator<R> reducer) {
        classes.add(reducer.getClass());
        List<R> total = new ArrayList<>(Collections.singletonList(identity));
        forEach(
                start(Delivery.REDUCED, reducer),
                (value, isCombined) -> total.set(0, reducer.apply(total.get(0), value)));
        return total.get(0);
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // a combined value is a container, and the collector may take null
    public <A, V extends @Nullable Object> V collect(Collector<? super R, A, V> collector) {
        BiConsumer<A, ? super R> accumulator = collector.accumulator();
        classes.add(accumulator.getClass());
        var total = new AtomicReference<A>(collector.supplier().get());
        forEach(start(Delivery.REDUCED, new BatchCollector(collector)), (value, isCombined) -> {
            if (isCombined) {
                total.set(collector.combiner().apply(total.get(), (A) value));
            } else {
                accumulator.accept(total.get(), value);
            }
        });
        return collector.characteristics().contains(Collector.Characteristics.IDENTITY_FINISH)
                ? (V) total.get()
                : collector.finisher().apply(total.get());
    }

    /** @param action receives each value, and whether the worker has combined it from several results */
    private void forEach(MapPlan plan, BiConsumer<R, Boolean> action) {
        var reader = new CallerSourceReader(
                source, source.sequential().spliterator(), new ElementBuffer(target.serializes()));
        try (var run = new MapRun(target, plan, reader, new RunningBatches())) {
            reader.push(() -> {
                for (Part part = run.next(); part != null; part = run.next()) {
                    for (int i = 0; i < part.values().size(); i++) {
                        action.accept(valueAt(part, i), part.isCombined());
                    }
                }
            });
        }
    }

    @SuppressWarnings({"unchecked", "NullAway"}) // the function has returned the value as an R
    private R valueAt(Part part, int offset) {
        return (R) part.values().get(offset);
    }

    @Override
    public Stream<R> stream() {
        return stream(Delivery.STREAM, this::valueAt);
    }

    @Override
    public Stream<Outcome<R>> outcomes() {
        return stream(
                Delivery.OUTCOMES,
                (part, offset) -> new Outcome<>(
                        part.index() + offset, part.failure() == null ? valueAt(part, offset) : null, part.failure()));
    }

    private <V extends @Nullable Object> Stream<V> stream(Delivery delivery, View<V> view) {
        MapPlan plan = start(delivery, null);
        Spliterator<?> elements = source.sequential().spliterator();
        var buffer = new ElementBuffer(target.serializes());
        var running = new RunningBatches();
        SourceReader reader = target.serializes() && ThreadedSourceReader.suits(elements)
                ? new ThreadedSourceReader(source, elements, buffer, running::wake)
                : new CallerSourceReader(source, elements, buffer);
        var run = new MapRun(target, plan, reader, running);
        if (reader instanceof ThreadedSourceReader threaded) {
            Unreachable.then(run, threaded::stop); // the program may drop the stream without closing it
        }
        var results = new Results<>(run, view);
        return StreamSupport.stream(results, false).onClose(results::close);
    }

    /** Yields the results one by one. It ends the run after the last result, and after any exception. */
    private final class Results<V extends @Nullable Object> extends Spliterators.AbstractSpliterator<V> {
        private final MapRun run;
        private final View<V> view;
        private @Nullable Part part;
        private int offset;
        private boolean isComplete;

        Results(MapRun run, View<V> view) {
            super(Long.MAX_VALUE, isOrdered ? Spliterator.ORDERED : 0);
            this.run = run;
            this.view = view;
        }

        @Override
        public boolean tryAdvance(Consumer<? super V> action) {
            boolean hasAdvanced = false;
            try {
                if (!isComplete && (part == null || offset == part.count())) {
                    part = run.next();
                    offset = 0;
                    isComplete = part == null;
                }
                if (part != null) {
                    action.accept(view.at(part, offset++));
                    hasAdvanced = true;
                }
                return hasAdvanced;
            } finally {
                if (!hasAdvanced) {
                    close();
                }
            }
        }

        void close() {
            run.close();
        }
    }
}
