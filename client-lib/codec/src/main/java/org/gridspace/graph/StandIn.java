package org.gridspace.graph;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Travels in the place of an object, and becomes one like it when it has arrived. */
abstract class StandIn {
    private static final String PACKAGE = StandIn.class.getPackageName() + ".";

    /** The stand-in of that name, which is this package's own: a program may have another copy of it. Null for other classes. */
    static @Nullable Class<?> named(String name) {
        if (!name.startsWith(PACKAGE)) {
            return null;
        }
        try {
            Class<?> found = Class.forName(name, false, StandIn.class.getClassLoader());
            return StandIn.class.isAssignableFrom(found) ? found : null;
        } catch (ClassNotFoundException e) {
            return null; // the program's
        }
    }

    /** What it stands for. */
    abstract @Nullable Object original() throws IOException;

    /** The same, for what has to do with the loader of the reader's classes. */
    @Nullable
    Object original(ClassLoader program) throws IOException {
        return original();
    }
}
