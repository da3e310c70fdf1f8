package org.gridspace.client;

import java.io.IOException;

/** The space had ended the session, or it was closed: a cause in exceptions that earlier releases have serialized, kept so that those can be read. */
final class SessionEnded extends IOException {
    private static final long serialVersionUID = 1L;

    private SessionEnded() {}
}
