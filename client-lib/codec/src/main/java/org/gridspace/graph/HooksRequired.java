package org.gridspace.graph;

import java.io.IOException;

/**
 * Serialized in place of an object if the object needs its deserialization methods, such as {@code readObject}, but the
 * reader will not run them. Copying such an object field by field would change it. Reading this stand-in always fails,
 * with a message that names the object's class.
 */
final class HooksRequired extends StandIn {
    private final Class<?> type;

    HooksRequired(Class<?> type) {
        this.type = type;
    }

    @Override
    Object original() throws IOException {
        throw refusal(type);
    }

    @Override
    void checkUntrusted(AllowedClasses allowed) throws IOException {
        throw refusal(type);
    }

    static RefusedClassException refusal(Class<?> type) {
        return new RefusedClassException(type, "can be restored only by running its own deserialization code");
    }
}
