package org.gridspace.client.chunk;

import java.io.IOException;
import org.gridspace.vocabulary.ChunkHash;

/** Thrown when none of a space's hosts has a requested chunk, because it has been removed or was never stored. */
public final class ChunkNotFoundException extends IOException {
    private static final long serialVersionUID = 1L;

    /** Creates the exception for a chunk, or for the root of a blob of which some chunk is missing. */
    public ChunkNotFoundException(ChunkHash name) {
        super("the space's hosts no longer have chunk " + name);
    }
}
