package org.gridspace.graph;

import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Copies a long array of numbers or characters to or from a stream in slices. The bytes are the same as those that Kryo
 * writes one element at a time. Confined to one thread.
 */
final class NumberArrayCopier {
    /** The size of the smallest array for which slices are faster. */
    static final int MIN_BYTES = 4096;

    private static final int SLICE_BYTES = 1 << 15;

    private final Object array;
    private final int length;
    private final int elementBytes;
    private final ByteBuffer slice;

    /** @param elementBytes the size of an element, at least 2 */
    NumberArrayCopier(Object array, int elementBytes) {
        this.array = array;
        this.length = Array.getLength(array);
        this.elementBytes = elementBytes;
        this.slice = ByteBuffer.allocate((int) Math.min(SLICE_BYTES, (long) length * elementBytes))
                .order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Writes all elements. */
    void write(Output out) {
        int at = 0;
        while (at < length) {
            int count = Math.min(length - at, SLICE_BYTES / elementBytes);
            fillSlice(at, count);
            out.writeBytes(slice.array(), 0, count * elementBytes);
            at += count;
        }
    }

    /** Every NaN gets the same bits, so that equal arrays have equal bytes on all processors. */
    private void fillSlice(int from, int count) {
        if (array instanceof int[] numbers) {
            slice.asIntBuffer().put(numbers, from, count);
        } else if (array instanceof long[] numbers) {
            slice.asLongBuffer().put(numbers, from, count);
        } else if (array instanceof double[] numbers) {
            slice.asDoubleBuffer().put(numbers, from, count);
            normalizeNaNs(numbers, from, count);
        } else if (array instanceof float[] numbers) {
            slice.asFloatBuffer().put(numbers, from, count);
            normalizeNaNs(numbers, from, count);
        } else if (array instanceof char[] characters) {
            slice.asCharBuffer().put(characters, from, count);
        } else {
            slice.asShortBuffer().put((short[]) array, from, count);
        }
    }

    private void normalizeNaNs(double[] numbers, int from, int count) {
        for (int i = 0; i < count; i++) {
            if (Double.isNaN(numbers[from + i])) {
                slice.putDouble(i * Double.BYTES, Double.NaN);
            }
        }
    }

    private void normalizeNaNs(float[] numbers, int from, int count) {
        for (int i = 0; i < count; i++) {
            if (Float.isNaN(numbers[from + i])) {
                slice.putFloat(i * Float.BYTES, Float.NaN);
            }
        }
    }

    /** Reads all elements and returns the array. */
    Object read(Input in) {
        int at = 0;
        while (at < length) {
            int count = Math.min(length - at, SLICE_BYTES / elementBytes);
            in.readBytes(slice.array(), 0, count * elementBytes);
            drainSlice(at, count);
            at += count;
        }
        return array;
    }

    private void drainSlice(int to, int count) {
        if (array instanceof int[] numbers) {
            slice.asIntBuffer().get(numbers, to, count);
        } else if (array instanceof long[] numbers) {
            slice.asLongBuffer().get(numbers, to, count);
        } else if (array instanceof double[] numbers) {
            slice.asDoubleBuffer().get(numbers, to, count);
        } else if (array instanceof float[] numbers) {
            slice.asFloatBuffer().get(numbers, to, count);
        } else if (array instanceof char[] characters) {
            slice.asCharBuffer().get(characters, to, count);
        } else {
            slice.asShortBuffer().get((short[]) array, to, count);
        }
    }
}
