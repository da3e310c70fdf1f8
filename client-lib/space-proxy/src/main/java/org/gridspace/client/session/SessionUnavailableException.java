package org.gridspace.client.session;

import java.io.IOException;

/**
 * Base class of the exceptions that explain why a session has ended or cannot be opened at an address. Programs see it
 * as the cause of the exceptions that they catch.
 */
abstract sealed class SessionUnavailableException extends IOException
        permits ReplicaNotLeaderException, SessionEndedException, WrongSpaceException {
    private static final long serialVersionUID = 1L;

    SessionUnavailableException(String message) {
        super(message);
    }

    /**
     * Serializes this exception as a plain {@code IOException}, because programs may send it to a process that does not
     * have this class.
     */
    Object writeReplace() {
        var plain = new IOException(getMessage());
        plain.setStackTrace(getStackTrace());
        return plain;
    }
}
