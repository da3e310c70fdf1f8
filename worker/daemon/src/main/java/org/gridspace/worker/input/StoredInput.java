package org.gridspace.worker.input;

import java.util.function.Function;
import org.gridspace.client.piece.BlobReference;
import org.gridspace.worker.input.InputCache.InputSource;

/**
 * An input that is made from a blob which every worker of its job may read. Immutable.
 *
 * @param source returns a source that makes the input's files from the given blobs
 */
record StoredInput(InputKey key, BlobReference blob, Function<BlobSource, InputSource> source) {
    /** Describes a file or a folder that needs no other blob. */
    static StoredInput of(InputKey key) {
        return new StoredInput(key, key.content(), InputCache::from);
    }

    /** Returns whether the input is a file with exactly the bytes of the blob, so that nothing has to be unpacked. */
    boolean isVerbatim() {
        return !key.isFolder() && key.content().equals(blob);
    }

    /** Returns the key of the cached file that has exactly the bytes of the blob. */
    InputKey fileKey() {
        return isVerbatim() ? key : InputKey.ofArchive(blob);
    }
}
