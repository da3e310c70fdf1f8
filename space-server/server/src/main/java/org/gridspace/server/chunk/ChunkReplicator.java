package org.gridspace.server.chunk;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import org.gridspace.client.session.ChunkConnection;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.wire.ChunkRequest;
import org.gridspace.wire.Reply;

/**
 * Uploads to another host the chunks of large values that it lacks, for example because it has just joined the space.
 * Also extends the retention time of the chunks that the receiving host already has.
 */
record ChunkReplicator(ChunkStore localStore, ChunkConnection host) {
    /** Maximum number of references that are copied to the other host for one chunk. */
    private static final int MAX_COPIED_REFERENCES = 100;

    /** Renews the given chunks on the other host and returns how many had to be uploaded. */
    int find(List<ChunkHash> names) throws IOException {
        Reply reply = host.ask(number -> new ChunkRequest.Find(number, names)).answer();
        if (!(reply instanceof Reply.ChunksMissing missing)) {
            throw new IOException("another host sent an unexpected reply when asked which data chunks it lacks");
        }
        int given = 0;
        for (ChunkHash name : missing.names()) {
            byte[] chunk = localStore.get(name);
            if (chunk != null) {
                host.ask(number -> new ChunkRequest.Put(number, name, chunk)).answer();
                copyReferences(name);
                given++;
            }
        }
        return given;
    }

    /**
     * Copies the references that a chunk had before it was uploaded. Otherwise the first client to drop the chunk would
     * delete it for all of them.
     */
    private void copyReferences(ChunkHash name) throws IOException {
        int earlier = Math.min(MAX_COPIED_REFERENCES, localStore.references(name) - 1);
        if (earlier > 0) {
            List<ChunkHash> references = Collections.nCopies(earlier, name);
            host.ask(number -> new ChunkRequest.Find(number, references)).answer();
        }
    }
}
