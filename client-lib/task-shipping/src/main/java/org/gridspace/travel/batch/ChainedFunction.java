package org.gridspace.travel.batch;

import org.gridspace.task.GridFunction;
import org.jspecify.annotations.Nullable;

/** Applies two functions of a mapping in turn, so that the value between them stays on the worker. Immutable. */
@SuppressWarnings("serial") // an object graph does not need Serializable
public final class ChainedFunction implements GridFunction<@Nullable Object, @Nullable Object> {
    private static final long serialVersionUID = 1L;

    // Declared as Object, for the same reason as in MapBatch.
    final Object first;
    private final Object second;

    public ChainedFunction(GridFunction<?, ?> first, GridFunction<?, ?> second) {
        this.first = first;
        this.second = second;
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // the mapping has checked the types, and the functions may take null
    public @Nullable Object apply(@Nullable Object element) throws Exception {
        return ((GridFunction<Object, ?>) second).apply(((GridFunction<Object, ?>) first).apply(element));
    }
}
