package org.gridspace.server.piece;

import java.io.IOException;

/** The disk has no room for a piece. */
public final class NoRoom extends IOException {
    private static final long serialVersionUID = 1L;

    NoRoom(long kept, long free) {
        super("no room on the host's disk for large inputs, captured objects and results: it keeps " + (kept >> 20)
                + " MiB of them, which may take half of its free space, and has " + (free >> 20) + " MiB left");
    }
}
