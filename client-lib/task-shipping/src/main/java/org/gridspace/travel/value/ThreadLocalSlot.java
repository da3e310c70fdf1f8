package org.gridspace.travel.value;

import java.lang.ref.Reference;
import org.gridspace.graph.UnsafeFieldAccessor;
import org.jspecify.annotations.Nullable;

/**
 * The value that the current thread has stored in a {@link ThreadLocal}. Unlike {@link ThreadLocal#get}, looking it up
 * does not create an initial value. Immutable.
 */
public final class ThreadLocalSlot {
    private final @Nullable Object value;

    private ThreadLocalSlot(@Nullable Object value) {
        this.value = value;
    }

    /** Returns the current thread's value, or null if the thread has none. */
    @SuppressWarnings("ReferenceEquality")
    public static @Nullable ThreadLocalSlot of(ThreadLocal<?> local) {
        String map = local instanceof InheritableThreadLocal ? "inheritableThreadLocals" : "threadLocals";
        Object values = read(Thread.class, Thread.currentThread(), map);
        if (values != null && read(values.getClass(), values, "table") instanceof Object[] table) {
            for (Object each : table) {
                if (each instanceof Reference<?> entry && entry.get() == local) {
                    return new ThreadLocalSlot(read(entry.getClass(), entry, "value"));
                }
            }
        }
        return null;
    }

    private static @Nullable Object read(Class<?> type, Object holder, String field) {
        UnsafeFieldAccessor accessor = UnsafeFieldAccessor.of(type, field);
        return accessor == null ? null : accessor.get(holder);
    }

    public @Nullable Object value() {
        return value;
    }
}
