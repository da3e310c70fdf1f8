package org.gridspace.graph;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.lang.reflect.InvocationTargetException;
import java.util.Objects;

/** What its class makes anew, by the constructor without parameters: a library's provider of ciphers, whose services refer to its code. */
final class Fresh extends StandIn {
    private final Class<?> type;

    Fresh(Class<?> type) {
        this.type = type;
    }

    @Override
    Object original() throws IOException {
        try {
            return type.getConstructor().newInstance();
        } catch (InvocationTargetException e) {
            throw Failures.of(Objects.requireNonNullElse(e.getCause(), e));
        } catch (ReflectiveOperationException e) {
            throw new InvalidObjectException("no " + type.getName() + " can be made: " + e);
        }
    }
}
