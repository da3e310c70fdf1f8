package org.gridspace.task.heap;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import org.jspecify.annotations.Nullable;

/**
 * Creates empty shared objects and arrays, whose contents are loaded later, for implementations of {@link HeapPort}.
 * The caller must have checked that the class is allowed. Stateless.
 */
public final class EmptyObjectFactory {
    private EmptyObjectFactory() {}

    /**
     * Creates an empty instance of a shared class with the constructor that weaving adds.
     *
     * @throws IllegalArgumentException if the class is not a shared class or is not woven
     */
    public static HeapObject make(Class<?> type) {
        if (!HeapObject.class.isAssignableFrom(type) || !Woven.class.isAssignableFrom(type)) {
            throw new IllegalArgumentException(
                    "cannot create a shared object, because its class was not woven (prepared for sharing): "
                            + type.getName() + "; use `gridspace run`, the Java agent or the Maven plugin");
        }
        try {
            Constructor<?> hollow = type.getDeclaredConstructor(Hollow.class);
            hollow.setAccessible(true);
            return (HeapObject) hollow.newInstance(Hollow.OBJECT);
        } catch (ReflectiveOperationException | LinkageError e) { // the class may fail to initialize in this process
            throw new IllegalArgumentException("cannot create an instance of " + type.getName(), e);
        }
    }

    /**
     * Creates an array of references.
     *
     * @param type the array's class
     * @throws IllegalArgumentException if the type is not a reference array type
     */
    public static @Nullable Object[] array(Class<?> type, int length) {
        Class<?> element = type.getComponentType();
        if (element == null || element.isPrimitive()) {
            throw new IllegalArgumentException("not a reference array type: " + type.getName());
        }
        return (Object[]) Array.newInstance(element, length);
    }
}
