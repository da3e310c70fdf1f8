package org.gridspace.worker.input;

import java.io.IOException;
import java.net.ProtocolException;
import org.gridspace.client.chunk.BlobClient;
import org.gridspace.client.chunk.BlobInputStream;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.client.chunk.ChunkNotFoundException;
import org.gridspace.client.chunk.ChunkRejectedException;

/**
 * Reads stored data from a space's hosts, and tells this worker's network problems from missing or invalid data.
 * Thread-safe.
 */
record BlobDownload(BlobClient from) implements BlobSource {
    @Override
    public void read(BlobReference blob, Reader reader) throws IOException {
        try (BlobInputStream in = from.read(blob)) {
            try {
                reader.read(in);
            } catch (IOException e) {
                IOException problem = in.problem();
                throw problem == null || isAnswerOfHosts(problem) ? e : unreachable(problem);
            }
        }
    }

    /** Returns whether a download has failed because of the data, not because of the network. */
    static boolean isAnswerOfHosts(IOException problem) {
        return problem instanceof ChunkNotFoundException
                || problem instanceof ChunkRejectedException
                || problem instanceof ProtocolException;
    }

    static WorkerFault unreachable(IOException problem) {
        return new WorkerFault("cannot download data from the space's hosts: " + problem, problem);
    }
}
