package org.gridspace.server.host;

import java.io.IOException;

/** A host can't keep what it has to, and has ended for that. What it acknowledged is on its disk, or with the other hosts of its spaces; it goes on when it's started again. */
public final class HostFailed extends IOException {
    private static final long serialVersionUID = 1L;

    HostFailed(Exception cause) {
        super(
                cause.getMessage()
                        + ". The host has ended; start it again when that's mended: nothing acknowledged is lost",
                cause);
    }
}
