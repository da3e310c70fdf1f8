package org.gridspace.wire;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Assembles received bytes into frames. The buffer grows only with the bytes that have actually arrived, never with the
 * size that a length field announces. Confined to one thread.
 */
public final class FrameBuffer {
    private static final int LENGTH_BYTES = 4;
    private static final int KEPT_CAPACITY = 64 << 10;
    private static final byte[] NONE = new byte[0];

    private byte[] bytes = NONE;
    private int start;
    private int end;
    private int bytesToDrop;

    /** Appends received bytes. This invalidates the readers of earlier frames. */
    public void append(ByteBuffer received) {
        int dropped = Math.min(bytesToDrop, received.remaining());
        received.position(received.position() + dropped);
        bytesToDrop -= dropped;
        int length = received.remaining();
        ensureCapacity(length);
        received.get(bytes, end, length);
        end += length;
    }

    /** Appends the unread bytes of another buffer. */
    public void appendAll(FrameBuffer other) {
        append(ByteBuffer.wrap(other.bytes, other.start, other.size()));
    }

    /** Returns the number of unread bytes. */
    public int size() {
        return end - start;
    }

    /** Consumes exactly {@code length} unframed bytes; returns null if they have not all arrived. */
    public @Nullable WireReader nextBytes(int length) {
        if (size() < length) {
            return null;
        }
        start += length;
        return new WireReader(bytes, start - length, length);
    }

    /**
     * Consumes the next frame; returns null if it is incomplete. The reader is valid until the next {@link #append}.
     *
     * @param maxLength the maximum frame size that is currently allowed
     * @throws WireFormatException if the next frame is empty or too long
     */
    public @Nullable WireReader nextFrame(int maxLength) throws WireFormatException {
        if (size() < LENGTH_BYTES) {
            return null;
        }
        int length = nextLength();
        if (length <= 0 || length > maxLength) {
            throw new WireFormatException("invalid frame size of " + Integer.toUnsignedString(length)
                    + " bytes; the allowed range is 1 to " + maxLength);
        }
        if (size() < LENGTH_BYTES + length) {
            return null;
        }
        start += LENGTH_BYTES + length;
        return new WireReader(bytes, start - length, length);
    }

    /**
     * Returns the announced length of the next frame, or 0 if it has not arrived. The value is not validated and may be
     * negative.
     */
    public int nextLength() {
        return size() < LENGTH_BYTES
                ? 0
                : bytes[start] << 24
                        | (bytes[start + 1] & 0xff) << 16
                        | (bytes[start + 2] & 0xff) << 8
                        | bytes[start + 3] & 0xff;
    }

    /** Returns the first bytes of the next frame without consuming them; null if they have not arrived. */
    public @Nullable WireReader peek(int length) {
        return size() < LENGTH_BYTES + length ? null : new WireReader(bytes, start + LENGTH_BYTES, length);
    }

    /** Removes and returns all unread bytes. */
    public byte[] drain() {
        byte[] all = Arrays.copyOfRange(bytes, start, end);
        start = end;
        return all;
    }

    /** Discards the next frame, including any part that has yet to arrive. Its length field must have arrived. */
    public void dropNext() {
        int whole = LENGTH_BYTES + nextLength();
        int here = Math.min(whole, size());
        start += here;
        bytesToDrop = whole - here;
    }

    private void ensureCapacity(int length) {
        int size = size();
        if (size == 0 && (bytes.length > KEPT_CAPACITY || length > bytes.length)) {
            bytes = new byte[Math.max(length, 4096)];
            start = 0;
            end = 0;
        } else if (length > bytes.length - end) {
            if (length <= bytes.length - size && start > size) {
                System.arraycopy(bytes, start, bytes, 0, size);
            } else {
                byte[] larger = new byte
                        [(int) Math.min(Integer.MAX_VALUE - 8, Math.max(size + (long) length, grownCapacity()))];
                System.arraycopy(bytes, start, larger, 0, size);
                bytes = larger;
            }
            start = 0;
            end = size;
        }
    }

    /**
     * Returns twice the current size, but no more than the next frame needs plus a margin for the bytes that follow it.
     */
    private long grownCapacity() {
        long whole = LENGTH_BYTES + (long) nextLength();
        return size() < whole ? Math.min(size() * 2L, whole + KEPT_CAPACITY) : size() * 2L;
    }

    /** Releases unused capacity. Readers of earlier frames remain valid. */
    public void trim() {
        if (bytes.length > KEPT_CAPACITY || size() == 0) {
            bytes = size() == 0 ? NONE : Arrays.copyOfRange(bytes, start, end);
            end -= start;
            start = 0;
        }
    }

    @Override
    public String toString() {
        return "FrameBuffer" + Arrays.asList(start, end, bytes.length);
    }
}
