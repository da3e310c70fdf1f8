package org.gridspace.graph;

import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.io.StreamCorruptedException;
import java.lang.reflect.Array;

/** Reads and writes arrays of primitives, and checks the lengths of all arrays. Stateless. */
final class PrimitiveArrayEncoding {
    private PrimitiveArrayEncoding() {}

    static void write(Output out, Object array) {
        int length = Array.getLength(array);
        out.writeVarInt(length, true);
        int size = size(array.getClass().getComponentType());
        if (isCopiedInSlices(length, size)) {
            new NumberArrayCopier(array, size).write(out);
        } else if (array instanceof byte[] bytes) {
            out.writeBytes(bytes);
        } else if (array instanceof int[] numbers) {
            out.writeInts(numbers, 0, length);
        } else if (array instanceof long[] numbers) {
            out.writeLongs(numbers, 0, length);
        } else if (array instanceof double[] numbers) {
            out.writeDoubles(numbers, 0, length);
        } else if (array instanceof float[] numbers) {
            out.writeFloats(numbers, 0, length);
        } else if (array instanceof char[] characters) {
            out.writeChars(characters, 0, length);
        } else if (array instanceof short[] numbers) {
            out.writeShorts(numbers, 0, length);
        } else if (array instanceof boolean[] booleans) {
            out.writeBooleans(booleans, 0, length);
        }
    }

    private static boolean isCopiedInSlices(int length, int elementBytes) {
        return elementBytes > 1 && (long) length * elementBytes >= NumberArrayCopier.MIN_BYTES;
    }

    /** Reads the length of an array of references, and allocates the array. */
    static Object[] allocateReferences(Input in, Class<?> element, long streamLength) throws StreamCorruptedException {
        return (Object[]) Array.newInstance(element, length(in, 1, streamLength));
    }

    private static int length(Input in, int elementBytes, long streamLength) throws StreamCorruptedException {
        int length = in.readVarInt(true);
        if (length < 0 || (long) length * elementBytes > streamLength - in.total()) {
            throw new StreamCorruptedException(
                    "an array of " + length + " elements is declared in only " + streamLength + " bytes");
        }
        return length;
    }

    static int size(Class<?> element) {
        if (element == long.class || element == double.class) {
            return Long.BYTES;
        } else if (element == int.class || element == float.class) {
            return Integer.BYTES;
        }
        return element == short.class || element == char.class ? Short.BYTES : 1;
    }

    /**
     * Reads an array.
     *
     * @param element the primitive component type
     * @param streamLength the number of bytes in the whole stream
     */
    static Object read(Input in, Class<?> element, long streamLength) throws StreamCorruptedException {
        int length = length(in, size(element), streamLength);
        if (isCopiedInSlices(length, size(element))) {
            return new NumberArrayCopier(Array.newInstance(element, length), size(element)).read(in);
        } else if (element == byte.class) {
            return in.readBytes(length);
        } else if (element == int.class) {
            return in.readInts(length);
        } else if (element == long.class) {
            return in.readLongs(length);
        } else if (element == double.class) {
            return in.readDoubles(length);
        } else if (element == float.class) {
            return in.readFloats(length);
        } else if (element == char.class) {
            return in.readChars(length);
        } else if (element == short.class) {
            return in.readShorts(length);
        }
        return in.readBooleans(length);
    }
}
