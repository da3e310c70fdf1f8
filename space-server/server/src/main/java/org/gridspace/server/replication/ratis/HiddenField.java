package org.gridspace.server.replication.ratis;

import java.lang.reflect.Field;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads and replaces fields of Ratis' that can't be reached otherwise; the version of Ratis is pinned, and tests notice another one. */
public final class HiddenField {
    private HiddenField() {}

    /**
     * What an object holds.
     *
     * @throws ReflectiveOperationException if its class declares no such field
     */
    public static Object of(Object owner, String name) throws ReflectiveOperationException {
        return of(owner.getClass(), owner, name);
    }

    /** The same for a field of a superclass. */
    static Object of(Class<?> declaring, Object owner, String name) throws ReflectiveOperationException {
        return open(declaring, name).get(owner);
    }

    /**
     * What an object holds whenever it's asked, quicker than by {@link #of}.
     *
     * @throws ReflectiveOperationException if its class declares no such field
     */
    static Supplier<@Nullable Object> reader(Object owner, String name) throws ReflectiveOperationException {
        Field field = open(owner.getClass(), name);
        return () -> {
            try {
                return field.get(owner);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e); // it was made accessible
            }
        };
    }

    /** Makes an object hold something else. */
    static void set(Object owner, String name, Object value) throws ReflectiveOperationException {
        open(owner.getClass(), name).set(owner, value);
    }

    private static Field open(Class<?> declaring, String name) throws ReflectiveOperationException {
        Field field = declaring.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
