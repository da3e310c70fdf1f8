package org.gridspace.graph;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** What whoever reads a graph has to say. Called by the thread that reads. */
public interface Arrival {
    /** Takes everything as it comes: for bytes that one's own processes wrote. */
    Arrival TRUSTING = new Arrival() {};

    /**
     * Returns whether the writer is trusted. A stream from an untrusted writer may name only immutable constants of the JDK, may change only objects that it
     * has created itself, and cannot skip the {@code readObject} of a class, unless that class has a {@code writeReplace} and is not the JDK's.
     */
    default boolean isTrusted() {
        return true;
    }

    /**
     * Whether there may be such objects. Asked about each class before one of its objects is made, about the classes that it extends, and about class
     * literals; about arrays each time. There's neither a depth nor a number of objects to be asked about: reading goes no deeper for what is
     * nested, and each object takes at least a byte.
     *
     * @param length of an array, -1 for other objects
     */
    default boolean allows(Class<?> type, int length) {
        return true;
    }

    /**
     * Objects that have been read are being put together, as a set does with its elements, which may take long.
     *
     * @throws IOException if it takes too long
     */
    default void goOn() throws IOException {}

    /** What to take in the place of an object that has been read, with all that it holds except for what holds it; mostly the object itself. */
    default @Nullable Object resolve(Object read) throws IOException {
        return read;
    }
}
