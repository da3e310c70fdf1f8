package org.gridspace.client.chunk;

import java.io.IOException;

/** Thrown when a space's hosts refuse to store chunks because their disks are full or the client lacks permission. */
public final class ChunkRejectedException extends IOException {
    private static final long serialVersionUID = 1L;

    ChunkRejectedException(IOException refusal) {
        super(refusal.getMessage(), refusal);
    }
}
