package org.gridspace.client;

import java.io.IOException;

/**
 * An obsolete exception with which releases up to feature level 3 reported that a session had been closed or that the
 * space had ended it. No longer thrown; kept so that their serialized exceptions, which may have it as their cause, can
 * still be read.
 */
final class SessionEnded extends IOException {
    private static final long serialVersionUID = 1L;

    private SessionEnded() {}
}
