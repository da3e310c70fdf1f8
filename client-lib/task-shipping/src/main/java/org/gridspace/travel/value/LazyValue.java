package org.gridspace.travel.value;

import java.io.Serializable;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls a factory at the first {@link #get} and keeps its result. A factory that has failed is called again by the next
 * {@code get}. A serialized copy has the factory but not the result. Thread-safe.
 *
 * @param <T> the type of the value
 */
public final class LazyValue<T extends @Nullable Object> implements Supplier<T>, Serializable {
    private static final long serialVersionUID = 1L;

    private final Callable<? extends T> factory;
    private transient @Nullable T value; // written before isCreated
    private transient volatile boolean isCreated;

    /** Creates a value without calling the factory yet. */
    public LazyValue(Callable<? extends T> factory) {
        this.factory = factory;
    }

    @Override
    @SuppressWarnings("NullAway") // the value is null only if the factory has returned null
    public T get() {
        if (!isCreated) {
            create();
        }
        return value;
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // the factory may throw any exception
    private synchronized void create() {
        if (isCreated) {
            return;
        }
        try {
            value = factory.call();
            isCreated = true;
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new IllegalStateException("the factory of a per-process value failed: " + e, e);
        }
    }

    private Object writeReplace() {
        return new LazyValue<T>(factory);
    }
}
