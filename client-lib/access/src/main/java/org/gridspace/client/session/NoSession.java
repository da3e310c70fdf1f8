package org.gridspace.client.session;

import java.io.IOException;

/** Why there is no session, or not here. Programs get it as the cause of their exceptions. */
abstract sealed class NoSession extends IOException permits LedElsewhere, SessionEnded, WrongSpace {
    private static final long serialVersionUID = 1L;

    NoSession(String message) {
        super(message);
    }

    /** Programs send exceptions on; whoever gets one needn't have this class. */
    Object writeReplace() {
        var plain = new IOException(getMessage());
        plain.setStackTrace(getStackTrace());
        return plain;
    }
}
