package org.gridspace.task;

import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Runs one stage of a {@code CompletableFuture} as a grid task, by calling the stage's function with the stage's
 * argument. For internal use only.
 *
 * @param function a {@code Supplier}, {@code Runnable}, {@code Function}, {@code Consumer}, {@code BiFunction} or
 *     {@code BiConsumer}
 * @param argument the argument of a {@code Function} or {@code Consumer}, or an {@code Object[]} with both arguments of
 *     a {@code BiFunction} or {@code BiConsumer}
 */
@Internal
public record StageTask(Object function, @Nullable Object argument) implements GridCallable<@Nullable Object> {
    private static final long serialVersionUID = 1L;

    @Override
    @SuppressWarnings("unchecked") // the compiler has checked the program's argument types
    public @Nullable Object call() {
        if (function instanceof Supplier<?> supplier) {
            return supplier.get();
        } else if (function instanceof Function<?, ?> mapping) {
            return ((Function<@Nullable Object, @Nullable Object>) mapping).apply(argument);
        } else if (function instanceof Consumer<?> consumer) {
            ((Consumer<@Nullable Object>) consumer).accept(argument);
        } else if (function instanceof BiFunction<?, ?, ?> mapping) {
            return ((BiFunction<@Nullable Object, @Nullable Object, @Nullable Object>) mapping).apply(of(0), of(1));
        } else if (function instanceof BiConsumer<?, ?> consumer) {
            ((BiConsumer<@Nullable Object, @Nullable Object>) consumer).accept(of(0), of(1));
        } else {
            ((Runnable) function).run();
        }
        return null;
    }

    private @Nullable Object of(int index) {
        return argument instanceof Object[] both ? both[index] : null;
    }

    /**
     * A task that runs a {@link StageTask} whose function returns another stage. It waits for that stage and completes
     * with the same result or exception.
     */
    public record Composed(StageTask first) implements GridCallable<@Nullable Object> {
        private static final long serialVersionUID = 1L;

        @Override
        public @Nullable Object call() throws Exception {
            var stage = (CompletionStage<?>) first.call();
            if (stage == null) {
                throw new NullPointerException("the function returned null instead of a CompletionStage");
            }
            try {
                return stage.toCompletableFuture().get();
            } catch (ExecutionException e) {
                throw new CompletionException(e.getCause());
            }
        }
    }
}
