package org.gridspace.grid.state;

import java.util.function.Function;
import org.gridspace.graph.DifferenceWarnings;
import org.gridspace.travel.WarningReceiver;
import org.jspecify.annotations.Nullable;

/** Applies the option {@code JobOptions.Builder.failOnWarnings} to the work of a job's master. Thread-safe. */
public final class JobWarnings {
    private final boolean areFailures;
    private final WarningReceiver log = WarningReceiver.showing(DifferenceWarnings::log);

    /** Work that may report warnings. */
    @FunctionalInterface
    public interface Operation<T extends @Nullable Object, E extends Exception> {
        T run() throws E;
    }

    public JobWarnings(boolean areFailures) {
        this.areFailures = areFailures;
    }

    /** Runs an operation that serializes the program's values. A warning may make it throw like any other refusal. */
    public <T extends @Nullable Object> T whileSending(Operation<T, RuntimeException> operation) {
        return during(operation, IllegalArgumentException::new);
    }

    /**
     * Runs an operation, and either logs its new warnings or throws.
     *
     * @param failure creates the exception from its message
     */
    @SuppressWarnings("try") // the route only has to be open
    public <T extends @Nullable Object, E extends Exception> T during(
            Operation<T, E> operation, Function<String, E> failure) throws E {
        WarningReceiver receiver = areFailures ? WarningReceiver.failing() : log;
        try (var route = DifferenceWarnings.sendTo(receiver)) {
            T result = operation.run();
            String message = areFailures ? receiver.takeFailure() : null;
            if (message != null) {
                throw failure.apply(message);
            }
            return result;
        }
    }
}
