package org.gridspace.wire;

import java.nio.charset.StandardCharsets;

/** Writes frames, one after the other. Confined to one thread at a time. */
public final class WireWriter extends ByteWriter {
    /** An empty writer with room for this many bytes. */
    public WireWriter(int capacity) {
        super(capacity);
    }

    /** Begins a frame; the result is for {@link #endFrame}. */
    int beginFrame() {
        u32(0);
        return size();
    }

    /** Ends the frame begun at {@code start}: its length is written in front of it. */
    void endFrame(int start) {
        int length = size() - start;
        seek(start - Integer.BYTES);
        if (length > WireLimits.FRAME_BYTES) {
            throw new IllegalArgumentException(
                    "a message of " + length + " bytes; at most " + WireLimits.FRAME_BYTES + " fit");
        }
        u32(length);
        seek(start + length);
    }

    /** Begins a message. */
    WireWriter begin(int opcode, long sequence) {
        u8(opcode);
        number(sequence);
        return this;
    }

    /** Writes a number that isn't negative, in 1 to 9 bytes. */
    @Override
    public void number(long value) {
        if (value < 0) {
            throw new IllegalArgumentException("a negative number: " + value);
        }
        super.number(value);
    }

    /** Writes a string: its length in UTF-8, and that. */
    void string(String value) {
        bytes(value.getBytes(StandardCharsets.UTF_8));
    }
}
