package org.gridspace.grid.executor;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The result or exception of a function that has already run on a worker. It replaces that function in a JDK future
 * that expects to call it. Immutable.
 */
record PrecomputedOutcome(@Nullable Object value, @Nullable Throwable failure) {
    /** Returns the outcome of a completed task. */
    static PrecomputedOutcome of(Future<?> done) {
        try {
            return new PrecomputedOutcome(done.get(), null);
        } catch (ExecutionException e) {
            return new PrecomputedOutcome(null, e.getCause());
        } catch (CancellationException e) {
            return new PrecomputedOutcome(null, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new PrecomputedOutcome(null, e); // cannot happen: the future is done
        }
    }

    /** Returns this outcome with its value wrapped in a completed stage, for a function that returns a stage. */
    PrecomputedOutcome asStage() {
        return failure == null ? new PrecomputedOutcome(CompletableFuture.completedFuture(value), null) : this;
    }

    /** Returns a function of the given type that ignores its arguments and produces this outcome. */
    Object asFunction(Class<?> type) {
        List<Object> functions = List.of(
                (Supplier<@Nullable Object>) this::get,
                (Callable<@Nullable Object>) this::get,
                (Runnable) this::get,
                (Function<@Nullable Object, @Nullable Object>) any -> get(),
                (Consumer<@Nullable Object>) any -> get(),
                (BiFunction<@Nullable Object, @Nullable Object, @Nullable Object>) (any, other) -> get(),
                (BiConsumer<@Nullable Object, @Nullable Object>) (any, other) -> get());
        return functions.stream().filter(type::isInstance).findFirst().orElseThrow();
    }

    private @Nullable Object get() {
        if (failure != null) {
            throw PrecomputedOutcome.<RuntimeException>sneakyThrow(failure);
        }
        return value;
    }

    /**
     * Throws any exception without declaring it. The JDK future that calls the function catches every
     * {@code Throwable}.
     */
    @SuppressWarnings("unchecked")
    private static <E extends Throwable> E sneakyThrow(Throwable failure) throws E {
        throw (E) failure;
    }
}
