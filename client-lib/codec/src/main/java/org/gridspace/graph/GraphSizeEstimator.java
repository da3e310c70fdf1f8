package org.gridspace.graph;

import java.lang.reflect.Array;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the serialized size of objects from their fields, without calling any of their methods. An object that
 * several graphs share counts only for the first. Confined to one thread.
 */
public final class GraphSizeEstimator {
    /** Bounds the time for one graph, which may refer to much that is never sent. */
    private static final int MAX_OBJECTS = 1 << 19;

    private static final int BYTES_PER_FIELD = 3;

    private final IdentityKeyTable seen = new IdentityKeyTable();
    private final Deque<Object> pending = new ArrayDeque<>();
    private long bytes;

    /** Returns the size in bytes of those objects of a graph that no earlier call has reached. */
    public long add(Object root) {
        bytes = 0;
        reach(root);
        for (int i = 0; i < MAX_OBJECTS && !pending.isEmpty(); i++) {
            visit(pending.removeLast());
        }
        pending.clear();
        return bytes;
    }

    private void reach(@Nullable Object object) {
        if (object != null) {
            bytes += BYTES_PER_FIELD;
            if (!BoxedPrimitives.has(object) && seen.of(object) == 0) {
                seen.put(object, 1);
                pending.add(object);
            }
        }
    }

    private void visit(Object object) {
        if (object instanceof Object[] array) {
            for (Object element : array) {
                reach(element);
            }
            return;
        }
        MemoryLayout layout = MemoryLayout.of(object.getClass());
        bytes += Math.max(plainBytes(object), (long) BYTES_PER_FIELD * layout.numbers.length);
        for (SerializedField field : layout.references) {
            reach(field.get(object));
        }
    }

    private static long plainBytes(Object value) {
        if (value.getClass() == BigInteger.class) {
            return ((BigInteger) value).bitLength() / Byte.SIZE;
        }
        return value instanceof ByteBuffer buffer && buffer.isDirect() ? buffer.capacity() : knownBytes(value);
    }

    /** Returns the approximate serialized size of a value in bytes, or -1 if only serializing it would tell. */
    public static long knownBytes(@Nullable Object value) {
        if (value instanceof Long || value instanceof Integer || value instanceof Double || value == null) {
            return Long.BYTES;
        } else if (value instanceof String text) {
            return text.length() + 2L;
        }
        Class<?> element = value.getClass().getComponentType();
        if (element == null || !element.isPrimitive()) {
            return -1;
        }
        long length = Array.getLength(value) + 1L;
        if (element == long.class || element == double.class) {
            return length * Long.BYTES;
        }
        return element == byte.class || element == boolean.class ? length : length * Integer.BYTES;
    }
}
