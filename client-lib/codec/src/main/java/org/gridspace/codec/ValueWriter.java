package org.gridspace.codec;

import com.esotericsoftware.kryo.io.Output;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.gridspace.entry.PackedFields;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the values of entry fields as bytes in a canonical form, using its own buffer. Numbers are encoded so that an
 * unsigned comparison of their bytes gives their numeric order.
 *
 * <p>A class name is written once per scope and then referenced by its index in that scope. Each field value is a
 * scope, and so is each element of an unordered set or map. These elements are sorted by their bytes, so their encoding
 * must not depend on their position.
 *
 * <p>Reusable, but confined to one thread at a time.
 */
final class ValueWriter extends Output {
    /** Maximum nesting depth of arrays, collections and objects. */
    static final int MAX_DEPTH = 256;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final int INITIAL_BYTES = 1024;
    private static final int MAX_RETAINED_BYTES = 64 << 10;

    private final Function<Class<?>, ValueEncoder> forms;
    private final Object[] path = new Object[MAX_DEPTH];
    private int depth;
    private Class<?>[] names = new Class<?>[8];
    private boolean[] shaped = new boolean[8];
    private int nameBase;
    private int nameCount;
    private boolean busy;
    private @Nullable ReadabilityCheck check;
    private ObjectUsage use = ObjectUsage.HELD;
    private TargetType target = TargetType.ANY;

    ValueWriter(Function<Class<?>, ValueEncoder> forms) {
        super(INITIAL_BYTES, PackedFields.MAX_BYTES);
        this.forms = forms;
    }

    /**
     * Acquires the writer. Returns false if it is already in use, for example when a {@code writeObject} method packs
     * an entry.
     */
    boolean begin() {
        boolean free = !busy;
        busy = true;
        return free;
    }

    /** Resets and releases the writer. A buffer that has grown large is discarded. */
    void end() {
        busy = false;
        check = null;
        position = 0;
        forget();
        if (buffer.length > MAX_RETAINED_BYTES) {
            setBuffer(new byte[INITIAL_BYTES], PackedFields.MAX_BYTES);
        }
    }

    /** Sets the check for the entry whose fields follow, until {@link #end}. Without one, nothing is declared. */
    void checkWith(@Nullable ReadabilityCheck ofEntry) {
        check = ofEntry;
    }

    @Nullable
    ReadabilityCheck check() {
        return check;
    }

    /** Returns how decoding will use the value that is being written. */
    ObjectUsage use() {
        return use;
    }

    /** Returns the type that the value that is being written must have. */
    TargetType target() {
        return target;
    }

    /** Returns the type of the elements, or of a map's keys, in the value that is being written. */
    TargetType elementType() {
        return target.argument(0);
    }

    /** Grows the buffer in one step for a large array. Kryo would double it repeatedly. */
    @Override
    public void writeBytes(byte[] bytes, int offset, int count) {
        if (count > 2L * capacity && count <= maxCapacity - position) {
            capacity = Math.min(maxCapacity, position + count + INITIAL_BYTES);
            buffer = Arrays.copyOf(buffer, capacity);
        }
        super.writeBytes(bytes, offset, count);
    }

    /** Discards everything that was written after {@code start}. */
    void rewind(int start) {
        position = start;
        forget();
    }

    private void forget() {
        Arrays.fill(path, 0, depth, null);
        Arrays.fill(names, null);
        depth = 0;
        use = ObjectUsage.HELD;
        target = TargetType.ANY;
        nameBase = 0;
        nameCount = 0;
    }

    /**
     * Writes a value in a new class name scope.
     *
     * @throws CyclicOrTooDeepException if the value contains a cycle or is nested more than {@value #MAX_DEPTH} levels deep
     */
    void putScoped(@Nullable Object value, TargetType type) {
        int outer = nameBase;
        nameBase = nameCount;
        putValue(value, type);
        nameCount = nameBase;
        nameBase = outer;
    }

    /** Writes a value that decoding will hash, compare or call, and not just store. */
    void putForUsage(@Nullable Object value, ObjectUsage here, boolean scoped, TargetType type) {
        ObjectUsage outer = use;
        use = outer.with(here);
        if (scoped) {
            putScoped(value, type);
        } else {
            putValue(value, type);
        }
        use = outer;
    }

    /** Writes a {@linkplain PlainCollections plain copy} in place of a collection. Returns false if there is none. */
    boolean putPlainCopy(Object value) {
        Object copy = plainCopyOf(value, List.of());
        if (copy != null) {
            enter(value);
            putValue(copy, target.ofBacking());
            leave();
        }
        return copy != null;
    }

    /**
     * Returns a {@linkplain PlainCollections plain copy} that can take a collection's place, or null.
     *
     * @param holders the classes of objects that may contain the value, other than those that have been entered
     */
    @Nullable
    Object plainCopyOf(Object value, List<Class<?>> holders) {
        if (check == null || !PlainCollections.isListSetOrMap(value)) {
            return null;
        }
        var all = new ArrayList<>(holders);
        for (int i = 0; i < depth; i++) {
            all.add(path[i].getClass());
        }
        return PlainCollections.copyOf(value, check.declared(), all);
    }

    /** Writes a value of any type, which may be {@code null}. */
    void putValue(@Nullable Object value) {
        putValue(value, TargetType.ANY);
    }

