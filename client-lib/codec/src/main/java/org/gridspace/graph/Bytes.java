package org.gridspace.graph;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Serialized in place of a {@link ByteBuffer}. The buffer is rebuilt through its public API, because forged field
 * values would give access to arbitrary memory.
 */
final class Bytes extends StandIn {
    private final byte[] bytes;
    private final int offset;
    private final int capacity;
    private final int position;
    private final int limit;
    private final boolean isDirect;
    private final boolean isLittle;
    private final boolean isReadOnly;

    Bytes(ByteBuffer buffer) {
        isDirect = buffer.isDirect();
        isReadOnly = buffer.isReadOnly();
        isLittle = buffer.order() == ByteOrder.LITTLE_ENDIAN;
        capacity = buffer.capacity();
        position = buffer.position();
        limit = buffer.limit();
        if (buffer.hasArray()) {
            bytes = buffer.array();
            offset = buffer.arrayOffset();
        } else {
            bytes = new byte[capacity];
            offset = 0;
            buffer.duplicate().clear().get(bytes);
        }
    }

    @Override
    void checkUntrusted(AllowedClasses allowed) {
        // the buffer is built through its public API
    }

    @Override
    long allocatedBytes() {
        return isDirect ? Math.min(capacity, bytes.length) : 0;
    }

    @Override
    @Nullable
    Object original() throws IOException {
        if (capacity > bytes.length) {
            throw new InvalidObjectException(
                    "a buffer of " + capacity + " bytes has only " + bytes.length + " bytes of content");
        }
        ByteBuffer buffer = isDirect
                ? ByteBuffer.allocateDirect(capacity).put(bytes, 0, capacity)
                : ByteBuffer.wrap(bytes, offset, capacity);
        if (offset > 0 || bytes.length != capacity) {
            buffer = buffer.slice();
        }
        buffer = isReadOnly ? buffer.asReadOnlyBuffer() : buffer;
        buffer.clear().limit(limit).position(position);
        return buffer.order(isLittle ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
    }
}
