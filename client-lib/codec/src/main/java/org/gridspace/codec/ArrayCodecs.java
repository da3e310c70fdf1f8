package org.gridspace.codec;

import java.lang.reflect.Array;
import java.util.ArrayList;

/**
 * Encodes and decodes arrays. A primitive array is written as its length and its packed elements, an object array as
 * its component class and its elements.
 */
final class ArrayCodecs {
    private ArrayCodecs() {}

    static void registerBytes(CodecRegistry registry) {
        registry.add(TypeTag.BYTES, byte[].class, ArrayCodecs::writeBytes, in -> in.readBytes(in.byteLength(1)));
    }

    static void register(CodecRegistry registry) {
        registry.add(
                TypeTag.BOOLEANS,
                boolean[].class,
                (ValueWriter out, boolean[] array) -> {
                    out.writeVarInt(array.length, true);
                    for (boolean element : array) {
                        out.writeByte(element ? 1 : 0);
                    }
                },
                ArrayCodecs::readBooleans);
        registry.add(
                TypeTag.SHORTS,
                short[].class,
                (ValueWriter out, short[] array) -> {
                    out.writeVarInt(array.length, true);
                    for (short element : array) {
                        out.putRawShort(element ^ 0x8000);
                    }
                },
                in -> {
                    var array = new short[in.byteLength(2)];
                    for (int i = 0; i < array.length; i++) {
                        array[i] = (short) (in.rawShort() ^ 0x8000);
                    }
                    return array;
                });
        registry.add(
                TypeTag.CHARACTERS,
                char[].class,
                (ValueWriter out, char[] array) -> {
                    out.writeVarInt(array.length, true);
                    for (char element : array) {
                        out.putRawShort(element);
                    }
                },
                in -> {
                    var array = new char[in.byteLength(2)];
                    for (int i = 0; i < array.length; i++) {
                        array[i] = (char) in.rawShort();
                    }
                    return array;
                });
        registerIntegers(registry);
        registerFloats(registry);
        registry.reading(TypeTag.OBJECTS, ArrayCodecs::readObjects);
    }

    private static void registerIntegers(CodecRegistry registry) {
        registry.add(
                TypeTag.INTEGERS,
                int[].class,
                (ValueWriter out, int[] array) -> {
                    out.writeVarInt(array.length, true);
                    for (int element : array) {
                        out.putInt(element);
                    }
                },
                in -> {
                    var array = new int[in.byteLength(4)];
                    for (int i = 0; i < array.length; i++) {
                        array[i] = in.getInt();
                    }
                    return array;
                });
        registry.add(
                TypeTag.LONGS,
                long[].class,
                (ValueWriter out, long[] array) -> {
                    out.writeVarInt(array.length, true);
                    for (long element : array) {
                        out.putLong(element);
                    }
                },
                in -> {
                    var array = new long[in.byteLength(8)];
                    for (int i = 0; i < array.length; i++) {
                        array[i] = in.getLong();
                    }
                    return array;
                });
    }

    private static void registerFloats(CodecRegistry registry) {
        registry.add(
                TypeTag.FLOATS,
                float[].class,
                (ValueWriter out, float[] array) -> {
                    out.writeVarInt(array.length, true);
                    for (float element : array) {
                        out.putFloat(element);
                    }
                },
                in -> {
                    var array = new float[in.byteLength(4)];
                    for (int i = 0; i < array.length; i++) {
                        array[i] = in.getFloat();
                    }
                    return array;
                });
        registry.add(
                TypeTag.DOUBLES,
                double[].class,
                (ValueWriter out, double[] array) -> {
                    out.writeVarInt(array.length, true);
                    for (double element : array) {
                        out.putDouble(element);
                    }
                },
                in -> {
                    var array = new double[in.byteLength(8)];
                    for (int i = 0; i < array.length; i++) {
                        array[i] = in.getDouble();
                    }
                    return array;
                });
    }

    private static void writeBytes(ValueWriter out, byte[] array) {
        out.writeVarInt(array.length, true);
        out.writeBytes(array);
    }

    private static boolean[] readBooleans(ValueReader in) throws UnreadableValue {
        var array = new boolean[in.byteLength(1)];
        for (int i = 0; i < array.length; i++) {
            int element = in.readByteUnsigned();
            if (element > 1) {
                throw UnreadableValue.malformed("invalid boolean");
            }
            array[i] = element == 1;
        }
        return array;
    }

    /** Writes an array of objects. */
    static void writeObjects(ValueWriter out, Object value) {
        out.enter(value);
        out.writeByte(TypeTag.OBJECTS);
        out.putClass(value.getClass().getComponentType());
        for (Object element : (Object[]) value) {
            out.putValue(element, out.target().elementIn(value.getClass().getComponentType()));
        }
        out.writeByte(TypeTag.END);
        out.leave();
    }

    private static Object readObjects(ValueReader in) throws UnreadableValue {
        in.enter();
        Class<?> component = in.namedClass().type();
        var elements = new ArrayList<Object>();
        while (in.more()) {
            elements.add(in.value(in.target().elementIn(component)));
        }
        in.leave();
        if (component.isPrimitive()) {
            throw UnreadableValue.malformed("object array with a primitive component type");
        }
        return elements.toArray((Object[]) Array.newInstance(component, 0));
    }
}
