package org.gridspace.sandbox.runtime.protocol;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Builds frames for the pipe between a worker and its sandbox process, and writes each frame as a whole.
 * Confined to one thread. Several threads can each use their own instance on the same stream without interleaving their
 * frames.
 */
public final class FrameOutput {
    /** Up to this size, copying an array costs less than a second write. */
    private static final int MAX_COPIED_BYTES = 16 << 10;

    private static final int HEADER = 5;
    private static final int MAX_RETAINED_BUFFER = 1 << 16;

    private final OutputStream out;
    private byte[] buffer = new byte[512];
    private int length;

    /** Creates a writer for a stream, which does not have to be buffered. */
    public FrameOutput(OutputStream out) {
        this.out = out;
    }

    /** Starts a new frame and discards any unsent one. */
    public FrameOutput begin(FrameType type) {
        length = HEADER;
        buffer[4] = (byte) type.ordinal();
        return this;
    }

    /** Returns the type of the frame that is being built. */
    public @Nullable FrameType type() {
        return FrameType.fromOrdinal(buffer[4]);
    }

    /** Changes the type of the frame that is being built. */
    public void setType(FrameType type) {
        buffer[4] = (byte) type.ordinal();
    }

    /** Returns the size of the fields that have been appended, in bytes. */
    public int bodyBytes() {
        return length - HEADER;
    }

    /** Appends a 32-bit integer. */
    public FrameOutput number(int number) {
        ensureCapacity(4);
        putNumber(length, number);
        length += 4;
        return this;
    }

    /** Appends a 64-bit integer. */
    public FrameOutput longNumber(long number) {
        return number((int) (number >>> 32)).number((int) number);
    }

    /** Appends a byte array with its length. Null is distinct from an empty array. */
    public FrameOutput bytes(byte @Nullable [] bytes) {
        if (bytes == null) {
            return number(-1);
        }
        return number(bytes.length).rest(bytes, bytes.length);
    }

    /** Appends a string. Null is distinct from "". */
    public FrameOutput text(@Nullable String text) {
        return bytes(text == null ? null : text.getBytes(StandardCharsets.UTF_8));
    }

    /** Appends bytes without a length, as the last field of the frame. */
    public FrameOutput rest(byte[] bytes, int count) {
        return rest(bytes, 0, count);
    }

    /** Appends a range of an array without a length, as the last field of the frame. */
    public FrameOutput rest(byte[] bytes, int offset, int count) {
        ensureCapacity(count);
        System.arraycopy(bytes, offset, buffer, length, count);
        length += count;
        return this;
    }

    /** Writes and flushes the frame. */
    public void send() throws IOException {
        putNumber(0, length - 4);
        synchronized (out) {
            out.write(buffer, 0, length);
            out.flush();
        }
        if (buffer.length > MAX_RETAINED_BUFFER) {
            buffer = new byte[512];
        }
    }

    /** Writes and flushes the frame, with the start of an array as its last field. A large array is not copied. */
    public void send(byte[] rest, int count) throws IOException {
        if (count <= MAX_COPIED_BYTES) {
            rest(rest, count).send();
            return;
        }
        putNumber(0, Math.addExact(length - 4, count));
        synchronized (out) {
            out.write(buffer, 0, length);
            out.write(rest, 0, count);
            out.flush();
        }
    }

    private void ensureCapacity(int more) {
        if (buffer.length - length < more) {
            buffer = Arrays.copyOf(buffer, Math.max(buffer.length * 2, Math.addExact(length, more)));
        }
    }

    private void putNumber(int at, int number) {
        buffer[at] = (byte) (number >>> 24);
        buffer[at + 1] = (byte) (number >>> 16);
        buffer[at + 2] = (byte) (number >>> 8);
        buffer[at + 3] = (byte) number;
    }
}
