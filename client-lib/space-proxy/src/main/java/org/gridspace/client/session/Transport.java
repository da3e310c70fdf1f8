package org.gridspace.client.session;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.gridspace.wire.FrameBuffer;

/**
 * Reads and writes the bytes of a connection without blocking. One thread at a time may read, and one thread at a time
 * may write.
 */
interface Transport {
    /**
     * Appends the available input to the frame buffer.
     *
     * @return the number of bytes read from the network, or -1 at the end of the stream
     */
    int read(FrameBuffer frames) throws IOException;

    /**
     * Writes any bytes left over from earlier calls, and then the given bytes.
     *
     * @return false if the socket buffer filled up before everything was written
     */
    boolean write(ByteBuffer bytes) throws IOException;

    /** Returns a transport that uses the channel without encryption. */
    static Transport plain(SocketChannel channel) {
        ByteBuffer received = ByteBuffer.allocateDirect(64 << 10);
        return new Transport() {
            @Override
            public int read(FrameBuffer frames) throws IOException {
                int read = channel.read(received);
                if (read > 0) {
                    frames.append(received.flip());
                    received.clear();
                }
                return read;
            }

            @Override
            public boolean write(ByteBuffer bytes) throws IOException {
                if (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
                return !bytes.hasRemaining();
            }
        };
    }
}
