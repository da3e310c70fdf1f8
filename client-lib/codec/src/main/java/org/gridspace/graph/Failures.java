package org.gridspace.graph;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.lang.reflect.UndeclaredThrowableException;

/** What comes out of methods that are called by handle. No state. */
final class Failures {
    private Failures() {}

    /** An exception to throw for one of an object's own methods; what nobody has to declare is thrown as it is. */
    static IOException of(Throwable thrown) {
        throwUnchecked(thrown);
        if (thrown instanceof IOException problem) {
            return problem;
        }
        throw new UndeclaredThrowableException(thrown);
    }

    /** The same where something couldn't be made. */
    static IOException invalid(String message, Throwable thrown) {
        if (thrown instanceof Error error) {
            throw error;
        }
        InvalidObjectException invalid = new InvalidObjectException(message + ": " + thrown);
        invalid.initCause(thrown);
        return invalid;
    }

    static void throwUnchecked(Throwable thrown) {
        if (thrown instanceof RuntimeException exception) {
            throw exception;
        } else if (thrown instanceof Error error) {
            throw error;
        }
    }
}
