package org.gridspace.graph;

import com.esotericsoftware.kryo.io.Input;
import java.io.EOFException;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.NotActiveException;
import java.io.ObjectInputStream;
import java.io.ObjectInputValidation;
import java.io.ObjectStreamClass;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the data for the {@code readObject} or {@code readExternal} method of a class. The counterpart of
 * {@link CustomObjectOutput}. Confined to one thread.
 */
final class CustomObjectInput extends ObjectInputStream {
    private final @Nullable ReadBudget budget;
    private final Input data = new Input();
    private final List<ObjectInputValidation> validations = new ArrayList<>();
    private List<@Nullable Object> references = List.of();
    private int next;
    private int end;
    private Class<?> owner = Object.class;
    private SerializedField[] slots = {};
    private @Nullable Object read;

    /** @param budget aborts reading if it takes too long; null for a trusted graph */
    CustomObjectInput(@Nullable ReadBudget budget) throws IOException {
        super();
        this.budget = budget;
    }

    /** Starts reading an object that refers to the given objects. */
    void begin(Object object, List<@Nullable Object> held) {
        read = object;
        references = held;
    }

    /**
     * Starts reading the data of one class in the hierarchy of the current object.
     *
     * @param fields the fields of that class in the stream
     * @param bytes its primitive data
     * @param first the index of its first reference
     * @param count the number of its references
     */
    void begin(Class<?> type, SerializedField[] fields, byte[] bytes, int first, int count) {
        next = first;
        end = first + count;
        owner = type;
        slots = fields;
        data.setBuffer(bytes);
    }

    /** Releases the current object. */
    void end() {
        read = null;
        references = List.of();
        next = 0;
        end = 0;
    }

    void validate() throws InvalidObjectException {
        for (ObjectInputValidation validation : validations) {
            validation.validateObject();
        }
    }

    private int remaining() {
        return data.limit() - data.position();
    }

    @Override
    protected @Nullable Object readObjectOverride() throws IOException {
        if (next >= end) {
            throw new EOFException(owner.getName() + " reads more objects than it wrote");
        }
        if (budget != null) {
            budget.checkClock();
        }
        return references.get(next++);
    }

    @Override
    public @Nullable Object readUnshared() throws IOException {
        return readObjectOverride();
    }

    @Override
    public void defaultReadObject() throws IOException {
        Object object = read;
        if (object == null) {
            throw new NotActiveException("defaultReadObject may only be called from readObject");
        }
        for (SerializedField slot : slots) {
            if (slot.isPrimitive()) {
                slot.read(object, data);
            } else {
                slot.set(object, readObjectOverride());
            }
        }
    }

    @Override
    public GetField readFields() throws IOException {
        Map<String, @Nullable Object> values = new HashMap<>();
        for (SerializedField slot : slots) {
            values.put(
                    slot.name(),
                    slot.isPrimitive()
                            ? SerializedField.boxed(slot.type(), SerializedField.read(data, slot.type()))
                            : readObjectOverride());
        }
        return new Values(owner, values);
    }

    private static final class Values extends GetField {
        private final Class<?> owner;
        private final Map<String, @Nullable Object> all;

        Values(Class<?> owner, Map<String, @Nullable Object> all) {
            this.owner = owner;
            this.all = all;
        }

        @SuppressWarnings("unchecked")
        private <T> T value(String name, T defaultValue) {
            Object found = all.get(name);
            return found == null ? defaultValue : (T) found;
        }

        @Override
        public ObjectStreamClass getObjectStreamClass() {
            return ObjectStreamClass.lookupAny(owner);
        }

        @Override
        public boolean defaulted(String name) {
            return !all.containsKey(name);
        }

        @Override
        public boolean get(String name, boolean defaultValue) {
            return value(name, defaultValue);
        }

        @Override
        public byte get(String name, byte defaultValue) {
            return value(name, defaultValue);
        }

        @Override
        public char get(String name, char defaultValue) {
            return value(name, defaultValue);
        }

        @Override
        public short get(String name, short defaultValue) {
            return value(name, defaultValue);
        }

        @Override
        public int get(String name, int defaultValue) {
            return value(name, defaultValue);
        }

        @Override
        public long get(String name, long defaultValue) {
            return value(name, defaultValue);
        }

        @Override
        public float get(String name, float defaultValue) {
            return value(name, defaultValue);
        }

        @Override
        public double get(String name, double defaultValue) {
            return value(name, defaultValue);
        }

        @Override
        public @Nullable Object get(String name, @Nullable Object defaultValue) {
            return all.containsKey(name) ? all.get(name) : defaultValue;
        }
    }

    @Override
    public void registerValidation(ObjectInputValidation validation, int priority) {
        validations.add(validation);
    }

    @Override
    public int read() {
        return remaining() == 0 ? -1 : data.readByteUnsigned();
    }

    @Override
    public int read(byte[] bytes, int offset, int length) {
        int count = Math.min(length, remaining());
        if (count == 0) {
            return length == 0 ? 0 : -1;
        }
        data.readBytes(bytes, offset, count);
        return count;
    }

    @Override
    public int available() {
        return remaining();
    }

    @Override
    public int skipBytes(int count) {
        int skipped = Math.min(count, remaining());
        data.skip(skipped);
        return skipped;
    }

    @Override
    public void readFully(byte[] bytes) throws IOException {
        readFully(bytes, 0, bytes.length);
    }

    @Override
    public void readFully(byte[] bytes, int offset, int length) throws IOException {
        if (length > remaining()) {
            throw new EOFException(owner.getName() + " reads more data than it wrote");
        }
        data.readBytes(bytes, offset, length);
    }

    @Override
    public int readUnsignedByte() throws IOException {
        int value = read();
        if (value < 0) {
            throw new EOFException(owner.getName() + " reads more data than it wrote");
        }
        return value;
    }

    @Override
    public byte readByte() throws IOException {
        return (byte) readUnsignedByte();
    }

    @Override
    public boolean readBoolean() throws IOException {
        return readUnsignedByte() != 0;
    }

    @Override
    public int readUnsignedShort() throws IOException {
        return readUnsignedByte() << 8 | readUnsignedByte();
    }

    @Override
    public short readShort() throws IOException {
        return (short) readUnsignedShort();
    }

    @Override
    public char readChar() throws IOException {
        return (char) readUnsignedShort();
    }

    @Override
    public int readInt() throws IOException {
        return readUnsignedShort() << 16 | readUnsignedShort();
    }

    @Override
    public long readLong() throws IOException {
        return (long) readInt() << 32 | readInt() & 0xffff_ffffL;
    }

    @Override
    public float readFloat() throws IOException {
        return Float.intBitsToFloat(readInt());
    }

    @Override
    public double readDouble() throws IOException {
        return Double.longBitsToDouble(readLong());
    }

    @Override
    @SuppressWarnings("deprecation") // the JDK's class declares it
    public @Nullable String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        int next = read();
        if (next < 0) {
            return null;
        }
        while (next >= 0 && next != '\n') {
            line.append((char) next);
            next = read();
        }
        return line.toString();
    }

    @Override
    public String readUTF() {
        return StringEncoding.read(data);
    }

    @Override
    public void close() {
        // nothing to close
    }
}
