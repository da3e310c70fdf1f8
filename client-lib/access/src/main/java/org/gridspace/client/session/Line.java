package org.gridspace.client.session;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.gridspace.wire.FrameBuffer;

/** The bytes of a connection, in both directions; nothing here waits. One thread at a time reads, and one at a time writes. */
interface Line {
    /** Adds to the frames what has arrived; answers how many bytes came from the network, -1 at its end. */
    int read(FrameBuffer frames) throws IOException;

    /** Sends what is left of earlier bytes, and then these; false if the socket is full before all of that is out. */
    boolean write(ByteBuffer bytes) throws IOException;

    /** The channel as it is. */
    static Line plain(SocketChannel channel) {
        ByteBuffer received = ByteBuffer.allocateDirect(64 << 10);
        return new Line() {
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
