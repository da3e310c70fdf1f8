package org.gridspace.grid;

import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Specifies how a job or a {@code map} call reports its progress. Immutable.
 *
 * @param label the label of the progress bar, or null for no bar
 * @param listeners the program's listeners
 */
record ProgressOptions(@Nullable String label, List<Consumer<? super Progress>> listeners) {
    static final ProgressOptions NONE = new ProgressOptions(null, List.of());

    /** Copies the list. */
    ProgressOptions {
        listeners = List.copyOf(listeners);
    }

    ProgressOptions withBar(String text) {
        return new ProgressOptions(Objects.requireNonNull(text), listeners);
    }

    ProgressOptions withListener(Consumer<? super Progress> listener) {
        return new ProgressOptions(
                label,
                Stream.<Consumer<? super Progress>>concat(
                                listeners.stream(),
                                Stream.of(Objects.requireNonNull(listener, "listener must not be null")))
                        .toList());
    }

    boolean isWanted() {
        return label != null || !listeners.isEmpty();
    }
}
