package org.gridspace.graph;

import java.io.IOException;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Callbacks that customize and observe how an object graph is written. Called on the writing thread. */
public interface WriteHooks {
    /** Writes everything unchanged. */
    WriteHooks PLAIN = new WriteHooks() {};

    /** The serialized size from which an object is reported to {@link #onLarge}. */
    int LARGE_BYTES = 16 << 10;

    /** The maximum depth of an object that is reported to {@link #onLarge}. */
    int MAX_LARGE_DEPTH = 16;

    /**
     * Called for each large object near the root, after the calls for the objects that it holds.
     *
     * @param depth the number of references between the root and the object
     * @param bytes the size of the object and of all objects that were first reached through it
     * @param isPlain whether the objects that were written for it are those in its fields, rather than ones that a
     *     serialization method or stand-in may have created
     */
    default void onLarge(Object object, int depth, long bytes, boolean isPlain) {}

    /**
     * Returns the object to write in place of one that is encountered for the first time, by default the object itself.
     */
    default @Nullable Object replace(Object object) throws IOException {
        return object;
    }

    /**
     * Called for each class that the reader will need: the classes of objects, their superclasses, and class literals.
     */
    default void needs(Class<?> type) {}

    /** Called for each lambda, with its captured values. */
    default void needs(SerializedLambda lambda) {}

    /** Returns the name to write for the method of a lambda. Any other than its own makes the graph unreadable. */
    default String nameOf(SerializedLambda lambda) {
        return lambda.getImplMethodName();
    }

    /**
     * Returns whether to write a field of an object. If not, the reader gets null. Called only for the reference fields
     * of classes without custom serialization.
     */
    default boolean includesField(Object holder, Class<?> owner, String field) {
        return true;
    }

    /**
     * Returns whether a field of an object without custom serialization is required. If not, and its value cannot be
     * sent, the reader gets null.
     */
    default boolean isNeeded(Object holder, Class<?> owner, String field) {
        return true;
    }

    /**
     * Returns the library constant that holds the object, or null if none is known. Called only for objects that are
     * compared by identity.
     */
    default @Nullable Field constantOf(Object marker) {
        return null;
    }

    /** Returns whether the loader is the application's class loader, which the reader replaces with its own. */
    default boolean isProgramLoader(ClassLoader loader) {
        return loader == ClassLoader.getSystemClassLoader();
    }

    /**
     * Returns whether the reader has the constants of a class as its static initializer created them, so that they can
     * be sent by name. This is always assumed for JDK classes.
     */
    default boolean hasConstants(Class<?> library) {
        return false;
    }

    /** Returns the index with which constants and singletons are recognized, or null to write them like other objects. */
    default @Nullable StaticFieldIndex staticFields() {
        return null;
    }

    /** Returns whether a library's constant that refers to itself is written as a {@code CyclicConstant}. */
    default boolean separatesCyclicConstants() {
        return false;
    }

    /** Returns whether the reader gets the value of a static field from this process instead of from its initializer. */
    default boolean sendsValueOf(Field field) {
        return false;
    }

    /** Returns whether a class outside the JDK is known not to belong to the program. */
    default boolean isLibrary(Class<?> type) {
        return false;
    }

    /**
     * Returns the classes outside the JDK whose deserialization methods the reader runs, or null if it trusts this writer and runs all of them. The other classes are written field by field.
     */
    default @Nullable Predicate<Class<?>> allowedHooks() {
        return null;
    }

    /** Returns the classes whose deserialization methods must not run in the writing process either, if there are any. */
    default @Nullable SkippedHooks skippedHooks() {
        return null;
    }

    /**
     * Receives each further reference to an object.
     *
     * @param isNeeded tells whether no field on the way to the reference may be dropped
     */
    default void onRepeated(Object object, BooleanSupplier isNeeded) {}
}
