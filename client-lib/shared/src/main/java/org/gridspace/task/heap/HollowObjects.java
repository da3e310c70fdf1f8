package org.gridspace.task.heap;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import org.jspecify.annotations.Nullable;

/** Makes objects and arrays that are filled later, for ways to a heap. Whoever calls this has seen to it that the class may be used. No state. */
public final class HollowObjects {
    private HollowObjects() {}

    /**
     * An empty object of a shared class, by the constructor that weaving adds.
     *
     * @throws IllegalArgumentException if it isn't such a class, or isn't woven
     */
    public static HeapObject make(Class<?> type) {
        if (!HeapObject.class.isAssignableFrom(type) || !Woven.class.isAssignableFrom(type)) {
            throw new IllegalArgumentException("no woven class of shared objects: ".concat(type.getName()));
        }
        try {
            Constructor<?> hollow = type.getDeclaredConstructor(Hollow.class);
            hollow.setAccessible(true);
            return (HeapObject) hollow.newInstance(Hollow.OBJECT);
        } catch (ReflectiveOperationException | LinkageError e) { // a class may not be able to begin here
            throw new IllegalArgumentException("no object can be made of ".concat(type.getName()), e);
        }
    }

    /**
     * An array of anything but primitives.
     *
     * @param type the array's class
     * @throws IllegalArgumentException if it is none
     */
    public static @Nullable Object[] array(Class<?> type, int length) {
        Class<?> element = type.getComponentType();
        if (element == null || element.isPrimitive()) {
            throw new IllegalArgumentException("no array of objects: ".concat(type.getName()));
        }
        return (Object[]) Array.newInstance(element, length);
    }
}
