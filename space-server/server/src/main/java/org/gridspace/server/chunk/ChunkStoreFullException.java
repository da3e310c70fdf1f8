package org.gridspace.server.chunk;

import java.io.IOException;

/** Thrown when a host has too little disk space to store a chunk of a large value. */
public final class ChunkStoreFullException extends IOException {
    private static final long serialVersionUID = 1L;

    ChunkStoreFullException(long kept, long free) {
        super("not enough disk space on the host for large inputs, captured objects and results: they use "
                + (kept >> 20) + " MiB and may take at most half of the disk space available to them; " + (free >> 20)
                + " MiB are free. Free some disk space on the host");
    }
}
