package org.gridspace.codec;

import com.esotericsoftware.kryo.KryoException;
import com.esotericsoftware.kryo.io.Input;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the values that {@link ValueWriter} encodes, and rejects invalid input. For any input, it instantiates only
 * classes that the {@link ClassResolver} allows, and it checks each length against the remaining bytes before allocating
 * memory.
 *
 * <p>Confined to one thread; use one instance per entry.
 */
final class ValueReader extends Input {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

    private final ClassResolver classes;
    private int depth;
    private ObjectUsage use = ObjectUsage.HELD;
    private TargetType target = TargetType.ANY;

    private ScopedNames names = new ScopedNames();

    ValueReader(byte[] bytes, ClassResolver classes) {
        super(bytes);
        this.classes = classes;
    }

    ClassResolver classes() {
        return classes;
    }

    /** Reads the value that occupies exactly the bytes from {@code start} to {@code end}. */
    Object readField(int start, int end, TargetType type) throws UnreadableValue {
        position = start;
        limit = end;
        depth = 0;
        use = ObjectUsage.HELD;
        names.clear();
        try {
            Object value = value(type);
            if (value == null || position != end) {
                throw UnreadableValue.malformed("a field must contain exactly one value");
            }
            return value;
        } catch (KryoException e) {
            throw new UnreadableValue("malformed encoded value: truncated", e);
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            // may come from the value's own code: a constructor, hashCode, compareTo or readObject
            throw UnreadableValue.thrown("cannot reconstruct the value: " + e, e);
        }
    }

    /** Reads a value that will be hashed, compared or called, and not just stored. */
    @Nullable
    Object readForUsage(ObjectUsage here, boolean scoped, TargetType type) throws UnreadableValue {
        ObjectUsage outer = use;
        use = outer.with(here);
        Object value = scoped ? scoped(type) : value(type);
        use = outer;
        return value;
    }

    /** Returns how the value that is being read will be used. */
    ObjectUsage use() {
        return use;
    }

    /** Reads a value in a new class name scope. */
    @Nullable
    Object scoped(TargetType type) throws UnreadableValue {
        ScopedNames outer = names;
        names = new ScopedNames();
        Object value = value(type);
        names = outer;
        return value;
    }

    /** Reads a value, which may be {@code null}, and converts it to the given type. */
    @Nullable
    Object value(TargetType type) throws UnreadableValue {
        int tag = readByteUnsigned();
        TargetType outer = target;
        target = type;
        Object value = tag == TypeTag.NULL ? null : CodecRegistry.decoder(tag).read(this);
        target = outer;
        return type.convert(value);
    }

    /** Returns the type that the value that is being read must have. */
    TargetType target() {
        return target;
    }

    /** Returns the type of the elements, or of a map's keys, in the value that is being read. */
    TargetType elementType() {
        return target.argument(0);
    }

    /** Returns whether another element follows. If not, consumes the end marker. */
    boolean more() {
        require(1);
        if (buffer[position] != TypeTag.END) {
            return true;
        }
        position++;
        return false;
    }

    void enter() throws UnreadableValue {
        if (depth == ValueWriter.MAX_DEPTH) {
            throw UnreadableValue.malformed("nested more than " + ValueWriter.MAX_DEPTH + " levels deep");
        }
        depth++;
    }

    void leave() {
        depth--;
    }

    /** Skips a value without loading any of its classes. */
    void skipValue() throws UnreadableValue {
        ValueDescriber.skip(this, names);
    }

    ScopedNames.Named namedClass() throws UnreadableValue {
        ScopedNames.Named named = names.read(this);
        named.resolve(classes, use);
        return named;
    }

    Class<?> namedEnum() throws UnreadableValue {
        Class<?> type = namedClass().type();
        if (!type.isEnum()) {
            throw UnreadableValue.malformed(type.getName() + " is not an enum");
        }
        return type;
    }

    /** Consumes the given bytes if they follow. */
    boolean skipIfNext(byte[] expected) {
        int end = position + expected.length;
        boolean follows = end <= limit && Arrays.equals(buffer, position, end, expected, 0, expected.length);
        position = follows ? end : position;
        return follows;
    }

    int getInt() {
        return rawInt() ^ Integer.MIN_VALUE;
    }

    long getLong() {
        return rawLong() ^ Long.MIN_VALUE;
    }

    float getFloat() {
        int bits = rawInt();
        return Float.intBitsToFloat(bits ^ (~bits >> 31 | Integer.MIN_VALUE));
    }

    double getDouble() {
        long bits = rawLong();
        return Double.longBitsToDouble(bits ^ (~bits >> 63 | Long.MIN_VALUE));
    }

    int rawShort() {
        require(2);
        int value = (buffer[position] & 0xff) << 8 | buffer[position + 1] & 0xff;
        position += 2;
        return value;
    }

    int rawInt() {
        require(4);
        int value = (int) INTS.get(buffer, position);
        position += 4;
        return value;
    }

    long rawLong() {
        require(8);
        long value = (long) LONGS.get(buffer, position);
        position += 8;
        return value;
    }

    long compact() throws UnreadableValue {
        int header = readByteUnsigned();
        boolean negative = header < 0x80;
        int bytes = negative ? 0x7f - header : header - 0x80;
        if (bytes > 8) {
            throw UnreadableValue.malformed("invalid number");
        }
        long value = negative ? -1 : 0;
        for (int i = 0; i < bytes; i++) {
            value = value << 8 | readByteUnsigned();
        }
        return value;
    }

    /** Reads an element count and checks that enough bytes remain for that many elements of {@code unit} bytes each. */
    int byteLength(int unit) throws UnreadableValue {
        int count = readVarInt(true);
        if (count < 0 || (long) count * unit > limit - position) {
            throw UnreadableValue.malformed("invalid length");
        }
        return count;
    }

    @SuppressWarnings("deprecation") // the bytes are ASCII, and this constructor does not select a decoder
    String text() throws UnreadableValue {
        byte[] bytes = buffer;
        int start = position;
        int at = start;
        while (at < limit && bytes[at] > 1) {
            at++;
        }
        if (at < limit && bytes[at] == 0) {
            position = at + 1;
            return new String(bytes, 0, start, at - start);
        }
        return anyText(start, at);
    }

    private String anyText(int start, int plainEnd) throws UnreadableValue {
        var text = new StringBuilder(plainEnd - start + 16);
        text.append(new String(buffer, start, plainEnd - start, StandardCharsets.ISO_8859_1));
        position = plainEnd;
        for (int b = readByteUnsigned(); b != 0; b = readByteUnsigned()) {
            text.append(unit(b));
        }
        return text.toString();
    }

    private char unit(int lead) throws UnreadableValue {
        int c;
        if (lead == 1) {
            c = readByteUnsigned() - 1;
            if (c != 0 && c != 1) {
                throw UnreadableValue.malformed("invalid string");
            }
        } else if (lead < 0x80) {
            c = lead;
        } else if (lead >= 0xc2 && lead < 0xe0) {
            c = (lead & 0x1f) << 6 | continuation();
        } else if (lead >= 0xe0 && lead < 0xf0) {
            c = (lead & 0xf) << 12 | continuation() << 6 | continuation();
            if (c < 0x800) {
                throw UnreadableValue.malformed("invalid string");
            }
        } else {
            throw UnreadableValue.malformed("invalid string");
        }
        return (char) c;
    }

    private int continuation() throws UnreadableValue {
        int b = readByteUnsigned();
        if ((b & 0xc0) != 0x80) {
            throw UnreadableValue.malformed("invalid string");
        }
        return b & 0x3f;
    }
}
