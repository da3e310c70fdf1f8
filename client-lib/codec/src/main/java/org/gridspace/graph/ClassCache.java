package org.gridspace.graph;

import java.util.function.Function;

/** A {@link ClassValue} that computes its values with a function. Thread-safe. */
public final class ClassCache<T> extends ClassValue<T> {
    private final Function<Class<?>, T> compute;

    public ClassCache(Function<Class<?>, T> compute) {
        this.compute = compute;
    }

    @Override
    protected T computeValue(Class<?> type) {
        return compute.apply(type);
    }
}
