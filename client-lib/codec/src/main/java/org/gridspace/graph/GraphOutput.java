package org.gridspace.graph;

import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.io.Output;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Writes the bytes of a serialized object graph to a stream: small values through a buffer, and long runs of bytes
 * directly. Confined to one thread.
 */
final class GraphOutput extends Output {
    private static final int BUFFER_BYTES = 4096;

    GraphOutput(OutputStream to) {
        super(to, BUFFER_BYTES);
    }

    @Override
    public void writeBytes(byte[] bytes, int offset, int count) {
        if (count <= BUFFER_BYTES) {
            super.writeBytes(bytes, offset, count);
            return;
        }
        flush();
        try {
            outputStream.write(bytes, offset, count);
        } catch (IOException e) {
            throw new KryoException(e);
        }
        total += count;
    }
}
