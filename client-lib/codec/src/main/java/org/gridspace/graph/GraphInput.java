package org.gridspace.graph;

import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.io.Input;
import java.io.IOException;
import java.io.InputStream;

/**
 * Reads the bytes of a serialized object graph from a stream: small values through a buffer, and long runs of bytes
 * directly. Confined to one thread.
 */
final class GraphInput extends Input {
    private static final int BUFFER_BYTES = 4096;

    GraphInput(InputStream from) {
        super(from, BUFFER_BYTES);
    }

    @Override
    public void readBytes(byte[] bytes, int offset, int count) {
        if (count <= BUFFER_BYTES) {
            super.readBytes(bytes, offset, count);
            return;
        }
        int buffered = limit - position;
        super.readBytes(bytes, offset, buffered);
        int direct;
        try {
            direct = inputStream.readNBytes(bytes, offset + buffered, count - buffered);
        } catch (IOException e) {
            throw new KryoException(e);
        }
        total += direct;
        super.readBytes(bytes, offset + buffered + direct, count - buffered - direct); // fails if the stream has ended
    }
}