    /** Writes a value, which may be {@code null}, at a position that has the given declared type. */
    void putValue(@Nullable Object value, TargetType type) {
        if (value == null) {
            writeByte(TypeTag.NULL);
            return;
        }
        TargetType outer = target;
        target = type;
        forms.apply(value.getClass()).write(this, value);
        target = outer;
        if (check != null) {
            check.addValue(value, type);
        }
    }

    /** Enters an object that contains other objects. Each call must be paired with {@link #leave}. */
    void enter(Object container) {
        if (depth == MAX_DEPTH) {
            throw CyclicOrTooDeepException.INSTANCE;
        }
        for (int i = 0; i < depth; i++) {
            if (path[i] == container) {
                throw CyclicOrTooDeepException.INSTANCE;
            }
        }
        path[depth++] = container;
    }

    void leave() {
        path[--depth] = null;
    }

    /** Writes a class name, or a reference to it if it already occurred in this scope. */
    void putClass(Class<?> type) {
        nameOf(type);
    }

    /** Writes a class name and, on the first use in a scope, the encoded field names of the class. */
    void putShape(Class<?> type, byte[] shape) {
        int index = nameOf(type);
        if (!shaped[index]) {
            shaped[index] = true;
            writeBytes(shape);
        }
    }

    private int nameOf(Class<?> type) {
        if (check != null) {
            check.add(type, use);
        }
        for (int i = nameBase; i < nameCount; i++) {
            if (names[i] == type) {
                writeVarInt(i - nameBase + 1, true);
                return i;
            }
        }
        if (nameCount == names.length) {
            names = Arrays.copyOf(names, nameCount * 2);
            shaped = Arrays.copyOf(shaped, nameCount * 2);
        }
        names[nameCount] = type;
        shaped[nameCount] = false;
        writeByte(0);
        putText(type.getName());
        return nameCount++;
    }

    void putInt(int value) {
        putRawInt(value ^ Integer.MIN_VALUE);
    }

    void putLong(long value) {
        putRawLong(value ^ Long.MIN_VALUE);
    }

    void putFloat(float value) {
        int bits = Float.floatToIntBits(value);
        putRawInt(bits ^ (bits >> 31 | Integer.MIN_VALUE));
    }

    void putDouble(double value) {
        long bits = Double.doubleToLongBits(value);
        putRawLong(bits ^ (bits >> 63 | Long.MIN_VALUE));
    }

    void putRawShort(int value) {
        require(2);
        buffer[position++] = (byte) (value >> 8);
        buffer[position++] = (byte) value;
    }

    void putRawInt(int value) {
        require(4);
        INTS.set(buffer, position, value);
        position += 4;
    }

    void putRawLong(long value) {
        require(8);
        LONGS.set(buffer, position, value);
        position += 8;
    }

    /**
     * Writes an integer in an order-preserving, variable-length form: a header with the sign and the byte count,
     * followed by the bytes.
     */
    void putCompact(long value) {
        long bits = value < 0 ? ~value : value;
        int bytes = (71 - Long.numberOfLeadingZeros(bits)) / 8;
        writeByte(value < 0 ? 0x7f - bytes : 0x80 + bytes);
        require(bytes);
        for (int shift = 8 * (bytes - 1); shift >= 0; shift -= 8) {
            buffer[position++] = (byte) (value >> shift);
        }
    }

    /**
     * Writes a string so that its bytes sort in {@link String#compareTo} order. Each UTF-16 code unit is encoded
     * separately as in UTF-8, so unpaired surrogates are allowed. U+0000 and U+0001 are escaped as 01 01 and 01 02, and
     * 00 terminates the string.
     */
    void putText(String text) {
        int length = text.length();
        require(length < Integer.MAX_VALUE ? length + 1 : length);
        byte[] bytes = buffer;
        int at = position;
        int i = 0;
        while (i < length) {
            char c = text.charAt(i);
            if (c < 2 || c > 0x7f) {
                break;
            }
            bytes[at++] = (byte) c;
            i++;
        }
        position = at;
        for (; i < length; i++) {
            putUnit(text.charAt(i));
        }
        writeByte(0);
    }

    private void putUnit(char c) {
        require(3);
        if (c < 2) {
            buffer[position++] = 1;
            buffer[position++] = (byte) (c + 1);
        } else if (c < 0x80) {
            buffer[position++] = (byte) c;
        } else if (c < 0x800) {
            buffer[position++] = (byte) (0xc0 | c >> 6);
            buffer[position++] = (byte) (0x80 | c & 0x3f);
        } else {
            buffer[position++] = (byte) (0xe0 | c >> 12);
            buffer[position++] = (byte) (0x80 | c >> 6 & 0x3f);
            buffer[position++] = (byte) (0x80 | c & 0x3f);
        }
    }

    /** Signals that a value is cyclic or too deep to be encoded as a tree. Has no stack trace. */
    static final class CyclicOrTooDeepException extends RuntimeException {
        private static final long serialVersionUID = 1L;
        static final CyclicOrTooDeepException INSTANCE = new CyclicOrTooDeepException();

        private CyclicOrTooDeepException() {
            super("the value is cyclic or nested too deeply", null, false, false);
        }
    }
}
