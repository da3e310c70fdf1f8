package org.gridspace.wire;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Puts received bytes together to frames. Its array grows with what has really arrived, never with what a length field
 * announces. Confined to one thread.
 */
public final class FrameBuffer {
    private static final int LENGTH_BYTES = 4;
    private static final int KEPT_CAPACITY = 64 << 10;
    private static final byte[] NONE = new byte[0];

    private byte[] bytes = NONE;
    private int start;
    private int end;
    private int dropping;

    /** Adds received bytes. Readers of earlier frames are no longer valid. */
    public void append(ByteBuffer received) {
        int dropped = Math.min(dropping, received.remaining());
        received.position(received.position() + dropped);
        dropping -= dropped;
        int length = received.remaining();
        makeRoom(length);
        received.get(bytes, end, length);
        end += length;
    }

    /** Adds what waits in another one. */
    public void appendAll(FrameBuffer other) {
        append(ByteBuffer.wrap(other.bytes, other.start, other.size()));
    }

    /** How many bytes are waiting. */
    public int size() {
        return end - start;
    }

    /** Gives back exactly {@code length} bytes that are not a frame, or null if they have not all arrived. */
    public @Nullable WireReader nextBytes(int length) {
        if (size() < length) {
            return null;
        }
        start += length;
        return new WireReader(bytes, start - length, length);
    }

    /**
     * The next whole frame, valid until the next {@link #append}; null if there is none yet.
     *
     * @param maxLength the longest frame that is allowed now
     * @throws WireFormatException if the next frame is empty or longer
     */
    public @Nullable WireReader nextFrame(int maxLength) throws WireFormatException {
        if (size() < LENGTH_BYTES) {
            return null;
        }
        int length = ByteBuffer.wrap(bytes, start, LENGTH_BYTES).getInt();
        if (length <= 0 || length > maxLength) {
            throw new WireFormatException("a frame of " + Integer.toUnsignedString(length) + " bytes; 1 to " + maxLength
                    + " are allowed here");
        }
        if (size() < LENGTH_BYTES + length) {
            return null;
        }
        start += LENGTH_BYTES + length;
        return new WireReader(bytes, start - length, length);
    }

    /** How long the next frame is going to be; 0 if that hasn't arrived. What is no length may be below 0. */
    public int nextLength() {
        return size() < LENGTH_BYTES
                ? 0
                : ByteBuffer.wrap(bytes, start, LENGTH_BYTES).getInt();
    }

    /** The first bytes of the next frame, which stay; null if they haven't arrived. */
    public @Nullable WireReader peek(int length) {
        return size() < LENGTH_BYTES + length ? null : new WireReader(bytes, start + LENGTH_BYTES, length);
    }

    /** Everything that has arrived and wasn't read; none of it stays. */
    public byte[] drain() {
        byte[] all = Arrays.copyOfRange(bytes, start, end);
        start = end;
        return all;
    }

    /** Drops the next frame, also what hasn't arrived of it; at least its length must have. */
    public void dropNext() {
        int whole = LENGTH_BYTES + nextLength();
        int here = Math.min(whole, size());
        start += here;
        dropping = whole - here;
    }

    private void makeRoom(int length) {
        int size = size();
        if (size == 0 && (bytes.length > KEPT_CAPACITY || length > bytes.length)) {
            bytes = new byte[Math.max(length, 4096)];
            start = 0;
            end = 0;
        } else if (length > bytes.length - end) {
            if (length <= bytes.length - size && start > size) {
                System.arraycopy(bytes, start, bytes, 0, size);
            } else {
                byte[] larger = new byte[(int) Math.min(Integer.MAX_VALUE - 8, Math.max(size + (long) length, room()))];
                System.arraycopy(bytes, start, larger, 0, size);
                bytes = larger;
            }
            start = 0;
            end = size;
        }
    }

    /** Twice of what is here, but no more than the next frame needs with what may arrive at once behind it. */
    private long room() {
        long whole = LENGTH_BYTES + (long) nextLength();
        return size() < whole ? Math.min(size() * 2L, whole + KEPT_CAPACITY) : size() * 2L;
    }

    /** Gives back the room that nothing waits in. Readers of earlier frames stay valid. */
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
