package org.gridspace.travel.batch;

import java.lang.reflect.Array;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A list of values that is cheap to serialize. Values that are all {@code Long}, all {@code Integer} or all
 * {@code Double} are stored in a primitive array, and consecutive integers as a range. Immutable.
 */
public final class PackedValues {
    private static final int OBJECTS = 0;
    private static final int LONGS = 1;
    private static final int INTS = 2;
    private static final int DOUBLES = 3;

    private final int kind;
    private final int size;

    /** The values, or null if they are the range that starts at {@link #first}. */
    private final @Nullable Object array;

    private final long first;

    private PackedValues(int kind, int size, @Nullable Object array, long first) {
        this.kind = kind;
        this.size = size;
        this.array = array;
        this.first = first;
    }

    /** Returns the values that {@link #toArray} has produced, or null if the object is not such an array. */
    public static @Nullable PackedValues ofArray(@Nullable Object array) {
        if (array instanceof long[] longs) {
            return new PackedValues(LONGS, longs.length, longs, 0);
        } else if (array instanceof int[] ints) {
            return new PackedValues(INTS, ints.length, ints, 0);
        } else if (array instanceof double[] doubles) {
            return new PackedValues(DOUBLES, doubles.length, doubles, 0);
        }
        return array instanceof Object[] objects ? new PackedValues(OBJECTS, objects.length, objects, 0) : null;
    }

    public int size() {
        return size;
    }

    /** Returns whether the values are stored as objects. Otherwise they are all numbers. */
    public boolean hasObjects() {
        return kind == OBJECTS;
    }

    public @Nullable Object get(int index) {
        if (array == null) {
            return box(kind, first + index);
        } else if (array instanceof long[] longs) {
            return longs[index];
        } else if (array instanceof int[] ints) {
            return ints[index];
        } else if (array instanceof double[] doubles) {
            return doubles[index];
        }
        return ((Object[]) array)[index];
    }

    private static Object box(int kind, long bits) {
        if (kind == LONGS) {
            return bits;
        } else if (kind == INTS) {
            return (int) bits;
        }
        return Double.longBitsToDouble(bits);
    }

    /** Returns the values from index {@code from}, inclusive, to index {@code to}, exclusive. */
    public PackedValues slice(int from, int to) {
        if (to - from == size) {
            return this;
        } else if (array == null) {
            return new PackedValues(kind, to - from, null, first + from);
        }
        Object part = Array.newInstance(array.getClass().getComponentType(), to - from);
        System.arraycopy(array, from, part, 0, to - from);
        return new PackedValues(kind, to - from, part, 0);
    }

    /** Returns the values as an array, which an untrusted worker may return. The caller must not modify it. */
    public Object toArray() {
        if (array != null) {
            return array;
        }
        long[] bits = new long[size];
        for (int i = 0; i < size; i++) {
            bits[i] = first + i;
        }
        return arrayOf(kind, bits, size);
    }

    private static Object arrayOf(int kind, long[] bits, int size) {
        if (kind == INTS) {
            int[] ints = new int[size];
            for (int i = 0; i < size; i++) {
                ints[i] = (int) bits[i];
            }
            return ints;
        } else if (kind == DOUBLES) {
            double[] doubles = new double[size];
            for (int i = 0; i < size; i++) {
                doubles[i] = Double.longBitsToDouble(bits[i]);
            }
            return doubles;
        }
        return Arrays.copyOf(bits, size);
    }

    /** Collects values. Confined to one thread. */
    public static final class Builder {
        private static final int FIRST_CAPACITY = 8;

        private int kind = OBJECTS;
        private int size;
        private long first;
        private boolean isRange;
        private long[] bits = {};
        private @Nullable Object[] objects = {};

        public void add(@Nullable Object value) {
            if (value instanceof Long number && accepts(LONGS)) {
                addBits(LONGS, number);
            } else if (value instanceof Integer number && accepts(INTS)) {
                addBits(INTS, number);
            } else if (value instanceof Double number && accepts(DOUBLES)) {
                addBits(DOUBLES, Double.doubleToRawLongBits(number));
            } else {
                addObject(value);
            }
        }

        private boolean accepts(int wanted) {
            return kind == wanted || size == 0;
        }

        private void addBits(int as, long value) {
            if (size == 0) {
                kind = as;
                first = value;
                isRange = as != DOUBLES;
            }
            if (!isRange || value != first + size) {
                if (size >= bits.length) {
                    growBits();
                }
                bits[size] = value;
            }
            size++;
        }

        private void growBits() {
            bits = Arrays.copyOf(bits, Math.max(FIRST_CAPACITY, 2 * size));
            for (int i = 0; isRange && i < size; i++) {
                bits[i] = first + i;
            }
            isRange = false;
        }

        private void addObject(@Nullable Object value) {
            if (size >= objects.length) {
                objects = Arrays.copyOf(objects, Math.max(FIRST_CAPACITY, 2 * size));
            }
            for (int i = 0; kind != OBJECTS && i < size; i++) {
                objects[i] = box(kind, isRange ? first + i : bits[i]);
            }
            kind = OBJECTS;
            isRange = false;
            objects[size++] = value;
        }

        /** Returns whether the values are consecutive integers, which take no space. */
        public boolean isRange() {
            return isRange;
        }

        public PackedValues build() {
            if (isRange) {
                return new PackedValues(kind, size, null, first);
            }
            return new PackedValues(
                    kind, size, kind == OBJECTS ? Arrays.copyOf(objects, size) : arrayOf(kind, bits, size), 0);
        }
    }
}
