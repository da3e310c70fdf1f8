package org.gridspace.worker.input;

import java.io.IOException;
import java.io.InputStream;
import org.gridspace.client.chunk.BlobReference;

/** Supplies the bytes of blobs in order. Implementations are thread-safe. */
@FunctionalInterface
interface BlobSource {
    /** Consumes the bytes of a blob. */
    @FunctionalInterface
    interface Reader {
        void read(InputStream in) throws IOException;
    }

    /** @throws WorkerFault if the space's hosts cannot be reached */
    void read(BlobReference blob, Reader reader) throws IOException;
}
