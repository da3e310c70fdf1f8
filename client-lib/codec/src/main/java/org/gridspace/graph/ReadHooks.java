package org.gridspace.graph;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A callback that customizes how an object graph from a trusted writer is read. Called on the reading thread. */
public interface ReadHooks extends ChangedFields {
    /** Leaves all objects unchanged. */
    ReadHooks TRUSTING = new ReadHooks() {};

    /**
     * Returns the object to use in place of one that has been read, by default the object itself. Its contents are
     * complete, except for cyclic references to the objects that contain it.
     */
    default @Nullable Object resolve(Object read) throws IOException {
        return read;
    }

    /** Called for each string that has been read. */
    default void onText(String text) {}

    /** Returns whether the writer is in this process and has the same classes, so that their static fields are shared. */
    default boolean sharesStaticFields() {
        return false;
    }

    /** Called for the content of a static field that takes the place of its copy. */
    default void onStaticValue(Object own) {}

    /** Called for a class whose instances were written field by field, because they may hold untrusted data. */
    default void onUntrustedClass(Class<?> type) {}
}
