package org.gridspace.wire;

import java.nio.charset.StandardCharsets;

/** Writes consecutive wire protocol frames into a buffer. Confined to one thread at a time. */
public final class WireWriter extends ByteWriter {
    /** Creates an empty writer with the given initial capacity in bytes. */
    public WireWriter(int capacity) {
        super(capacity);
    }

    /** Starts a frame and returns the position to pass to {@link #endFrame}. */
    int beginFrame() {
        u32(0);
        return size();
    }

    /** Completes the frame that starts at {@code start} by filling in its length prefix. */
    void endFrame(int start) {
        int length = size() - start;
        seek(start - Integer.BYTES);
        if (length > WireLimits.FRAME_BYTES) {
            throw new IllegalArgumentException(
                    "the message has " + length + " bytes, but the maximum is " + WireLimits.FRAME_BYTES);
        }
        u32(length);
        seek(start + length);
    }

    /** Starts a message by writing its opcode and sequence number. */
    WireWriter begin(int opcode, long sequence) {
        u8(opcode);
        number(sequence);
        return this;
    }

    /** Writes a non-negative number in 1 to 9 bytes. */
    @Override
    public void number(long value) {
        if (value < 0) {
            throw new IllegalArgumentException(
                    "cannot encode a negative number in an unsigned field of a message: " + value);
        }
        super.number(value);
    }

    /** Writes a string as length-prefixed UTF-8. */
    void string(String value) {
        bytes(value.getBytes(StandardCharsets.UTF_8));
    }
}
