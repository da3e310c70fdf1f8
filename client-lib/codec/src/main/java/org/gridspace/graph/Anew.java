package org.gridspace.graph;

import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;
import sun.reflect.ReflectionFactory;

/** What a class gives its transient field by itself, in an object whose own value for it means nothing elsewhere. */
final class Anew extends StandIn {
    private final Class<?> type;
    private final Class<?> owner;
    private final String field;

    private Anew(Class<?> type, Slot slot) {
        this.type = type;
        this.owner = slot.owner();
        this.field = slot.name();
    }

    /** For a field of objects of a class; null if its owner can't be asked, or is serializable and so has said that it does without. */
    static @Nullable Anew of(Class<?> type, Slot slot) {
        Class<?> owner = slot.owner();
        boolean isAsked =
                slot.isTransient() && !Serializable.class.isAssignableFrom(type) && constructor(owner) != null;
        return isAsked ? new Anew(type, slot) : null;
    }

    private static @Nullable Constructor<?> constructor(Class<?> owner) {
        if (owner.getClassLoader() == null) {
            return null;
        }
        try {
            Constructor<?> found = owner.getDeclaredConstructor();
            return Modifier.isPrivate(found.getModifiers()) ? null : found;
        } catch (NoSuchMethodException | LinkageError e) {
            return null;
        }
    }

    @Override
    @Nullable
    Object original() {
        Constructor<?> constructor = constructor(owner);
        if (constructor == null || !owner.isAssignableFrom(type) || Serializable.class.isAssignableFrom(type)) {
            return null;
        }
        try {
            Field its = owner.getDeclaredField(field);
            if (Modifier.isStatic(its.getModifiers()) || !Modifier.isTransient(its.getModifiers())) {
                return null; // only a forged stream asks for such a field
            }
            Object other = ReflectionFactory.getReflectionFactory()
                    .newConstructorForSerialization(type, constructor)
                    .newInstance();
            return Slot.reflected(its, other);
        } catch (ReflectiveOperationException e) {
            return null; // as if nobody had asked
        }
    }
}
