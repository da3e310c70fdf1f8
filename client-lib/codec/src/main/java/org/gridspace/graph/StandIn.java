package org.gridspace.graph;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Base class for objects that are serialized in place of another object and are converted to an equivalent object on
 * reading. The class and field names of stand-ins are part of the stream format and must not change.
 */
abstract class StandIn {
    private static final String PACKAGE = StandIn.class.getPackageName() + ".";

    /**
     * Returns the stand-in class with the given name, or null for any other class. The class is loaded by this
     * package's own loader, because the application may have another copy of it.
     */
    static @Nullable Class<?> named(String name) {
        if (!name.startsWith(PACKAGE)) {
            return null;
        }
        try {
            Class<?> found = Class.forName(name, false, StandIn.class.getClassLoader());
            return StandIn.class.isAssignableFrom(found) ? found : null;
        } catch (ClassNotFoundException e) {
            return null; // an application class
        }
    }

    /** Returns the object that this stand-in represents. */
    abstract @Nullable Object original() throws IOException;

    /**
     * Returns the object that this stand-in represents, given the reader's class loader. Overridden by stand-ins that
     * need the loader.
     */
    @Nullable
    Object original(ClassLoader program) throws IOException {
        return original();
    }

    /**
     * Checks a stand-in whose fields an untrusted writer has set, before it is converted.
     *
     * @throws RefusedClassException if converting it would run code, or yield an object, that is not allowed
     */
    abstract void checkUntrusted(AllowedClasses allowed) throws IOException;

    /** Returns the number of bytes that the conversion allocates, if that depends on the fields. */
    long allocatedBytes() {
        return 0;
    }

    /** Refuses a stand-in for objects of a class unless the user has accepted that class. */
    static void requireAccepted(AllowedClasses allowed, Class<?> type) throws RefusedClassException {
        if (!allowed.isAccepted(type)) {
            throw RefusedClassException.notAllowed(type);
        }
    }
}
