package org.gridspace.wire;

import java.util.List;
import org.gridspace.vocabulary.ChunkHash;

/**
 * A request for chunks of large values. Chunks are stored on the disks of a space's hosts and are not part of the
 * space's state. These requests use a dedicated connection without a session ({@link ClientPreface#FOR_CHUNKS}) and are
 * answered in order.
 */
public sealed interface ChunkRequest extends Request {
    /**
     * Asks which of the given chunks are missing, and retains the others for some time. Reply:
     * {@link Reply.ChunksMissing}.
     */
    record Find(long sequence, List<ChunkHash> names) implements ChunkRequest {
        /** Copies the list. */
        public Find {
            names = List.copyOf(names);
        }

        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.findChunks(this);
        }
    }

    /** Uploads a chunk of 1 to {@link WireLimits#CHUNK_BYTES} bytes. Reply: {@link Reply.Done}. */
    record Put(long sequence, ChunkHash name, byte[] bytes) implements ChunkRequest {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.putChunk(this);
        }
    }

    /** Downloads a chunk. Reply: {@link Reply.ChunkIs} or {@link Reply.ChunksMissing}. */
    record Get(long sequence, ChunkHash name) implements ChunkRequest {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.getChunk(this);
        }
    }

    /**
     * Downloads the one of several chunks that the host has sent least recently in reply to such a request. Workers that
     * share chunks thus get different ones. Reply: as for {@link Get}, or {@link Reply.Done} ("busy") if the host has
     * sent all of them within the last {@code minAgeMillis}.
     */
    record GetAny(long sequence, List<ChunkHash> names, long minAgeMillis) implements ChunkRequest {
        /** Copies the list. */
        public GetAny {
            names = List.copyOf(names);
        }

        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.getAnyChunk(this);
        }
    }

    /**
     * Releases the chunks retained by one {@link Find} or {@link Put}. Chunks that no other request retains may be
     * deleted. Reply: {@link Reply.Done}.
     */
    record Drop(long sequence, List<ChunkHash> names) implements ChunkRequest {
        /** Copies the list. */
        public Drop {
            names = List.copyOf(names);
        }

        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.dropChunks(this);
        }
    }

    /**
     * Makes an input of the task's job available as a file or directory. Sent only by a task to its worker; hosts do
     * not support it. Reply: {@link Reply.InputIs}.
     *
     * @param sequence the sequence number
     * @param input the name of the input, at most {@link WireLimits#INPUT_NAME} characters
     */
    record OpenInput(long sequence, String input) implements ChunkRequest {
        @Override
        public <R> R accept(RequestVisitor<R> visitor) {
            return visitor.openInput(this);
        }
    }
}
