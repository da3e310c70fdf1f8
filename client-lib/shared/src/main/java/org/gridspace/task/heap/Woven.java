package org.gridspace.task.heap;

import org.jspecify.annotations.Nullable;

/**
 * What weaving adds to a class of shared objects: its fields by number, those of superclasses first, each class's in the order of its class file, static and
 * transient ones left out. They pass by {@link SharedMemory}. None is abstract: compilers don't see what was woven into a class, and would want it of those that extend it.
 */
public interface Woven {
    /** What is in a field, boxed if it's primitive. */
    @Nullable
    default Object sharedField(int number) {
        throw new AbstractMethodError();
    }

    /** Puts something into a field, a final one too. */
    default void sharedField(int number, @Nullable Object value) {
        throw new AbstractMethodError();
    }

    /** All fields, a line each: {@code CLASS.NAME DESCRIPTOR}, with the binary name of the class that declares it. */
    default String sharedFields() {
        throw new AbstractMethodError();
    }

    /**
     * What {@link #sharedFields} of a class is that extends a woven one. Both may have been woven at different times, and numbers of fields must not be mistaken.
     *
     * @param known those of the superclass when the class was woven
     * @param inherited those of the superclass now
     * @throws IllegalStateException if they differ
     */
    static String extending(String fields, String known, String inherited, String type) {
        if (!inherited.equals(known)) {
            throw new IllegalStateException(
                    "the shared class " + type + " was woven when its superclass had other fields: compile it again");
        }
        return fields;
    }
}
