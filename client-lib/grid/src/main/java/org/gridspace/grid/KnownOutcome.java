package org.gridspace.grid;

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

/** What a function has done elsewhere already, for those of the JDK's futures that want to call it. Immutable. */
record KnownOutcome(@Nullable Object value, @Nullable Throwable failure) {
    /** What became of a task. */
    static KnownOutcome of(Future<?> done) {
        try {
            return new KnownOutcome(done.get(), null);
        } catch (ExecutionException e) {
            return new KnownOutcome(null, e.getCause());
        } catch (CancellationException e) {
            return new KnownOutcome(null, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new KnownOutcome(null, e); // can't be: it is done
        }
    }

    /** The same, for a function that gives a stage with the value. */
    KnownOutcome asStage() {
        return failure == null ? new KnownOutcome(CompletableFuture.completedFuture(value), null) : this;
    }

    /** A function of that type which has this outcome, whatever it is given. */
    Object as(Class<?> type) {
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
            throw KnownOutcome.<RuntimeException>asIs(failure);
        }
        return value;
    }

    /** Who calls it catches whatever it is. */
    @SuppressWarnings("unchecked")
    private static <E extends Throwable> E asIs(Throwable failure) throws E {
        throw (E) failure;
    }
}
