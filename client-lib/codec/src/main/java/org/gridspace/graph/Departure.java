package org.gridspace.graph;

import java.io.IOException;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import org.jspecify.annotations.Nullable;

/** What whoever writes a graph has to say, and hears. Called by the thread that writes. */
public interface Departure {
    /** Takes everything as it is. */
    Departure PLAIN = new Departure() {};

    /** What to write in the place of an object that is on its way for the first time; the object itself if it's right. */
    default @Nullable Object replace(Object object) throws IOException {
        return object;
    }

    /** Hears of each class that the reader will need: those of objects, with what these extend, and of class literals. */
    default void needs(Class<?> type) {}

    /** Hears of each lambda, with what it has captured. */
    default void needs(SerializedLambda lambda) {}

    /**
     * Whether a field of an object goes along. Asked only of classes that leave it to others what becomes of their
     * objects; where the answer is no, the reader gets null or zero.
     */
    default boolean takes(Object holder, Class<?> owner, String field) {
        return true;
    }

    /** Whether a field of such an object has to arrive: where the answer is no, the reader gets null for what can't travel. */
    default boolean isNeeded(Object holder, Class<?> owner, String field) {
        return true;
    }

    /** The constant of a library's that an object is, if it's known to be one; asked about what's told from others by its identity. */
    default @Nullable Field constantOf(Object mark) {
        return null;
    }

    /** Whether a loader is that of the program's classes, in whose place the reader has its own. */
    default boolean isProgramLoader(ClassLoader loader) {
        return loader == ClassLoader.getSystemClassLoader();
    }

    /** Whether the reader has the constants of a class as its initializer made them, so that their names will do. The JDK's always are. */
    default boolean hasConstants(Class<?> library) {
        return false;
    }
}
