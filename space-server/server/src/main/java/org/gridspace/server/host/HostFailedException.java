package org.gridspace.server.host;

import java.io.IOException;

/**
 * Thrown when a host has stopped because it can no longer store its data. All operations that the host acknowledged are
 * on its disk or on the other hosts of its spaces. The host resumes when it is restarted.
 */
public final class HostFailedException extends IOException {
    private static final long serialVersionUID = 1L;

    HostFailedException(Exception cause) {
        super(
                cause.getMessage()
                        + ". The host has stopped; fix the problem and restart it. No acknowledged data is lost",
                cause);
    }
}
