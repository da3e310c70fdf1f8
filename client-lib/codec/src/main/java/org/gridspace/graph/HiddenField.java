package org.gridspace.graph;

import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/** A field that refers to an object, and that no module has to open. Immutable. */
public final class HiddenField {
    private final Class<?> type;
    private final long offset;

    private HiddenField(Field field) {
        this.type = field.getType();
        this.offset = Memory.offset(field);
    }

    /** That of a class, or of one that it extends; null if none of them has it. */
    public static @Nullable HiddenField of(Class<?> owner, String name) {
        for (Class<?> each = owner; each != null; each = each.getSuperclass()) {
            for (Field field : each.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    return new HiddenField(field);
                }
            }
        }
        return null;
    }

    /** What a static field has; null before its class has been initialized. */
    public static @Nullable Object constant(Field field) {
        return field.getType().isPrimitive() ? null : Memory.constant(field);
    }

    /** The class that it is declared with. */
    public Class<?> type() {
        return type;
    }

    /** What an object has in it. */
    public @Nullable Object get(Object holder) {
        return Memory.get(holder, offset);
    }

    /** Has an object hold something else, of the type that fits. */
    public void set(Object holder, @Nullable Object value) {
        Memory.set(holder, offset, type.cast(value));
    }
}
