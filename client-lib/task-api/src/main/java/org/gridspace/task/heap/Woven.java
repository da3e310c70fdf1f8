package org.gridspace.task.heap;

import org.jspecify.annotations.Nullable;

/**
 * The interface that bytecode rewriting (weaving) adds to each shared class to give access to the class's fields by
 * number. Superclass fields come first, and the fields of each class are in class file order. Static and transient
 * fields are omitted. These methods bypass {@link SharedMemory}.
 *
 * <p>No method is abstract, because compilers do not see the methods that weaving adds and would require subclasses to
 * implement them.
 */
public interface Woven {
    /** Returns the value of a field, boxed if it is primitive. */
    @Nullable
    default Object sharedField(int number) {
        throw new AbstractMethodError();
    }

    /** Sets the value of a field, even if it was declared final. */
    default void sharedField(int number, @Nullable Object value) {
        throw new AbstractMethodError();
    }

    /**
     * Returns all fields, one per line, in the form {@code CLASS.NAME DESCRIPTOR}. {@code CLASS} is the binary name of
     * the declaring class.
     */
    default String sharedFields() {
        throw new AbstractMethodError();
    }

    /**
     * Returns the result of {@link #sharedFields} for a class that extends a woven class, after checking that the
     * superclass is unchanged. The two classes may have been woven at different times, and their field numbers must
     * agree.
     *
     * @param known the fields of the superclass when the class was woven
     * @param inherited the current fields of the superclass
     * @throws IllegalStateException if they differ
     */
    static String extending(String fields, String known, String inherited, String type) {
        if (!inherited.equals(known)) {
            throw new IllegalStateException(
                    "the shared class " + type + " was woven against a superclass with different fields; recompile it");
        }
        return fields;
    }
}
