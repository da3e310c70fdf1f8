package org.gridspace.task.heap;

import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Creates and compares primitive arrays, and converts them to and from big-endian bytes. Stateless. */
final class PrimitiveArrays {
    private PrimitiveArrays() {}

    /** Returns whether the given class name denotes a one-dimensional primitive array. */
    static boolean isPrimitiveArray(String type) {
        return type.length() == 2 && type.charAt(0) == '[';
    }

    static Object create(String type, int bytes) {
        Class<?> element = switch (type.charAt(1)) {
            case 'Z' -> boolean.class;
            case 'B' -> byte.class;
            case 'C' -> char.class;
            case 'S' -> short.class;
            case 'I' -> int.class;
            case 'J' -> long.class;
            case 'F' -> float.class;
            case 'D' -> double.class;
            default -> throw new IllegalArgumentException("not a primitive array type: " + type);
        };
        return Array.newInstance(element, bytes / size(type));
    }

    /** Returns the size of one element in bytes. */
    static int size(String type) {
        return switch (type.charAt(1)) {
            case 'Z', 'B' -> Byte.BYTES;
            case 'C', 'S' -> Short.BYTES;
            case 'I', 'F' -> Integer.BYTES;
            default -> Long.BYTES;
        };
    }

    static Object copy(Object array) {
        int length = Array.getLength(array);
        Object copy = Array.newInstance(array.getClass().getComponentType(), length);
        System.arraycopy(array, 0, copy, 0, length);
        return copy;
    }

    /** Returns the first index in {@code [from, to)} at which the arrays differ, or {@code to} if there is none. */
    static int mismatch(Object a, Object b, int from, int to) {
        int found = switch (a.getClass().getName().charAt(1)) {
            case 'Z' -> Arrays.mismatch((boolean[]) a, from, to, (boolean[]) b, from, to);
            case 'B' -> Arrays.mismatch((byte[]) a, from, to, (byte[]) b, from, to);
            case 'C' -> Arrays.mismatch((char[]) a, from, to, (char[]) b, from, to);
            case 'S' -> Arrays.mismatch((short[]) a, from, to, (short[]) b, from, to);
            case 'I' -> Arrays.mismatch((int[]) a, from, to, (int[]) b, from, to);
            case 'J' -> Arrays.mismatch((long[]) a, from, to, (long[]) b, from, to);
            case 'F' -> Arrays.mismatch((float[]) a, from, to, (float[]) b, from, to);
            default -> Arrays.mismatch((double[]) a, from, to, (double[]) b, from, to);
        };
        return found < 0 ? to : from + found;
    }

    /** Returns the first index in {@code [from, to)} at which the arrays are equal, or {@code to} if there is none. */
    static int match(Object a, Object b, int from, int to) {
        int at = from;
        while (at < to && mismatch(a, b, at, at + 1) == at) {
            at++;
        }
        return at;
    }

    static byte[] bytes(Object array, int from, int to) {
        String type = array.getClass().getName();
        int count = to - from;
        byte[] bytes = new byte[count * size(type)];
        ByteBuffer out = ByteBuffer.wrap(bytes);
        switch (type.charAt(1)) {
            case 'Z' -> {
                for (int i = 0; i < count; i++) {
                    bytes[i] = (byte) (((boolean[]) array)[from + i] ? 1 : 0);
                }
            }
            case 'B' -> out.put((byte[]) array, from, count);
            case 'C' -> out.asCharBuffer().put((char[]) array, from, count);
            case 'S' -> out.asShortBuffer().put((short[]) array, from, count);
            case 'I' -> out.asIntBuffer().put((int[]) array, from, count);
            case 'J' -> out.asLongBuffer().put((long[]) array, from, count);
            case 'F' -> out.asFloatBuffer().put((float[]) array, from, count);
            default -> out.asDoubleBuffer().put((double[]) array, from, count);
        }
        return bytes;
    }

    /** Decodes bytes into an array, starting at index {@code at}. Elements beyond the end of the array are ignored. */
    static void put(byte[] bytes, Object array, int at) {
        String type = array.getClass().getName();
        int count = Math.min(bytes.length / size(type), Array.getLength(array) - at);
        ByteBuffer in = ByteBuffer.wrap(bytes);
        switch (type.charAt(1)) {
            case 'Z' -> {
                for (int i = 0; i < count; i++) {
                    ((boolean[]) array)[at + i] = bytes[i] != 0;
                }
            }
            case 'B' -> in.get((byte[]) array, at, count);
            case 'C' -> in.asCharBuffer().get((char[]) array, at, count);
            case 'S' -> in.asShortBuffer().get((short[]) array, at, count);
            case 'I' -> in.asIntBuffer().get((int[]) array, at, count);
            case 'J' -> in.asLongBuffer().get((long[]) array, at, count);
            case 'F' -> in.asFloatBuffer().get((float[]) array, at, count);
            default -> in.asDoubleBuffer().get((double[]) array, at, count);
        }
    }
}
