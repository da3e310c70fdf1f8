package org.gridspace.graph;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.lang.reflect.InvocationTargetException;
import java.util.Objects;

/**
 * Serialized in place of an object that the reader recreates by calling the public no-arg constructor of its class.
 * Used for third-party security providers, whose services refer to the provider's code.
 */
final class Fresh extends StandIn {
    private final Class<?> type;

    Fresh(Class<?> type) {
        this.type = type;
    }

    @Override
    void checkUntrusted(AllowedClasses allowed) throws IOException {
        requireAccepted(allowed, type);
    }

    @Override
    Object original() throws IOException {
        try {
            return type.getConstructor().newInstance();
        } catch (InvocationTargetException e) {
            throw InvocationFailures.of(Objects.requireNonNullElse(e.getCause(), e));
        } catch (ReflectiveOperationException e) {
            throw new InvalidObjectException("cannot create an instance of " + type.getName() + ": " + e);
        }
    }
}
