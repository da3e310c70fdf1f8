package org.gridspace.worker.peer;

import java.io.IOException;
import org.gridspace.vocabulary.ChunkHash;
import org.jspecify.annotations.Nullable;

/**
 * Stores the chunks of a list of blobs, exactly as the hosts store them. A chunk is addressed by the position of its
 * blob in the list, and by its position in that blob. Implementations must be thread-safe.
 */
public interface ChunkStorage {
    /** Returns whether a blob is needed. The chunks of any other blob are uploaded if they exist, but not downloaded. */
    default boolean wants(int blob) {
        return true;
    }

    /** Returns whether a chunk is already stored. Called once for each chunk, in order, before the download. */
    boolean has(int blob, int index, ChunkHash name) throws IOException;

    /** Stores a chunk that has been verified. A failure ends the download. */
    void write(int blob, int index, byte[] chunk) throws IOException;

    /** Returns a stored chunk for another worker, or null if the chunk is no longer available. */
    byte @Nullable [] read(int blob, int index) throws IOException;
}
