package org.gridspace.sandbox.runtime.protocol;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * One frame received over the pipe between a worker and its sandbox process. Its fields are read in order. Confined to
 * one thread.
 */
public final class Frame {
    private final FrameType type;
    private final ByteBuffer body;

    /** Creates a frame that reads from the given array without copying it. */
    public Frame(FrameType type, byte[] body) {
        this.type = type;
        this.body = ByteBuffer.wrap(body);
    }

    /** Returns the type of this frame. */
    public FrameType type() {
        return type;
    }

    /** Reads a 32-bit integer. */
    public int number() throws BadFrameException {
        try {
            return body.getInt();
        } catch (BufferUnderflowException e) {
            throw new BadFrameException("a message between worker and sandbox process is too short for its fields");
        }
    }

    /** Reads a 64-bit integer. */
    public long longNumber() throws BadFrameException {
        try {
            return body.getLong();
        } catch (BufferUnderflowException e) {
            throw new BadFrameException("a message between worker and sandbox process is too short for its fields");
        }
    }

    /** Reads a byte array, which may be null. */
    public byte @Nullable [] bytes() throws BadFrameException {
        int length = number();
        if (length == -1) {
            return null;
        }
        if (length < 0 || length > body.remaining()) {
            throw new BadFrameException("a message between worker and sandbox process declares a field of " + length
                    + " bytes but has only " + body.remaining() + " left");
        }
        byte[] bytes = new byte[length];
        body.get(bytes);
        return bytes;
    }

    /** Reads a string, which may be null. */
    public @Nullable String textOrNull() throws BadFrameException {
        byte[] bytes = bytes();
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    /** Reads a string that must not be null. */
    public String text() throws BadFrameException {
        String text = textOrNull();
        if (text == null) {
            throw new BadFrameException("a message between worker and sandbox process is missing a required string");
        }
        return text;
    }

    /** Reads all remaining bytes. The whole body is returned without copying it. */
    public byte[] rest() {
        if (body.position() == 0) {
            return body.position(body.limit()).array();
        }
        byte[] bytes = new byte[body.remaining()];
        body.get(bytes);
        return bytes;
    }

    /** Checks that at most the given number of bytes remain. */
    public void requireAtMost(int bytes) throws BadFrameException {
        if (body.remaining() > bytes) {
            throw new BadFrameException(
                    "a " + type + " frame has " + body.remaining() + " bytes, but at most " + bytes + " are allowed");
        }
    }

    /** Checks that all bytes have been read. */
    public void end() throws BadFrameException {
        if (body.hasRemaining()) {
            throw new BadFrameException("a message between worker and sandbox process has " + body.remaining()
                    + " unexpected trailing bytes");
        }
    }
}
